"""Copies a release to buckets, branches and other servers, and removes expired lists from them."""
