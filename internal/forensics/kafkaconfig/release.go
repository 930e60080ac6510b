package kafkaconfig

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
)

// Release is an Apache Kafka version. The zero value is an unknown version.
type Release struct {
	Name       string // such as 3.6 or 3.6.1
	Vendor     string // the vendor's name for the version, if it differs
	Controller string // the controller mode, if the version names it

	numbers []int
	msk     bool // Amazon MSK spells versions in this way
}

var (
	versionPattern = lazyregexp.New(`^(?:(?:apache|amazon)[ -])?(kafka|cp|confluent(?:[ -]platform)?|msk)?[ _-]?v?(\d{1,4}(?:\.\d{1,4})+)([-+_. ].*)?$`)
	// Archives and images put the version of Scala or Strimzi before that of Kafka.
	packagePrefix   = lazyregexp.New(`^(?:(?:kafka_)?2\.1[0-3]-|[\w.]+-kafka-)`)
	confluentSuffix = lazyregexp.New(`-(ccs|ce)\b`)
)

// confluentBranches maps Confluent Platform to Kafka. From 7.0, the major versions differ by four.
var confluentBranches = map[string]string{
	"3.2": "0.10.2", "3.3": "0.11", "4.0": "1.0", "4.1": "1.1",
	"5.0": "2.0", "5.1": "2.1", "5.2": "2.2", "5.3": "2.3", "5.4": "2.4", "5.5": "2.5",
	"6.0": "2.6", "6.1": "2.7", "6.2": "2.8",
}

// ParseRelease parses a Kafka version, a vendor's version, an image tag or a metadata version.
// Confluent numbers its patch releases independently, so they map to the first release of a branch.
func ParseRelease(text string) (Release, error) {
	m := versionPattern.FindStringSubmatch(packagePrefix.ReplaceAllString(strings.ToLower(strings.TrimSpace(text)), ""))
	if m == nil {
		return Release{}, errors.New("this is not a version number; use a Kafka version such as 3.9.1 or a Confluent Platform version such as 7.6")
	}
	vendor, suffix := m[1], m[3]
	r := Release{Name: m[2]}
	words := strings.Split(r.Name, ".")
	for _, word := range words {
		n, _ := strconv.Atoi(word) // The pattern admits only digits.
		r.numbers = append(r.numbers, n)
	}
	major, minor := r.numbers[0], r.numbers[1]
	if strings.HasPrefix(vendor, "c") || confluentSuffix.MatchString(suffix) || vendor == "" && major >= 5 && major <= 8 {
		branch := confluentBranches[words[0]+"."+words[1]]
		if major >= 7 {
			branch = fmt.Sprintf("%d.%d", major-4, minor)
		}
		apache, err := ParseRelease("kafka-" + branch)
		if err != nil {
			return Release{}, fmt.Errorf("mc does not know Confluent Platform %s; give the Apache Kafka version", r.Name)
		}
		apache.Vendor = "Confluent Platform " + r.Name
		return apache, nil
	}
	if major > 0 && len(words) > 3 { // Amazon MSK and Cloudera append their own numbers.
		r.Name = strings.Join(words[:3], ".")
	}
	if strings.HasSuffix(suffix, "kraft") {
		r.Controller = KRaft
	}
	r.msk = vendor == "msk" || strings.HasPrefix(suffix, ".x") || suffix == ".tiered"
	return r, nil
}

// Source adds the vendor's version to the place where the release was named.
func (r Release) Source(place string) string {
	if r.Vendor == "" {
		return place
	}
	return place + ", " + r.Vendor
}

// Before reports whether the version is known and older than major.minor.
func (r Release) Before(major, minor int) bool {
	return r.numbers != nil && slices.Compare(r.numbers, []int{major, minor}) < 0
}

// olderBranch reports whether both versions are known and r belongs to an older branch.
func (r Release) olderBranch(other Release) bool {
	return other.numbers != nil && r.Before(other.numbers[0], other.numbers[1])
}

// OnlyController returns the release's controller mode, or "" if it may have either.
func (r Release) OnlyController() string {
	switch {
	case r.Before(2, 8):
		return ZooKeeper
	case r.numbers == nil || r.Before(4, 0):
		return ""
	}
	return KRaft
}

// HasBothControllers reports whether the version is known and supports ZooKeeper and KRaft.
func (r Release) HasBothControllers() bool { return r.numbers != nil && r.OnlyController() == "" }

