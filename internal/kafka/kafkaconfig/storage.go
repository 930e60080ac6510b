package kafkaconfig

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"mc/internal/lazyregexp"
)

const (
	logDirs     = "log.dirs"
	logDir      = "log.dir"
	metadataDir = "metadata.log.dir"
	defaultDir  = "/tmp/kafka-logs"
	maxDirs     = 100 // of one setting
)

var (
	temporaryDir = lazyregexp.New(`^((/private)?(/var)?/tmp|/dev/shm|(/var)?/run|(?i:[a-z]:(/windows|/users/[^/]+/appdata/local)?/te?mp))/`)
	// dirsKey matches the squashed keys under which charts and modules name log directories.
	dirsKey        = lazyregexp.New(`^(kafka)?(cfg|broker)?(logs?dirs|(metadatalogdir))$|^kafkadatadirs?$`)
	persistenceKey = lazyregexp.New(`^(kafka)?(broker|controller|zookeeper)?persistenceenabled$`)

	// imageDirs lists parts of image names with the images' default log directories.
	imageDirs = [][2]string{{"bitnami", "/bitnami/kafka/data"}, {"confluentinc/cp-", "/var/lib/kafka/data"}, {"wurstmeister/", "/kafka"}, {"apache/kafka", defaultDir}}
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
		s.noteDirs(Property{logDirs, strings.Join(dirs, ","), n.place()})
	case key == "persistence" && n.has("mountPath"):
		r.mounts = append(r.mounts, mount{target: n.get("mountPath").text})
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
	if enabled := n.get("persistence", "enabled"); squash(enabled.text) == "false" {
		r.reportPodStorage(enabled.place(), "persistence.enabled=true")
	}
	for _, volume := range append([]*node{n.get("storage")}, n.get("storage", "volumes").children...) {
		if kind := volume.get("type"); kind.text == "ephemeral" {
			r.reportPodStorage(kind.place(), "the storage type to persistent-claim")
		}
	}
}

// checkPersistenceFlag checks a module's argument or a Helm override that is known to configure Kafka.
func (r *reader) checkPersistenceFlag(n *node) {
	name, value := n.key, n.text
	if n.has("value") {
		name, value = n.get("name").text, n.get("value").text
	}
	if persistenceKey.MatchString(squash(name)) && squash(value) == "false" {
		r.reportPodStorage(n.place(), name+"=true")
	}
	if n.key == "set" {
		for _, item := range n.children {
			r.checkPersistenceFlag(item)
		}
	}
}

func (r *reader) reportPodStorage(at, change string) {
	r.reportStorage(fmt.Sprintf("The storage at %s is not persistent, so a replaced pod loses its log.", at), change)
}

func (r *reader) reportStorage(text, change string) {
	if p := (Problem{Text: text, Change: change}); len(r.problems) < maxWarnings && !slices.Contains(r.problems, p) {
		r.problems = append(r.problems, p)
	}
}

// checkLogDirs checks that the log directories of every node outlive a restart.
func (r *reader) checkLogDirs() {
	nodes := append([]*scope{r.shared}, r.nodes.list...)
	stated := slices.ContainsFunc(nodes, func(s *scope) bool { return s.container == nil && s.dirs[logDirs].Value != "" })
	for _, s := range nodes {
		setting := func(name string) Property {
			if p := r.shared.dirs[name]; p.Place == CommandLine {
				return p
			}
			return cmp.Or(s.dirs[name], r.shared.dirs[name])
		}
		data, metadata := cmp.Or(setting(logDirs), setting(logDir)), setting(metadataDir)
		r.checkDirs(s.container, metadata)
		switch {
		case s.controllerOnly && metadata.Value != "", s == r.shared && data.Name == logDir && stated:
		case data.Value != "":
			r.checkDirs(s.container, data)
		case s.container != nil && !stated:
			r.checkImageDir(s.container)
		case s.file != "" && len(r.containers) == 0:
			r.warn("%s does not set log.dirs. The default, %s, is not persistent.", s.file, defaultDir)
		}
	}
}

// checkDirs checks the directories of one setting. The container may be nil.
func (r *reader) checkDirs(c *container, p Property) {
	mounts := r.mounts // Any container may run a separate configuration file.
	if c != nil {
		mounts = c.mounts
	}
	change := p.Name + " to a directory on a persistent volume"
	for _, written := range strings.SplitN(p.Value, ",", maxDirs) {
		dir := unquote(r.expand(written))
		switch m := cmp.Or(mountOf(mounts, dir), mountOf(mounts, written)); {
		case dir == "", m != nil && m.volatile == "":
		case m != nil:
			r.reportStorage(fmt.Sprintf("The storage at %s is not persistent: %s (%s) is on %s.", m.place, p.Name, p.Place, m.volatile), change)
		case isTemporary(dir):
			r.reportStorage(fmt.Sprintf("The storage at %s is not persistent: %s is in a temporary directory, which a restart or a cleanup job can empty.", p.Place, p.Name), change)
		case c != nil && (len(mounts) == 0 || !strings.HasPrefix(dir, "$")):
			r.warn("mc found no volume for %s (%s). Without one, the storage is not persistent, and a replaced container loses its log.", p.Name, p.Place)
		}
	}
}

// checkImageDir checks a container whose log directory the input does not state.
func (r *reader) checkImageDir(c *container) {
	var m *mount
	i := slices.IndexFunc(imageDirs, func(d [2]string) bool { return strings.Contains(c.image.Value, d[0]) })
	known := i >= 0 && c.external == ""
	if known {
		m = mountOf(c.mounts, imageDirs[i][1])
	} else if j := slices.IndexFunc(c.mounts, func(m mount) bool { return strings.HasSuffix(m.source, "data") || path.Base(m.target) == "data" }); j >= 0 {
		m = &c.mounts[j]
	}
	switch {
	case m != nil && m.volatile != "":
		r.reportStorage(fmt.Sprintf("The storage at %s is not persistent: the log directory is on %s.", m.place, m.volatile), "the data volume to a persistent one")
	case m == nil && c.image.Value != "" && (known || !slices.ContainsFunc(c.mounts, func(m mount) bool { return m.volatile == "" })):
		r.warn("mc found no volume for the image's default log directory (%s). Without one, the storage is not persistent. Mount a volume and set log.dirs to it.", c.image.Place)
	}
}
