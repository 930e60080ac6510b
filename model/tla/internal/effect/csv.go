package effect

// This file implements the module CSV. As in TLC, a field has no quoting.

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strconv"
	"strings"

	"mc/internal/bounded"
	"mc/model/tla/internal/value"
)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// csvLines returns the lines of a file. A missing file has none.
func csvLines(path string, data []byte, err error) (lines []string) {
	if !errors.Is(err, fs.ErrNotExist) {
		failOn(err, "read", path)
	}
	for line := range strings.Lines(lineEnds.Replace(string(bounded.TrimBOM(data)))) {
		if lines = append(lines, strings.TrimSuffix(line, "\n")); len(lines) > value.MaxElements {
			value.FailAs(value.Limit, "%s has more than %d lines", path, value.MaxElements)
		}
	}
	return lines
}

func csvRecords(c *Call) val {
	return c.parse(c.text(0), func(path string, data []byte, err error) val { return c.Heap.Int(len(csvLines(path, data, err))) })
}

// csvRead gives a record for each line. The separator is a regular expression.
func csvRead(c *Call) val {
	h, columns := c.Heap, c.Heap.Sequence(c.Args[0])
	separator, err := regexp.Compile(c.text(1))
	if err != nil {
		value.Fail("the separator of CSVRead is not a regular expression: %v", err)
	}
	return c.parse(c.text(2), func(path string, data []byte, err error) val {
		records := h.Begin()
		for n, line := range csvLines(path, data, err) {
			fields := separator.Split(line, len(columns)+1)
			if len(fields) < len(columns) {
				if strings.TrimSpace(line) == "" {
					continue
				}
				value.Fail("%s:%d: expected %d fields, but found %d", path, n+1, len(columns), len(fields))
			}
			base := h.Begin()
			for i, column := range columns {
				h.Push(h.String(textOf(h, column)))
				h.Push(h.String(fields[i]))
			}
			h.Push(h.Intern(endFunction(h, base)))
		}
		return h.EndTuple(records)
	})
}

func texts(h *heap, values []val, convert func(*heap, val) string) (list []string) {
	for _, v := range values {
		list = append(list, convert(h, v))
	}
	return list
}

func (c *Call) appendLine(path, line string) val {
	failOn(c.write(path, []byte(line+"\n"), true), "write", path)
	return value.True
}

func csvWrite(c *Call) val {
	return c.appendLine(c.text(2), expand(c.text(0), texts(c.Heap, c.Heap.Sequence(c.Args[1]), (*heap).ToString)))
}

func csvWriteRecord(c *Call) val {
	h, record := c.Heap, c.Args[0]
	if !h.IsFunc(record) || !h.IsRecord(record) {
		h.Mismatch("a record", record)
	}
	line := strings.Join(texts(h, h.Items(record), (*heap).ToString), c.text(1))
	if h.AsBool(c.Args[2]) {
		line = strings.Join(texts(h, h.Elements(h.Domain(record)), textOf), c.text(1)) + "\n" + line
	}
	return c.appendLine(c.text(3), line)
}

var specifier = regexp.MustCompile(`%(?:(\d{1,4})\$)?(-?\d{0,4})(.?)`)

// expand fills a template in the syntax of Java's String.format, such as "%s" or "%2$s", with strings.
func expand(template string, args []string) string {
	next := 0
	return specifier.ReplaceAllStringFunc(template, func(match string) string {
		parts := specifier.FindStringSubmatch(match)
		switch parts[3] {
		case "%":
			return "%"
		case "n":
			return "\n"
		case "s":
		default:
			value.Fail("the template %q contains %s, but only %%s, %%1$s, %%n and %%%% are supported", template, match)
		}
		position, err := strconv.Atoi(parts[1])
		if err != nil {
			next++
			position = next
		}
		if position < 1 || position > len(args) {
			value.Fail("the template %q needs value %d, but %d are given", template, position, len(args))
		}
		width, _ := strconv.Atoi(parts[2]) // An absent width is 0.
		return fmt.Sprintf("%*s", width, args[position-1])
	})
}
