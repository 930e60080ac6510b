package main

import (
	"os"
	"path/filepath"
	"syscall"
)

// A campaign starts many JVMs, so it caches what makes a start cheaper: an archive
// of the loaded classes for each role, and a formatted controller directory.

// cached returns the path of a file in the release's cache, or "" without a cache.
func (k kafka) cached(name string) string {
	root, err := os.UserCacheDir()
	dir := filepath.Join(root, "mc-brokers", k.version)
	if err != nil || os.MkdirAll(dir, 0o777) != nil {
		return ""
	}
	return filepath.Join(dir, name)
}

func (k kafka) archive(n *node) string {
	if n.id == controllerID {
		return k.cached("controller.jsa")
	}
	return k.cached("broker.jsa")
}

// writesArchive reports whether the node has to write the class archive of its role.
func (k kafka) writesArchive(n *node) bool {
	_, err := os.Stat(k.archive(n))
	return err != nil && k.archive(n) != "" && (n.id == 1 || n.id == controllerID)
}

// archiveFlags make a JVM use the class archive, or write it at a clean stop.
// The JVM ignores an archive that is missing or does not match its class path.
func (k kafka) archiveFlags(n *node) []string {
	if k.writesArchive(n) {
		return []string{"-XX:ArchiveClassesAtExit=" + k.archive(n)}
	}
	return []string{"-XX:SharedArchiveFile=" + k.archive(n)}
}

// saveArchives stops the nodes that have an archive to write.
func (c *cluster) saveArchives() {
	for _, n := range []*node{c.brokers[1], c.controller} {
		if c.kafka.writesArchive(n) && n.signal(syscall.SIGTERM) == nil {
			n.ended(startTimeout)
		}
	}
}

// formatController formats the controller's directory, from the cache if possible.
func (c *cluster) formatController() error {
	data, template := c.controllerData(), c.kafka.cached("controller-data")
	if _, err := os.Stat(template); err == nil {
		return os.CopyFS(data, os.DirFS(template))
	}
	if err := c.formatOne(c.controller); err != nil || template == "" {
		return err
	}
	partial, err := os.MkdirTemp(filepath.Dir(template), "partial")
	if err != nil {
		return err
	}
	if err := os.CopyFS(partial, os.DirFS(data)); err != nil {
		return err
	}
	return os.Rename(partial, template)
}
