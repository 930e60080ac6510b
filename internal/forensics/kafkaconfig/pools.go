package kafkaconfig

// This file reads the sections of Helm values and Ansible inventories that configure only some nodes.
//
// Only Bitnami's sections with a replicaCount define nodes, whose omitted settings have their defaults.
// Any other section may configure nodes of both roles, so its unsafe values always count. Its safe values
// show only what the nodes of the role in its name have. Those of a single host show nothing about other nodes.

import "slices"

// poolOf returns the scope for n if it configures only some nodes, and otherwise the enclosing scope s.
func (r *reader) poolOf(n *node, like likeness, s *scope) *scope {
	isInChartPool := s.name == "broker pool" || s.name == "controller pool"
	isOpen := s == r.shared || s.isPool && !isInChartPool && !s.isOfHosts
	if !isOpen || isIdlePool(n) {
		return s
	}
	switch suggested := r.suggestedRole(n, like); {
	case n.key == "hosts":
		pool := r.pool("single hosts", bothRoles)
		pool.isOfHosts = true
		return pool
	case (n.key == "broker" || n.key == "controller") && (suggested != 0 || n.has("replicaCount")):
		return r.chartPool(n)
	case suggested == 0:
		return s
	case suggested == controllerRole && n.has("hosts"):
		r.controllerPool = n.place()
		fallthrough
	default:
		return r.pool("sections for a "+suggested.String(), suggested)
	}
}

// pool returns the scope with a name. The roles apply if it is new.
func (r *reader) pool(name string, roles role) *scope {
	pool := r.nodes.get(name)
	if !pool.isPool {
		pool.isPool, pool.roles = true, roles
	}
	r.nodes.get("other pools") // They have the settings outside the sections.
	return pool
}

// chartPool returns the scope of the section broker or controller, to which each values file can add.
// Bitnami's controllers are brokers too by default.
func (r *reader) chartPool(n *node) *scope {
	pool := r.pool(n.key+" pool", bothRoles)
	if only := n.get("controllerOnly"); n.key == "broker" {
		pool.roles = brokerRole
	} else if only.text == "true" {
		pool.roles, r.controllerPool = controllerRole, only.place()
	}
	pool.complete = pool.complete || n.has("replicaCount")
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

// isIdlePool reports whether n is a section for nodes that the chart does not run.
func isIdlePool(n *node) bool {
	return (n.key == "broker" || n.key == "controller") && (n.get("replicaCount").text == "0" || n.get("enabled").text == "false")
}
