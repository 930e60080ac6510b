package scheduler

import (
	"embed"
	"strings"
)

//go:embed drivers
var files embed.FS

// Driver is a program for a scheduler.
type Driver struct {
	Name string
	What string // a sentence
	File string // what its text is called here
}

// Drivers are all there are, those first that need least.
var Drivers = []Driver{
	{"xargs", "Run tasks locally with bash and xargs.", "xargs.sh"},
	{"make", "Run tasks locally with GNU make.", "make.mk"},
	{"dask", "Run tasks on a Dask cluster or a list of hosts.", "dask.py"},
	{"pyspark", "Run tasks on Spark, using Python.", "pyspark.py"},
	{"spark", "Run tasks on Spark, using Scala. Workers do not need Python.", "spark.scala"},
	{"slurm", "Run each batch of tasks as a Slurm job array.", "slurm.sh"},
	{"kubernetes", "Run each batch of tasks as a Kubernetes indexed Job.", "kubernetes.sh"},
	{"argo", "Run each task as a pod in Argo Workflows.", "argo.yaml"},
}

// Named is the driver of a name.
func Named(name string) (d Driver, found bool) {
	for _, d := range Drivers {
		if d.Name == name {
			return d, true
		}
	}
	return Driver{}, false
}

// Names are those of all drivers.
func Names() string {
	names := make([]string, len(Drivers))
	for i, d := range Drivers {
		names[i] = d.Name
	}
	return strings.Join(names, ", ")
}

// Text is the program itself.
func (d Driver) Text() string {
	text, err := files.ReadFile("drivers/" + d.File)
	if err != nil {
		panic(err) // the table above names a file that is not there
	}
	return string(text)
}
