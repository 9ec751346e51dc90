"""Releases, the publication log, verification, buckets and server configuration."""
