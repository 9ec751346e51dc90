"""Keeps the addresses of articles that earlier releases published."""
