package kafkaconfig

// This file reads the sections of Helm values and Ansible inventories that configure only some nodes.

import (
	"cmp"
	"slices"
)

// poolKind says how much the name of a section reveals about the nodes that it configures.
type poolKind int

const (
	notPool poolKind = iota
	// In a definedPool, a known format defines the roles of the nodes. The settings that it omits have their defaults.
	definedPool
	// In a namedPool, only a word in the name suggests a role. Its values may apply to nodes
	// of both roles, but they prove nothing about the nodes of the other role.
	namedPool
)

// These keys of Confluent's playbooks name the groups of hosts and their settings.
var (
	confluentGroups   = map[string]role{"kafka_broker": brokerRole, "kafka_controller": controllerRole}
	confluentSections = map[string]role{"kafka_broker_custom_properties": brokerRole, "kafka_controller_custom_properties": controllerRole}
)

// readPool reads n if it configures only the nodes with some roles, and reports whether it does. s is the enclosing scope.
func (r *reader) readPool(n *node, like likeness, s *scope) bool {
	isOpen := s == r.shared || s.kind != notPool
	if !isOpen || isIdlePool(n) {
		return false
	}
	switch suggested := r.suggestedRole(n, like); {
	case confluentGroups[n.key] != 0 && n.has("hosts"):
		r.readHostGroup(n)
	case confluentSections[n.key] != 0:
		pool := r.pool(definedPool, confluentSections[n.key], s.host)
		cmp.Or(pool.group, pool).complete = true
		r.readNode(n, squash(n.key), like, pool)
	case n.key == "broker" && n.has("replicaCount"), n.key == "controller" && (suggested != 0 || n.has("replicaCount")):
		r.readChartPool(n, like)
	case suggested != 0 && s.kind != definedPool:
		r.readNode(n, squash(n.key), like, r.pool(namedPool, suggested, ""))
	default:
		return false
	}
	return true
}

// pool returns the scope of all sections of one kind for nodes with some roles, or for one host among them.
func (r *reader) pool(kind poolKind, roles role, host string) *scope {
	name := roles.String() + " pool " + host
	if kind == namedPool {
		name = "named " + name
	}
	pool := r.nodes.get(name)
	pool.kind, pool.roles, pool.host = kind, roles, host
	if host != "" {
		pool.group = r.pool(kind, roles, "")
	}
	r.nodes.get("other pools") // They have the settings outside the sections.
	return pool
}

// suggestedRole returns the role that a word in the name of a section or a variable suggests, or 0.
func (r *reader) suggestedRole(n *node, like likeness) role {
	name := words(n.key)
	if like.setting != "" {
		name = like.prefix
	}
	holdsSettings := len(n.children) > 0 || n.block || slices.Contains(criticalSettings, like.setting)
	ofBrokers, ofControllers := anyOf(name, []string{"broker", "brokers"}), anyOf(name, []string{"controller", "controllers"})
	switch inTerraform := r.module.definitions != nil; {
	case !holdsSettings, inTerraform, ofBrokers == ofControllers:
		return 0
	case ofBrokers:
		return brokerRole
	}
	return controllerRole
}

func isIdlePool(n *node) bool {
	return (n.key == "broker" || n.key == "controller") && n.get("replicaCount").text == "0"
}

// readChartPool reads the section broker or controller of Bitnami's chart, whose controllers are brokers too by default.
func (r *reader) readChartPool(n *node, like likeness) {
	roles := bothRoles
	if n.key == "broker" {
		roles = brokerRole
	} else if only := n.get("controllerOnly"); only.text == "true" {
		roles, r.controllerPool = controllerRole, only.place()
	}
	pool, before := r.pool(definedPool, roles, ""), r.recognized
	r.readNode(n, n.key, like, pool)
	pool.complete = pool.complete || r.recognized > before || n.has("replicaCount")
}

// readHostGroup reads a group of Confluent's inventory. The variables of a host apply only to that host.
func (r *reader) readHostGroup(n *node) {
	roles := confluentGroups[n.key]
	group := r.pool(definedPool, roles, "")
	if roles == controllerRole {
		r.controllerPool = n.place()
	}
	for _, child := range n.children {
		if child.key != "hosts" {
			r.walk(child, group)
			continue
		}
		for _, host := range child.children {
			group.listsHosts = true
			r.walkChildren(host, r.pool(definedPool, roles, host.key))
		}
	}
}
