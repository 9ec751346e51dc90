"""What an auditor closed under an earlier release's rules, and what she makes of a gap."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from generator.audit.flags.flag_log import FlagState, parse_flag_log
from generator.audit.flags.legacy.change_days import ChangeDays
from generator.core.values.flag import Flag, FlaggedRow
from tests.support.git.repositories import Repo

FILE = "finance/2026-03.csv"
PAYEES = "finance/2026-03.parties.csv"
ROW = FlaggedRow("xi", "finance", "2026-03", f"content/dong/xi/{FILE}", 3, "002", "三月", "abc")
FLAG = Flag("paid-twice", "xi", "pump", date(2026, 3, 5), Decimal(900), "付了两次。", (ROW,))


def log_with(step: str, day: str, digest: str):
    return parse_flag_log(f"编号,步骤,日期,内容,校验值\n{FLAG.id},{step},{day},看过,{digest}\n".encode())


@pytest.mark.parametrize(
    ("digest", "root", "changed", "is_committed", "state"),
    [
        ("abcdefghjk", "public", "finance/2026-04.csv", True, FlagState.CLOSED),
        ("abcdefghjk", "public", FILE, True, FlagState.OPEN),
        ("abcdefghjk", "public", FILE, False, FlagState.OPEN),
        ("abcdefghjk", "private", PAYEES, True, FlagState.OPEN),
        ("vbcdefghjk", "public", "finance/2026-04.csv", True, FlagState.OPEN),
    ],
)
def test_an_earlier_release_s_closing_holds_while_the_cited_files_are_unchanged(
    tmp_path, digest, root, changed, is_committed, state
):
    repo = Repo(tmp_path)
    repo.write(f"public/{FILE}", "账")
    repo.write(f"private/{PAYEES}", "对方")
    repo.commit()
    log = log_with("了结", repo.git("log", "--format=%cs"), digest)

    repo.write(f"{root}/{changed}", "改过")
    if is_committed:
        repo.commit()

    changes = ChangeDays((tmp_path / "public", tmp_path / "private"))
    assert replace(log, changes=changes).status(FLAG).state is state


def test_a_gap_becomes_a_flag_only_when_the_auditor_asks():
    asked, other = FLAG._replace(is_gap=True), FLAG._replace(subject="road", amount=Decimal(50), is_gap=True)

    flags, gaps = log_with("询问", "2026-04-01", asked.digest).sort_out([asked, other])

    assert ([flag.subject for flag in flags], [gap.subject for gap in gaps]) == (["pump"], ["road"])
