"""Keeps personal data out of what is public: detects it, refuses or masks it, and erases it from git.

Whether a text is personal is decided in ``detectors`` and nowhere else.

An "extractor" turns a file into "pieces", which are texts with their positions. A detector returns "hits",
the spans of a text that look personal, and a "leak" is a hit with its file and position; see ``leaks``.
``offices`` are the phone numbers and e-mail addresses of public offices, which may be published.
"""
