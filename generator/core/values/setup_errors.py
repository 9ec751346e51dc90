"""Collects mistakes in the configuration, so that one run reports them all."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from generator.core.values.finding import SetupError


@contextmanager
def noting(errors: list[SetupError] | None) -> Iterator[None]:
    """Add the block's SetupError to ``errors`` and continue after the block. Without a list, raise it."""
    try:
        yield
    except SetupError as error:
        if errors is None:
            raise
        errors.append(error)


@contextmanager
def collecting_errors() -> Iterator[list[SetupError]]:
    """Provide a list for errors, and raise them as one SetupError when the block ends.

    That error has the location of the first mistake, and its message has one line for each mistake.
    """
    errors: list[SetupError] = []
    with noting(errors):
        yield errors
    if not errors:
        return
    # A second error about the same key is usually a consequence of the first.
    by_key: dict[tuple[str, str], SetupError] = {}
    for error in errors:
        by_key.setdefault((error.file, error.key), error)
    first, *others = by_key.values()
    for error in others:
        first.args = (first.args[0] + "\n" + error.args[0],)
    raise first
