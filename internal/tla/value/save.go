package value

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
)

// A saved table is a sequence of blocks of little-endian 32-bit words. A block
// starts with a blockHeader. Its body lists canonical nodes in the order of
// their creation, each as its handle, head, domain and items.
type blockHeader struct {
	Magic    uint32
	Names    uint32 // the checksum of the table's names
	Length   uint32 // of the body, in bytes
	Checksum uint32 // of the body
}

const (
	blockMagic  = 'm' | 'c'<<8 | 'v'<<16 | '1'<<24
	blockBytes  = 1 << 16 // a block ends with the node that reaches this size
	recordBytes = 12      // the size of a saved node without its items
)

var (
	errDamaged  = errors.New("the saved table of values is damaged")
	errMismatch = errors.New("the saved table of values belongs to a different specification, configuration or version of mc")
)

// Save writes the canonical values that were added since the position from,
// and returns the new position. The first position is zero. Other goroutines
// may add values during the call.
func (t *Table) Save(w io.Writer, from int) (to int, err error) {
	_, end := t.extent()
	names := t.namesChecksum()
	var body []byte
	for v := nodeBase + Value(from); v < end; {
		for body = body[:0]; v < end && len(body) < blockBytes; {
			v = t.skipGap(v)
			n := t.dir.node(v)
			body = appendWords(body, []Value{v, Value(n.head), n.domain})
			body = appendWords(body, n.items())
			v += unitsFor(n.len())
		}
		header := blockHeader{blockMagic, names, uint32(len(body)), crc32.ChecksumIEEE(body)}
		if err := binary.Write(w, binary.LittleEndian, header); err != nil {
			return from, err
		}
		if _, err := w.Write(body); err != nil {
			return from, err
		}
	}
	return int(end - nodeBase), nil
}

// skipGap returns the node that follows the address v, which is the end of a
// node. The unused space at the end of a chunk is zero.
func (t *Table) skipGap(v Value) Value {
	if nextChunk(v)-v <= headerUnits || t.dir.node(v).head == 0 {
		return nextChunk(v)
	}
	return v
}

func (t *Table) namesChecksum() uint32 {
	return crc32.ChecksumIEEE(fmt.Appendf(nil, "%+q", t.names))
}

// Load reads the concatenated output of Save and gives every value its former
// handle. It returns the position for the next Save. The values that t already
// contains must have been added in the same order as in the saved table.
// No other goroutine may use t during the call.
func (t *Table) Load(r io.Reader) (position int, err error) {
	l := loader{table: t, end: nodeBase}
	names := t.namesChecksum()
	var body bytes.Buffer
	for {
		var header blockHeader
		switch err := binary.Read(r, binary.LittleEndian, &header); {
		case err == io.EOF:
			return int(l.end - nodeBase), nil
		case err == io.ErrUnexpectedEOF || err == nil && header.Magic != blockMagic:
			return 0, errDamaged
		case err != nil:
			return 0, err
		case header.Names != names:
			return 0, errMismatch
		case header.Length > blockBytes+recordBytes+4*MaxElements:
			return 0, errDamaged
		}
		body.Reset()
		if _, err := body.ReadFrom(io.LimitReader(r, int64(header.Length))); err != nil {
			return 0, err
		}
		if body.Len() != int(header.Length) || crc32.ChecksumIEEE(body.Bytes()) != header.Checksum {
			return 0, errDamaged
		}
		for body.Len() > 0 {
			if err := l.readNode(&body); err != nil {
				return 0, err
			}
		}
	}
}

type loader struct {
	table  *Table
	end    Value    // the address after the last loaded node
	starts []uint64 // a bit for the address of each loaded node
	items  []Value  // scratch space
}

func (l *loader) readNode(body *bytes.Buffer) error {
	word := func() uint32 { return binary.LittleEndian.Uint32(body.Next(4)) }
	if body.Len() < recordBytes {
		return errDamaged
	}
	saved := Value(word())
	header := node{head: word(), domain: Value(word())}
	if body.Len() < 4*header.len() {
		return errDamaged
	}
	l.items = l.items[:0]
	for range header.len() {
		l.items = append(l.items, Value(word()))
	}
	if !l.wellFormed(header.kind(), header.domain, l.items) {
		return errDamaged
	}
	var v Value
	if err := Catch(func() { v = l.table.intern(header.kind(), header.domain, l.items) }); err != nil {
		return err
	}
	if v != saved {
		return errMismatch
	}
	if v != l.table.skipGap(l.end) {
		return errDamaged
	}
	l.end = v + unitsFor(len(l.items))
	for len(l.starts) <= int(l.end-nodeBase)/64 {
		l.starts = append(l.starts, 0)
	}
	l.starts[(v-nodeBase)/64] |= 1 << (v % 64)
	return nil
}

// wellFormed checks the properties of a node that memory safety depends on.
func (l *loader) wellFormed(kind Kind, domain Value, items []Value) bool {
	for _, item := range items {
		if kind >= KindTuple && !l.known(item) {
			return false
		}
	}
	return (domain == None || l.known(domain)) && l.table.wellShaped(kind, domain, items)
}

// wellShaped is wellFormed for a node whose handles are valid.
func (t *Table) wellShaped(kind Kind, domain Value, items []Value) bool {
	if kind == KindFunc {
		if len(items) == 0 || !domain.isNode() || t.dir.node(domain).head&^hasModels != makeHead(KindSet, len(items)) {
			return false
		}
	} else if domain != None {
		return false
	}
	switch kind {
	case KindInt:
		return len(items) == 1
	case KindString, KindModel:
		return len(items) >= textBytes && int64(len(items)-textBytes) == (int64(items[textLength])+3)/4 &&
			(items[textRank] == unranked || items[textRank] < Value(len(t.names)))
	case KindTuple, KindFunc, KindSet:
		return true
	}
	return false
}

// known reports whether v is a valid immediate or a node that has been loaded.
func (l *loader) known(v Value) bool {
	if v.isNode() {
		return v < l.end && l.starts[(v-nodeBase)/64]>>(v%64)&1 != 0
	}
	return l.table.validImmediate(v)
}

func (t *Table) validImmediate(v Value) bool {
	if v >= modelBase && v < intBase {
		return v&payloadMask < Value(len(t.names))
	}
	return v.IsBool() || v.IsSmallInt()
}
