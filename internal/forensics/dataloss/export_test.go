package dataloss

import (
	"context"
	"io/fs"

	"mc/internal/forensics/logbundle"
)

// AnalyzeFS is like Analyze for all files of fsys.
func AnalyzeFS(ctx context.Context, fsys fs.FS, o Options) (*Report, error) {
	return newInput(o).analyze(ctx, func(ctx context.Context, h logbundle.Handler) ([]*logbundle.File, error) {
		return logbundle.ReadFS(ctx, fsys, h)
	})
}
