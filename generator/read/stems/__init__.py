"""Decides the stem of each file, which may depend on its content, the files beside it and the log."""
