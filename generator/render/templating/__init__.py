"""Jinja: compiled templates, escaping, and the sandbox for a county's own templates."""
