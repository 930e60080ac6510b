package kafka

import (
	"mc/model"
	"mc/model/kafka/internal/catalog"
)

// Column is a switch with its default in every generation.
type Column struct {
	model.Constant
	Cells []string // one per generation; model.NotThere where the switch does not apply
}

// Columns lists the constants that set a field of Switches.
var Columns = func() []Column {
	columns := make([]Column, len(catalog.Switches))
	for i := range catalog.Switches {
		e := &catalog.Switches[i]
		columns[i] = Column{e.Constant(), e.Defaults()}
	}
	return columns
}()
