"""Turns what an earlier release's desk kept waiting into today's submissions."""
