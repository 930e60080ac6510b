package kafkaconfig

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
)

const (
	logDirs     = "log.dirs"
	logDir      = "log.dir"
	metadataDir = "metadata.log.dir"
	defaultDir  = "/tmp/kafka-logs"
	imageVolume = "/var/lib/kafka/data" // The images of Apache and Confluent declare this volume.
	maxDirs     = 100                   // of one setting
)

var (
	temporaryDir = lazyregexp.New(`^(\$\{?TMPDIR\}?|(/private)?(/var)?/tmp|/dev/shm|(/var)?/run|(?i:[a-z]:(/windows|/users/[^/]+/appdata/local)?/te?mp))/`)
	// dirsKey matches the squashed keys under which charts and modules name log directories.
	dirsKey        = lazyregexp.New(`^(kafka)?(cfg|broker|controller|data)?(logs?dirs|(metadatalogdir))$|^kafkadatadirs?$`)
	persistenceKey = lazyregexp.New(`^(kafka)?(broker|controller|zookeeper)?persistenceenabled$`)

	zooKeeperImage = lazyregexp.New(`(^|/)(cp-)?zookeeper([:@][^/]*)?$`)
	zooKeeperDir   = lazyregexp.New(`^/(data|datalog|bitnami(/zookeeper)?|var/lib/zookeeper(/log)?|.*zookeeper.*/data)/?$`)
)

