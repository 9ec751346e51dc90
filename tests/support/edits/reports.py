"""Reads each report through its public form: a page, a command's text, or released JSON keys."""

from __future__ import annotations

import csv
import io
import json
import re
from decimal import Decimal
from html import unescape
from typing import Any

from tests.support.edits.county import PUBLISHED, EditedCounty
from tests.support.edits.prediction import Fact

# The flags about changes after publication.
_CORRECTION_FLAGS = (
    *("late-correction", "back-dated-rows", "closed-period-changed", "repeated-correction"),
    *("vanished-rows", "unexplained-correction", "large-correction", "indirect-change"),
)
# JSON has the stored form of a standard word.
_STORED_WORDS = {
    "Village collective": "村集体",
    "Group 1": "一组",
    "Group 2": "二组",
    "Group 3": "三组",
    "Bank": "银行",
    "Cash": "现金",
    "Taxes": "税费",
}
_MARK = 'class="chip due" data-mark='
_INVOLVED = re.compile(r"¥([\d,.]+) involved")
_SEARCHED = re.compile(r"There (?:has|have) been (\d+) corrections? so far")
_AUDITED = re.compile(r"<caption>(\d+) changes?\b")
_NUMBER = re.compile(r"(?<![\w.])\d+(?:,\d{3})*(?:\.\d+)?(?!\w)", re.ASCII)


class Report:
    """The text of one report, without markup."""

    def __init__(self, name: str, text: str) -> None:
        self.name = name
        self.text = text
        self._words = " ".join(text.replace("\u2060", "").casefold().split())
        self._numbers = {Decimal(number.replace(",", "")) for number in _NUMBER.findall(self._words)}

    def states(self, fact: Fact | Decimal) -> bool:
        """Return whether the report contains a text or a figure, however the figure is written."""
        if isinstance(fact, tuple):
            return any(map(self.states, fact))
        if isinstance(fact, str):
            return fact.casefold() in self._words or _STORED_WORDS.get(fact, fact) in self._words
        return fact in self._numbers


class JsonReport(Report):
    """A report whose ``values`` can also be read by key."""

    def __init__(self, name: str, text: str) -> None:
        self.values: Any = json.loads(text)
        super().__init__(name, json.dumps(self.values, ensure_ascii=False))


def reminder(county: EditedCounty) -> Report:
    """Return what the commit hook prints about the staged files, if the message gives no reason."""
    message = county.folder / "message"
    message.write_text("Records\n", "utf-8")
    return Report("reminder", county.run("privacy", "scan", "--message", message, with_errors=True))


def asks_for_reason(report: Report) -> bool:
    return "Correction-Reason" in report.text


def comment(county: EditedCounty) -> Report:
    """Return the comment on a request for all commits since the publication."""
    options = ("--range", f"{PUBLISHED}..HEAD", "--proposed", "--workers", "1", "--format", "markdown")
    text = county.run("check", *options, codes=(0, 1))
    return Report("comment", _without_tags(text).replace("\\", ""))


def is_refused(comment: Report) -> bool:
    """Return whether a comment withholds the changes because of personal data."""
    return comment.states("the privacy scan failed")


def lists_a_record(comment: Report) -> bool:
    """Return whether a comment has the heading of a record."""
    return "\n#### " in comment.text


def amounts_involved(report: Report) -> list[Decimal]:
    """Return each amount that a report says is involved, in order."""
    return [Decimal(amount.replace(",", "")) for amount in _INVOLVED.findall(report.text)]


def diff_text(county: EditedCounty, before: str = PUBLISHED, after: str = "HEAD") -> Report:
    return Report("diff text", county.run("diff", before, after))


def diff_json(county: EditedCounty, before: str = PUBLISHED, after: str = "HEAD") -> JsonReport:
    return JsonReport("diff JSON", county.run("diff", before, after, "--format", "json"))


def has_money(diff: JsonReport) -> bool:
    """Return whether a diff counts money in any column or row."""
    summary = diff.values["summary"]
    amounts = [amount["moved"] for amount in summary["money"]] + [
        amount["amount"] for amount in summary["largest"]
    ]
    return any(map(Decimal, amounts))


def removed_rows(diff: JsonReport, *, except_in: tuple[str, ...] = ()) -> int:
    """Return how many rows a diff calls removed, in all files but those whose names are given."""
    files = (file for file in diff.values["files"] if not file["path"].endswith(except_in))
    return sum(len(table["removed"]) for file in files for table in file["tables"])


