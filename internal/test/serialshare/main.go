// Command serialshare runs a command, and fails if too much of its CPU time is serial. It needs Linux.
//
//	serialshare LIMIT COMMAND [ARG]...
//
// Time counts as serial while at most two threads of the command can run. A thread that waits for
// a core can run, so the share is much the same on any machine if the command starts many workers.
//
// The exit code is 1 if the share exceeds LIMIT, and 2 if the command or the measurement fails.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"
)

const (
	interval    = 10 * time.Millisecond
	serialLimit = 2  // threads; the second is usually the garbage collector or a progress display
	leastTicks  = 50 // of 10 ms; a shorter run gives no reliable share
	stateField  = 0  // in a stat file, after the name of the command
	userField   = 11
	systemField = 12
	failureCode = 2
)

func main() {
	log.SetFlags(0)
	exceeds, err := run(os.Args[1:])
	if err != nil {
		log.Println("serialshare:", err)
		os.Exit(failureCode)
	}
	if exceeds {
		os.Exit(1)
	}
}

func run(args []string) (exceeds bool, err error) {
	if len(args) < 2 {
		return false, errors.New("expected a limit and a command")
	}
	limit, err := strconv.ParseFloat(args[0], 64)
	if err != nil {
		return false, err
	}
	command := exec.Command(args[1], args[2:]...)
	command.Stderr = os.Stderr
	share, err := measure(command)
	if err != nil {
		return false, err
	}
	fmt.Printf("serial share %.2f, limit %.2f: %v\n", share, limit, args[2:])
	return share > limit, nil
}

// measure runs a command, and returns the share of its CPU time that is serial.
func measure(command *exec.Cmd) (float64, error) {
	if err := command.Start(); err != nil {
		return 0, err
	}
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	process := fmt.Sprintf("/proc/%d", command.Process.Pid)
	total, serial, before := 0.0, 0.0, 1.0
	for {
		select {
		case err := <-ended:
			if err == nil && total < leastTicks {
				err = errors.New("the command used too little CPU time, or this system has no /proc")
			}
			return serial / total, err
		case <-time.After(interval):
		}
		now := 0.0
		if runnableThreads(process) <= serialLimit {
			now = 1
		}
		if ticks, ok := cpuTicks(process); ok {
			serial += (ticks - total) * (before + now) / 2
			total, before = ticks, now
		}
	}
}

func runnableThreads(process string) (n int) {
	threads, _ := filepath.Glob(process + "/task/*") // The pattern is valid.
	for _, thread := range threads {
		if fields := statFields(thread); len(fields) > stateField && string(fields[stateField]) == "R" {
			n++
		}
	}
	return n
}

func cpuTicks(process string) (ticks float64, ok bool) {
	fields := statFields(process)
	if len(fields) <= systemField {
		return 0, false
	}
	user, userErr := strconv.ParseFloat(string(fields[userField]), 64)
	system, systemErr := strconv.ParseFloat(string(fields[systemField]), 64)
	return user + system, userErr == nil && systemErr == nil
}

// statFields returns the fields after the name in the stat file of a process or a thread, or nil if it has ended.
func statFields(dir string) [][]byte {
	stat, err := os.ReadFile(dir + "/stat")
	if err != nil {
		return nil
	}
	return bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:])
}
