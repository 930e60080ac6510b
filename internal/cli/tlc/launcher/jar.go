package launcher

import (
	"archive/zip"
	"io"
	"os"
	"path/filepath"

	"mc/internal/base/fileguard"
)

// Jar returns the placeholder for the jar of the TLA+ tools in the directory of a launcher.
func Jar(home string) string { return filepath.Join(home, "tla2tools.jar") }

// writeJar writes a valid jar without classes, for scripts that test whether TLC is installed.
// It keeps an existing file, which may be the real jar.
func writeJar(home string) error {
	if _, err := os.Lstat(Jar(home)); err == nil {
		return nil
	}
	return fileguard.Write(Jar(home), func(w io.Writer) error {
		archive := zip.NewWriter(w)
		manifest, err := archive.Create("META-INF/MANIFEST.MF")
		if err != nil {
			return err
		}
		if _, err := io.WriteString(manifest, "Manifest-Version: 1.0\r\nMain-Class: tlc2.TLC\r\nImplementation-Title: Placeholder for the launcher of mc\r\n\r\n"); err != nil {
			return err
		}
		return archive.Close()
	})
}
