package kafkaconfig

// This file finds the values that topics inherit from the nodes.

import (
	"cmp"
	"slices"
	"strings"
)

// inherit returns the least safe value among the nodes that read a setting. autoCreated
// includes the topics that a broker creates automatically.
func (r *reader) inherit(s *setting, d Deployment, autoCreated bool) entry {
	var read, unread []entry
	var shown role
	for _, node := range r.nodes.list {
		e, ok := r.nodeValue(node, s.name, s.sourcesIn(d))
		if !ok {
			continue
		}
		if !node.isOfHosts {
			shown |= e.roles
		}
		possible := e
		if node.isPool && !node.complete { // See pools.go.
			possible.roles = bothRoles
		}
		if s.readBy(d, possible, autoCreated && cmp.Or(node.autoCreate, r.shared.autoCreate) != "false") {
			read = append(read, e)
		} else {
			unread = append(unread, e)
		}
	}
	if len(read)+len(unread) == 0 {
		return r.sharedValue(s.name)
	}
	if len(read) == 0 { // The other nodes are the only evidence.
		read, unread = unread, nil
	}
	best := leastSafe(s.name, read)
	best.rivals = slices.DeleteFunc(read, func(e entry) bool { return e.Text == best.Text })
	for _, e := range unread {
		if e.origin != 0 && e.problem == nil && e.Text != best.Text {
			e.ignored = true
			best.rivals = append(best.rivals, e)
		}
	}
	appliesEdits := r.layout.manager != nil && r.layout.manager.isDynamic
	if s.copiedOnce(d) && r.deployment.ELR == "1" && d.ELR == "1" && best.origin == nodeConfig && !appliesEdits {
		best.From += ", if unchanged since ELR was enabled"
	}
	if best.origin != clusterConfig {
		best.unseen = s.requiredReaders(d) &^ shown
	}
	return best
}

// explainInherited warns of the values that an inherited one overrides, and records the nodes that it needs.
func (r *reader) explainInherited(s *setting, e entry) {
	if e.unseen != 0 && s.rule != "" && !slices.Contains(r.unseen[e.unseen], s.nodeName) {
		r.unseen[e.unseen] = append(r.unseen[e.unseen], s.nodeName)
	}
	if len(e.rivals) == 0 || e.problem != nil {
		return
	}
	switch rival := e.rivals[0]; {
	case !rival.ignored && rival.roles&e.roles != 0:
		r.warnOfDisagreement(s.name, e, rival)
	case s.rule != "":
		r.warn("mc uses the %s's %s=%s (%s), not the %s's %s (%s). %s",
			e.roles, s.nodeName, e.Text, location(e.From), rival.roles, rival.Text, location(rival.From), s.rule)
	default:
		r.warn("Only brokers read %s, so the controller's value (%s) has no effect.", s.nodeName, location(rival.From))
	}
}

// isUnconfirmed reports whether an inherited value would be less safe if the nodes that the input omits had the default.
func (r *reader) isUnconfirmed(s *setting, e entry) bool {
	isCopied := e.unseen != 0 && e.origin != 0 && s.rule != ""
	return isCopied && compareSafety(s.name, r.defaultValue(s.name).Text, e.Text) < 0
}

// brokerValue returns the value of a setting that has no row, such as a version.
func (r *reader) brokerValue(name string) entry {
	var candidates []entry
	for _, node := range r.nodes.list {
		if e, ok := r.nodeValue(node, name, anyConfig); ok {
			candidates = append(candidates, e)
		}
	}
	if len(candidates) == 0 {
		return r.sharedValue(name)
	}
	return r.choose(name, candidates)
}

// sharedValue returns the value of a setting about which no single node gives evidence.
func (r *reader) sharedValue(name string) entry {
	if entries := r.shared.values[name]; len(entries) > 0 {
		return r.choose(name, entries)
	}
	return r.defaultValue(name)
}

// nodeValue returns the value that a node has, or false if the input does not show it.
func (r *reader) nodeValue(node *scope, name string, sources source) (entry, bool) {
	entries := slices.DeleteFunc(slices.Concat(node.values[name], r.shared.values[name]), func(e entry) bool {
		return e.origin == brokerConfig && sources&brokerConfig == 0
	})
	e := r.defaultValue(name)
	switch {
	case len(entries) > 0:
		e = r.choose(name, entries)
	case node.sample != "" && node.complete && Internal(name) && !strings.HasPrefix(name, "share."):
		e.Value = Value{"1", "default of the image, " + node.sample, true}
	case node.external != "" && r.supplied && !node.required:
		return entry{}, false
	case node.external != "" && (name == Factor || name == MinISR || name == Unclean):
		e = unreadable(name, node.external, "this line refers to a configuration in another file; give that file too")
	case !node.complete || e.Text == "" && name != Flush:
		return entry{}, false
	}
	if e.level != argument {
		e.level = static // Precedence applies within a node, not between nodes.
	}
	e.roles = node.roles
	return e, true
}

// defaultValue returns the value of a setting that the files omit. Without files, the caller decides.
func (r *reader) defaultValue(name string) entry {
	v := Value{r.release.Default(name), KafkaDefault, true}
	switch {
	case len(r.Files) == 0 || !slices.Contains(topicSettings, name):
		return entry{}
	case name == Acks && v.Text != "all" && !r.sawProducer: // The producers may be newer than the brokers.
		v.Text, v.From = "all", "assumed; the input does not show it"
	case name == Acks:
		v.From = "Java producer default"
	case r.platformDefault(name).Text != "":
		v = r.platformDefault(name)
	}
	return entry{Value: v}
}

// leastSafe returns the entry with the highest precedence. Among several, it
// returns an unreadable one, or else the least safe one.
func leastSafe(name string, entries []entry) entry {
	best := slices.MinFunc(entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(b.level, a.level), compareSafety(name, a.Text, b.Text))
	})
	if i := slices.IndexFunc(entries, func(e entry) bool { return e.level == best.level && e.problem != nil }); i >= 0 {
		return entries[i]
	}
	return best
}

// choose is leastSafe with a warning if entries of the same precedence disagree.
func (r *reader) choose(name string, entries []entry) entry {
	if len(entries) == 0 {
		return entry{}
	}
	best := leastSafe(name, entries)
	if i := slices.IndexFunc(entries, func(e entry) bool { return e.level == best.level && e.Text != best.Text }); i >= 0 && best.problem == nil {
		r.warnOfDisagreement(name, best, entries[i])
	}
	return best
}

func (r *reader) warnOfDisagreement(name string, used, other entry) {
	if name != Flush || other.Text == "1" { // Only 1 flushes every write.
		r.warn("The inputs disagree on %s: %s (%s) and %s (%s). mc uses the first value, which is less safe.",
			name, cmp.Or(used.Text, "unset"), location(used.From), other.Text, location(other.From))
	}
}
