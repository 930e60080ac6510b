package procedure

// Named returns a procedure for a cluster about which nothing is known, and reports whether the name exists.
// The entries of mc why refer to these names.
func Named(name string) ([]Step, bool) {
	var t Tools
	setMinISR := func(value string) []Step {
		return []Step{{"Set the value for the topic:", t.SetForTopic("", "min.insync.replicas="+value)}}
	}
	switch name {
	case "raise-min-isr":
		return Plan{MayElectUnclean: true, Health: InSync, Replicas: 3, ShortTopics: []string{"the topic"},
			Lowering: []Step{t.LowerMinISR()}, Changes: setMinISR("2")}.Steps(), true
	case "lower-min-isr":
		return Plan{MayElectUnclean: true, Health: Online, Changes: setMinISR("N")}.Steps(), true
	case "enable-elr":
		return Plan{MayElectUnclean: true, Health: InSync, MetadataUpgrade: MayBeNeeded, Changes: []Step{KeepMinISR(""), EnableELR()}}.Steps(), true
	case "recover-by-election":
		return t.recoverByElection("each partition with empty Isr, Elr and LastKnownElr fields", Partition{}), true
	case "recover-with-elr":
		return t.recoverWithELR("each partition with an empty Isr field", Partition{}), true
	}
	return nil, false
}
