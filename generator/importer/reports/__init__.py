"""Reports an import, as JSON or as text."""
