"""A random walk on a real server: what published records show stays, or a correction tells of it.

And each correction of a ledger tells of something that was served, with its amount, day and reason.
A month's answer agrees with its rows, and the year's with the months that are served.

The walk reads the served HTML and the auditor's report, not the program's own account of what it shows.
"""

from __future__ import annotations

import gzip
import json
import os
import re
import zipfile
from collections import Counter
from collections.abc import Callable
from decimal import Decimal
from pathlib import Path
from random import Random
from typing import Any

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import days_of, read_log
from generator.read.folders.stored_files import canonical_path
from tests.support.cli import cunwu
from tests.support.publish import walk_edits
from tests.support.publish.hooked_server import COUNTY, LISTED, HookedServer
from tests.support.publish.walk_edits import MISTAKES, SOUND, VILLAGES, Edit, Editor

pytestmark = pytest.mark.soak

# `WALK_SEEDS="7 8" pytest -m soak` walks other ways.
_SEEDS = [int(seed) for seed in os.environ.get("WALK_SEEDS", "3 4 5").split()]
_ROWS = re.compile(r'<table class="rows.*?</table>', re.DOTALL)
_ARTICLE = re.compile(r"<article.*</article>", re.DOTALL)
_POSTED = re.compile(r"</span> <span>(.*?)张贴（.*?）</span>")
_SPENT = re.compile(r"维修养护 ([0-9,]+\.00)")
_MOVED = re.compile(r"支出 (\S+) → ([^\s；]+)")
_ANSWER = re.compile(r"<p[^>]* data-sentence>(.*?)。")
_PAID = re.compile(r"支出 ([0-9,.]+) (万?)元")
_RECEIPTS = re.compile(r" 票据(?: ([0-9]+) 张(?: 收据)+)?")
_LINKED = re.compile(r'(?:href|src)="((?:\.\./)+assets/[^"]*\.(?:css|js))"')


def says(page: Path) -> tuple[str, ...]:
    """Return the first sentence of a page's answer, its rows and its days of posting."""
    article = "".join(_ARTICLE.findall(page.read_text("utf-8")))
    rows = _ROWS.findall(article)
    return (
        _text("".join(_ANSWER.findall(article)[:1])),
        *(_text(table) for table in rows),
        *map(_text, _POSTED.findall(article.rpartition("data-sign-off")[2])),
    )


def _text(markup: str) -> str:
    return " ".join(re.sub(r"<[^>]*>", " ", markup).split())


def _amounts(pages: dict[str, tuple[str, ...]]) -> dict[str, str]:
    """Return what the one expense of each ledger is on its page."""
    spending = {page: _SPENT.search(" ".join(text)) for page, text in pages.items() if "/finance/" in page}
    return {page: match[1].replace(",", "") for page, match in spending.items() if match}


def _check_answers(pages: dict[str, tuple[str, ...]], years: dict[str, tuple[str, ...]]) -> None:
    """Check that each month says what its one expense is, and each year what its months add up to."""
    paid = {page: _paid(text) for page, text in pages.items() if "/finance/" in page}
    for page, amount in _amounts(pages).items():
        assert paid[page] in (Decimal(amount), Decimal(amount) * 10_000), pages[page]
    for slug in VILLAGES:
        months = sum(amount for page, amount in paid.items() if page.startswith(f"{slug}/"))
        assert _paid(years.get(slug, ("",))) == months, (years, pages)


def _paid(text: tuple[str, ...]) -> Decimal:
    """Return the yuan that a page's answer says were spent; 0 without an answer."""
    match = _PAID.search(text[0])
    return Decimal(match[1].replace(",", "")) * (10_000 if match[2] else 1) if match else Decimal(0)


def _facts(correction: dict[str, Any]) -> tuple[str, ...]:
    """Return what the report may never say otherwise; a later unit changes sums, and a mask words."""
    moved = _MOVED.search("\n".join(correction["changes"]))
    return (
        canonical_path(correction["file"]),
        correction["kind"],
        correction["day"],
        moved[0] if moved else "",
    )


