package dataloss

import (
	"fmt"
	"strings"
)

// clusterIdentity detects input from several clusters, whose broker ids, epochs
// and offsets cannot be compared.
type clusterIdentity struct {
	id, place string
	conflict  error
}

// observe takes a cluster id and the place that states it. One id may be a
// prefix of another, because a file can end within a line.
func (c *clusterIdentity) observe(id, place string) {
	switch {
	case c.conflict != nil || strings.HasPrefix(c.id, id):
	case strings.HasPrefix(id, c.id):
		c.id, c.place = id, place
	default:
		c.conflict = fmt.Errorf("the input mixes two clusters: %q has cluster id %s, and %q has cluster id %s; pass the logs of one cluster at a time",
			c.place, c.id, place, id)
	}
}
