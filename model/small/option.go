package small

import "fmt"

// Option holds a number from 0 to 254, or is empty. The zero value is empty. An Option stores its
// number plus one, so the operator < orders options by their numbers, with the empty option first.
// That suits a value such as the highest ballot that a node has seen.
type Option[E ~uint8] uint8

// Some returns the option that holds e. It panics if e is 255.
func Some[E ~uint8](e E) Option[E] {
	if uint8(e) == 255 {
		panic(fmt.Sprintf("small: an Option cannot hold %v (255)", e))
	}
	return Option[E](e) + 1
}

// None reports whether the option is empty.
func (o Option[E]) None() bool { return o == 0 }

// Is reports whether the option holds e.
func (o Option[E]) Is(e E) bool { return o != 0 && E(o-1) == e }

// Get returns the option's number. It panics if the option is empty.
func (o Option[E]) Get() E {
	if o == 0 {
		panic("small: Get called on an empty Option")
	}
	return E(o - 1)
}

// Map returns the option that holds f applied to the number of o. If o is empty, so is the result.
func (o Option[E]) Map(f func(E) E) Option[E] {
	if o == 0 {
		return o
	}
	return Some(f(E(o - 1)))
}

// String prints the number as E prints it, or returns "none".
func (o Option[E]) String() string {
	if o == 0 {
		return "none"
	}
	return fmt.Sprint(o.Get())
}
