package outfile

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
)

// Plan lists the files that a command uses. Empty names are ignored.
type Plan struct {
	Inputs   []string    // Files that the command reads. "-" also stands for standard input.
	Logs     []string    // Directories below which every file except a trace is an input.
	Outputs  []string    // Files that the command writes or removes.
	Possible []string    // Files that the command may write, depending on its results.
	Dirs     []string    // Directories that the command creates or writes to.
	RunDir   string      // The run or shard directory, which need not exist yet.
	Streams  []io.Writer // Standard output and standard error.

	HasReports   bool // The command writes CI reports after it has printed its results.
	JSONIsFormat bool // --json selects the format of the output, instead of printing a result beside it.
}

// Check returns an error if an output would replace an input, another output, or
// a file of any run or shard directory. The inputs include every file that the
// running command has opened. It compares files, not the spellings of
// their names, and changes nothing. Outputs may share a descriptor or a device.
func (p Plan) Check() error {
	outputs := identify(slices.DeleteFunc(slices.Clone(p.Outputs), func(name string) bool { return name == Dash }))
	all := slices.Concat(outputs, identify(p.Possible))
	inputs, streams := p.inputs(), p.streams()
	runFiles := identify(filesIn(p.RunDir, hasRunFileName))
	for _, kept := range slices.Concat(identify(p.Inputs), runFiles) {
		// An empty file has nothing to lose: the shell may just have created it.
		if kept.info != nil && kept.info.Size() > 0 && slices.ContainsFunc(streams, kept.same) {
			return &fileguard.RedirectError{Input: kept.name}
		}
	}
	for _, stream := range p.Streams {
		if err := fileguard.CheckStream(stream); err != nil {
			return err
		}
	}
	for _, out := range all {
		if i := slices.IndexFunc(inputs, out.same); i >= 0 {
			return &fileguard.ConflictError{Output: out.name, Input: inputs[i].name}
		}
		if err := fileguard.Check(out.name); err != nil {
			return err
		}
		if slices.ContainsFunc(runFiles, out.same) || p.reservedForRun(out) {
			return fmt.Errorf("output %s would replace a file of a run directory; choose another output path", out.name)
		}
	}
	for i, out := range outputs {
		if slices.ContainsFunc(outputs[:i], out.collides) || slices.ContainsFunc(streams, out.collides) {
			return fmt.Errorf("%s is the destination of two outputs; give each output its own file", out.name)
		}
		for _, dir := range append([]string{p.RunDir}, p.Dirs...) {
			if dir != "" && strings.HasPrefix(canonical(dir)+string(filepath.Separator), out.path+string(filepath.Separator)) {
				return fmt.Errorf("output %s conflicts with the directory %s; choose another output path", out.name, dir)
			}
		}
	}
	return nil
}

// identity identifies a named pipe, or a regular file, which need not exist.
type identity struct {
	name string      // as the user wrote it
	path string      // canonical
	info fs.FileInfo // nil if the file does not exist

	isOpen bool // the command reaches the file through an open descriptor
}

func (a identity) same(b identity) bool { return a.path == b.path || os.SameFile(a.info, b.info) }

// collides reports whether one of two outputs would replace the other, or end the pipe that the other needs.
func (a identity) collides(b identity) bool { return a.same(b) && !(a.isOpen && b.isOpen) }

func identify(names []string) (files []identity) {
	for _, name := range names {
		if info, err := sourcefs.Stat(name); name != "" && (err != nil || info.Mode().IsRegular() || isNamedPipe(name)) {
			_, isOpen := fileguard.DescriptorOf(name)
			files = append(files, identity{name, canonical(name), info, isOpen})
		}
	}
	return files
}

// canonical returns the same path for all spellings of a name.
func canonical(name string) string {
	path := filetree.RealPath(name)
	if runtime.GOOS == "darwin" || runtime.GOOS == "windows" {
		return strings.ToLower(path) // Their default file systems ignore case.
	}
	return path
}

// inputs returns the inputs that exist. Other names refer to built-in specs.
func (p Plan) inputs() []identity {
	var recorded []string
	for _, dir := range p.Logs {
		if len(identify(p.Outputs)) == 0 {
			break // The directories may be large.
		}
		for _, entry := range filetree.List(dir) {
			if !headContains(entry.Path, `"mc.trace/`) {
				recorded = append(recorded, entry.Path)
			}
		}
	}
	files := identify(slices.Concat(p.Inputs, recorded))
	if slices.Contains(p.Inputs, "-") {
		info, _ := os.Stdin.Stat()
		files = append(files, identity{name: "on standard input", info: info})
	}
	return slices.DeleteFunc(files, func(f identity) bool { return f.info == nil })
}

func (p Plan) streams() (files []identity) {
	for _, stream := range p.Streams {
		if f, ok := stream.(*os.File); ok {
			if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
				files = append(files, identity{info: info, isOpen: true})
			}
		}
	}
	return files
}

var (
	runFileName   = regexp.MustCompile(`^(lock|(run|result|(plan|report|failed)-\d{6}[\d-]*)\.json|\d+-.+\.run)(\..*tmp)?$`)
	stateFileName = regexp.MustCompile(`^\d{6,}-[a-z]+[\d-]*\.run$`)
)

func hasRunFileName(file string) bool { return runFileName.MatchString(filepath.Base(file)) }

// reservedForRun reports whether a run uses the name of out, now or later.
func (p Plan) reservedForRun(out identity) bool {
	for _, path := range []string{filetree.RealPath(out.name), out.path, out.name} {
		dir := filepath.Dir(path)
		if hasRunFileName(path) && (p.RunDir != "" && canonical(p.RunDir) == canonical(dir) || holdsRun(dir)) {
			return true
		}
	}
	return false
}

// holdsRun reports whether dir has the manifest or a state file of a run.
func holdsRun(dir string) bool {
	manifest := filepath.Join(dir, "run.json")
	return headContains(manifest, `"mc-run/`) || headContains(manifest, `"mc-shard`) ||
		len(filesIn(dir, func(file string) bool { return stateFileName.MatchString(filepath.Base(file)) })) > 0
}

// filesIn lists the entries of dir that match. The command itself reports a
// directory that it cannot read.
func filesIn(dir string, match func(file string) bool) (files []string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if file := filepath.Join(dir, entry.Name()); match(file) {
			files = append(files, file)
		}
	}
	return files
}

// headContains reports whether text occurs near the start of a regular file.
func headContains(file, text string) bool {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, 256))
	return strings.Contains(string(head), text)
}
