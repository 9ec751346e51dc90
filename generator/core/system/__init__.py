"""Operating-system helpers: atomic writes, caches, locks, file stats, workers and other programs."""