class Walk:
    """Takes steps on a server, and after each compares what is served with what was."""

    def __init__(self, folder: Path, seed: int, *, through_hooks: bool) -> None:
        self.through_hooks = through_hooks
        self.server, self.draw = HookedServer(folder), Random(seed)
        self.server.begin_in_process()
        self.editor = Editor(self.server, self.draw)
        self.report = self.server.corrections()
        (self.pages, self.years), self.known_corrections = self._pages(), self._corrections()
        # By page, the last amount that it showed.
        self.spent = _amounts(self.pages)
        # A walk that cannot read the pages would find every step harmless.
        assert all(re.search(r"\.00 .*9月20日", " ".join(text)) for text in self.pages.values()), self.pages
        assert len(self.pages) == 3, self.pages
        assert all("元" in text[0] for text in self.pages.values()), self.pages
        assert [_paid(self.years[slug]) for slug in VILLAGES] == [1000, 1000], self.years
        self.forbidden: list[str] = []
        # The villages whose pages a rollback changed, while nothing of theirs has been pushed since.
        self.held: set[str] = set()

    def edit(self, *edits: Edit) -> None:
        for edit in edits:
            print(" ", edit.__name__)
            edit(self.editor)
        self.server.git("add", "--all")
        touched = self.server.git("diff", "--cached", "--name-only", "--no-renames", "origin/main").split()
        is_local = all(path.count("/") > 2 and path.startswith("content/") for path in touched)
        self.held -= {path.split("/")[2] for path in touched} if is_local else set(VILLAGES)
        self.server.send_lists()
        if self.through_hooks:
            output = self.server.push()
        else:
            done = self.server.deliver()
            output = done.stdout + done.stderr
        assert "没有发布，" not in output, output
        self._compare(output, still=self.held)

    def rewind(self) -> None:
        tip = self.server.git("rev-parse", "HEAD")
        for refspec in (f"+HEAD~{self.draw.randint(1, 2)}:main", ":main"):
            assert self.server.attempt("origin", refspec).returncode != 0
        assert self.server.git("ls-remote", "origin", "main").startswith(tip)
        self._compare("", still=set(VILLAGES))

    def night(self) -> None:
        done = self.server.night()
        assert "没有发布，" not in done.stdout, done.stdout
        assert "核对没有通过" not in done.stdout, done.stdout
        is_lacking = "请交它们的人" in done.stdout
        assert bool(done.returncode) == ("请改好再推送" in done.stdout or is_lacking), done.stdout
        assert self.editor.faults or self.held or is_lacking or not done.returncode, done.stdout
        self._compare(done.stdout, still=self.held)

    def rollback(self) -> None:
        before = self.pages
        done = self.server.on_server("rollback", self.server.www, "--push")
        assert not done.returncode or "不能退回" in done.stderr, done.stderr
        self._compare(done.stdout)
        differing = (page for page in before.keys() & self.pages if before[page] != self.pages[page])
        self.held |= {page.partition("/")[0] for page in differing if "/finance/" in page}

    def expiry(self) -> None:
        self.forbidden += LISTED
        self.edit(lambda editor: editor.sub(COUNTY, 'as_of: "2026-09-25"', 'as_of: "2026-10-20"'))

    def erasure(self) -> None:
        name = (
            f"张某{'甲乙丙丁戊己庚辛壬癸'[len(self.forbidden) % 10]}{'春夏秋冬'[len(self.forbidden) // 10]}"
        )
        self.edit(lambda editor: editor.sub(editor.ledger(), r"记-001,[^,]+", f"记-001,付{name}修路"))
        if name not in self.server.git("log", "--patch", "-3"):
            return
        (self.server.folder / "name").write_text(name, "utf-8")
        why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--key", self.server.key)
        value = ("--value-from", self.server.folder / "name")
        done = cunwu("privacy", "purge", *value, *why, "--yes", "--push", cwd=self.server.root)
        assert done.returncode == 0, done.stdout + done.stderr
        self.server.follow()
        self.forbidden.append(name)
        self.pages = {page: text for page, text in self.pages.items() if name not in "".join(text)}
        self.held.clear()
        self._compare(done.stdout + done.stderr, is_erasure=True)

    def _compare(self, output: str, still: set[str] | None = None, *, is_erasure: bool = False) -> None:
        """Check everything that must hold after a step which printed ``said``; ``still`` may not change."""
        earlier, self.report = self.report, self.server.corrections()
        (pages, years), corrections = self._pages(), self._corrections()
        if not is_erasure:
            self._check_report(earlier, pages)
        self.spent |= _amounts(pages)
        new = set(corrections if is_erasure else corrections - self.known_corrections)
        for page, before in self.pages.items():
            now = pages.get(page)
            is_expired = "/subsidy/" in page and LISTED[0] in self.forbidden and now is not None
            if now == before or is_expired:
                continue
            print("   ", page)
            assert page.partition("/")[0] not in (still or ()), f"{page} did not stay\n{output}"
            assert now is not None or re.search("撤下|已退回", output), f"{page} went unannounced\n{output}"
            if now is not None and _only_gained_receipts(before, now):
                continue
            assert any(_tells(path, page) for path, _line in new), f"{page}: {before} → {now}\n{output}"
        _check_answers(pages, years)
        for slug in still or ():
            assert years.get(slug) == self.years.get(slug), f"the year of {slug} did not stay\n{output}"
        self.pages, self.years, self.known_corrections = pages, years, corrections
        assert self._holders() == [], output
        assert (self.server.www / "current" / LOG).read_bytes() == (self.server.root / LOG).read_bytes()
        self.server.verify()

    def _check_report(self, earlier: list[dict[str, Any]], pages: dict[str, tuple[str, ...]]) -> None:
        """Check that the report keeps what it said, and that what it adds of a ledger was served."""
        # A line of the register that stands by itself goes when the register loses it.
        before, now = (
            Counter(
                _facts(correction)
                for correction in report
                if correction["is_published"] and correction["kind"] != "更正"
            )
            for report in (earlier, self.report)
        )
        for correction in self.report:
            if moved := _MOVED.search(_facts(correction)[-1]):
                assert correction["reason"] in ("", f"应为{moved[2]}"), correction
        assert not before - now, (before - now, now - before)
        today = days_of(read_log((self.server.root / LOG).read_bytes())[0])[-1].isoformat()
        new, spent = now - before, _amounts(pages)
        sums = [(_facts(correction), Decimal(correction["money"])) for correction in self.report]
        for facts, count in new.items():
            file, kind, day, changes = facts
            page = file.removeprefix("content/qingxi/").removesuffix(".csv")
            assert day == today, (file, kind, day)
            if (moved := _MOVED.search(changes)) is None:
                continue
            if self.server.root / walk_edits.TEMPLATE in self.editor.faults and page in pages.keys() - spent:
                # The county's template hides the rows; they are published all the same.
                self.spent[page] = moved[2]
                continue
            assert (count, moved[1], moved[2]) == (1, self.spent.get(page), spent.get(page)), (page, changes)
            amount = abs(Decimal(moved[2]) - Decimal(moved[1]))
            assert {(facts, amount), (facts, amount * 10_000)} & set(sums), sums

    def _pages(self) -> tuple[dict[str, tuple[str, ...]], dict[str, tuple[str, ...]]]:
        """Return what each record's page says, and each village's year; their assets must be served too."""
        current, pages = self.server.www / "current", {}
        for slug in VILLAGES:
            for page in (current / slug).glob("*/20*/index.html"):
                for link in _LINKED.findall(page.read_text("utf-8")):
                    assert Path(os.path.normpath(page.parent / link)).is_file(), link
                pages[page.parent.relative_to(current).as_posix()] = says(page)
        years = {slug: pages.pop(f"{slug}/year/2026") for slug in VILLAGES if f"{slug}/year/2026" in pages}
        return pages, years

    def _corrections(self) -> Counter[tuple[str, str]]:
        reported = Counter(
            (_facts(correction)[0], json.dumps([correction["kind"], correction["changes"]]))
            for correction in self.report
        )
        # The report lists a change that waits behind a rollback at once; the page does when it is served.
        for slug in VILLAGES:
            for page in (self.server.www / "current" / slug).glob("*/20*/index.html"):
                reported[page.parent.as_posix(), "on its page"] = page.read_text("utf-8").count(
                    '<div class="fix">'
                )
        return reported

    def _holders(self) -> list[Path]:
        """Return the files on the served disk, of any release, that hold an erased or expired name."""
        spellings = [name.encode(codec) for name in self.forbidden for codec in ("utf-8", "unicode_escape")]
        files = (path for path in self.server.www.rglob("*") if spellings and path.is_file())
        return [path for path in files if any(spelling in _unpacked(path) for spelling in spellings)]


