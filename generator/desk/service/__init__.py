"""The parts of ``SubmissionService``: its write lock, details, keys, syncing and copies of lists."""
