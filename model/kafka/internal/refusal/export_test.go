package refusal

// Explains reports whether anything is said of the refusals of a rule.
func Explains(rule string) bool { return reasons[rule] != nil }
