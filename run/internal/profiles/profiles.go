// Package profiles returns the profile of a model's entry in the registry.
//
// registry.Entry is a released interface, so it cannot get a method for that.
package profiles

import (
	"mc/internal/profile"
	"mc/internal/profile/wording"
)

// Entry is a registry.Entry. The type parameter S is registry.Session, which lets that package import this one.
type Entry[S any] interface {
	Begin(set map[string]string, without []string) (*S, error)
}

// Source is an entry that knows its profile. The registry's own entries are sources.
type Source interface {
	Profile(set map[string]string) *profile.Profile
}

// Link holds a profile. A registry.Session embeds it, which adds nothing to the public API.
type Link struct{ profile *profile.Profile }

// LinkTo returns a link to p.
func LinkTo(p *profile.Profile) Link { return Link{p} }

func (l Link) linked() *profile.Profile { return l.profile }

// Of returns the profile of a model, which is never nil. It panics if e is nil,
// because a check without its model's facts could pass wrongly.
func Of[S any](e Entry[S]) *profile.Profile { return Under(e, nil) }

// Under is Of for a model that may reject its default constants, but accept those in set.
func Under[S any](e Entry[S], set map[string]string) *profile.Profile {
	if e == nil {
		panic("profiles: the model is not resolved")
	}
	if source, ok := e.(Source); ok {
		return source.Profile(set)
	}
	// A program's wrapper forwards only the methods of registry.Entry.
	for _, constants := range []map[string]string{nil, set} {
		if session, err := e.Begin(constants, nil); err == nil && session != nil {
			if p := any(session).(interface{ linked() *profile.Profile }).linked(); p != nil {
				return p
			}
		}
	}
	return profile.None
}

// Words returns the display text of a model.
func Words[S any](e Entry[S]) *wording.Vocabulary { return Of(e).Words }
