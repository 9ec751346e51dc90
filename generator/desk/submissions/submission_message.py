"""Writes and parses the commit messages of submissions, so that git alone stores their state."""

from __future__ import annotations

import csv
import io
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from generator.core.config.commit_subjects import commit_subject
from generator.core.config.staff_language import staff_language
from generator.core.language import join_texts, translate_term
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import lazy_messages
from generator.core.values.resource import RegisterKind
from generator.read.formats.csv_text import format_csv

TABLE = "表"
LIST = "名单"
TITLE = "标题"
REGISTER = "公开登记"
NUMBER = "提交编号"
PREPARED = "编制"
REVIEWED = "审核"
REASON = "更正原因"
INSTEAD = "代替"
# The other roles whose rows a form has merged into a submission.
ALSO_PREPARED = "合编"
# The name under which a submission waited before it was merged into one that was then withdrawn.
FORMERLY = "重交"
# A ledger comes with its private file of parties.
PARTIES = "另存: 对方、经办人、审批人"
RETURNED = "退回原因"
WITHDRAWN = "撤回原因"
HANDLED = "经办"
# The trailers of a posting or a revert.
KIND = "事项"  # which of the two it is
ABOUT = "针对"  # the submission whose table it concerns
POSTED = "张贴"  # the dates and the place of a posting
AGAIN = "重新登记"
# The kinds of notes on a table.
PROVED = "已核对"  # reconciled
UNPROVED = "未核对"  # not reconciled
SUMS = "数目"  # totals, which only earlier releases wrote
OUTSTANDING = "未达账项"  # outstanding bank items
LEFT_OUT = "不收"  # rows that were not imported
# The table has a row that was typed into a form.
TYPED = "表单"
UNCOMPARED = "没对过"  # figures that were not compared with anything
DECIDED = "自定"  # what the clerk typed or chose at the desk
COLUMN = "原表的栏"  # what the clerk said that a column is, as "field=heading"; no field leaves it out
REMINDED = "提醒"  # warnings that the import showed to the clerk
BY_RULE = "按规则"  # what the import filled in by rule
NOTES = (PROVED, UNPROVED, SUMS, OUTSTANDING, LEFT_OUT, UNCOMPARED, DECIDED, COLUMN, TYPED, REMINDED, BY_RULE)
_SEPARATOR = ": "


@dataclass(frozen=True, slots=True)
class SubmittedTableEntry:
    """One table of a submission: its display path, title, and line of publications.csv ("" for none).

    ``is_apart`` is true if the table is stored outside the main repository. ``notes`` tell the reviewer how
    its amounts were reconciled, each one of NOTES and a text.
    """

    path: str
    title: str
    register: str = ""
    is_apart: bool = False
    notes: tuple[tuple[str, str], ...] = ()
    has_parties: bool = False
    about: str = ""

    @property
    def is_nil(self) -> bool:
        """Return whether this is a nil report, which has a register line and no table."""
        return bool(self.register) and RegisterKind.NOTHING_TO_REPORT in csv_cells(self.register)


@dataclass(frozen=True, slots=True)
class SubmissionMessage:
    """A parsed message: its tables (``sheets``) and the first trailer of each name (``trailers``).

    ``instead`` names the submissions that this one replaces.
    """

    subject: str
    sheets: tuple[SubmittedTableEntry, ...]
    trailers: Mapping[str, str]
    instead: tuple[str, ...] = ()

    def get(self, name: str) -> str:
        """Return the value of the trailer ``name``, or ""."""
        return self.trailers.get(name, "")

    @property
    def lasting(self) -> dict[str, str]:
        """Return the trailers that the commit which decides a submission repeats."""
        return {name: self.get(name) for name in (KIND, POSTED, AGAIN, PREPARED, ALSO_PREPARED)}

    @property
    def titles(self) -> tuple[str, ...]:
        """Return the titles of the tables."""
        return tuple(_translatable(entry.title) for entry in self.sheets)

    @property
    def paths(self) -> tuple[str, ...]:
        """Return the display paths of the tables."""
        return tuple(entry.path for entry in self.sheets)

    @property
    def reviewer(self) -> tuple[str, str]:
        """Return the reviewer's role and name, both "" where there is none."""
        role, _bracket, name = self.get(REVIEWED).rpartition("（")
        return (role, name.removesuffix("）")) if role else ("", "")


