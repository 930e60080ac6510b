// Package certificate keeps what a run established in a file that others can hold a run of
// their own to, and says what a change did to the states of a model.
//
//	f, err := certificate.Of(entry, spec, job, outcome)
//	text := f.Text()
//	f, err := certificate.Parse(text)
//	differences := certificate.Compare(f, again)
//	d := certificate.Between(a, b)
//
// It knows no flags and runs nothing.
package certificate
