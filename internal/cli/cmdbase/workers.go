package cmdbase

import (
	"reflect"
	"runtime"
	"strings"

	"github.com/alecthomas/kong"
)

// acceptAutoWorkers lets every --workers flag take TLC's value "auto", for one worker per CPU.
func acceptAutoWorkers(k *kong.Kong) error {
	return kong.Visit(k.Model, func(node kong.Visitable, next kong.Next) error {
		if flag, ok := node.(*kong.Flag); ok && flag.Name == "workers" {
			number := flag.Mapper
			flag.Mapper = kong.MapperFunc(func(ctx *kong.DecodeContext, target reflect.Value) error {
				if !strings.EqualFold(ctx.Scan.Peek().String(), "auto") {
					return number.Decode(ctx, target)
				}
				ctx.Scan.Pop()
				target.SetInt(int64(runtime.GOMAXPROCS(0)))
				return nil
			})
		}
		return next(nil)
	})
}