func isTemporary(dir string) bool {
	dir = path.Clean(strings.ReplaceAll(dir, `\`, "/")) + "/"
	// Desktop systems mount disks under /run.
	return temporaryDir.MatchString(dir) && !strings.HasPrefix(dir, "/run/media/") && !strings.HasPrefix(dir, "/run/desktop/")
}

// noteDirs keeps a setting that names log directories, and ignores other settings.
func (s *scope) noteDirs(p Property) {
	if p.Name != logDirs && p.Name != logDir && p.Name != metadataDir || s.dirs[p.Name].Place == CommandLine {
		return
	}
	if p.Value = strings.Trim(unquote(p.Value), "[]"); p.Value != "" && p.Value != "null" {
		s.dirs[p.Name] = p
	}
}

// readStorage reads a key of a chart, an operator or a Terraform module that concerns storage.
func (r *reader) readStorage(n *node, s *scope) {
	key := squash(n.key)
	switch m := dirsKey.FindStringSubmatch(key); {
	case n.key == logDir:
		s.noteDirs(n.as(logDir))
	case m != nil && m[4] != "":
		s.noteDirs(n.as(metadataDir))
	case m != nil:
		var dirs []string
		for _, item := range n.items() {
			dirs = append(dirs, item.text)
		}
		// One file can give each host or pool its own directories.
		if other := s.dirs[logDirs]; strings.HasPrefix(other.Place, n.file+":") && len(r.otherDirs) < maxDirs {
			r.otherDirs = append(r.otherDirs, other)
		}
		s.noteDirs(Property{logDirs, strings.Join(dirs, ","), n.place()})
	case key == "persistence" && n.has("mountPath"):
		r.fileUsers = append(r.fileUsers, &container{mounts: []mount{{target: n.get("mountPath").text}}})
	case strings.HasPrefix(key, "kafka"):
		r.checkPersistenceFlag(n)
	case key == "storageconfigs": // Koperator
		for _, volume := range n.children {
			if volume.has("emptyDir") && !volume.has("pvcSpec") {
				r.reportPodStorage(volume.place(), "emptyDir to pvcSpec")
			}
		}
	}
}

// checkStorage checks whether a section of a Strimzi resource or a chart gives pods a persistent volume.
func (r *reader) checkStorage(n *node) {
	if enabled := n.get("persistence", "enabled"); isFalse(enabled.text) {
		r.reportPodStorage(enabled.place(), "persistence.enabled=true")
	}
	for _, volume := range append([]*node{n.get("storage")}, n.get("storage", "volumes").children...) {
		if kind := volume.get("type"); kind.text == "ephemeral" {
			r.reportPodStorage(kind.place(), "the storage type to persistent-claim")
		}
	}
}

func isFalse(text string) bool { return slices.Contains([]string{"false", "no", "off"}, squash(text)) }

// checkEmbeddedValues checks the Helm values that Terraform or Argo CD passes as a string.
func (r *reader) checkEmbeddedValues(n *node) {
	if !strings.Contains(n.text, "persistence") {
		return
	}
	documents, err := parseYAML(n.file, strings.Repeat("\n", n.line)+n.text, true) // The padding keeps the line numbers.
	if err != nil {
		r.warn("mc cannot read the Helm values at %s, so it did not check their storage.", location(n.place()))
	}
	for _, d := range documents {
		if d.has("kafka") {
			d = d.get("kafka")
		}
		for _, section := range []*node{d, d.get("broker"), d.get("controller"), d.get("zookeeper")} {
			if !isFalse(section.get("enabled").text) && section.get("replicaCount").text != "0" {
				r.checkStorage(section)
			}
		}
	}
}

// checkPersistenceFlag checks a module's argument or a Helm override that is known to configure Kafka.
func (r *reader) checkPersistenceFlag(n *node) {
	name, value := n.key, n.text
	if n.has("value") {
		name, value = n.get("name").text, n.get("value").text
	}
	if persistenceKey.MatchString(squash(name)) && isFalse(value) {
		r.reportPodStorage(n.place(), name+"=true")
	}
	if n.key == "set" {
		for _, item := range n.children {
			r.checkPersistenceFlag(item)
		}
	}
}

func (r *reader) reportPodStorage(at, change string) {
	r.reportStorage(change, "The storage at %s is not persistent, so a replaced pod loses its log.", location(at))
}

// checkLogDirs checks that the log directories of every node outlive a restart.
func (r *reader) checkLogDirs() {
	nodes := append([]*scope{r.shared}, r.nodes.list...)
	stated := slices.ContainsFunc(nodes, func(s *scope) bool { return s.container == nil && s.dirs[logDirs].Value != "" })
	for _, s := range nodes {
		if s.container != nil && s.dirs[logDirs].Value == "" {
			r.fileUsers = append(r.fileUsers, s.container)
		}
	}
	for _, p := range r.otherDirs {
		r.checkDirs(nil, p)
	}
	for _, s := range append(nodes, r.runs...) {
		setting := func(name string) Property {
			if p := r.shared.dirs[name]; p.Place == CommandLine {
				return p
			}
			return cmp.Or(s.dirs[name], r.shared.dirs[name])
		}
		data, metadata := cmp.Or(setting(logDirs), setting(logDir)), setting(metadataDir)
		if c := s.container; c != nil && data.Name == logDir && c.defaultDir() != "" && c.defaultDir() != defaultDir {
			data = Property{} // The image sets log.dirs, which overrides log.dir.
		}
		r.checkDirs(s.container, metadata)
		switch {
		case s.roles == controllerRole && metadata.Value != "", s == r.shared && data.Name == logDir && stated:
		case data.Value != "":
			r.checkDirs(s.container, data)
		case s.container != nil && !stated:
			r.checkImageDir(s.container)
		case s.file != "" && len(r.containers) == 0:
			r.warn("log.dirs is not set in %s. The default, %s, is not persistent.", location(s.file), defaultDir)
		}
	}
	if !slices.ContainsFunc(nodes, func(s *scope) bool { return s.kraft }) {
		for _, name := range slices.Sorted(maps.Keys(r.containers)) {
			r.checkZooKeeper(r.containers[name])
		}
	}
}

// checkDirs checks the directories of one setting. If c is nil, the setting is in a
// separate file, which any container without such a setting may use.
func (r *reader) checkDirs(c *container, p Property) {
	change := p.Name + " to a directory on a persistent volume"
	for _, written := range strings.SplitN(p.Value, ",", maxDirs) {
		dir := unquote(r.expand(written))
		if dir == "" {
			continue
		}
		users := r.fileUsers
		if c != nil {
			users = []*container{c}
		}
		var m *mount
		mounted := false
		for _, user := range users {
			if found := cmp.Or(user.mountOf(dir), user.mountOf(written)); found != nil && (m == nil || m.volatile == "") {
				m = found
			}
			mounted = mounted || len(user.mounts) > 0
		}
		switch {
		case m != nil && m.volatile == "":
		case m != nil:
			r.reportStorage(change, "The storage at %s is not persistent: %s (%s) is on %s.", location(m.place), p.Name, location(p.Place), m.volatile)
		case isTemporary(dir):
			r.reportStorage(change, "The storage at %s is not persistent: %s is in a temporary directory, which a restart or a cleanup job can empty.", location(p.Place), p.Name)
		case len(users) > 0 && (!mounted || !strings.HasPrefix(dir, "$")):
			r.warn("mc found no volume for %s (%s). Without one, the storage is not persistent, and a replaced container loses its log.", p.Name, location(p.Place))
		}
	}
}

// defaultDir returns the log directory of the container's image, or "" if it is unknown.
func (c *container) defaultDir() string {
	switch image := c.image.Value; {
	case c.external != "":
	case strings.Contains(image, "bitnami"):
		return "/bitnami/kafka/data"
	case strings.Contains(image, "confluentinc/cp-"):
		return imageVolume
	case strings.Contains(image, "wurstmeister/"):
		return "/kafka"
	case strings.Contains(image, "apache/kafka") && c.configured:
		return defaultDir
	case strings.Contains(image, "apache/kafka"), strings.Contains(image, "confluentinc/confluent-local"):
		return "/tmp/kraft-combined-logs" // from the sample configuration, or the image's default for KAFKA_LOG_DIRS
	}
	return ""
}

// checkZooKeeper checks the volumes of a ZooKeeper container, and ignores other containers.
func (r *reader) checkZooKeeper(c *container) {
	if !zooKeeperImage.MatchString(c.image.Value) {
		return
	}
	for _, m := range c.mounts {
		if m.volatile != "" && zooKeeperDir.MatchString(m.target) {
			r.reportStorage("ZooKeeper's data volume to a persistent one", "The storage at %s is not persistent: ZooKeeper keeps the cluster's metadata on %s.", location(m.place), m.volatile)
		}
	}
	if len(c.mounts) == 0 {
		r.warn("mc found no volume for ZooKeeper (%s). Without one, the cluster's metadata is not persistent.", location(c.image.Place))
	}
}

// checkImageDir checks a container whose log directory the input does not state.
func (r *reader) checkImageDir(c *container) {
	var m *mount
	known := c.defaultDir() != ""
	if known {
		m = c.mountOf(c.defaultDir())
	} else if j := slices.IndexFunc(c.mounts, func(m mount) bool { return strings.HasSuffix(m.source, "data") || path.Base(m.target) == "data" }); j >= 0 {
		m = &c.mounts[j]
	}
	switch {
	case m != nil && m.volatile != "":
		r.reportStorage("the data volume to a persistent one", "The storage at %s is not persistent: the log directory is on %s.", location(m.place), m.volatile)
	case m != nil && known && c.docker && !c.fixedHost && strings.Contains(c.image.Value, "wurstmeister/"):
		r.warn("The image (%s) names its log directory after the host name, which changes with the container, so the storage is not persistent. Set log.dirs.", location(c.image.Place))
	case m == nil && c.image.Value != "" && (known || !slices.ContainsFunc(c.mounts, func(m mount) bool { return m.volatile == "" })):
		r.warn("mc found no volume for the image's default log directory (%s). Without one, the storage is not persistent. Mount a volume and set log.dirs to it.", location(c.image.Place))
	}
}
