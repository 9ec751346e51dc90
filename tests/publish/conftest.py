"""A real S3-compatible server on loopback, a bucket for each test, and a county that was published."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.copies import copy_whole
from tests.support.once import made_once
from tests.support.publish.buckets import Store, new_store, s3_service, share_service_models, use_made_up_keys
from tests.support.publish.fronts import Failing, start_front
from tests.support.publish.listed_county import county_with_list
from tests.support.publish.places import make_changed
from tests.support.publish.shown_county import ShownCounty


@pytest.fixture(scope="session")
def service(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with s3_service(tmp_path_factory.mktemp("moto") / "log.txt") as address:
        yield address


@pytest.fixture
def credentials(system_tools: None, monkeypatch: pytest.MonkeyPatch) -> None:
    use_made_up_keys(monkeypatch)
    share_service_models(monkeypatch)


@pytest.fixture
def store(service: str, credentials: None) -> Store:
    return new_store(service)


@pytest.fixture(scope="session")
def once_published(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return made_once(tmp_path_factory, "published", make_changed)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> ShownCounty:
    """Return a county that has published a ledger."""
    saved = made_once(tmp_path_factory, "shown", lambda folder: ShownCounty(folder).begin())
    return ShownCounty(copy_whole(saved, tmp_path))


@pytest.fixture
def listed(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> ShownCounty:
    """Return a county that has published a ledger and a sealed list."""
    return ShownCounty(copy_whole(made_once(tmp_path_factory, "listed", county_with_list), tmp_path))


@pytest.fixture
def failing(service: str) -> Iterator[Callable[..., Failing]]:
    fronts: list[Failing] = []

    def start(judge: Callable[[str, str, int], int], index_page: str = "") -> Failing:
        fronts.append(start_front(service, judge, index_page=index_page))
        return fronts[-1]

    yield start
    for front in fronts:
        front.end()
