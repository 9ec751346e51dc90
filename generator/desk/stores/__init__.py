"""What the desk keeps between requests: uploads and originals on disk, and caches in memory."""
