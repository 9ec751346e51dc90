"""Formats a county's corrections in a span of days as text, HTML, CSV and JSON."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from xml.etree.ElementTree import Element, SubElement

from generator.diff.compare_snapshots import redacted
from generator.diff.diff_phrases import refusal_text
from generator.diff.diff_text import diff_row_lines, table_summary
from generator.diff.redaction import redact_text
from generator.history.correction_kinds import CHANGED, LOOK, REGISTERED, RULES
from generator.history.correction_phrases import author_text, no_reason_text, record_title, shown_lines
from generator.history.county_corrections import CountyCorrection, CountyCorrections
from generator.history.record_corrections import kind_titles
from generator.messages import _
from generator.privacy.detect_personal_data import office_lines
from generator.readers.damaged_text import spreadsheet_text
from generator.reports.report_html import begin_page, page_text, say

# The report lists this many rows of a correction; ``cunwu diff`` lists all.
_MOST_ROWS = 30
_STYLE = """
:root { color-scheme: light; }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 1rem; max-width: 72rem; color: #1c1c1c; background: #fff;
  font: 16px/1.6 "Microsoft YaHei", "PingFang SC", "Noto Sans CJK SC", sans-serif; overflow-wrap: anywhere; }
h1 { font-size: 1.4rem; line-height: 1.35; margin: 0 0 .4rem; }
h2 { font-size: 1.1rem; margin: 1.6rem 0 .3rem; }
p { margin: .2rem 0; }
.wide { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; margin: .6rem 0; }
th, td { border: 1px solid #999; padding: .3rem .5rem; text-align: left; vertical-align: top; }
th { background: #f2f2f2; white-space: nowrap; }
td.money { text-align: right; white-space: nowrap; }
td.told { min-width: 16rem; }
.signed { display: flex; flex-wrap: wrap; gap: 1rem 3rem; margin-top: 2.5rem; }
.signed span { min-width: 12rem; border-bottom: 1px solid #1c1c1c; padding-bottom: .2rem; }
@media print {
  @page { size: A4 landscape; margin: 12mm; }
  body { font-size: 10pt; max-width: none; padding: 0; }
  thead { display: table-header-group; }
  tr, .signed { break-inside: avoid; }
}
"""


@dataclass(frozen=True, slots=True)
class _WordedCorrection:
    """One correction in words; nothing personal is repeated."""

    village: str
    title: str
    kind: str
    money: Decimal
    is_unknown: bool
    day: str
    role: str
    reviewed: str
    reason: str
    commit: str
    published: str
    is_new: bool
    rows: tuple[str, ...]
    path: str
    author: str = ""
    claimed: str = ""
    no_reason: str = ""


def corrections_text(found: CountyCorrections) -> str:
    """Return the report for a screen."""
    lines = [_title(found), *_summary(found)]
    for number, entry in enumerate(_entries(found), start=1):
        lines += ["", f"{number}. {_amount(entry)}  {entry.village} {entry.title}（{entry.kind}）"]
        lines += [f"   {line}" for line in (_made(entry), _reason(entry), *_new(entry), *entry.rows)]
    if found.new:
        lines += ["", _new_heading(found)]
        lines += [f"   {one.day}  {one.village.name} {one.title}" for one in found.new]
    return "".join(f"{line}\n" for line in lines)


def corrections_csv(found: CountyCorrections) -> str:
    """Return the report for a spreadsheet: a line for each correction, then one for each new record."""
    buffer = io.StringIO()
    writer = csv.writer(buffer, lineterminator="\r\n")
    writer.writerow(
        [
            *(_("类别"), _("金额（元）"), _("村"), _("内容"), _("改动日"), _("种类"), _("角色"), _("审核")),
            *(
                _("原因"),
                _("提交"),
                _("首次公开"),
                _("本期公布又改"),
                _("改了什么"),
                _("文件"),
                _("推送或签名"),
            ),
        ]
    )
    for entry in _entries(found):
        cells = (entry.village, entry.title, entry.day, entry.kind, entry.role, entry.reviewed, entry.reason)
        more = (
            entry.commit,
            entry.published,
            _("是") if entry.is_new else "",
            "\n".join(entry.rows),
            entry.path,
            entry.author,
        )
        writer.writerow(
            [
                _("更正"),
                "" if entry.is_unknown else f"{entry.money:.2f}",
                *map(spreadsheet_text, (*cells, *more)),
            ]
        )
    for one in found.new:
        new_record = (
            one.village.name,
            one.title,
            "",
            "",
            "",
            "",
            "",
            "",
            one.day.isoformat(),
            "",
            "",
            one.path,
            "",
        )
        writer.writerow([_("新公布"), "", *map(spreadsheet_text, new_record)])
    # Spreadsheets take a CSV without a byte order mark for GBK.
    return "\ufeff" + buffer.getvalue()


def corrections_json(found: CountyCorrections) -> str:
    """Return the report for a program."""
    corrections = [
        {
            **{"village": entry.village, "title": entry.title, "file": entry.path, "kind": entry.kind},
            **{"money": f"{entry.money:.2f}", "day": entry.day, "role": entry.role},
            **{"reviewed": entry.reviewed, "reason": entry.reason, "commit": entry.commit},
            **{"published": entry.published, "new": entry.is_new, "changes": list(entry.rows)},
            **{"author": entry.author, "claimed_day": entry.claimed, "is_money_known": not entry.is_unknown},
        }
        for entry in _entries(found)
    ]
    new = [
        {"village": one.village.name, "title": one.title, "file": one.path, "published": one.day.isoformat()}
        for one in found.new
    ]
    span = {"first": found.first.isoformat(), "last": found.last.isoformat()}
    report = {**span, "money": f"{found.money:.2f}", "corrections": corrections, "new": new}
    return json.dumps(report, ensure_ascii=False, indent=1) + "\n"


def corrections_html(found: CountyCorrections) -> str:
    """Return the report for paper, with room for signatures; it loads nothing."""
    page, body = begin_page(_title(found), _summary(found), _STYLE)
    entries = list(_entries(found))
    if entries:
        titles = (_("序号"), _("金额"), _("村和内容"), _("改了什么"), _("何时、谁、提交"), _("原因"))
        rows = _table(body, titles)
        for number, entry in enumerate(entries, start=1):
            row = SubElement(rows, "tr")
            say(row, str(number), "td")
            SubElement(row, "td", {"class": "money"}).text = _amount(entry)
            _cell(row, (f"{entry.village} {entry.title}", entry.kind, *_new(entry)))
            _cell(row, entry.rows, "told")
            _cell(row, (_made(entry),))
            _cell(row, (entry.reason or entry.no_reason,))
    if found.new:
        say(body, _new_heading(found), "h2")
        rows = _table(body, (_("公布日"), _("村"), _("内容")))
        for one in found.new:
            row = SubElement(rows, "tr")
            for text in (one.day.isoformat(), one.village.name, one.title):
                _cell(row, (text,))
    signed = SubElement(body, "div", {"class": "signed"})
    for who in (_("编制："), _("审核："), _("日期：")):
        say(signed, who, "span")
    return page_text(page)


def _table(body: Element, titles: Sequence[str]) -> Element:
    table = SubElement(SubElement(body, "div", {"class": "wide"}), "table")
    row = SubElement(SubElement(table, "thead"), "tr")
    for title in titles:
        say(row, title, "th")
    return SubElement(table, "tbody")


def _cell(row: Element, lines: Sequence[str], kind: str = "") -> None:
    cell = SubElement(row, "td", {"class": kind} if kind else {})
    for line in lines:
        say(cell, line)


def _title(found: CountyCorrections) -> str:
    return _("{county}公开后更正报告：{first} 至 {last}").format(
        county=found.county, first=found.first, last=found.last
    )


def _summary(found: CountyCorrections) -> Iterator[str]:
    if found.corrections:
        yield _("更正 {count} 处，牵动 {amount} 元，按金额从大到小排列").format(
            count=len(found.corrections), amount=f"{found.money:,.2f}"
        )
        both = sum(map(found.is_new, found.corrections))
        if both:
            yield _("其中 {count} 处，公布和更正都在这段时间里").format(count=both)
        silent = sum(not (one.correction.reason or one.correction.shown) for one in found.corrections)
        if silent:
            yield _("其中 {count} 处没有说明原因").format(count=silent)
    else:
        yield _("这段时间没有公开以后又改过的内容")
    if found.new:
        yield _("另有新公布 {count} 份，不是更正，列在最后").format(count=len(found.new))
    if found.is_shallow:
        yield _("注意：这份克隆只有最近一段历史（浅克隆），更早的版本看不到")


def _new_heading(found: CountyCorrections) -> str:
    return _("新公布 {count} 份").format(count=len(found.new))


def _amount(entry: _WordedCorrection) -> str:
    """Return how much money a correction moved, or "unknown" where a version is missing."""
    if entry.is_unknown:
        return _("金额不明")
    return _("{amount} 元").format(amount=f"{entry.money:,.2f}") if entry.money else _("不涉及金额")


def _made(entry: _WordedCorrection) -> str:
    """Return when, by whom and in which commit a correction was made."""
    commit = _("提交 {commit}").format(commit=entry.commit) if entry.commit else ""
    reviewed = _("{role}审核").format(role=entry.reviewed) if entry.reviewed else ""
    claimed = entry.claimed if entry.claimed != entry.day else ""
    claims = " · ".join(part for part in (claimed, entry.role, reviewed) if part)
    if claims and entry.commit:
        claims = _("提交里自称：{claims}").format(claims=claims)
    return " · ".join(part for part in (entry.day, entry.author, claims, commit) if part)


def _reason(entry: _WordedCorrection) -> str:
    return _("原因：{reason}").format(reason=entry.reason or entry.no_reason)


def _new(entry: _WordedCorrection) -> Iterator[str]:
    if entry.is_new:
        yield _("{day} 公布，同一段时间里又改").format(day=entry.published)


def _entries(found: CountyCorrections) -> Iterator[_WordedCorrection]:
    kinds = kind_titles()
    for one in found.corrections:
        made = one.correction
        offices = office_lines([contact.phone for contact in one.village.contacts])
        role, reviewed, reason = (
            redact_text(text, "", offices) for text in (made.role, made.reviewed, made.reason)
        )
        yield _WordedCorrection(
            village=one.village.name,
            title=_title_of(one),
            kind=kinds[made.kind],
            money=one.money,
            is_unknown=_is_unknown(one),
            day=made.since.isoformat(),
            role=role,
            reviewed=reviewed,
            reason=reason,
            commit=made.commit,
            published=one.published.isoformat() if one.published is not None else "",
            is_new=found.is_new(one),
            rows=tuple(_rows(one)),
            path=made.path,
            author=author_text(made),
            claimed=made.claimed.isoformat() if made.claimed is not None else "",
            no_reason=no_reason_text(made),
        )


def _is_unknown(one: CountyCorrection) -> bool:
    """Return whether money may have moved without showing in what is compared."""
    made = one.correction
    is_list = made.subject.item is not None and made.subject.item.is_private
    # Amounts may have moved between the rows of a list, and a look or a rule can change any figure.
    is_hidden = (is_list and made.kind == CHANGED) or made.kind in (RULES, LOOK)
    return made.kind == REGISTERED or made.changes.refusal is not None or (is_hidden and not one.money)


def _title_of(one: CountyCorrection) -> str:
    """Return the title of the corrected record, with its village where that village no longer exists."""
    subject = one.correction.subject
    is_own = subject.village == one.village.folder or subject.item is None
    return record_title(one.correction) if is_own else f"{subject.village} {subject.title}"


def _rows(one: CountyCorrection) -> Iterator[str]:
    """Yield a sentence for each changed row, or the totals of a deleted file."""
    yield from shown_lines(one.correction.shown)
    for table in redacted(one.correction.gone).tables:
        yield from table_summary(table, 0)
    changes = redacted(one.correction.changes)
    if changes.refusal is not None:
        yield _("没有比较：{reason}").format(reason=refusal_text(changes.refusal, changes.unread))
    rows = [line for table in changes.tables for line in diff_row_lines(table)]
    yield from rows[:_MOST_ROWS]
    if len(rows) > _MOST_ROWS:
        yield _("还有 {count} 行，用 cunwu diff 看全").format(count=len(rows) - _MOST_ROWS)
