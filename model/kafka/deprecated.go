package kafka

import "mc/model"

// MaxEpoch is the highest leader epoch that a state can hold.
//
// Deprecated: Use [MaxLeaderEpoch].
const MaxEpoch = MaxLeaderEpoch

// Progress is the stage of an AlterPartition request.
//
// Deprecated: Use [Stage].
type Progress = Stage

// Generation is a protocol version.
//
// Deprecated: Use [model.Variant].
type Generation = model.Variant

// Release is a Kafka release.
//
// Deprecated: Use [model.Variant].
type Release = model.Variant

// Axis reports whether the column is a choice rather than a switch.
//
// Deprecated: Use !c.Switch.
func (c *Column) Axis() bool { return !c.Switch }

// splitFrom names the former switch that also sets this column.
func (c Column) splitFrom(name string) Column {
	c.SplitFrom = name
	return c
}

// withKips fills the Kip field of each variant.
func withKips(variants []model.Variant) []model.Variant {
	for i := range variants {
		variants[i].Kip = variants[i].Ref
	}
	return variants
}

// deriveDropStale computes DropStaleResponses from the switches that replaced it.
func (p *Protocol) deriveDropStale() {
	p.DropStaleResponses = p.DropStaleFetches && (p.DropStaleLookups || !p.usesEpochLookup())
	p.derivedDropStale = p.DropStaleResponses
}

// applyDropStale forwards a caller's assignment to DropStaleResponses.
func (p *Protocol) applyDropStale() {
	if p.DropStaleResponses != p.derivedDropStale {
		p.DropStaleFetches = p.DropStaleResponses
		p.DropStaleLookups = p.DropStaleResponses && p.usesEpochLookup()
		p.deriveDropStale()
	}
}

func (p *Protocol) usesEpochLookup() bool {
	return p.Truncation == EpochOffset || p.Truncation == EpochPair
}
