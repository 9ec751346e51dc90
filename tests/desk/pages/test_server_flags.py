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
from tests.support.publish.shown_county import AUGUST

pytestmark = pytest.mark.slow

BOTH = {"qingshi", "zhuyuan"}


@pytest.fixture
def server(standby: None, tmp_path_factory: pytest.TempPathFactory) -> BackedUp:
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


def follow_the_server(desk: Desk) -> None:
    desk.wait(minutes=10)
    while desk.context.office.sync.publish_round(desk.now):
        desk.wait(minutes=1)
    assert desk.context.office.sync.problem() == ""
    desk.context.follow_erasures()


def test_the_search_no_longer_finds_a_purged_name(desk, server):
    auditor = desk.person("auditor", ".")

    def is_name_found() -> bool:
        return "<mark>" in auditor.post("/records", {"reference": "周某勇"}).html

    server.edit(AUGUST, "维修水渠", "周某勇维修水渠")
    server.push()
    follow_the_server(desk)
    assert is_name_found()

    (server.folder / "name").write_text("周某勇", "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", server.key)
    server.run("privacy", "purge", "--value-from", server.folder / "name", *why, "--yes", "--push")
    follow_the_server(desk)

    assert not is_name_found()