// LikelyController returns the mode to assume for a release that may have either, and the reason.
// It returns "" if the mode should be KRaft. unclean says that unclean leader election is enabled.
func (r Release) LikelyController(unclean bool) (mode, why string) {
	switch {
	case r.Before(3, 3): // KIP-833
		return ZooKeeper, "KRaft was not ready for production before 3.3"
	case r.msk && r.Before(4, 0):
		return ZooKeeper, "an Amazon MSK version without the suffix .kraft"
	case unclean && r.Before(3, 9): // KAFKA-12670
		return ZooKeeper, "KRaft would ignore the unclean election setting"
	}
	return "", ""
}

// Default returns Kafka's default for a setting, or "" if there is none to apply.
func (r Release) Default(name string) string {
	switch name {
	case Factor, MinISR:
		return "1"
	case Unclean:
		return strconv.FormatBool(r.Before(0, 11)) // KIP-106
	case Acks:
		if r.Before(3, 0) { // KIP-679
			return "1"
		}
		return "all"
	}
	return ""
}

// addRelease records the version of a broker's software.
func (r *reader) addRelease(text, place string) {
	r.recognized++
	r.use(software, text, place)
	release, err := ParseRelease(text)
	if err != nil {
		r.unpinned = cmp.Or(r.unpinned, place)
		return
	}
	r.shared.put(software, entry{Value: Value{Text: release.Name, From: release.Source(place)}})
	if release.msk {
		r.mskVersion = place
	}
	if release.Controller != "" {
		r.add(r.shared, Property{Controller, release.Controller, place})
	}
}

// chooseRelease returns the release to assess in a controller mode.
func (r *reader) chooseRelease(mode string) Value {
	found := r.brokerValue(software).Value
	protocol := r.brokerValue(metadataVersion)
	if protocol.Text == "" {
		protocol = r.brokerValue(protocolVersion)
	}
	switch {
	case r.Release != "":
		if a, b := parsed(r.Release), parsed(found.Text); a.olderBranch(b) || b.olderBranch(a) {
			r.warn("The release on the command line overrides Kafka %s (%s).", found.Text, found.From)
		}
		return Value{Text: r.Release, From: CommandLine}
	case found.Text != "":
		return found
	case protocol.Text != "":
		return Value{protocol.Text, "assumed from the protocol version, " + protocol.From, true}
	case r.unpinned != "":
		r.warn("The version at %s does not identify a Kafka release that mc knows. Name the release on the command line. If the version is a variable, you can give the file that defines it instead.", r.unpinned)
	}
	if mode == ZooKeeper {
		return Value{"3.9", "assumed; the last release with ZooKeeper", true}
	}
	return Value{r.Newest, "assumed", true}
}

// parsed returns the release that text names, or the unknown release.
func parsed(text string) Release {
	release, _ := ParseRelease(text)
	return release
}

// checkProtocol handles the settings that hold brokers at an older protocol.
func (r *reader) checkProtocol() {
	for _, name := range []string{metadataVersion, protocolVersion, messageFormat} {
		e := r.brokerValue(name)
		switch version := parsed(e.Text); {
		case e.problem != nil:
			r.warn("mc cannot read %s (%s) and ignores it.", name, location(e.From))
		case !version.olderBranch(r.release):
		case name != metadataVersion && !r.release.Before(4, 0): // Kafka 4 has neither setting.
		case name == protocolVersion && r.brokerValue(metadataVersion).Text != "": // KRaft uses the metadata version.
		case name != messageFormat:
			r.warn("mc does not model the effect of %s=%s (%s) on Kafka %s. Fixes that need a newer protocol are inactive in this cluster, so also assess release %[2]s.",
				name, e.Text, e.From, r.release.Name)
			if name == metadataVersion && version.Before(4, 0) {
				r.addFrom(r.shared, Property{ELR, "0", e.From}, featureLevel, static)
			}
		case version.Before(0, 11):
			r.warnOldFormat(e)
		}
	}
	for _, topic := range r.topics.list {
		if e := r.choose(messageFormat, topic.values[messageFormat]); parsed(e.Text).Before(0, 11) {
			r.warnOldFormat(e)
		}
	}
}

func (r *reader) warnOldFormat(e entry) {
	r.warn("mc ignores message format %s (%s). That format has no leader epochs, so followers truncate to the high watermark; also assess release 0.10.2.", e.Text, location(e.From))
}
