"""Removes a leaked value, or whole files, from a repository's whole history.

A purge leaves no replaced id in public, because a host may still serve the old commit. It updates the ids
that messages and files cite. Whatever it cannot edit, such as a signed record or a submission's name, must
store an ``id_digest`` instead. Look up a record's commits through ``replacements``, which reads both formats.
"""
