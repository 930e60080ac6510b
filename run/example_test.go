package run_test

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"mc/model"
	"mc/run"
)

type clock struct{ Hour uint8 }

var clockTemplate = model.Template[clock]{
	Name:      "clock",
	Doc:       "A clock that counts hours.",
	Constants: model.Fixed(model.Constant{Name: "hours", Doc: "The hours on the dial.", Default: "12", Min: 1, Max: 24}),
	New: func(v model.Values) (*model.Model[clock], error) {
		hours := uint8(v["hours"])
		return &model.Model[clock]{
			Name: "clock",
			Init: func(add func(clock)) { add(clock{}) },
			Rules: []model.Rule[clock]{{
				Name: "Tick", Doc: "An hour passes.",
				Expand: func(s *clock, out *model.Steps[clock]) { out.Step().Hour = (s.Hour + 1) % hours },
			}},
			Properties: []model.Property[clock]{
				model.Invariant("in-range", "The hour is on the dial.", func(s *clock) error {
					if s.Hour >= hours {
						return fmt.Errorf("the hour is %d", s.Hour)
					}
					return nil
				}),
			},
		}, nil
	},
}

// clockMain is the main function of a command with one model and one spec.
func clockMain() {
	files := fstest.MapFS{"day.yaml": {Data: []byte("name: day\nmodel: clock\nset: {hours: 24}\ncheck: [in-range]\n")}}
	run.Main(run.Models{run.Of(clockTemplate)}, run.Specs{Files: files})
}

// TestMain lets the test binary act as that command.
func TestMain(m *testing.M) {
	if os.Getenv("RUN_CLOCK_MAIN") != "" {
		clockMain()
	}
	m.Run()
}

// Main exits the process, so the example runs the command as a child process.
func Example() {
	executable, err := os.Executable()
	if err != nil {
		log.Fatal(err)
	}
	command := exec.Command(executable, "check", "--quiet", "--no-cache", "day")
	command.Env = append(os.Environ(), "RUN_CLOCK_MAIN=1")
	output, err := command.CombinedOutput()
	if err != nil {
		log.Fatalf("%v\n%s", err, output)
	}
	for line := range strings.Lines(string(output)) {
		if words := strings.Fields(line); len(words) == 2 && words[1] == "in-range" {
			fmt.Println(words[1], words[0])
		}
	}
	// Output: in-range holds
}
