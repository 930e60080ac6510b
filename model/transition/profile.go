package transition

import (
	"cmp"
	"sync/atomic"
	"unsafe"

	"mc/model"
	"mc/model/profile"
)

// WithProfile returns a copy of t that has the profile p, as do the models that it builds.
// A program that copies the template keeps the profile, and so does one that calls its New.
func WithProfile[S comparable](t model.Template[S], p *profile.Profile) *model.Template[S] {
	build := t.New
	*untyped.TemplateProfile(unsafe.Pointer(&t)) = p
	t.New = func(v model.Values) (*model.Model[S], error) {
		m, err := build(v)
		if err == nil {
			SetProfile(m, p)
		}
		return m, err
	}
	return &t
}

// DeclaredProfile returns the profile that WithProfile gave to t, or nil.
func DeclaredProfile[S comparable](t *model.Template[S]) *profile.Profile {
	return *untyped.TemplateProfile(unsafe.Pointer(t))
}

// SetProfile gives m its profile.
func SetProfile[S comparable](m *model.Model[S], p *profile.Profile) {
	*untyped.ModelProfile(unsafe.Pointer(m)) = p
}

// Profile returns the profile of the model, which is never nil.
func (sys *System) Profile() *profile.Profile { return profileAt(unsafe.Pointer(&sys.definition)) }

func profileAt(m unsafe.Pointer) *profile.Profile {
	return cmp.Or(*untyped.ModelProfile(m), profile.None)
}

// Profile returns the profile of the template's models, which is never nil.
//
// A template that forwards the exported fields of another declares no profile, but its models
// have one. Profile therefore builds a model once: with the default constants, or with set if the
// template rejects those.
func (t *Template) Profile(set map[string]string) *profile.Profile {
	if t.profile == nil {
		return profile.None
	}
	for _, constants := range []map[string]string{nil, set} {
		if t.profile.known.Load() == nil {
			_, _, _ = t.Build(constants) // The search reports the error.
		}
	}
	return cmp.Or(t.profile.known.Load(), profile.None)
}

// A profileSource holds the profile of a template and its copies, once the profile is known.
type profileSource struct {
	known atomic.Pointer[profile.Profile]
}

func newProfileSource(declared *profile.Profile) *profileSource {
	source := new(profileSource)
	source.known.Store(declared)
	return source
}

// share takes the profile from the first model of a template that declares none,
// and gives the template's profile to a model that has none.
func (s *profileSource) share(sys *System) {
	if s == nil {
		return
	}
	s.known.CompareAndSwap(nil, sys.Profile())
	if known := s.known.Load(); sys.Profile() == profile.None && known != profile.None {
		*untyped.ModelProfile(unsafe.Pointer(&sys.definition)) = known
	}
}
