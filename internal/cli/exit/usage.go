package exit

import "fmt"

// Usage returns the error for a mistake on the command line. The message gives the cause and a remedy.
func Usage(format string, args ...any) error { return fmt.Errorf(format, args...) }
