package assess

import (
	"context"
)

// Compare assesses two releases with the same settings and faults.
func Compare(ctx context.Context, k *Know, from, to string, given []Given, o Options) (*Upgrade, error) {
	before, err := k.Setup(from, given)
	if err != nil {
		return nil, err
	}
	return CompareSetup(ctx, k, before, to, o)
}
