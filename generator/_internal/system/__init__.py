"""This machine: atomic writes, the cache, locks, file stats, worker processes."""
