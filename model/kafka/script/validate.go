package script

import (
	"fmt"
	"maps"
	"slices"

	"mc/model"
	"mc/model/schedule"
)

// validate complains of times of the clock, commands, arguments and sights that do not exist.
func validate(sc schedule.Script) (problems []schedule.Problem) {
	complain := func(step int, format string, args ...any) {
		problems = append(problems, schedule.Problem{Step: step + 1, Message: fmt.Sprintf(format, args...)})
	}
	for _, key := range slices.Sorted(maps.Keys(sc.Clock)) {
		if why := unknownTime(key); why != "" {
			problems = append(problems, schedule.Problem{Time: key, Message: why})
		}
	}
	names := sightNames()
	for i, step := range sc.Steps {
		step.Command = unwrapped(step.Command)
		c, ok := find(step.Command.Name)
		if !ok {
			complain(i, "%s", unknownCommand(step.Command.Name))
		} else if _, err := c.read(step.Command); err != nil {
			complain(i, "%v", err)
		}
		for _, w := range step.Expect {
			if !slices.Contains(names, w.Key) {
				complain(i, "expect: unknown key %q%s", w.Key, model.DidYouMean(w.Key, names))
			}
		}
	}
	return problems
}
