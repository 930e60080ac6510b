package cli

import (
	"os"
	"strconv"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/cli/exit"
	"mc/internal/forensics/assess"
)

// maxConfigSize admits the output of kafka-configs for about 10,000 topics.
const maxConfigSize = 32 * bounded.MiB

// assessInputs reads the arguments of mc assess: settings, files, and "-" for standard input.
func assessInputs(args []string, factor int, release, controller string) (assess.Inputs, error) {
	in := assess.Inputs{Release: release, Controller: controller}
	for _, arg := range args {
		info, err := os.Stat(arg)
		name, value, isSetting := strings.Cut(arg, "=")
		file := assess.File{Name: arg}
		switch {
		case isSetting && err != nil:
			name = strings.TrimPrefix(strings.TrimSpace(name), "--")
			in.Settings = append(in.Settings, assess.Given{Name: name, Value: value})
			continue
		case arg == "-":
			file.Name = "stdin"
			file.Data, err = bounded.ReadAll(os.Stdin, maxConfigSize)
		case err == nil && info.IsDir():
			return in, exit.Usage("%s is a directory; name the configuration files in it", arg)
		default:
			file.Data, err = bounded.ReadFile(arg, maxConfigSize)
		}
		if err != nil {
			return in, exit.Usage("%s is neither a setting (name=value) nor a readable file: %v", file.Name, err)
		}
		in.Files = append(in.Files, file)
	}
	if factor != 0 {
		in.Settings = append(in.Settings, assess.Given{Name: "replication.factor", Value: strconv.Itoa(factor)})
	}
	return in, nil
}
