package pluscal

import (
	"strings"
	"testing"
)

const smallAlgorithm = "(* --algorithm A { variable x = 0; { a: x := 1 } } *)\n"

func TestCommentsThatMentionMarkers(t *testing.T) {
	for _, comments := range []string{
		"\\* The BEGIN TRANSLATION line is below.\nMine == 1\n\\* So is the END TRANSLATION line.\n",
		"(* Do not edit from BEGIN TRANSLATION\n   to END TRANSLATION. *)\nMine == 1\n",
		"\\* BEGIN TRANSLATION and END TRANSLATION are markers.\nMine == 1\n",
		"Mine == \"BEGIN TRANSLATION\"\nYours == \"END TRANSLATION\"\n",
	} {
		for _, body := range []string{comments + smallAlgorithm, smallAlgorithm + comments} {
			r, err := Translate("---- MODULE M ----\n"+body+"====\n", Options{})
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(r.Text, comments) || !strings.Contains(r.Text, "Init ==") || r.Handwritten || translate(t, r.Text) != r.Text {
				t.Errorf("got\n%s", r.Text)
			}
		}
	}
}

func TestMarkerInSentenceBeforeTranslation(t *testing.T) {
	text := strings.Replace(translate(t, "---- MODULE M ----\n"+smallAlgorithm+"====\n"), "BEGIN", "Generated: BEGIN", 1)
	if got := translate(t, text); got != text {
		t.Errorf("got\n%s", got)
	}
}

func TestMarkersAroundAlgorithm(t *testing.T) {
	_, err := Translate("---- MODULE M ----\n\\* BEGIN TRANSLATION\n"+smallAlgorithm+"\\* END TRANSLATION\n====\n", Options{})
	if err == nil || !strings.Contains(err.Error(), "line 2, column 1: the algorithm is between") {
		t.Errorf("got %v", err)
	}
}

func TestHandwrittenText(t *testing.T) {
	module := func(rest string) string { return "---- MODULE M ----\n" + smallAlgorithm + rest + "====\n" }
	generated := translate(t, module(""))
	for text, want := range map[string]bool{
		module(""): false,
		module("\\* BEGIN TRANSLATION\n\n\\* END TRANSLATION\n"):                       false,
		strings.Replace(generated, "x := 1", "x := 2", 1):                              false,
		strings.ReplaceAll(generated, "\n", "\r\n"):                                    false,
		strings.Replace(generated, "Init ==", "Mine == 1\nInit ==", 1):                 true,
		strings.Replace(generated, "Init ==", "\\* a note\nInit ==", 1):                true,
		checksumPattern().ReplaceAllString(generated, "TRANSLATION"):                   true,
		module("\\* BEGIN TRANSLATION is a marker.\nMine == 1\n\\* END TRANSLATION\n"): true,
	} {
		if r, err := Translate(text, Options{}); err != nil || r.Handwritten != want {
			t.Errorf("got %v, want Handwritten to be %v for\n%s", err, want, text)
		}
	}
}
