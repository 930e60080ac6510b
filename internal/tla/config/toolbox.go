package config

import (
	"path/filepath"
	"strings"
)

// ToolboxModelError explains what to check in place of a .launch file.
const ToolboxModelError = "mc does not read the .launch file of a TLA+ Toolbox model. " +
	"Check the file MC.tla, which the Toolbox writes into the model's folder when it runs the model. " +
	"Or write the model's settings into a .cfg file with the name of the module, in lines such as " +
	"SPECIFICATION Spec, CONSTANT N = 3, INVARIANT TypeOK and PROPERTY Liveness"

// IsToolboxModel reports whether path names the file in which the TLA+ Toolbox stores a model.
func IsToolboxModel(path string) bool { return strings.EqualFold(filepath.Ext(path), ".launch") }
