"""Expiry and erasure reach every place where the desk keeps something, also when a step fails."""

from __future__ import annotations

import os
from datetime import date
from pathlib import Path

import pytest

from generator.core.git.repository import GitRefusedError
from generator.core.values.finding import SetupError
from generator.privacy.purge.purge_record import PurgeRecord, write_record
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import hand_in, ledger, waiting, work_of

pytestmark = pytest.mark.slow

APPROVE, RETURN = ({"act": act, "passphrase": PASSWORD, "reason": "请再对一遍"} for act in ("pass", "return"))
LIST = "编号,组,户主,金额\n001,一组,田某甲,300.00\n002,二组,田某乙,300.00\n合计,,,600.00\n".encode()
LIST_NAME = "青石村2026年第四季度高龄津贴.csv"
UNDELETED = "没有删掉"


def purge(county: Path) -> None:
    record = PurgeRecord(date(2026, 11, 22), "id", "县", "误传", (), (), (), 0, True, "", "", {}, "")
    write_record(county, record, None)


def holding(home: Path, text: str) -> set[str]:
    """Return the desk's folders in which a file holds ``text``."""
    files = (path for path in home.rglob("*") if path.is_file() and text.encode() in path.read_bytes())
    return {path.relative_to(home).parts[0] for path in files}


@pytest.mark.parametrize(
    ("is_returned", "last_day", "days"), [(True, "2027-03-01", 30), (False, "2026-11-24", 2), (True, "", 0)]
)
def test_the_copy_of_a_list_that_was_not_approved_goes_with_age_display_or_purge(
    desk, county, is_returned, last_day, days
):
    clerk, home = desk.person("clerk"), desk.context.home
    hand_in(
        clerk, clerk.put_in(LIST_NAME, LIST), posted_from="2026-11-10", posted_to=last_day or "2027-03-01"
    )
    address = waiting(clerk)
    if is_returned:
        desk.person("supervisor").post(address, RETURN)
    else:
        clerk.post(f"/done/{address[-16:]}/undo", {"reason": "交早了"})
    other = clerk.put_in(
        LIST_NAME.replace("高龄津贴", "耕地地力保护补贴"), LIST.replace("甲".encode(), "丙".encode())
    )
    hand_in(clerk, other, posted_from="2026-11-10", posted_to="2026-11-24")
    desk.wait(days=days)
    desk.context.clean_up()
    assert "held" in holding(home, "田某甲")

    if last_day:
        desk.wait(days=1)
        desk.context.clean_up()
    else:
        purge(county)
        clerk.get("/")

    assert (holding(home, "田某甲"), holding(home, "田某丙")) == (set(), {"held"})
    successor = desk.person("clerk", name="接手的")
    assert [successor.get(url).status for url in ("/", f"/done/{address[-16:]}")] == [200, 200]
    assert "没有留下表" in successor.post(f"/submissions/{address[-16:]}/take-up").text


def test_what_a_purge_cannot_delete_is_not_served_is_reported_and_goes_later(desk, county, monkeypatch):
    clerk, administrator, home = desk.person("clerk"), desk.person("administrator"), desk.context.home
    draft = work_of(clerk.put_in("账.csv", ledger()))
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    address, unlink = waiting(clerk), os.unlink

    def locked(path, **options):
        # As on Windows while another program has the files open.
        if Path(path).name in ("0.bin", "sheets.json", "original.json", "work.json"):
            raise PermissionError(path)
        unlink(path, **options)

    with monkeypatch.context() as patch:
        patch.setattr(os, "unlink", locked)
        purge(county)
        assert [clerk.get(url).status for url in (f"{address}/original/0", draft)] == [404, 404]
        assert [UNDELETED in person.get("/").text for person in (administrator, clerk)] == [True, False]
        restarted = Desk(county, home)
        restarted.context.clean_up()
        successor = restarted.person("clerk", name="接手的")
        assert "修水渠" not in successor.get(f"{address}/original").text
        assert holding(home, "修水渠") == {"originals"}
    later = work_of(successor.put_in("账.csv", ledger()))

    restarted.context.clean_up()

    assert [path.name for name in ("works", "originals") for path in (home / name).iterdir()] == [later[-16:]]
    assert UNDELETED not in restarted.person("administrator", name="另一位").get("/").text


@pytest.mark.parametrize("is_purged", [True, False])
def test_a_bundle_goes_with_a_purge_or_with_age(desk, county, is_purged):
    home = desk.context.home
    (home / "bundles").mkdir()
    (home / "bundles/a.bundle").write_text("老槐树", encoding="utf-8")
    os.utime(home / "bundles/a.bundle", (desk.now.timestamp(),) * 2)
    desk.context.clean_up()
    assert holding(home, "老槐树") == {"bundles"}

    if is_purged:
        purge(county)
    else:
        desk.wait(days=31)
    desk.context.clean_up()

    assert holding(home, "老槐树") == set()


def test_broken_settings_keep_neither_an_expired_list_nor_a_decided_original(desk, county):
    clerk, home = desk.person("clerk"), desk.context.home
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    desk.context.office.undo(desk.context.office.waiting()[0].name, "报账员", "交早了", desk.now)
    hand_in(clerk, clerk.put_in(LIST_NAME, LIST), posted_from="2026-11-10", posted_to="2026-11-24")
    assert len(list(home.glob("originals/*"))) == 2
    for path in county.glob("site_config/*.yaml"):
        path.write_text("[", encoding="utf-8")
    desk.wait(days=3)

    with pytest.raises(SetupError):
        desk.context.clean_up()

    assert list(home.glob("originals/*")) == []


def test_the_administrator_is_told_while_the_clean_up_fails(desk, county):
    clerk, administrator = desk.person("clerk"), desk.person("administrator")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    (county / ".git").rename(county / "away")
    with pytest.raises(GitRefusedError):
        desk.context.clean_up()
    (county / "away").rename(county / ".git")

    assert "清理没有做完" in administrator.get("/").text
    desk.context.clean_up()
    assert "清理没有做完" not in administrator.get("/").text


def test_the_copy_of_a_list_that_nobody_reviews_goes_after_ninety_days(desk):
    clerk = desk.person("clerk")
    hand_in(clerk, clerk.put_in(LIST_NAME, LIST), posted_from="2026-11-10", posted_to="2026-11-24")
    address = waiting(clerk)

    desk.wait(days=91)
    desk.context.clean_up()

    assert holding(desk.context.home, "田某甲") == set()
    successor = desk.person("clerk", name="接手的")
    assert "自动撤回" in successor.get(f"/done/{address[-16:]}").text
    assert desk.context.office.waiting() == []
