package kafkaconfig

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
)

var (
	reference = lazyregexp.New(`\$\{\s*((?:var|local|each)\.[\w.-]+)\s*\}`)
	// kafkaBlock matches the types of resources that can configure Kafka.
	kafkaBlock = lazyregexp.New(`kafka|msk|^helm_release$|^kube(rnetes|ctl)_manifest$`)
)

// terraform holds all Terraform files of a request, which form one module.
type terraform struct {
	bodies      []*node
	definitions map[string]*node // by reference, such as var.name
	declared    map[string]*node // the variable blocks
	referenced  map[string]bool
	sites       map[string][]string // the places that refer to the value at a place
	budget      int                 // nodes and bytes that references may still expand to
}

func (r *reader) readTerraform(file, text string) error {
	body, err := parseHCL(file, text)
	r.module.bodies = append(r.module.bodies, body)
	return err
}

// addTerraform reads the resources, and then the variables that no resource passed on.
func (r *reader) addTerraform() error {
	t := &r.module
	blocks := t.define()
	for _, block := range blocks {
		for _, labelled := range block.children {
			r.identifyBlock(block.key, labelled)
			switch {
			case block.key == "module":
				arguments := t.resolve(labelled, 0)
				r.walkChildren(arguments, r.scopeOfModule(arguments))
			case block.key == "resource" && kafkaBlock.MatchString(labelled.key):
				for _, resource := range labelled.children {
					r.terraformResource(labelled.key, resource)
				}
			default:
				r.exempt(labelled, unrelated)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.definitions)) {
		n, referenced := t.definitions[name], t.referenced[name]
		if declared := t.declared[name]; declared != nil { // The description and an overridden default have no effect.
			r.exemptExcept(declared, n)
		}
		if setting := resemble(n.key).setting; referenced && n.text != "" && !n.block && (setting == "" || r.recorded[canonical(setting)]) {
			r.exempt(n, understood)
		} else if !referenced || setting != "" && n.text != "" {
			r.walk(t.resolve(n, 0), r.shared)
		}
	}
	if t.budget < 0 {
		return fmt.Errorf("%s: the variables refer to each other or expand to too much data; give only the Kafka resources", t.bodies[0].file)
	}
	return nil
}

// scopeOfModule returns the topic that the arguments of a module declare, or the scope of all nodes.
func (r *reader) scopeOfModule(arguments *node) *scope {
	name := cmp.Or(arguments.get("topic_name").text, arguments.get("name").text)
	hasTopicSource := anyOf(words(arguments.get("source").text), []string{"topic", "topics"})
	isOneTopic := name != "" && r.hasSetting(arguments) && !slices.ContainsFunc(arguments.children, listsTopics)
	switch {
	case !hasTopicSource || !isOneTopic || configuresBrokers(arguments):
		return r.shared
	case strings.Contains(name, "${"):
		name = arguments.key
	}
	topic := r.topicNamed(name)
	topic.definition, topic.isResource = arguments.place(), true
	return topic
}

// configuresBrokers reports whether a tree defines a setting that no topic has.
func configuresBrokers(n *node) bool {
	setting := resemble(n.key).setting
	isOfCluster := isServerSetting(n.key) || slices.Contains(slices.Concat(clusterSettings, []string{defaultFactor, Flush}), setting)
	return isOfCluster || slices.ContainsFunc(n.children, configuresBrokers)
}

// hasSetting reports whether a tree defines a relevant setting.
func (r *reader) hasSetting(n *node) bool {
	return r.settingOf(n).setting != "" || slices.ContainsFunc(n.children, r.hasSetting)
}

// identifyBlock identifies a platform from the type of a block, but not from the name that its author chose.
func (r *reader) identifyBlock(kind string, labelled *node) {
	switch kind {
	case "module":
		r.identify(artifact, labelled.get("source").text, labelled.get("source").place())
	case "provider":
		r.identifyNode(labelled.get("bootstrap_servers"))
	case "resource", "data":
		for _, resource := range labelled.children {
			// Some types serve several products, which an argument selects.
			product := resource.get("engine").text
			if labelled.key == "heroku_addon" {
				product = resource.get("plan").text
			}
			r.identify(resourceType, labelled.key+" "+product, labelled.place())
		}
	}
}

// exemptExcept marks the parts of a variable block other than its value as understood.
func (r *reader) exemptExcept(block, value *node) {
	if block.line != value.line || block.file != value.file {
		r.use(understood, "", block.place())
	}
	for _, child := range block.children {
		if child.place() != value.place() {
			r.exempt(child, understood)
		}
	}
}

// define collects the variables and local values, and returns the other blocks.
func (t *terraform) define() (blocks []*node) {
	t.definitions, t.declared, t.referenced, t.budget = map[string]*node{}, map[string]*node{}, map[string]bool{}, maxExpanded
	t.sites = map[string][]string{}
	for _, body := range t.bodies {
		for _, n := range body.children {
			switch n.key {
			case "variable":
				for _, variable := range n.children {
					name, value := "var."+variable.key, *variable.get("default")
					t.declared[name], value.key = variable, variable.key
					if t.definitions[name] == nil && value.line > 0 {
						t.definitions[name] = &value
					}
				}
			case "locals":
				for _, local := range n.children {
					t.definitions["local."+local.key] = local
				}
			case "resource", "module", "data", "output", "provider", "terraform", "check", "import", "moved":
				blocks = append(blocks, n)
			default: // a line of a tfvars file
				t.definitions["var."+n.key] = n
			}
		}
	}
	return blocks
}

// lookup returns the resolved value of a reference such as var.cluster.version, or nil.
func (t *terraform) lookup(name string, depth int) *node {
	path := strings.Split(name, ".")
	root := path[0] + "." + path[1]
	if t.definitions[root] == nil {
		return nil
	}
	if n := t.resolve(t.definitions[root], depth+1).get(path[2:]...); n.line > 0 {
		t.referenced[root] = true
		return n
	}
	return nil
}

// resolve returns a copy of n in which references are replaced by their values.
func (t *terraform) resolve(n *node, depth int) *node {
	if t.budget -= 16 + len(n.text); depth > maxDepth {
		t.budget = -1
	}
	if t.budget < 0 {
		return &node{}
	}
	out := *n
	if m := reference.FindStringSubmatch(n.text); m != nil && m[0] == n.text {
		out = *cmp.Or(t.lookup(m[1], depth), n)
		if out.key = n.key; out.place() != n.place() && !slices.Contains(t.sites[out.place()], n.place()) {
			t.sites[out.place()] = append(t.sites[out.place()], n.place())
			t.budget -= len(t.sites[out.place()])
		}
		return &out
	}
	out.text = reference.ReplaceAllStringFunc(n.text, func(text string) string {
		if value := t.lookup(reference.FindStringSubmatch(text)[1], depth); value != nil && value.text != "" {
			t.budget -= len(value.text)
			return value.text
		}
		return text
	})
	out.children, out.merged = nil, false
	for _, child := range n.children {
		child = t.resolve(child, depth+1)
		if !n.merged || child.text != "" {
			out.children = append(out.children, child)
			continue
		}
		out.children = slices.DeleteFunc(out.children, func(old *node) bool { return old.key != "" && child.has(old.key) })
		out.children = append(out.children, child.children...)
		t.budget -= len(out.children) * len(child.children)
	}
	return &out
}

// terraformResource reads a resource, once for each element of its for_each argument.
func (r *reader) terraformResource(kind string, resource *node) {
	t := &r.module
	elements := []*node{nil}
	if each := t.resolve(resource.get("for_each"), 0); len(each.children) > 0 {
		elements = each.children
	}
	body := *resource
	body.children = slices.DeleteFunc(slices.Clone(body.children), func(n *node) bool { return n.key == "for_each" })
	for _, element := range elements {
		name := resource.key
		if element != nil {
			name = cmp.Or(element.key, element.text, name)
			t.definitions["each.key"], t.definitions["each.value"] = &node{text: name, file: element.file, line: element.line}, element
		}
		switch n := t.resolve(&body, 0); {
		case strings.HasSuffix(kind, "_topic"):
			if given := cmp.Or(n.get("topic_name").text, n.get("topic_id").text, n.get("name").text); given != "" && !strings.Contains(given, "${") {
				name = given
			}
			r.topic(name, n, &node{}).isResource = true
		case anyOf(words(kind), otherProducts) || strings.HasPrefix(kind, "aws_mskconnect"):
			r.exempt(n, unrelated)
		default:
			r.walkChildren(n, r.shared)
		}
	}
	delete(t.definitions, "each.key")
	delete(t.definitions, "each.value")
}
