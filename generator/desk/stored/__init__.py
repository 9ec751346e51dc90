"""Reads the drafts and originals that an earlier release's desk stored."""
