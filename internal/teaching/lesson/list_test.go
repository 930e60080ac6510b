package lesson_test

import (
	"os"
	"strings"
	"testing"
)

// TestClassLists reads lists in which $1 and $2 are links to two exercises. The result has an entry for each submission:
// its label, and the number of its exercise or "missing".
func TestClassLists(t *testing.T) {
	b, err := book(t, jugs+jugs[strings.Index(jugs, "  - title: Find the four"):])
	if err != nil {
		t.Fatal(err)
	}
	const link = "https://example.org/mc/#lesson?lesson=jugs&page="
	links := strings.NewReplacer("$1", link+"2&do=BigToSmall", "$2", link+"3", "$escaped", strings.ReplaceAll(link, "&", "&amp;")+"2")
	for name, c := range map[string]struct {
		list, want string
		skipped    int
	}{
		"two links in a cell":         {"Name,Links\nAnn,\"$1\n$2\"\nBob,\"$2, $1\"\n", "Ann=1 Ann=2 Bob=2 Bob=1", 1},
		"prose in a cell":             {"Name,Links\nAnn,\"First, my answer:\n$1\"\n", "Ann, First, my answer=1", 1},
		"name after the link":         {"\"Timestamp\",\"Link\",\"Name\"\n\"2027/01/10 9:15\",\"$1\",\"Ann (B)\"\n", "2027/01/10 9:15, Ann (B)=1", 1},
		"German title and header":     {"\ufeffÜbung 1;;\r\n\r\nNachname, Vorname;Aufgabe 1;Aufgabe 2\r\nRoe, Jo;$1;$2\r\n;;\r\n", "Roe, Jo=1 Roe, Jo=2", 2},
		"tabs and an empty cell":      {"Name\tA\tB\nAnn\t\t$2\nBob\t$1\t$2\n", "Ann=2 Ann=missing Bob=1 Bob=2", 1},
		"the same exercise twice":     {"Ann,$1,$1\nBob,$1,$2\n", "Ann=1 Ann=1 Ann=missing Bob=1 Bob=2", 0},
		"empty cell without a header": {"Ann,$1,$2\nBob,$1,\n", "Ann=1 Ann=2 Bob=1 Bob=missing", 0},
		"first student is absent":     {"Name,Link\nAnn,\nBob,$1\n", "Ann=missing Bob=1", 1},
		"hyphen for no response":      {"Name,Response 1\nAnn,-\nBob,$1\n", "Ann=missing Bob=1", 1},
		"first student's wrong link":  {"Name,Link\nAnn,https://example.org/#start\nBob,$1\n", "Ann, https://example.org/#start=missing Bob=1", 1},
		"address in the header":       {"Name,Link from https://example.org/\nAnn,$1\n", "Ann=1", 1},
		"student named like a title":  {"Student,\nBob,$1\n", "Student=missing Bob=1", 0},
		"escaped ampersands":          {"Ann;$escaped\nBob;$1\n", "Ann=1 Bob=1", 0},
		"HTML":                        {"Name,Online text\nAnn,\"<p dir=\"\"ltr\"\"><a href=\"\"$escaped\"\">$escaped</a>&nbsp;<br></p>\"\n", "Ann=1", 1},
		"plain text":                  {"Ann\nBob: $1 and $2\nCy \"C\" Poe <$2>\n", "Ann=missing Bob, and=1 Bob, and=2 Cy \"C\" Poe=2 Cy \"C\" Poe=missing", 0},
		"only links":                  {"Homework\n$1\n", "list.csv:2=1", 1},
		"text in place of a link":     {"Name,Link\nAl,\nAnn,n/a\nBob,$1\n", "Al=missing Ann, n/a=missing Bob=1", 1},
		"text below an empty row":     {",Link\nAl,\n,\nAnn,sick\nBob,$1\n", "Al=missing Ann, sick=missing Bob=1", 1},
		"repeated header":             {"Name,Link\nAl,\n\nName,Link\nBob,$1\n", "Al=missing Name, Link=missing Bob=1", 1},
		"list.txt: tabs":              {"Name\tLink\nAnn\tdone: $1\nBob\t$1\n", "Ann, done=1 Bob=1", 1},
		"a choice of exercises":       {"Name,Link\nAnn,$1\nBob,$2\n", "Ann=1 Bob=2", 1},
		"no-break space":              {"Name,Link\nAnn,<p>$1&nbsp;done</p>\n", "Ann, done=1", 1},
		"YAML in a comment":           {"Name,Link,Note\nAnn,$1,\"I used\nmodel: kafka\n\"\n", "Ann, I used model: kafka=1", 1},
		"list.txt: last name first":   {"Doe, Ann\nRoe, Bob $1\n", "Doe, Ann=missing Roe, Bob=1", 0},
		"damaged link":                {"Ann,$1,$2\nBob,$1,$2%\n", "Ann=1 Ann=2 Bob=1 Bob=missing", 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			file, _, isNamed := strings.Cut(name, ": ")
			if !isNamed {
				file = "list.csv"
			}
			if err := os.WriteFile(file, []byte(links.Replace(c.list)), 0o600); err != nil {
				t.Fatal(err)
			}
			skipped := 0
			all, _ := b.Submissions([]string{file}, func(string) { skipped++ })
			var got []string
			for _, s := range all {
				result := "missing"
				if s.Err == nil {
					result = strings.TrimPrefix(s.Spec.Name, "jugs-exercise-")
				}
				got = append(got, s.Source+"="+result)
			}
			if strings.Join(got, " ") != c.want || skipped != c.skipped {
				t.Errorf("got %q and %d skipped rows, want %q and %d", got, skipped, c.want, c.skipped)
			}
		})
	}
}
