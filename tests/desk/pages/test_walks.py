"""Three people do whatever the desk offers, in any order, and the desk stays truthful after every step."""

from __future__ import annotations

import csv
import random
import re
from collections.abc import Callable
from decimal import Decimal
from pathlib import Path

import pytest

from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.submission_service import Submission, SubmissionStatus
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import TITLE, Page, git, ledger, work_of
from tests.support.desk.rows import VILLAGE, register_county, rows_of, send

pytestmark = pytest.mark.slow

SIGNED = {"passphrase": PASSWORD}
QUESTION = {"渠道": "微信", "类别": "财务", "承办": "村委会", "结果": "办理中", "受理日": "2026-11-19"}
DAYS = {"posted_from": "2026-12-18", "posted_to": "2027-01-08"}
WORDS = re.compile(r"第\d+件事")
# What the page behind each button of the board has to offer.
OFFERS = {
    "登记张贴": 'action="[^"]*/ask-posting"',
    "去签字": 'action="/review/',
    "去审核": 'href="[^"]*/return"',
    "去看看": 'action="[^"]*/(undo|dismiss|ask-posting)"|/return"',
}


def entries(content: bytes | None) -> list[dict[str, str]]:
    """Return a table's rows without the balances, which follow earlier months."""
    return [row | {"结余": ""} for row in csv.DictReader((content or b"").decode("utf-8-sig").splitlines())]