def _translatable(title: str) -> str:
    """Return a stored title, which names a village, an item and a period, as a lazy message."""
    with lazy_messages():
        return join_texts(" ", map(translate_term, title.split(" ")))


def message_subject(verb: str, sheets: Sequence[SubmittedTableEntry], root: Path | None = None) -> str:
    """Return the first line of a message in the county at ``root``: what is done with which tables."""
    if root is not None and staff_language(root) == ENGLISH:
        # The stored title is Chinese, so the table is named by its village, item and file.
        table = "/".join(sheets[0].path.split("/")[-3:])
        others = f" and {len(sheets) - 1} more" if len(sheets) > 1 else ""
        return f"{commit_subject(root, verb)}: {table}{others}"
    more = f" 等 {len(sheets)} 份" if len(sheets) > 1 else ""
    return f"{verb}：{sheets[0].title}{more}"


def format_message(
    subject: str,
    sheets: Sequence[SubmittedTableEntry],
    trailers: Mapping[str, str],
    instead: Sequence[str] = (),
) -> str:
    """Return a commit message; empty trailers are left out."""
    lines = [subject, ""]
    lines += [f"{name}{_SEPARATOR}{text}" for name, text in trailers.items() if text]
    lines += [f"{INSTEAD}{_SEPARATOR}{name}" for name in instead]
    for entry in sheets:
        lines.append(f"{LIST if entry.is_apart else TABLE}{_SEPARATOR}{entry.path}")
        lines.append(f"{TITLE}{_SEPARATOR}{entry.title}")
        if entry.register:
            lines.append(f"{REGISTER}{_SEPARATOR}{entry.register}")
        if entry.about:
            lines.append(f"{ABOUT}{_SEPARATOR}{entry.about}")
        lines += [PARTIES] if entry.has_parties else []
        lines += [f"{kind}{_SEPARATOR}{text}" for kind, text in entry.notes]
    return "\n".join(lines) + "\n"


def parse_message(text: str) -> SubmissionMessage:
    """Parse a commit message; one that belongs to no submission has no tables."""
    subject, _break, body = text.partition("\n")
    entries: list[SubmittedTableEntry] = []
    trailers: dict[str, str] = {}
    instead: list[str] = []
    for line in body.split("\n"):
        name, separator, value = line.partition(_SEPARATOR)
        if not separator:
            continue
        if name in (TABLE, LIST):
            entries.append(SubmittedTableEntry(value, value, is_apart=name == LIST))
        elif name == TITLE and entries:
            entries[-1] = replace(entries[-1], title=value)
        elif name == REGISTER and entries:
            entries[-1] = replace(entries[-1], register=value)
        elif name == ABOUT and entries:
            entries[-1] = replace(entries[-1], about=value)
        elif name in NOTES and entries:
            entries[-1] = replace(entries[-1], notes=(*entries[-1].notes, (name, value)))
        elif line == PARTIES and entries:
            entries[-1] = replace(entries[-1], has_parties=True)
        elif name == INSTEAD:
            instead.append(value)
        else:
            trailers.setdefault(name, value)
    return SubmissionMessage(subject, tuple(entries), trailers, tuple(instead))


def csv_line(cells: Sequence[str]) -> str:
    """Return cells as one line of CSV, without its end."""
    return format_csv([cells], "")


def csv_cells(line: str) -> list[str]:
    """Return the cells of one line of CSV."""
    return next(csv.reader(io.StringIO(line, newline="")), [])
