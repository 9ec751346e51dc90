"""Finds when village rules were adopted or last amended, and when they take effect."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.period import Period
from generator.read.documents.document_keys import KeyedRow, add_note, field_for
from generator.read.documents.prose.date_clauses import ADOPTION, START, Clause, clauses_of
from generator.read.documents.prose.days import (
    CLAUSE,
    DAY,
    MONTH_OR_DAY,
    SENTENCE,
    YEAR,
    day_in,
    with_numeric_days,
)
from generator.read.formats.cells.article_numbers import is_article
from generator.read.formats.cells.simplified import simplified

_YEAR_OR_MONTH = lazy_regex(rf"({YEAR})(?:年(?:({MONTH_OR_DAY})月)?|(?=[./-]\d|修))")
# 修订的 (which was amended) describes another document, such as a law that the preamble cites. 本修正案 (this
# amendment) is a subject, and dates no revision.
_AMENDED = lazy_regex(r"(?<!本)修[订訂正改](?!.{0,3}的)|(?i:amended|revised)")
# With one of these words, a vote is a plan or a condition, as in 须经村民会议通过 (must be adopted).
_PENDING = lazy_regex("[后待须需应将拟尚未再]|方[可能]|才|提[交请]")
_LONGEST_DATE_LINE = 120


class Amendment(NamedTuple):
    """The date of an amendment. Unless it ``is_exact``, ``day`` is the start of the stated year or month."""

    day: date
    is_exact: bool
    # The date, month or year, as precisely as the text states it.
    period: Period


def is_date_line(text: str) -> bool:
    """Return whether a line only dates the text, as 2026年2月18日村民大会通过 (adopted on that date) does."""
    if len(text) > _LONGEST_DATE_LINE or not _YEAR_OR_MONTH.search(text) or is_article(text):
        return False
    is_bracketed = text.startswith(("（", "(")) and text.endswith(("）", ")"))
    is_date = text.endswith(("年", "月", "日")) and "，" not in text and _YEAR_OR_MONTH.match(text)
    names_event = text.rstrip("。").endswith(("通过", "通過", "修订", "修訂", "修正", "修改", "制定", "订立"))
    return bool(is_bracketed or is_date or names_event or DAY.fullmatch(text))


def mentions_adoption(text: str) -> bool:
    """Return whether a paragraph has a date and speaks of a vote, in any wording."""
    return bool(DAY.search(text)) and _mentions_vote(text)


def _mentions_vote(text: str) -> bool:
    return "通过" in text or "表决" in text


def latest_amendment(texts: Iterable[str]) -> Amendment | None:
    """Return the latest amendment that the paragraphs ``texts`` state, if any."""
    sentences = (sentence for text in texts for sentence in SENTENCE.split(with_numeric_days(text)))
    return max((amendment for sentence in sentences for amendment in _amendments(sentence)), default=None)


def _amendments(sentence: str) -> Iterator[Amendment]:
    # Brackets after the title of a cited law date that law: 《…法》（2018年修正）.
    first, *cited = sentence.replace("(", "（").replace(")", "）").split("》（")
    history = first + "".join(text.partition("）")[2] for text in cited)
    # A comma directly after a date does not separate the date from its event.
    history = history.replace("，", ",").replace("日,", "日").replace("月,", "月")
    for clause in CLAUSE.split(history):
        verbs = list(_AMENDED.finditer(clause))
        years = list(_YEAR_OR_MONTH.finditer(clause))
        if not verbs or not years:
            continue
        earlier = [year for year in years if year.start() < verbs[-1].start()]
        year = earlier[-1] if earlier else years[0]
        exact = DAY.match(clause, year.start())
        if exact:
            written = exact[0]
            precision = "day"
        else:
            written = f"{year[1]}年{year[2] or 1}月1日"
            precision = "month" if year[2] else "year"
        if day := day_in(written, None):
            yield Amendment(day, bool(exact), Period.holding(day, precision))


def take_dates_before(day: date, fields: dict[str, Any], head: TableSchema) -> Iterator[str]:
    """Remove the dates before ``day`` from ``fields``, and yield them as lines of text."""
    for key in list(fields):
        field = field_for(key, head)
        if not field or field.type != "date":
            continue
        stated = day_in(str(fields[key]), None)
        if stated and stated < day:
            yield f"{field.name}：{fields.pop(key)}"


def date_by_amendment(top: KeyedRow, head: TableSchema) -> bool:
    """Date rules by a top-level key such as 修订日期 (date of amendment), which the schema lacks.

    As in prose, the amendment and the dates that it supersedes are kept as lines of the preamble. Returns
    whether any date was superseded.
    """
    adoption = head.name_of("date")
    preamble = head.name_of("text")
    keys = [key for key in top.cells if _AMENDED.match(key) and not field_for(key, head)]
    days = {}
    for key in keys:
        text = str(top.cells[key])
        if DAY.fullmatch(text) and (day := day_in(text, None)):
            days[key] = day
    if not days or not adoption or not preamble:
        return False
    latest = max(days.values())
    superseded = list(take_dates_before(latest, top.cells, head))
    amendments = [f"{key}：{top.cells.pop(key)}" for key in days]
    add_note(top, head, "\n".join((*superseded, *amendments)))
    top.cells.setdefault(adoption, latest.isoformat())
    return bool(superseded)


def stated_dates(texts: Sequence[str], head: TableSchema, amendment: Amendment | None) -> dict[str, str]:
    """Return the date fields that whole clauses of ``texts`` state, unless another date competes.

    Dates before the ``amendment`` are ignored.
    """
    clauses = [clause for text in texts for clause in clauses_of(text)]
    days: dict[str, set[date]] = {ADOPTION: set(), START: set()}
    for clause in clauses:
        if clause.field and clause.day and (amendment is None or clause.day >= amendment.day):
            days[clause.field].add(clause.day)
    adopted = max(days[ADOPTION], default=None)
    start = min(days[START], default=None)
    if any(_may_be_later_vote(clause, adopted, start) for clause in clauses):
        return {}
    if adopted and len(days[ADOPTION]) > 1:
        # A second vote has changed the text, so an earlier start no longer applies to all of it.
        days[START] = {day for day in days[START] if day >= adopted}
    # A later year in a date line may be an amendment in words that we do not know. The text is then undated.
    years = (year for text in texts if not text.endswith("。") for year in _YEAR_OR_MONTH.finditer(text))
    latest = max(filter(None, (day_in(f"{year[1]}年1月1日", None) for year in years)), default=date.min)
    if all(day.year + 1 < latest.year for role_days in days.values() for day in role_days):
        return {}
    fields = {field.name for field in head.fields}
    return {
        name: role_days.pop().isoformat()
        for name, role_days in days.items()
        if len(role_days) == 1 and name in fields
    }


def _may_be_later_vote(clause: Clause, adopted: date | None, start: date | None) -> bool:
    """Return whether a clause mentions a vote that may be pending, or later than the text's own dates."""
    if not _mentions_vote(clause.text):
        return False
    if adopted:
        return clause.day > adopted if clause.day else bool(DAY.search(clause.text))
    if clause.field:
        return False
    if _PENDING.search(simplified(clause.text)):
        return True
    return clause.day > start if clause.day and start else bool(DAY.search(clause.text))


def newly_read_dates(
    texts: Sequence[str], stated: Mapping[str, str], amendment: Amendment | None
) -> tuple[str, ...]:
    """Return the fields among the ``stated`` dates that version 0.6 left in the text.

    That version read no start from a text that mentions a vote in its own words and has no date of adoption.
    """
    if START not in stated:
        return ()
    clauses = [clause for text in texts for clause in clauses_of(text)]
    since = amendment.day if amendment else date.min
    if any(clause.field == ADOPTION and clause.day and clause.day >= since for clause in clauses):
        return ()
    has_unread_vote = any(_mentions_vote(clause.text) and not clause.field for clause in clauses)
    return (START,) if has_unread_vote else ()
