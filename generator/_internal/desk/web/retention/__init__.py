"""Keeps originals while they are needed, and deletes what may not be kept."""
