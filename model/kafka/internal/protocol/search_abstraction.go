package protocol

// Package reduce builds its abstract actions from the rules in this file. It has no copy of a
// rule, so a change to the protocol also changes the abstract model.

// FetchTarget returns the leader from which broker f can fetch now.
func (p *Protocol) FetchTarget(s *State, f int) (l int, ok bool) { return p.fetchTarget(s, f) }

// HandleFetch has leader l handle a Fetch request from follower f.
// It returns false if the request fails without any effect.
func (p *Protocol) HandleFetch(s *State, l, f int) bool { return p.handleFetch(s, l, f) }

// ApplyLatestMetadata has broker b apply the controller's current metadata.
func (p *Protocol) ApplyLatestMetadata(s *State, b int) {
	var latest PartitionMetadata
	latest.read(&s.Controller)
	p.applyMetadata(s, b, &latest)
}

// IsStaleRequest reports whether the controller would reject leader l's request as out of date.
func (p *Protocol) IsStaleRequest(c *Controller, request *AlterPartitionRequest, l int) bool {
	return p.validate(c, request, l) == StaleRequest
}

// IgnoresResponse reports whether receiving an AlterPartition response would leave the broker unchanged.
func (p *Protocol) IgnoresResponse(b *Broker, response *AlterPartitionRequest) bool {
	return !b.drops(response) && !b.adopts(response)
}
