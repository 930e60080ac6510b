package modes

// This file relates the specs of a module to the files that earlier releases wrote instead.

// FormerFiles returns the names of all files that the catalog's specs replace.
func (c *Catalog) FormerFiles() (files []string) {
	for _, spec := range c.Specs {
		files = append(files, c.Superseded[spec]...)
	}
	return files
}
