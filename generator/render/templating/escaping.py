"""Escapes text for HTML, and prevents line breaks inside figures and dates."""

from __future__ import annotations

import re
from datetime import date
from functools import lru_cache

from markupsafe import Markup, escape

# Values of these types never need escaping.
_SAFE_TYPES = (int, date)
# A figure with its unit (12.3 万元), a date or a part of one (2026年3月5日).
_UNIT = "[万亿]*元|[万亿]+|年|个月|[月日天户人票张笔次条处件项家块]"
_DATE = r"(?<!\d)(?:\d{4}年)?\d\d?月(?:\d\d?日)?"
_FIGURE_OR_DATE = re.compile(rf"{_DATE}|(?<![\w.,-])-?\d[\d,.]* (?:{_UNIT})")
# A Chinese clause that ends in a figure or a date, such as 收入 1,200 元，: its label, its figure and its
# stop.
_ROW = re.compile(rf"((?:\d[\d,.]* )?[^：；。 ]{{1,18}}?)( -?\d[\d,.]* \w{{1,3}}|{_DATE}(?=。))([，。])")
# A whole sentence such as 状态：已完工。 ("State: completed.").
_LABELLED_VALUE = re.compile(r"(\w{1,8})：(\w{1,12})。")
_TRAILING_NOTE = re.compile(r"（[^（）]*）$")
_TRAILING_UNIT = re.compile(r"(?<=\d) ([^\d]+)$")


def escape_html(value: object) -> str:
    """Return ``value`` escaped like ``markupsafe.escape``, but without wrapping harmless text in Markup.

    Use it only for text that is joined to other HTML: the result may not be marked as safe.
    """
    # Exact types only: subclasses of str, such as lazy messages, go through ``escape``.
    if type(value) is str:
        # ``needs_escaping``, written out: a village has thousands of values.
        is_special = "&" in value or "<" in value or ">" in value or "'" in value or '"' in value
        return escape(value) if is_special else value
    if type(value) is Markup:
        return value
    return str(value) if type(value) in _SAFE_TYPES else escape(value)


def escaped_cells(cells: list[str]) -> list[str]:
    """Return ``escape_html`` of each cell. Few need it, so one search of them all saves a call for each."""
    return list(map(escape_html, cells)) if needs_escaping("".join(cells)) else cells


def needs_escaping(text: str) -> bool:
    """Return whether ``text`` contains a character that is special in HTML."""
    # Five plain searches are faster than one regular expression.
    return "&" in text or "<" in text or ">" in text or "'" in text or '"' in text


# Sign-off lines repeat across villages. ``typed`` keeps Markup apart from an equal plain text.
@lru_cache(maxsize=4_096, typed=True)
def no_break(text: str) -> Markup:
    """Return ``text`` as HTML in which no line ends within a figure, its unit or a date."""
    html = _FIGURE_OR_DATE.sub(lambda match: f'<span class="whole">{match[0]}</span>', escape_html(text))
    return Markup(html)  # noqa: S704 (escaped first)


def figure_rows(text: str) -> Markup:
    """Return a sentence as HTML; if all its clauses end in a figure, each is a row of a small table.

    A label with one short value is a row too, so that it lines up with the figures around it.
    """
    if not text.endswith(("，", "。")):
        return no_break(text)
    if labelled := _LABELLED_VALUE.fullmatch(text):
        row = Markup('<span class="head">{}<i hidden>：</i><b>{}</b><i hidden>。</i></span>')
        return row.format(*labelled.groups())
    rows = _ROW.findall(text)
    # A time before a comma applies to the later clauses too, which would lose it as separate rows.
    if _ROW.sub("", text) or any("，" in cells[0] for cells in rows[:-1]):
        return no_break(text)
    row = Markup('<span class="head">{}<b>{}</b><i hidden>{}</i></span>')
    return Markup().join(row.format(*cells) for cells in rows)


def small_suffix(text: str) -> Markup:
    """Return ``text`` as HTML with the note in brackets at its end wrapped in ``<small>``."""
    small = _TRAILING_NOTE.sub(lambda match: f"<small>{match.group()}</small>", escape_html(text))
    return Markup(small)  # noqa: S704 (escaped first)


def small_unit(text: str) -> Markup:
    """Return a figure as HTML with the unit behind it wrapped in ``<small>``."""
    small = _TRAILING_UNIT.sub(lambda match: f"<small> {match[1]}</small>", escape_html(text))
    return Markup(small)  # noqa: S704 (escaped first)
