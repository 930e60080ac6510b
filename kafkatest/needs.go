package kafkatest

// This file converts the needs that a test writes to those that the model reads.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model"
)

const (
	trackAcks = "track_acks"
	either    = " or " // separates the conditions of a need
)

// resolveNeeds returns the needs with the model's own names for the constants.
// It adds acknowledgment tracking, unless a need mentions that constant.
func resolveNeeds(needs []string, constants []model.Constant) (resolved []string, err error) {
	mentionsAcks := false
	for _, need := range needs {
		conditions := strings.Split(need, either)
		for i, name := range model.ConstantsOf(need) {
			c, err := findConstant(constants, name)
			if err != nil {
				return nil, fmt.Errorf("need %q: %w", need, err)
			}
			conditions[i] = c.Name + conditions[i][len(name):]
			mentionsAcks = mentionsAcks || c.Name == trackAcks
		}
		resolved = append(resolved, strings.Join(conditions, either))
	}
	if !mentionsAcks {
		resolved = append(resolved, trackAcks+"=with-hw|separate")
	}
	return resolved, nil
}

func findConstant(constants []model.Constant, name string) (model.Constant, error) {
	i := slices.IndexFunc(constants, func(c model.Constant) bool { return c.Name == name })
	if i < 0 {
		return model.Constant{}, fmt.Errorf("the model has no constant %q; see mc list constants", name)
	}
	return constants[i], nil
}