def registered_rows(diff: JsonReport) -> int:
    """Return how many rows a diff finds added to the register."""
    files = (file for file in diff.values["files"] if file["path"].endswith("publications.csv"))
    return sum(len(table["added"]) for file in files for table in file["tables"])


def private_diff(county: EditedCounty) -> Report:
    """Return the one report that may name the people on a list."""
    return Report(
        "private diff", county.run("diff", PUBLISHED, "HEAD", "../county-private/content", "--names")
    )


def corrections_text(county: EditedCounty) -> Report:
    return Report("report text", county.run("diff", "--corrections", "2025-01-01", "2099-12-31"))


def corrections_json(county: EditedCounty) -> JsonReport:
    text = county.run("diff", "--corrections", "2025-01-01", "2099-12-31", "--format", "json")
    return JsonReport("report JSON", text)


def corrections_csv_amount(county: EditedCounty) -> Decimal:
    """Return the sum of the column of amounts in the report for spreadsheets."""
    text = county.run("diff", "--corrections", "2025-01-01", "2099-12-31", "--format", "csv")
    _headings, *rows = csv.reader(io.StringIO(text))
    return sum((Decimal(row[1] or 0) for row in rows), Decimal(0))


def row_log(county: EditedCounty) -> JsonReport:
    return JsonReport("log", county.run("log", "qingshi", "--format", "json"))


def flags(county: EditedCounty) -> JsonReport:
    """Return the flags about changes after publication."""
    report = json.loads(county.run("flags", "--format", "json", "--workers", "1"))
    return JsonReport("flags", json.dumps([flag for flag in report if flag["flag"] in _CORRECTION_FLAGS]))


def corrections_page(county: EditedCounty) -> Report:
    return Report("corrections page", _without_tags(_article(county, "corrections")))


def listed_corrections(county: EditedCounty) -> int:
    """Return the number of cards on the corrections page. A change that only follows is inside a card."""
    return _article(county, "corrections").count('<div class="mistake ')


def searched_corrections(county: EditedCounty) -> int:
    """Return the number of corrections that the village's search answers with."""
    texts = (path.read_text("utf-8") for path in (county.site / county.pages).rglob("*.js*"))
    counts = {int(count) for text in texts for count in _SEARCHED.findall(text)}
    return counts.pop() if counts else 0


def audited_corrections(county: EditedCounty) -> int:
    """Return the number of corrections that the audit site lists, over all quarters."""
    english = (county.public.root / "site-audit" / county.pages).parent
    page = (english / "corrections/index.html").read_text("utf-8")
    return sum(map(int, _AUDITED.findall(page)))


def record_page(county: EditedCounty, address: str) -> Report:
    """Return the text of a record's page. If the record has moved, follow the link to it."""
    article = _article(county, address)
    if moved := re.search(r'id="moved-to" href="[^"]*/([^/"]+/[^/"]+)/"', article):
        article = _article(county, moved[1])
    return Report(f"page {address}", _without_tags(article))


def marked_pages(county: EditedCounty) -> list[str]:
    """Return the addresses of the pages that mark a row or an article as corrected."""
    village = county.site / county.pages
    pages = (page for page in village.glob("*/*/index.html") if _MARK in page.read_text("utf-8"))
    return sorted(page.parent.relative_to(village).as_posix() for page in pages)


def public_files_with(county: EditedCounty, texts: tuple[str, ...]) -> list[tuple[str, str]]:
    """Return each of the ``texts`` that a file of the public site contains, with that file."""
    reported = []
    for path in sorted(county.site.resolve().rglob("*")):
        if path.is_file():
            content = path.read_bytes()
            reported += [
                (text, f"{path.parent.name}/{path.name}") for text in texts if text.encode() in content
            ]
    return reported


def _article(county: EditedCounty, address: str) -> str:
    html = (county.site / county.pages / address / "index.html").read_text("utf-8")
    return html[html.index("<article") : html.index("</article>")]


def _without_tags(html: str) -> str:
    """Return the text of HTML. Highlights within a sentence do not separate its words."""
    joined = re.sub(r"</?(?:ins|del|mark|wbr|strong|em)\b[^>]*>", "", html)
    return unescape(re.sub(r"<[^>]+>", " ", joined))
