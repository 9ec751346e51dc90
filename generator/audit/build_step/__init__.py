"""The step of a build that computes the red flags and writes the audit site."""
