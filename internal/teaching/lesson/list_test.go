package lesson

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestQuotedCellKeepsItsLinksInOneRow(t *testing.T) {
	links := strings.NewReplacer("A", "#lesson?page=1", "B", "#lesson?page=2")
	for cell, want := range map[string]string{"A": "A", "A B": "A B", "A\nB": "A B", "\nA": "A", "A,\nB": "A B", "A\r\nB\r\n": "A B"} {
		l := readList("name,link\nann,\"" + links.Replace(cell) + "\"\n")
		if len(l.rows) != 2 || l.titleRow() != 0 || l.rows[1].label() != "ann" {
			t.Fatalf("%q: the rows are %v, want a title row and ann", cell, l.rows)
		}
		if diff := cmp.Diff(strings.Fields(links.Replace(want)), l.links(l.rows[1])); diff != "" {
			t.Errorf("%q: the links differ (-want +got):\n%s", cell, diff)
		}
	}
}

func TestTabsSeparateColumnsThatHaveOnlyLinks(t *testing.T) {
	l := readList("link 1\tlink 2\n#lesson?page=1\t#lesson?page=1\n")
	if l.titleRow() != 0 || len(l.links(l.rows[1])) != 2 {
		t.Errorf("the rows are %v, want a title row and two links", l.rows)
	}
}
