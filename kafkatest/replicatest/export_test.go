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
	k := &checker{failures: maxFailures} // The first failure ends the check.
	k.open(config)
	defer k.close()
	k.measureWaits()
	k.runBuiltin()
	return k.shortest != nil
}

// MeasureWait returns the ticks for which a schedule waits after each step.
func MeasureWait(config Config) int {
	k := &checker{}
	k.open(config)
	defer k.close()
	return k.clusters[0].measureWait()
}
