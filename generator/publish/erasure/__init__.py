"""Carries an erasure from the history to every place that may still hold what it erased."""
