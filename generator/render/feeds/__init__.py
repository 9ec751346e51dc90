"""Files for feed readers and search engines: Atom feeds and sitemaps."""
