"""Wrappers for external programs other than git: OpenSSL, restic, rsync, nginx; and SSH keys."""
