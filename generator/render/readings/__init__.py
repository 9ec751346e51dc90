"""Reads records back to their authors. The commit hook waits for this code, so it loads no templates."""
