"""The audit's share of a build."""
