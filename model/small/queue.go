package small

import (
	"fmt"
	"math/bits"
	"strings"
)

// Room is the type constraint for the array that stores the items of a [Queue]. The length of the
// array is the queue's capacity.
type Room[T comparable] interface {
	[1]T | [2]T | [3]T | [4]T | [5]T | [6]T | [7]T | [8]T | [10]T | [12]T | [16]T
}

// Queue is a first-in, first-out queue with a fixed capacity. For example, small.Queue[Message,
// [3]Message] holds up to three messages. The zero value is empty. Two queues with the same items
// are equal, whatever they held before.
//
// In a state, T must contain no integer wider than one byte. Otherwise the queue has padding.
type Queue[T comparable, R Room[T]] struct {
	items R // behind the last item all is zero
	n     uint8
}

// Len returns the number of items in the queue.
func (q *Queue[T, R]) Len() int { return int(q.n) }

// Empty reports whether the queue has no items.
func (q *Queue[T, R]) Empty() bool { return q.n == 0 }

// Full reports whether the queue is at its capacity. If the queue can fill up in your model, check
// Full before [Queue.Push].
func (q *Queue[T, R]) Full() bool { return int(q.n) == len(q.items) }

// At returns the item at index i, where the front has index 0. It panics if there is no such item.
func (q *Queue[T, R]) At(i int) T {
	if i >= int(q.n) {
		panic(fmt.Sprintf("small: there is no item %d in %v", i, q))
	}
	return q.items[i]
}

// Head returns the item at the front without removing it. It reports false if the queue is empty.
func (q *Queue[T, R]) Head() (item T, ok bool) {
	if q.n == 0 {
		return item, false
	}
	return q.items[0], true
}

// Push appends an item at the back. It panics if the queue is full, so that no item is lost
// silently.
func (q *Queue[T, R]) Push(item T) {
	if q.Full() {
		panic(fmt.Sprintf("small: no room for %v in the queue %v", item, q))
	}
	q.items[q.n] = item
	q.n++
}

// Pop removes and returns the item at the front. It panics if the queue is empty.
func (q *Queue[T, R]) Pop() T { return q.Remove(0) }

// Remove removes and returns the item at index i, and keeps the order of the others. It panics if
// there is no such item.
func (q *Queue[T, R]) Remove(i int) T {
	item := q.At(i)
	q.n--
	for ; i < int(q.n); i++ {
		q.items[i] = q.items[i+1]
	}
	var none T
	q.items[i] = none
	return item
}

// Has reports whether the queue contains item.
func (q *Queue[T, R]) Has(item T) bool {
	for i := range int(q.n) {
		if q.items[i] == item {
			return true
		}
	}
	return false
}

// All iterates over the items from front to back. Write "for item := range q.All".
func (q *Queue[T, R]) All(yield func(T) bool) {
	for i := range int(q.n) {
		if !yield(q.items[i]) {
			return
		}
	}
}

// Map replaces each item with the result of f for that item.
func (q *Queue[T, R]) Map(f func(T) T) {
	for i := range int(q.n) {
		q.items[i] = f(q.items[i])
	}
}

// Widen turns q into the bit mask that Model.Widest needs for a queue. The argument must have every
// bit that any item can have. Afterwards q is only a mask, and is not a valid queue.
func (q *Queue[T, R]) Widen(item T) {
	for i := range len(q.items) {
		q.items[i] = item
	}
	q.n = 1<<bits.Len(uint(len(q.items))) - 1
}

// String lists the items from front to back, as in "[m1, m2]".
func (q Queue[T, R]) String() string {
	var items []string
	for item := range q.All {
		items = append(items, fmt.Sprint(item))
	}
	return "[" + strings.Join(items, ", ") + "]"
}
