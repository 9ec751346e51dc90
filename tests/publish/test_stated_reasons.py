"""A reason stays with its change, whichever way the commits reach the published branch."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.api import open_county
from generator.core.values.publication_log import NAME as LOG
from tests.support.pages.corrections import words
from tests.support.pages.public_corrections import SEPTEMBER, Public

pytestmark = pytest.mark.slow

HEAD, DAY = "日期,摘要,收入,支出\n", "2026-10-11"
BOOK = (
    f"{HEAD}2026-09-01,上月结转,52000,\n2026-09-05,清运费,,850\n"
    "2026-09-08,承包费,7000,\n2026-09-20,修渠,,3200\n"
)


class Edited(Public):
    def put(self, *_rows: str) -> None:
        self.county.put("finance/2026-09.csv", BOOK)

    def edit(self, old: str, new: str, reason: str = "") -> None:
        self.county.put(
            "finance/2026-09.csv", (self.county.root / SEPTEMBER).read_text("utf-8").replace(old, new)
        )
        self.records.commit(DAY, f"改\n\n更正原因: {reason}")

    def git(self, *commands: str) -> None:
        for command in commands:
            self.records.git(*command.split(), day=DAY)

    def reasons(self) -> list[tuple[set[str], bool]]:
        self.publish(DAY)
        return [(set(entry.reason.split("；")), entry.is_unexplained) for entry in self.entries()]

    def logged(self, row: str) -> list[tuple[str, str]]:
        (row_history,) = open_county(self.county.root).log("柳河村", row)
        return [(version["kind"], version["reason"]) for version in row_history["versions"][1:]]

    def remove(self) -> None:
        (self.county.root / SEPTEMBER).unlink()
        self.records.commit(DAY, "更正原因: 放错了")
        self.publish(DAY)


@pytest.fixture
def county(tmp_path: Path) -> Edited:
    county = Edited(tmp_path / "county")
    county.records.commit("2026-10-09")
    return county


@pytest.mark.parametrize(
    ("commands", "is_published_between"),
    [
        (("switch main", "merge --no-edit side"), False),
        (("merge --no-edit main",), True),
        (("switch main", "merge --squash side", "commit --no-edit"), False),
    ],
    ids=["merge", "pull", "squash"],
)
def test_two_clerks_keep_their_reasons(county: Edited, commands: tuple[str, ...], is_published_between: bool):
    county.git("branch side")
    county.edit("850", "580", "抄反了")
    if is_published_between:
        county.publish(DAY)
        county.records.commit(DAY)
    county.git("switch side")
    county.edit("3200", "2300", "多记了")
    county.git(*commands)

    reasons = [{"多记了"}, {"抄反了"}] if is_published_between else [{"抄反了", "多记了"}]
    assert county.reasons() == [(reason, False) for reason in reasons]
    assert county.logged("清运费") == [("changed", "抄反了")]
    assert county.logged("修渠") == [("changed", "多记了")]


@pytest.mark.parametrize(
    "edits",
    [
        [("850", '"580', "抄反了"), ('"', "")],
        [("3200", "2300", "多记了"), ("850", "580", "抄反了"), ("2300", "3200")],
    ],
    ids=["broken file", "undone"],
)
def test_what_left_no_trace_needs_no_reason(county: Edited, edits: list[tuple[str, ...]]):
    for edit in edits:
        county.edit(*edit)

    assert county.reasons() == [({"抄反了"}, False)]


def test_a_reason_does_not_cover_another_change(county: Edited):
    county.edit("3200", "580")
    county.edit("850", "580", "抄反了")

    assert county.reasons() == [({"抄反了"}, True)]


def test_the_log_has_a_slip_but_not_the_opening_that_followed_its_mend(county: Edited):
    for opening, old, new in ((54950, "850", "58O"), (55220, "58O", "580")):
        county.county.put("finance/2026-10.csv", f"{HEAD}2026-10-01,上月结转,{opening},\n")
        county.edit(old, new)

    (row,) = open_county(county.county.root).log("柳河村")
    assert [version["cells"]["支出"][1] for version in row["versions"]] == ["850.00", "58O", "580.00"]


def test_the_right_ledger_says_nothing_of_the_misfiled_one_before_it(county: Edited):
    county.remove()
    county.county.put("finance/2026-09.csv", f"{HEAD}2026-09-01,上月结转,9000,\n2026-09-12,工资,,2400\n")
    county.records.commit(DAY)

    assert county.reasons() == [({""}, False), ({"放错了"}, False)]
    page = words(county.content())
    assert "整份换了" in page
    assert "放错了" not in page
    assert "清运费" not in page


def test_a_row_that_changed_while_its_table_was_gone_is_the_same_row(county: Edited):
    county.remove()
    county.put()
    county.edit("850", "580", "抄反了")
    county.publish(DAY)

    newest = county.list().partition("放错了")[0]
    assert "清运费：850元 → 580元" in newest
    assert "原因：抄反了" in newest
    assert county.logged("清运费") == [("removed", "放错了"), ("added", "抄反了")]


def test_a_name_that_was_masked_stays_so_though_its_row_counts_as_another(county: Edited):
    for old, new in (("清运费", "慰问张建国"), ("05,慰问张建国,,850", "06,慰问张某,,580")):
        county.edit(old, new)
        county.publish(DAY)

    assert "慰问张某" in county.list()
    assert "建国" not in county.list()


def test_the_reason_of_a_broken_version_explains_only_what_that_wrote(county: Edited):
    county.edit("850", '"580', "抄反了")
    county.county.put("finance/2026-09.csv", BOOK.replace("850", "580"))
    county.edit("3200", "7200")

    assert county.reasons() == [({"抄反了"}, True)]


CLOSED = f"{BOOK}2026-09-30,期末余额,54950,\n"


def with_closing(county: Edited) -> None:
    county.edit(BOOK, CLOSED)
    county.publish(DAY)


def test_a_commit_that_only_makes_the_closing_agree_explains_the_amount_before_it(county: Edited):
    with_closing(county)
    county.edit("850", "580")
    county.edit("54950", "55220", "抄反了")

    assert county.reasons() == [({"抄反了"}, False)]


def test_the_reason_for_a_closing_explains_no_other_edit(county: Edited):
    with_closing(county)
    county.edit("7000", "7100")
    county.edit("3200", "3300")
    county.edit("850", "580")
    county.edit("54950", "55220", "抄反了")

    assert county.reasons() == [({"抄反了"}, True)]
    rows = county.content().split("<tr ")[1:]
    assert ["清运费" in row for row in rows if "原因：抄反了" in row.partition("</tr>")[0]] == [True]


@pytest.mark.parametrize(("paid", "reason"), [("100", "抄反了"), ("200", "")], ids=["carried", "also edited"])
def test_a_commit_that_only_carries_the_balance_explains_the_month_before(
    county: Edited, paid: str, reason: str
):
    october = HEAD + "2026-10-01,上月结转,{},\n2026-10-02,买纸,,{}\n"
    county.county.put("finance/2026-10.csv", october.format(54950, 100))
    county.records.commit(DAY)
    county.publish(DAY)
    county.edit("850", "580")
    county.county.put("finance/2026-10.csv", october.format(55220, paid))
    county.records.commit(DAY, "改\n\n更正原因: 抄反了")
    county.publish(DAY)

    assert [entry.reason for entry in county.entries() if entry.path == SEPTEMBER] == [reason]


def test_without_a_log_the_commit_for_running_balances_explains_the_commit_before_it(county: Edited):
    (county.county.root / LOG).unlink()
    rows = "2026-09-01,上月结转,,,52000\n2026-09-05,清运费,,850,51150\n2026-09-08,承包费,7000,,58150\n"
    county.county.put("finance/2026-09.csv", f"日期,摘要,收入,支出,结余\n{rows}")
    county.records.commit("2026-10-09")
    county.edit("850", "580")
    county.edit("150", "420", "抄反了")

    oldest = county.entries()[-1]
    assert (oldest.reason, oldest.is_unexplained) == ("抄反了", False)


def test_without_a_log_the_commit_for_a_closing_explains_the_commit_before_it(county: Edited):
    (county.county.root / LOG).unlink()
    county.county.put("finance/2026-09.csv", CLOSED)
    county.records.commit("2026-10-09")
    county.edit("850", "580")
    county.edit("54950", "55220", "抄反了")

    assert [(entry.reason, entry.is_unexplained) for entry in county.entries()] == [("抄反了", False)]


@pytest.mark.parametrize("steps", ["rename edit", "copy rename"])
def test_a_rename_keeps_its_reason_beside_a_commit_without_one(county: Edited, steps: str):
    old = county.county.root / SEPTEMBER
    new = old.with_stem("2026Q3")
    for step in steps.split():
        if step == "rename":
            old.replace(new)
        elif step == "copy":
            new.write_bytes(old.read_bytes())
        else:
            (old if old.exists() else new).write_text(BOOK.replace("-09-0", "-07-0"), "utf-8")
        county.records.commit(DAY, "更正原因: 期间写错了" if step == "rename" else "改")

    county.publish(DAY)

    assert county.correction_summaries() == [f"moved {DAY} 期间写错了"]
