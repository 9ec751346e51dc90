"""Decides which files may enter the public repository: by where they are, and by whether they list people.

Settings and schemas are read leniently and from bytes, because a server has no work tree, and a county that
cannot be built is scanned all the same.

Start with ``admit_file``. The "guards" are the checks that apply these rules, such as the git hooks. A
"private item" is one whose tables list people; its public folder may hold only commitments (fingerprints of
the lists) and tables of totals.
"""
