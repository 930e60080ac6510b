package fileguard

import (
	"errors"
	"os"
	"sync"
)

// An Author writes files that the user named, and may go on changing those that it has created.
// Unlike the record of [Begin], it also works outside a command. The zero value is ready for use.
// Its methods may be called concurrently.
type Author struct {
	own sync.Map // has the working directory and the name of each file that holds no source text of the user
}

// WriteBytes replaces a file, as the function [WriteBytes] does.
func (a *Author) WriteBytes(file string, content []byte) error {
	return a.change(file, content, func() error { return replace(file, writerOf(content)) })
}

// Append adds text to a file, as the function [Append] does.
func (a *Author) Append(file string, text []byte) error {
	return a.change(file, nil, func() error { return update(file, os.O_APPEND, text) })
}

// Overwrite is like Append, but text replaces as many bytes at the start of the file.
func (a *Author) Overwrite(file string, text []byte) error {
	return a.change(file, text, func() error { return update(file, 0, text) })
}

// change calls write if Permit allows it. The content is that of a [Change].
func (a *Author) change(file string, content []byte, write func() error) error {
	dir, _ := os.Getwd()         // Without a working directory, only an absolute name can be written.
	name := [2]string{dir, file} // filepath.Abs would resolve ".." without regard to links.
	_, isOwn := a.own.Load(name)
	err := Permit(file, Change{isOwn: isOwn})
	isUsers := errors.As(err, new(*SourceError))
	if isUsers { // The text may stay the same. The file then remains the user's.
		err = Permit(file, Change{Content: content})
	}
	if err != nil {
		return err
	}
	if err := write(); err != nil {
		return err
	}
	if isUsers {
		AllowUpdate(file)
	} else {
		noteWritten(file)
		a.own.Store(name, true)
	}
	return nil
}

func update(file string, flag int, text []byte) error {
	if IsStream(file) {
		return writeStream(file, writerOf(text))
	}
	f, err := os.OpenFile(file, flag|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	return errors.Join(err, f.Close())
}
