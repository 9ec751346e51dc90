"""The review workflow on top of git: a submission is a branch, an approval a signed merge."""
