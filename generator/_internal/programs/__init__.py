"""Wrappers for external programs other than git: ssh-keygen, OpenSSL, restic, rsync, nginx."""
