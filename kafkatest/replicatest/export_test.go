package replicatest

var Skippable = skippable

// Search runs only the exhaustive search, and returns the steps of its failure.
func Search(config Config) []string {
	config = config.withDefaults()
	s := newSearch(config, config.MinISR[0])
	defer s.nodes.close()
	steps, _ := s.run(config.Bounds, defaultMaxStates)
	return schedule{steps: steps}.lines()[1:]
}

// FailsWithoutWalks runs only the built-in traces and schedules.
func FailsWithoutWalks(config Config) bool {
	k := &checker{}
	k.open(config)
	defer k.close()
	k.runBuiltin()
	return k.shortest != nil
}
