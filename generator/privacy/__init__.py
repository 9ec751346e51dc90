"""Keeps personal data out of what is public: detects it, refuses or masks it, and erases it from git.

Whether a text is personal is decided in ``detectors`` and nowhere else.
"""
