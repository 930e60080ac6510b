package transition

import (
	"cmp"
	"sync/atomic"
	"unsafe"

	"mc/model"
	"mc/model/profile"
)

// WithProfile returns a copy of the template t that has the profile p, as do all the models that it
// builds. A profile holds the facts about a particular model that steer mc's searches and verdicts.
// The profile survives if a program copies the template or calls its New function.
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

// DeclaredProfile returns the profile that [WithProfile] has attached to the template t, or nil.
func DeclaredProfile[S comparable](t *model.Template[S]) *profile.Profile {
	return *untyped.TemplateProfile(unsafe.Pointer(t))
}

// SetProfile attaches the profile p to the model m. See [WithProfile].
func SetProfile[S comparable](m *model.Model[S], p *profile.Profile) {
	*untyped.ModelProfile(unsafe.Pointer(m)) = p
}

// Profile returns the model's profile, which holds the facts about this model that steer mc's
// searches and verdicts. The result is never nil.
func (sys *System) Profile() *profile.Profile { return profileAt(unsafe.Pointer(&sys.definition)) }

func profileAt(m unsafe.Pointer) *profile.Profile {
	return cmp.Or(*untyped.ModelProfile(m), profile.None)
}

// Profile returns the profile of the models that t builds. See [WithProfile]. The result is never
// nil.
//
// A template that forwards the exported fields of another template declares no profile, although
// its models have one. In that case Profile builds one model to find out. It uses the default
// constants, or the constants in set if the template rejects the defaults.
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
