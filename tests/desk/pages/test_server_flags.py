"""查账 takes the flags that the server has made, and always equals a fresh reading."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from unittest.mock import patch

import pytest

from generator.admin.server.desk_service import DeskPaths
from generator.audit.flags.flag_log import Step, StepKind, log_path
from generator.desk.hosting.desk_clones import connect_clones
from generator.desk.stores.desk_flags import DeskFlags
from generator.read.package_reader import PackageReader
from tests.support.desk.accounts import Desk
from tests.support.publish.backed_up import BackedUp, server_with_lists

pytestmark = pytest.mark.slow

BOTH = {"qingshi", "zhuyuan"}


@pytest.fixture
def server(tmp_path_factory: pytest.TempPathFactory) -> BackedUp:
    return server_with_lists(tmp_path_factory)[0]


@pytest.fixture
def desk(server: BackedUp) -> Desk:
    paths = DeskPaths(server.store)
    root = paths.clone_in(paths.home)
    connect_clones(paths, root)
    return Desk(root, paths.home, server.www, gate=paths.gate_command())


@contextmanager
def villages_read() -> Iterator[set[str]]:
    """Yield a set that afterwards holds the slugs of the villages read in the block."""
    slugs: set[str] = set()
    with patch.object(
        PackageReader, "read_package", autospec=True, side_effect=PackageReader.read_package
    ) as spy:
        yield slugs
    slugs.update(call.args[1].slug for call in spy.call_args_list)


def read_for_the_auditor(desk: Desk, days_later: int = 0) -> set[str]:
    """Return the villages that the desk had to read, after comparing its result with a fresh reading."""
    snapshot = desk.context.whole_county()
    day = desk.context.day(snapshot) + timedelta(days=days_later)

    def result(flags: DeskFlags) -> object:
        worklist = flags.worklist(snapshot, day, lambda _village: True)
        records = flags.records(snapshot.county.villages, snapshot, day)
        return worklist.examined, worklist.questions, worklist.gone, worklist.county_notes, records

    with villages_read() as slugs:
        flags = result(desk.context.flags)
    assert flags == result(DeskFlags())
    return slugs


def test_the_server_s_flags_are_taken_only_for_the_same_inputs_and_date(desk):
    snapshot = desk.context.whole_county()
    path = log_path(snapshot.county.village_named("qingshi"), snapshot.config)
    answer = Step.on_gone("abc123", StepKind.ANSWER, desk.context.day(snapshot), "村里", "已经补上")
    assert read_for_the_auditor(desk) == set()

    desk.context.office.add_flag_step(path, answer, desk.now, {})

    assert read_for_the_auditor(desk) == {"qingshi"}
    assert read_for_the_auditor(desk, days_later=1) >= BOTH
