package stateview

import "mc/model"

// Conflict is a pair of different records that two replicas have at one offset.
type Conflict struct {
	Offset   int
	Replicas [2]string
	Records  [2]model.Cell
}

// Divergence returns a conflict below the high watermarks of both replicas, or nil if there is none.
// Logs may differ above a high watermark, because a follower has yet to truncate those records.
func Divergence(view model.View) *Conflict {
	for i, a := range view.Lanes {
		for _, b := range view.Lanes[i+1:] {
			if a.Log == nil || b.Log == nil {
				continue
			}
			for offset := range min(len(a.Log.Cells), len(b.Log.Cells), a.Log.HighWatermark, b.Log.HighWatermark) {
				if x, y := a.Log.Cells[offset], b.Log.Cells[offset]; x != y && x.Text != "" && y.Text != "" {
					return &Conflict{offset, [2]string{a.Name, b.Name}, [2]model.Cell{x, y}}
				}
			}
		}
	}
	return nil
}
