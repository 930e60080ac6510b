package pager

import (
	"bufio"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
)

func newPager(out io.Writer, columns, rows int, input string) *Pager {
	return &Pager{Out: out, In: bufio.NewReader(strings.NewReader(input)), Size: func() (int, int) { return columns, rows }}
}

func TestScreenfuls(t *testing.T) {
	for name, test := range map[string]struct {
		line          string
		columns, rows int
		want          []int // lines per screenful
	}{
		"short lines":      {"a", 10, 6, []int{4, 4, 2}},
		"empty lines":      {"", 10, 6, []int{4, 4, 2}},
		"full lines":       {"0123456789", 10, 6, []int{4, 4, 2}},
		"wrapped lines":    {"0123456789a", 10, 8, []int{3, 3, 3, 1}},
		"wide characters":  {"日本語日本語", 10, 8, []int{3, 3, 3, 1}},
		"colors":           {"\x1b[1m0123456789\x1b[0m", 10, 6, []int{4, 4, 2}},
		"a tall terminal":  {"a", 10, 12, []int{10}},
		"a single row":     {"a", 10, 1, slices.Repeat([]int{1}, 10)},
		"size not known":   {"a", 0, 0, []int{10}},
		"height not known": {"a", 10, 0, []int{10}},
	} {
		var out strings.Builder
		p, text := newPager(&out, test.columns, test.rows, strings.Repeat("\n", 10)), strings.Repeat(test.line+"\n", 10)
		for piece := range slices.Chunk([]byte(text), 7) {
			if _, err := p.Write(piece); err != nil {
				t.Fatal(err)
			}
		}
		screens := strings.Split(out.String(), more)
		var got []int
		for _, screen := range screens {
			got = append(got, strings.Count(screen, "\n"))
		}
		if !slices.Equal(got, test.want) || strings.Join(screens, "") != text {
			t.Errorf("%s: got screenfuls of %v lines, want %v: %q", name, got, test.want, screens)
		}
	}
}

func TestQuit(t *testing.T) {
	for _, input := range []string{"q\n", " Q\r\n", ""} {
		var out strings.Builder
		_, err := io.WriteString(newPager(&out, 10, 4, input), "a\nb\nc\n")
		if !errors.Is(err, io.EOF) || out.String() != "a\nb\n"+more {
			t.Errorf("input %q: got %q, %v", input, &out, err)
		}
	}
}

func TestWaitStartsAScreenful(t *testing.T) {
	var out strings.Builder
	p := newPager(&out, 10, 4, "\n")
	_, before := io.WriteString(p, "a\nb\n")
	asked := p.Wait("? ")
	_, after := io.WriteString(p, "c\nd\n")
	if err := errors.Join(before, asked, after); err != nil || out.String() != "a\nb\n? c\nd\n" {
		t.Errorf("got %q, %v", &out, err)
	}
}
