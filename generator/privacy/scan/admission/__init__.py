"""Decides which files may enter the public repository: by where they are, and by whether they list people.

Settings and schemas are read leniently and from bytes, because a server has no work tree, and a county that
cannot be built is scanned all the same.
"""
