package kafkaconfig

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
)

// mount is a volume of a container.
type mount struct {
	source, target, place string
	// volatile describes a volume that does not persist. It is empty for other volumes.
	volatile string
}

const (
	inMemory      = "a tmpfs mount, which is emptied when the container stops"
	hostTemporary = "a temporary directory of the host"
	podVolume     = "a volume that Kubernetes deletes with the pod"
)

var (
	volumeSpec     = lazyregexp.New(`^(.+):([/$][^:]*)(?::[\w,]+)?$`)
	hostFlag       = lazyregexp.New(`\s(-h|--hostname)[=\s]`)
	declaresVolume = lazyregexp.New(`confluentinc/(cp-|confluent-local)|apache/kafka([:@]|$)`)
	mountFlag      = lazyregexp.New(`\s(-v|--volume|--tmpfs|--mount)[=\s]+(\S+)`)
)

// bind returns the mount of a named volume or a host directory. It returns
// nothing for an anonymous volume, which a new container does not reuse.
func bind(source, target, at string) []mount {
	m := mount{source: source, target: target, place: at}
	if source == "" {
		return nil
	}
	if isTemporary(source) {
		m.volatile = hostTemporary
	}
	return []mount{m}
}

// parseVolume reads SOURCE:TARGET[:OPTIONS].
func parseVolume(text, at string) []mount {
	if m := volumeSpec.FindStringSubmatch(text); m != nil {
		return bind(m[1], m[2], at)
	}
	return nil
}

// parseTmpfs reads TARGET[:OPTIONS].
func parseTmpfs(text, at string) mount {
	target, _, _ := strings.Cut(text, ":")
	return mount{target: target, place: at, volatile: inMemory}
}

// serviceMounts returns the mounts of a Compose service.
func (r *reader) serviceMounts(n *node) (mounts []mount) {
	for _, v := range n.get("volumes").children {
		switch {
		case v.text != "":
			mounts = append(mounts, parseVolume(r.expandSource(v.text), v.place())...)
		case v.get("type").text == "tmpfs":
			mounts = append(mounts, parseTmpfs(v.get("target").text, v.place()))
		default:
			mounts = append(mounts, bind(r.expandSource(v.get("source").text), v.get("target").text, v.place())...)
		}
	}
	for _, v := range n.get("tmpfs").items() {
		mounts = append(mounts, parseTmpfs(v.text, v.place()))
	}
	return mounts
}

// expandSource substitutes the variable with which a volume's source begins, if
// that gives a temporary directory.
func (r *reader) expandSource(text string) string {
	if m := variable.FindStringSubmatch(text); m != nil && strings.HasPrefix(text, m[0]) {
		if value, _ := r.lookup(m[1] + m[2]); isTemporary(cmp.Or(value, m[4])) {
			return r.expand(m[0]) + text[len(m[0]):]
		}
	}
	return text
}

// readNamedVolumes marks the mounts of the Compose volumes that do not persist.
func (r *reader) readNamedVolumes(volumes *node) {
	volatile := map[string]string{}
	for _, v := range volumes.children {
		if options := v.get("driver_opts"); options.get("type").text == "tmpfs" {
			volatile[v.key] = inMemory
		} else if isTemporary(options.get("device").text) {
			volatile[v.key] = hostTemporary
		}
	}
	for _, c := range r.containers {
		for i, m := range c.mounts {
			c.mounts[i].volatile = cmp.Or(volatile[m.source], m.volatile)
		}
	}
}

// commandMounts returns the mounts of a docker run command.
func commandMounts(line Property) (mounts []mount) {
	for _, flag := range mountFlag.FindAllStringSubmatch(line.Value, -1) {
		value, options := unquote(flag[2]), map[string]string{}
		for _, pair := range configPair.FindAllStringSubmatch(value, -1) {
			options[pair[1]] = pair[2]
		}
		switch target := cmp.Or(options["target"], options["destination"], options["dst"]); {
		case flag[1] == "--tmpfs", options["type"] == "tmpfs":
			mounts = append(mounts, parseTmpfs(cmp.Or(target, value), line.Place))
		case flag[1] == "--mount":
			mounts = append(mounts, bind(cmp.Or(options["source"], options["src"]), target, line.Place)...)
		default:
			mounts = append(mounts, parseVolume(value, line.Place)...)
		}
	}
	return mounts
}

// readRun returns the storage of the broker that a line of a script starts.
func (r *reader) readRun(f *envFile, line Property, image string) *scope {
	s := newScope(line.Place)
	s.container = &container{image: Property{Value: image, Place: line.Place}, mounts: commandMounts(line), docker: true, fixedHost: hostFlag.MatchString(line.Value)}
	for _, v := range f.variables {
		if name, ok := envSetting(v.Name); ok && v.Place == line.Place {
			s.container.configured = true
			s.noteDirs(Property{name, v.Value, v.Place})
		}
	}
	return s
}

func (r *reader) podContainer(n *node) *container { return r.container(n.place() + n.get("name").text) }

// dropClaimedVolumes removes the volumes of a StatefulSet's pod that its claim templates replace.
func dropClaimedVolumes(spec *node) {
	volumes := spec.get("template", "spec", "volumes")
	for _, claim := range spec.get("volumeClaimTemplates").children {
		volumes.children = slices.DeleteFunc(slices.Clone(volumes.children), func(v *node) bool { return v.get("name").text == claim.get("metadata", "name").text })
	}
}

// readPodVolumes records the mounts of a pod's containers. A volume that the pod
// does not define comes from a claim template.
func (r *reader) readPodVolumes(pod *node) {
	volumes := map[string]*node{}
	for _, v := range pod.get("volumes").children {
		volumes[v.get("name").text] = v
	}
	for _, item := range pod.get("containers").children {
		c := r.podContainer(item)
		for _, m := range item.get("volumeMounts").children {
			name, target := m.get("name").text, m.get("mountPath").text
			if v := cmp.Or(volumes[name], m); v.has("emptyDir", "ephemeral") {
				c.mounts = append(c.mounts, mount{name, target, v.place(), podVolume})
			} else {
				c.mounts = append(c.mounts, bind(cmp.Or(v.get("hostPath", "path").text, name), target, v.place())...)
			}
		}
	}
}

// mountOf returns the innermost mount that contains dir, or nil. A later mount
// replaces an earlier one with the same target.
func (c *container) mountOf(dir string) (found *mount) {
	dir, longest := path.Clean(dir)+"/", 0
	for i, m := range c.mounts {
		if target := path.Clean(m.target); len(target) >= longest && strings.HasPrefix(dir, target+"/") {
			found, longest = &c.mounts[i], len(target)
		}
	}
	// Docker mounts an anonymous volume at each path that the image declares.
	if c.docker && declaresVolume.MatchString(c.image.Value) && strings.HasPrefix(dir, imageVolume+"/") && longest < len(imageVolume) {
		return nil
	}
	return found
}
