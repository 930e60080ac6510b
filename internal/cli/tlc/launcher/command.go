// Package launcher implements a stand-in for the program java.
//
// Clients of TLC start "java OPTIONS CLASS ARGS" and have no setting for another checker.
// [Install] writes a directory whose bin/java starts mc instead. [Parse] finds the class
// in the command line, and [Forward] passes the classes that mc lacks to a real JVM.
package launcher

import (
	"archive/zip"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
)

// Call is a command line of java.
type Call struct {
	Options   []string // for the JVM, including those from the environment
	ClassPath []string
	Class     string // empty if the command runs no class, or if the class is not known
	Args      []string
}

// optionsWithValue are the other options of java whose value is a separate argument.
var optionsWithValue = []string{"-p", "--module-path", "--upgrade-module-path", "--add-modules", "--limit-modules",
	"--add-reads", "--add-exports", "--add-opens", "--patch-module", "--enable-native-access", "--source"}

// Parse splits a command line as java does.
func Parse(args []string, getenv func(string) string) Call {
	c := Call{ClassPath: filepath.SplitList(getenv("CLASSPATH"))}
	args = slices.Concat(words(getenv("JAVA_TOOL_OPTIONS")), words(getenv("JDK_JAVA_OPTIONS")), args)
	for i := 0; i < len(args) && c.Class == ""; i++ {
		arg, hasValue := args[i], i+1 < len(args)
		switch {
		case hasValue && (arg == "-cp" || arg == "-classpath" || arg == "--class-path"):
			i++
			c.ClassPath = filepath.SplitList(args[i])
		case strings.HasPrefix(arg, "--class-path="):
			c.ClassPath = filepath.SplitList(strings.TrimPrefix(arg, "--class-path="))
		case hasValue && arg == "-jar":
			c.Class, c.ClassPath, c.Args = mainClass(args[i+1]), nil, args[i+2:]
			return c
		case slices.Contains(optionsWithValue, arg):
			i++
		case strings.HasPrefix(arg, "-"):
			c.Options = append(c.Options, arg)
		default:
			c.Class, c.Args = strings.ReplaceAll(arg, "/", "."), args[i+1:]
		}
	}
	c.Options = append(c.Options, words(getenv("_JAVA_OPTIONS"))...)
	return c
}

// words splits the value of an environment variable at spaces outside quotes.
func words(text string) (list []string) {
	if text == "" {
		return nil
	}
	quoted := regexp.MustCompile(`"([^"]*)"|'([^']*)'`)
	for _, word := range regexp.MustCompile(`(?:"[^"]*"|'[^']*'|\S)+`).FindAllString(text, -1) {
		list = append(list, quoted.ReplaceAllString(word, "$1$2"))
	}
	return list
}

// mainClass returns the class that "java -jar" runs, or "". The file tla2tools.jar need not exist.
func mainClass(jar string) string {
	if m := regexp.MustCompile(`(?m)^Main-Class: *(\S+)`).FindSubmatch(manifest(jar)); m != nil {
		return string(m[1])
	}
	if strings.HasPrefix(filepath.Base(jar), "tla2tools") {
		return "tlc2.TLC"
	}
	return ""
}

// manifest returns the start of a jar's manifest, or nil if it cannot be read.
func manifest(jar string) []byte {
	const limit = 64 << 10
	file, err := fileguard.Open(jar)
	if err != nil {
		return nil
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return nil
	}
	archive, err := zip.NewReader(file, info.Size())
	if err != nil {
		return nil
	}
	entry, err := archive.Open("META-INF/MANIFEST.MF")
	if err != nil {
		return nil
	}
	defer entry.Close()
	text, _ := io.ReadAll(io.LimitReader(entry, limit)) // A damaged jar is for the JVM to report.
	return text
}
