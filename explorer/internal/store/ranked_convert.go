package store

// This file converts the log of a Ranked set to another encoding.

import (
	"slices"
	"sync"

	"mc/explorer/internal/parts"
)

// conversion converts records of the log, on behalf of one goroutine.
type conversion struct {
	from, to                recordLayout
	convert                 Converter
	source, states, results []uint64
}

// apply converts adjacent records. The result is valid until the next call.
func (c *conversion) apply(records []uint64) ([]uint64, error) {
	c.states, c.results = c.states[:0], c.results[:0]
	for record := range slices.Chunk(records, c.from.stride) {
		c.states = append(c.states, record[c.from.stateAt:][:c.from.words]...)
	}
	keys, states, err := c.convert(c.states)
	for i := 0; i < len(records)/c.from.stride && err == nil; i++ {
		c.results = append(append(c.results, keys[i*c.to.keyWords:][:c.to.keyWords]...), records[i*c.from.stride+c.from.keyWords])
		if c.to.stateAt > 0 {
			c.results = append(c.results, states[i*c.to.words:][:c.to.words]...)
		}
	}
	return c.results, err
}

// read converts the records of a log at the positions of p. The result is valid until the next call.
func (c *conversion) read(log stateLog, p Portion) ([]uint64, error) {
	c.source = c.source[:0]
	if err := log.visit(p, func(record []uint64) { c.source = append(c.source, record...) }); err != nil {
		return nil, err
	}
	return c.apply(c.source)
}

// convertedLog reads a log that has another encoding. Before a spill, rewriteLog replaces it.
type convertedLog struct {
	stateLog
	mu sync.Mutex
	conversion
}

func (l *convertedLog) visit(p Portion, do func(record []uint64)) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	records, err := l.read(l.stateLog, p)
	for ; len(records) > 0 && err == nil; records = records[l.to.stride:] {
		do(records[:l.to.stride])
	}
	return err
}

func (l *convertedLog) scan(_ int, do func(records []uint64) error) error {
	return l.stateLog.scan(1, func(records []uint64) error {
		records, err := l.apply(records)
		if err != nil {
			return err
		}
		return do(records)
	})
}

// newLog returns an empty log for the current layout.
func (r *Ranked) newLog() (stateLog, error) {
	if r.prints != nil {
		return newTemporaryLog(r.stride, r.temporaryDir)
	}
	r.saved = &recordLog{words: r.stride, files: &r.files}
	return r.saved, nil
}

// retireLog replaces the log by an empty one. The buffer must hold all states.
func (r *Ranked) retireLog() (err error) {
	r.retired = append(r.retired, r.log.close()...)
	r.log, err = r.newLog()
	return err
}

// rewriteLog replaces a convertedLog by a log in the current encoding.
func (r *Ranked) rewriteLog() error {
	old, converted := r.log.(*convertedLog)
	if !converted {
		return nil
	}
	saved := r.saved
	log, err := r.newLog()
	if err != nil {
		return err
	}
	err = r.saved.append(func(write func([]uint64, uint64) error) error {
		return old.scan(1, func(records []uint64) (err error) {
			for rest := records; len(rest) > 0 && err == nil; rest = rest[r.stride:] {
				err = write(rest[:r.stride], 0)
			}
			return err
		})
	})
	if err != nil {
		parts.Close(log.close())
		r.saved = saved
		return err
	}
	r.log, r.retired = log, append(r.retired, old.close()...)
	return nil
}
