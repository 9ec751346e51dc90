"""Runs git: commits, trees, remotes and hooks."""
