package kafkaconfig

import (
	"cmp"
	"path"
	"strings"

	"mc/internal/lazyregexp"
)

// mount is a volume of a container.
type mount struct {
	source, target, place string
	// volatile describes a volume that does not persist. It is empty for other volumes.
	volatile string
}

const (
	inMemory  = "a tmpfs mount, which is emptied when the container stops"
	podVolume = "a volume that Kubernetes deletes with the pod"
)

var (
	volumeSpec = lazyregexp.New(`^(.+):([/$][^:]*)(?::[\w,]+)?$`)
	mountFlag  = lazyregexp.New(`\s(-v|--volume|--tmpfs|--mount)[=\s]+(\S+)`)
)

// bind returns the mount of a named volume or a host directory. It returns
// nothing for an anonymous volume, which a new container does not reuse.
func bind(source, target, at string) []mount {
	m := mount{source: source, target: target, place: at}
	if source == "" {
		return nil
	}
	if isTemporary(source) {
		m.volatile = "a temporary directory of the host"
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
func serviceMounts(n *node) (mounts []mount) {
	for _, v := range n.get("volumes").children {
		switch {
		case v.text != "":
			mounts = append(mounts, parseVolume(v.text, v.place())...)
		case v.get("type").text == "tmpfs":
			mounts = append(mounts, parseTmpfs(v.get("target").text, v.place()))
		default:
			mounts = append(mounts, bind(v.get("source").text, v.get("target").text, v.place())...)
		}
	}
	for _, v := range n.get("tmpfs").items() {
		mounts = append(mounts, parseTmpfs(v.text, v.place()))
	}
	return mounts
}

// readNamedVolumes marks the mounts of the Compose volumes that are in memory.
func (r *reader) readNamedVolumes(volumes *node) {
	tmpfs := map[string]bool{}
	for _, v := range volumes.children {
		tmpfs[v.key] = v.get("driver_opts", "type").text == "tmpfs"
	}
	for _, c := range r.containers {
		for i, m := range c.mounts {
			if tmpfs[m.source] {
				c.mounts[i].volatile = inMemory
			}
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

func (r *reader) podContainer(n *node) *container { return r.container(n.place() + n.get("name").text) }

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
func mountOf(mounts []mount, dir string) (found *mount) {
	dir, longest := path.Clean(dir)+"/", 0
	for i, m := range mounts {
		if target := path.Clean(m.target); len(target) >= longest && strings.HasPrefix(dir, target+"/") {
			found, longest = &mounts[i], len(target)
		}
	}
	return found
}
