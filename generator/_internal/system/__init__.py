"""Operating-system helpers: atomic writes, caches, locks, file stats and worker processes."""
