"""Clerks' saved answers: column mappings, and the meaning of ambiguous labels."""
