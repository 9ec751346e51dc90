"""The hooks and the diff driver that are installed in a repository."""
