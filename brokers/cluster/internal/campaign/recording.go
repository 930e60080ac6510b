package campaign

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

const (
	// LogsDir is the directory of a recording that holds one directory of logs for each node.
	LogsDir = "logs"
	// TruthFile is written last, so only a complete recording has it.
	TruthFile = "truth.json"
)

// A Recording describes a finished run of a schedule.
type Recording struct {
	Release string   `json:"release"`
	Seed    uint64   `json:"seed"`
	Mild    bool     `json:"mild"`
	Steps   []string `json:"steps"` // each step with the time at which it began
	Points  []Point  `json:"points"`
}

// A Point is the truth at one point in time.
type Point struct {
	Time       time.Time        `json:"time"`
	After      string           `json:"after"`     // the preceding step
	Recovered  bool             `json:"recovered"` // every fault so far has been restored
	LogBytes   map[string]int64 `json:"log_bytes"` // the size of each file under LogsDir
	Partitions map[string]Audit `json:"partitions"`
}

// Save writes the recording's TruthFile in dir.
func (r *Recording) Save(dir string) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, TruthFile), append(text, '\n'), 0o666)
}

func load(dir string) (*Recording, error) {
	path := filepath.Join(dir, TruthFile)
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("%w; record the schedule again", err)
	}
	r := &Recording{}
	if err := json.Unmarshal(text, r); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if len(r.Points) != Points {
		return nil, fmt.Errorf("%s has %d points instead of %d; record the schedule again", path, len(r.Points), Points)
	}
	return r, nil
}

// cutLogs copies the complete lines that the recording in dir had at the point.
func (p *Point) cutLogs(dir, to string) error {
	for name, size := range p.LogBytes {
		if !filepath.IsLocal(name) {
			return fmt.Errorf("%s names a file outside the recording: %s", filepath.Join(dir, TruthFile), name)
		}
		from, path := filepath.Join(dir, LogsDir, name), filepath.Join(to, name)
		text, err := os.ReadFile(from)
		if err != nil {
			return err
		}
		if size < 0 || size > int64(len(text)) {
			return fmt.Errorf("%s has %d bytes, but had %d during the run; record the schedule again", from, len(text), size)
		}
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(path, text[:bytes.LastIndexByte(text[:size], '\n')+1], 0o666); err != nil {
			return err
		}
	}
	return nil
}
