"""Typed models of what villages publish, with their arithmetic and without any wording."""
