"""Renders printable posters, and deletes those with personal names after their display period."""
