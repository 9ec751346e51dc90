"""Admits reviewers: a request, and the consent of somebody else."""