def _unpacked(path: Path) -> bytes:
    if path.suffix == ".zip":
        with zipfile.ZipFile(path) as archive:
            return b"".join(map(archive.read, archive.namelist()))
    return gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()


def _only_gained_receipts(before: tuple[str, ...], now: tuple[str, ...]) -> bool:
    """Return whether a page says what it said, with more receipts; that is no correction."""
    old, new = ("".join(texts) for texts in (before, now))
    counts = [sum(int(count or 0) for count in _RECEIPTS.findall(text)) for text in (old, new)]
    return counts[0] < counts[1] and _RECEIPTS.sub("", old) == _RECEIPTS.sub("", new)


def _tells(path: str, page: str) -> bool:
    """Return whether a correction of ``path`` explains a change on ``page``; later balances follow it."""
    slug, item, stem = page.split("/")
    corrected = re.search(rf"/{slug}/{item}/([^.]+)", path)
    return corrected is not None and corrected[1] <= stem


def walk(folder: Path, seed: int, rounds: int) -> None:
    """Walk ``rounds`` times through every kind of step, in an order and with edits that ``seed`` draws."""
    walker = Walk(folder, seed, through_hooks=rounds > 1)
    draw = walker.draw

    def sound() -> None:
        walker.edit(*draw.sample(SOUND, draw.randint(1, 2)))

    def mistake() -> None:
        walker.edit(draw.choice(MISTAKES), *draw.sample(SOUND, draw.randint(0, 1)))

    def undone_mistake() -> None:
        mistake()
        undo()

    def undo() -> None:
        walker.edit(walk_edits.undo_mistakes)

    def rollback() -> None:
        walker.edit(draw.choice((walk_edits.declared_amount, walk_edits.wording, walk_edits.template)))
        walker.rollback()
        walker.edit(walk_edits.several_commits, walk_edits.amount)

    every: list[Callable[[], None]] = [
        sound,
        mistake,
        undo,
        rollback,
        walker.rewind,
        walker.night,
        walker.erasure,
    ]
    steps = [*every * rounds, *[sound, undone_mistake, undone_mistake] * (rounds - 1), walker.expiry]
    draw.shuffle(steps)
    for step in steps:
        print(step.__name__)
        step()


def test_a_short_walk_changes_nothing_unseen_and_leaves_no_name(tmp_path: Path):
    walk(tmp_path, seed=0, rounds=1)


@pytest.mark.parametrize("seed", _SEEDS)
def test_a_long_walk_changes_nothing_unseen_and_leaves_no_name(tmp_path: Path, seed: int):
    walk(tmp_path, seed, rounds=3)
