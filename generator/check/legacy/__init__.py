"""Keeps the digests and findings that earlier releases stored comparable with today's."""
