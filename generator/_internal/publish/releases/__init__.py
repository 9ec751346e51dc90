"""Plans, stages and serves a release, and takes one back."""
