package assess

import "context"

// These methods are exported for the tests in package assess_test.
var (
	SetupWith   = (*Know).with
	EitherSetup = (*Know).either
)

// RemediesAfterStop finds the known risks of a setup, and then tests their remedies again with an ended context.
func RemediesAfterStop(ctx context.Context, k *Know, setup *Setup, o Options) (remedies []Tested, isIncomplete bool, err error) {
	ctx, stop := context.WithCancel(ctx)
	s, err := k.begin(ctx, setup, o, new(newWorkLimit(o)))
	stop()
	if err != nil {
		return nil, false, err
	}
	for _, f := range s.risks {
		if f.example == nil {
			continue
		}
		if err := s.testRemedies(f, f.example); err != nil {
			return nil, false, err
		}
		remedies = append(remedies, f.Remedies...)
	}
	return remedies, s.answer.Expired, nil
}
