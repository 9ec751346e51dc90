"""Lets parallel workers share the work of compiling the tests in a fresh clone.

Each worker imports every test file. Workers that go in the same order all compile the same file at the same
time. So every other worker starts from the end, and then finds the other half compiled.
"""

from __future__ import annotations

import os
from collections.abc import Generator

import pytest

# The name of this process among the workers, such as gw1.
_WORKER = os.environ.get("PYTEST_XDIST_WORKER", "")
_GOES_BACKWARDS = bool(_WORKER) and int(_WORKER.removeprefix("gw")) % 2 == 1


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    report = yield
    if _GOES_BACKWARDS and isinstance(collector, pytest.Directory):
        report.result.reverse()
    return report


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Give every worker the same order, which pytest-xdist requires."""
    if _WORKER:
        items.sort(key=lambda item: item.path.parts)
