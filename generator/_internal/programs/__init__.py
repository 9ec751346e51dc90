"""Runs other programs than git: ssh-keygen, OpenSSL, restic, rsync, and the web server."""
