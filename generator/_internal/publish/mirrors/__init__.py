"""Copies a release to a bucket, and remembers where copies are."""