class Walk:
    """The people, and what they may expect: ``typed`` questions, and each table's ``approved`` versions."""

    def __init__(self, folder: Path, seed: int, *, is_served: bool = False) -> None:
        self.county, self.site, self.random = (
            register_county(folder / "county"),
            folder / "www",
            random.Random(seed),
        )
        changed(self.county, "site_config/county.yaml", ("2026-10-20", "2026-12-18"))
        git(self.county, "commit", "--quiet", "--all", "--message=年底")
        self.site.mkdir()
        # A desk that has a site asks for postings only once the site shows the table.
        self.desk = Desk(self.county, folder / "home", self.site if is_served else None)
        self.office, self.supervisor = self.desk.context.office, self.desk.person("supervisor")
        self.clerks = (self.desk.person("clerk"), self.desk.person("township", "qingxi"))
        self.typed, self.approved, self.steps = set[str](), dict[str, list[bytes | None]](), list[str]()
        self.boards = dict[Person, str]()
        self.check()

    def step(self) -> None:
        """Do one thing that can be done now."""
        waiting = [submission for submission in self.office.submissions() if submission.is_open]
        landed = [
            submission
            for submission in self.office.submissions()
            if submission.state is SubmissionStatus.LANDED
        ]
        self.clerk = self.random.choice(self.clerks)
        board = self.boards[self.clerk]
        signable = re.findall('href="(/review/\\w+)">去签字', self.boards[self.supervisor])
        choices: list[tuple[Callable[..., None], list[Submission] | list[str], int]] = [
            (self.ask, ["", "", "?table=2026&row=Q-2026-001"], 3),
            (self.bring, ["10", "10", "11"], 3),
            (
                self.hand_in,
                [f"/works/{draft.key}" for draft in self.desk.context.uploads.listed(self.desk.now)],
                4,
            ),
            (self.approve, waiting, 6),
            (self.send_back, waiting, 2),
            (self.withdraw, waiting, 1),
            (self.take_up, re.findall('action="(/submissions/\\w+/take-up)"', board), 5),
            (self.ask_posting, re.findall('href="(/done/\\w+)#wall">登记张贴', board), 8),
            (self.revert, landed, 2),
            (self.sign_posting, signable, 8),
        ]
        possible = [choice for choice in choices if choice[1]]
        ((action, subjects, _weight),) = self.random.choices(possible, [choice[2] for choice in possible])
        subject = subjects[self.random.randrange(len(subjects))]
        self.steps.append(f"{self.clerk.name[:5]} {action.__name__} {getattr(subject, 'titles', subject)}")
        action(subject)
        self.desk.wait(minutes=3)
        self.check()

    def post(self, person: Person, address: str, form: dict[str, str]) -> Page:
        """Send a form; a refusal has to say why."""
        page = person.post(address, form)
        assert page.status == 302 or (page.status in (409, 422) and re.search("notice|<h1>", page.html))
        self.steps[-1] += f" {page.status}"
        return page

    def ask(self, row: str) -> None:
        words = f"第{len(self.steps)}件事"
        form = self.clerk.get(f"/rows/qingshi/petitions/form{row}")
        page = send(
            self.clerk,
            form,
            {"诉求": f"改成第{len(self.steps)}种说法"} if row else {**QUESTION, "诉求": words},
        )
        self.typed |= set() if row else {words}
        if self.random.random() < 0.8:
            self.hand_in(work_of(page))

    def bring(self, month: str) -> None:
        has_october = month == "11" and (self.county / VILLAGE / "finance/2026-10.csv").exists()
        opening = Decimal(
            rows_of(self.county, "finance", "2026-10")[-1]["结余"] if has_october else "612903.18"
        )
        paid = 100 + len(self.steps)
        rows = (
            f"001,2026-{month}-01,,上月结转,村集体,银行,上月结转,,,{opening},",
            f"002,2026-{month}-09,记-002,修水渠,村集体,银行,维修养护,,{paid}.00,{opening - paid},",
        )
        self.hand_in(work_of(self.clerk.put_in("账.csv", ledger(*rows, title=TITLE.replace("10", month)))))

    def hand_in(self, work: str) -> None:
        page, before = self.clerk.get(f"{work}/submit"), self.office.waiting()
        if not page.has_field("version"):
            return
        form = {"version": page.field("version")}
        if page.has_field("reason"):
            form["reason"] = f"原因{len(self.steps)}号"
        if page.has_field("closings"):
            form["closings"] = page.field("closings")
        if page.has_field("place") and self.random.random() < 0.4:
            form |= DAYS | {"place": "村部"}
        page = self.post(self.clerk, f"{work}/submit", form)
        if page.has_field("over"):
            page = self.post(
                self.clerk,
                f"{work}/submit",
                form | {"version": page.field("version"), "over": page.field("over")},
            )
        for merged in (submission for submission in self.office.waiting() if submission not in before):
            line = "".join(self.office.details.registers_of(merged.name).values())
            for earlier in self.office.details.included_in(merged.name):
                assert set(earlier.roles) <= set(merged.roles)
                for theirs in self.office.details.registers_of(earlier.name).values():
                    assert all(text in line for text in re.findall(r"原因\d+号|村部|2027-01-08", theirs))

    def approve(self, submission: Submission) -> None:
        tables = self.office.details.tables_of(submission.name)
        address = f"/review/{submission_slug(submission.name)}"
        if self.post(self.supervisor, address, {"act": "pass", **SIGNED}).status == 302:
            for path, now, ours in tables:
                self.approved.setdefault(path, [now]).append(ours)

    def send_back(self, submission: Submission) -> None:
        form = {"act": "return", "reason": "请写清楚", **SIGNED}
        assert self.post(self.supervisor, f"/review/{submission_slug(submission.name)}", form).status == 302

    def withdraw(self, submission: Submission) -> None:
        own_words = self.words_in(submission).difference(
            *map(self.words_in, self.office.details.included_in(submission.name))
        )
        address = f"/done/{submission_slug(submission.name)}/undo"
        assert self.post(self.clerk, address, {"reason": "不交了"}).status == 302
        self.typed -= own_words

    def take_up(self, address: str) -> None:
        assert self.post(self.clerk, address, {}).status == 302

    def ask_posting(self, address: str) -> None:
        assert self.post(self.clerk, f"{address}/ask-posting", DAYS).status == 302

    def sign_posting(self, address: str) -> None:
        assert self.post(self.supervisor, address, SIGNED).status == 302

    def revert(self, submission: Submission) -> None:
        address, form = f"/done/{submission_slug(submission.name)}", {"reason": "交错了"}
        asked = self.post(self.clerk, f"{address}/undo", form)
        if asked.status != 302:
            return
        self.check()
        if self.post(self.supervisor, asked.onward, SIGNED | {"following": "1"}).status != 302:
            self.post(self.clerk, f"/done/{asked.onward[-16:]}/undo", {"reason": "不撤了"})
            return
        for path in submission.paths:
            gone = self.approved[path].pop() or b""
            self.typed -= set(WORDS.findall(gone.decode())) - set(
                WORDS.findall((self.approved[path][-1] or b"").decode())
            )

    def words_in(self, submission: Submission) -> set[str]:
        return {
            word
            for _path, _now, ours in self.office.details.tables_of(submission.name)
            for word in WORDS.findall(ours.decode())
        }

    def check(self) -> None:
        """Assert what has to hold after every step."""
        submissions = self.office.submissions()
        for person in (*self.clerks, self.supervisor):
            self.boards[person] = person.board().html
        for person in (self.clerks[0], self.supervisor):
            for address, label in set(
                re.findall(f'href="([^"]+)">({"|".join(OFFERS)})<', self.boards[person])
            ):
                assert re.search(OFFERS[label], person.get(address).html), f"{label} leads nowhere"
        to_review = set(re.findall('href="/review/(\\w+)">去审核', self.boards[self.supervisor]))
        waiting = {submission_slug(submission.name) for submission in self.office.waiting()}
        assert to_review <= waiting
        # A month that no longer follows from the month before goes back to the clerk instead.
        clerks_board = self.boards[self.clerks[0]]
        is_barred = "接不上了" in clerks_board
        to_take_up = set(re.findall('action="/submissions/(\\w+)/take-up"', clerks_board))
        assert to_review or not waiting or (is_barred and waiting & to_take_up)
        for path, versions in self.approved.items():
            file = self.county / path
            assert entries(file.read_bytes() if file.exists() else None) == entries(versions[-1])
        published = WORDS.findall((self.county / VILLAGE / "petitions/2026.csv").read_text("utf-8"))
        assert len(published) == len(set(published)), "a question is there twice"
        boards = "".join(self.boards[clerk] for clerk in self.clerks)
        kept = {
            *published,
            *WORDS.findall(
                str([draft.document for draft in self.desk.context.uploads.listed(self.desk.now)])
            ),
        }
        for submission in submissions:
            if submission_slug(submission.name) in boards and (submission.is_open or submission.is_sent_back):
                kept |= self.words_in(submission)
        assert self.typed <= kept, "a question is on no board"
        assert "已经公开" not in boards

    def check_served(self) -> None:
        """Publish; the page of each table's last approval then says so, and the site has its entries."""
        assert cunwu("build", "--workers", "1", cwd=self.county).returncode in (0, 1)
        assert cunwu("publish", self.site, cwd=self.county).returncode == 0
        seen = set[str]()
        for submission in self.office.submissions():
            if submission.state is SubmissionStatus.LANDED and not seen.issuperset(submission.paths):
                seen.update(submission.paths)
                assert (
                    "村民的网页上就是这一份"
                    in self.supervisor.get(f"/done/{submission_slug(submission.name)}").text
                )
        for path in seen:
            page = (
                self.site / "current/qingshi" / Path(path).relative_to(VILLAGE).with_suffix("") / "index.html"
            )
            for row in entries(self.approved[path][-1]):
                assert (row.get("诉求") or row.get("支出", "")).removesuffix(".00") in page.read_text("utf-8")


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(40))
def test_the_desk_stays_truthful_on_any_walk(tmp_path: Path, seed: int):
    is_long, is_served = seed >= 3, seed % 4 == 3
    walk = Walk(tmp_path, seed, is_served=is_served)
    try:
        for _step in range(20 if is_long else 8):
            walk.step()
        if is_served:
            walk.check_served()
    except AssertionError as error:
        error.add_note("\n".join(walk.steps))
        raise
