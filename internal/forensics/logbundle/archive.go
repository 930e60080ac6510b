package logbundle

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
)

const tarBlock = 512

// member returns the location of a file in an archive. Nothing is extracted, so
// the name serves only as a label.
func (at location) member(name string) location {
	name = path.Clean("/" + strings.ReplaceAll(name[:min(len(name), maxName)], `\`, "/"))[1:]
	return location{name: at.join(name), path: at.path, archived: true, depth: at.depth + 1}
}

// isTar checks the magic string, or the checksum for the oldest tar format.
func isTar(head []byte) bool {
	if len(head) > 257 && (hasPrefix(head[257:], "ustar\x00") || hasPrefix(head[257:], "ustar  \x00")) {
		return true
	}
	if len(head) < tarBlock || head[tarBlock-1] != 0 {
		return false
	}
	sum, err := strconv.ParseInt(string(bytes.Trim(head[148:156], " \x00")), 8, 64)
	for i, c := range head[:tarBlock] {
		if 148 <= i && i < 156 {
			c = ' '
		}
		sum -= int64(c)
	}
	return err == nil && sum == 0
}

// tar reads concatenated tar archives. It reads to the end of the stream, so
// that a decompressor verifies its checksum.
func (r *reader) tar(at location, in *bufio.Reader, m *meter) error {
	position := func() int64 { return m.bytes - int64(in.Buffered()) }
	links := archiveLinks{first: len(r.files)}
	defer links.reportMissing(r)
	archive := tar.NewReader(in)
	for r.stopped() == nil {
		start := position()
		h, err := archive.Next()
		switch {
		case err == io.EOF && position()-start < tarBlock:
			return errTruncated // The end-of-archive marker is missing.
		case err == io.EOF:
			if err := skipZeros(in); err == io.EOF {
				return nil
			}
			archive = tar.NewReader(in)
		case err != nil && err != tar.ErrInsecurePath:
			return damaged(err)
		case h.Typeflag == tar.TypeSymlink, h.Typeflag == tar.TypeLink && namedLikeSegment(h.Name):
			links.add(at, h.Name, h.Linkname)
		case h.Typeflag == tar.TypeReg, h.Typeflag == tar.TypeGNUSparse, h.Typeflag == tar.TypeCont:
			member := at.member(h.Name)
			if !r.handler.ignores(member.name) {
				r.stream(member, archive)
			}
			if _, err := io.Copy(io.Discard, &meter{src: archive, reader: r, at: member}); err != nil {
				return damaged(err)
			}
		}
	}
	return nil
}

// isZip excludes Java libraries, which a copy of an installation contains.
func isZip(name string, head []byte) bool {
	return hasPrefix(head, "PK\x03\x04") && !strings.HasSuffix(name, ".jar")
}

func isZipFile(name string, f io.ReaderAt) bool {
	var head [4]byte
	n, _ := f.ReadAt(head[:], 0)
	return isZip(name, head[:n])
}

func (r *reader) zip(at location, src io.ReaderAt, size int64) error {
	archive, err := zip.NewReader(src, size)
	if err != nil && err != zip.ErrInsecurePath {
		return damaged(err)
	}
	links := archiveLinks{first: len(r.files)}
	defer links.reportMissing(r)
	for _, f := range archive.File {
		if r.stopped() == nil && !f.Mode().IsDir() && !r.handler.ignores(at.member(f.Name).name) {
			r.skip(at.member(f.Name), r.zipMember(at, f, &links))
		}
	}
	return nil
}

func (r *reader) zipMember(at location, f *zip.File, links *archiveLinks) error {
	if f.Flags&1 != 0 {
		return errors.New("the file is encrypted; extract the archive")
	}
	content, err := f.Open()
	if err != nil {
		return fmt.Errorf("%w; extract the archive", err)
	}
	defer content.Close()
	if f.Mode()&fs.ModeSymlink != 0 {
		target, err := io.ReadAll(io.LimitReader(content, maxName))
		links.add(at, f.Name, string(target))
		return err
	}
	r.stream(at.member(f.Name), content)
	return nil
}

// streamedZip copies a zip archive to a temporary file, because the archive's
// directory is at its end.
func (r *reader) streamedZip(at location, in io.Reader) error {
	f, err := os.CreateTemp("", "mc-*.zip")
	if err != nil {
		return fmt.Errorf("a nested zip archive needs a temporary file (%w); extract the archive", err)
	}
	defer os.Remove(f.Name())
	defer f.Close()
	size, err := io.CopyN(f, in, maxNestedZip+1)
	switch err {
	case nil:
		return fmt.Errorf("the nested zip archive exceeds %d GiB; extract it", maxNestedZip>>30)
	case io.EOF:
		return r.zip(at, f, size)
	}
	return err
}

// archiveLinks finds the symbolic links to logs that an archive does not contain, and
// all links to segments, because the name of a segment gives its meaning.
type archiveLinks struct {
	first   int // index of the archive's first file
	links   []location
	targets []string
}

func (a *archiveLinks) add(archive location, name, target string) {
	if !namedLikeLog(name) && !namedLikeSegment(name) || len(a.links) >= MaxFiles {
		return
	}
	if !path.IsAbs(target) {
		target = path.Join(path.Dir(name), target)
	}
	a.links = append(a.links, archive.member(name))
	a.targets = append(a.targets, archive.member(target).name)
}

func (a *archiveLinks) reportMissing(r *reader) {
	if len(a.links) == 0 {
		return
	}
	present := map[string]bool{}
	for _, f := range r.files[a.first:] {
		for name := f.Name; !present[name]; name = path.Dir(name) {
			present[name] = true
		}
	}
	for i, link := range a.links {
		if namedLikeSegment(link.name) {
			r.skip(link, errSegmentLink)
		} else if !present[a.targets[i]] {
			r.skip(link, errLink)
		}
	}
}
