"""Opens a clerk's files, applies her edits to their cells, and collects their tables."""
