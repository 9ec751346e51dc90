"""Rewrites the published page of an expired list, so that it shows masked names or only totals.

A list of persons is public only during its "display", whose days are in the village's "register"
(publications.csv). Afterwards it is "closed". A masked name is partly hidden; a list's "commitment" is its
length, totals and salted hash.
"""

from __future__ import annotations

import hashlib
import html
import re
from dataclasses import replace
from datetime import date
from pathlib import Path

from generator._internal.checks.arithmetic.totals import total_row
from generator._internal.messages import _, use_language
from generator._internal.messages.languages import Language
from generator._internal.model.frozen import frozen
from generator._internal.model.list_commitment import totals_of
from generator._internal.model.period import read_stem
from generator._internal.model.resource import Resource
from generator._internal.model.site import File, file_name
from generator._internal.model.spoken_references import row_keys
from generator._internal.model.table import Table
from generator._internal.publish.display_periods import PublicationRegisters
from generator._internal.publish.releases.village_trees import DisplayedList
from generator._internal.records.commitment_file import commitment_bytes
from generator._internal.records.csv_file import read_csv
from generator._internal.records.stored_files import COMMITMENT_SUFFIX
from generator._internal.records.table_reader import TableReader
from generator._internal.site.answers.plain_answers import closed_remarks, dated_sentence, totals_sentence
from generator._internal.site.downloads.list_totals import read_totals_csv
from generator._internal.site.parts.html_tables import TableLayout, rows_html
from generator._internal.site.parts.number_text import day as in_words
from generator._internal.site.public_table import (
    MASKS,
    Totals,
    csv_bytes,
    csv_for_spreadsheets,
    masked,
    totals_of_closed,
)
from generator._internal.site.templating.escaping import no_break
from generator._internal.site.village.period.expired_list import (
    lookup_sentence,
    over_sentence,
)
from generator._internal.site.village.period.receipt_list import hidden_columns

_ARTICLE = re.compile(r"(<article[^>]*>\s*(?:<h1[^>]*>.*?</h1>)?)(.*)(</article>)", re.DOTALL)
_DESCRIPTION = re.compile(r'(<meta name="description" content=")[^"]*(")')
_UNTIL = re.compile(r'<p class="fix until"[^>]*>[^<]*</p>\n|<a [^>]* data-objection>.*?</a>')
_SUBTITLE = re.compile(r'\s*<p class="sub"><span>.*?</p>\n', re.DOTALL)
_QUESTION = re.compile(r"<span>[^<]*</span>")
_SOURCE = re.compile(r'<p class="src">.*?</p>')
_COUNTDOWN = re.compile(r' ?<span class="chip [a-z]+"><time [^>]*data-due[^>]*>[^<]*</time></span>')
_TABLE = re.compile(r'<table class="rows">.*?</table>', re.DOTALL)
_DOWNLOAD = re.compile(r'<p><a class="btn" href="([^"]*/)[^"/]*" download>[^<]*</a></p>\n')
_ROW_NUMBER = re.compile(
    r"(<strong data-ref>[^<]*</strong>)<br><small>[^<]*</small>|<span data-said>[^<]*</span>"
)
_ROW_FIELD = re.compile(r'<p class="search"><label for="ask-row">.*?</p>\n?', re.DOTALL)
_PROOF = re.compile(r" · <code>sha256 [0-9a-f]{64}</code>")


@frozen
class ExpiredList:
    """A list whose display ended on ``end``, and whose page was rewritten on ``day``.

    ``start`` is the first day of display, None if unknown. ``resource`` holds the rows as published, None if
    unreadable; ``masked`` holds them with masked names where the county keeps those. ``file`` is the download
    that replaces the rows. ``totals`` are those of the published download, where it holds no rows.
    One that ``is_early`` would still be displayed, had its register not been changed since it was built.
    """

    start: date | None
    end: date
    day: date
    resource: Resource | None = None
    masked: Table | None = None
    file: File | None = None
    totals: Totals | None = None
    is_early: bool = False


def closed_page(page: str, closed: ExpiredList, language: Language | None) -> bytes:
    """Return ``page`` as it may be shown after the display, in its ``language``.

    The text around the rows stays unless it names a listed person. A page with an unknown layout
    is replaced entirely.
    """
    with use_language(language):
        reasons = _reasons(closed)
        page = _UNTIL.sub("", page)
        article = _ARTICLE.search(page)
        if article is None:
            notice = _expiry_notice(closed, reasons)
            return f'<!doctype html><html><meta charset="utf-8"><title>-</title>{notice}</html>\n'.encode()
        head, tail = page[: article.start()] + article[1], article[3] + page[article.end() :]
        body = _with_masked_names(article[2], closed)
        if body is None:
            body = _with_totals(article[2], closed, reasons)
            first_reason = html.escape(reasons[0])
            head = _DESCRIPTION.sub(lambda match: f"{match[1]}{first_reason}{match[2]}", head)
    return f"{head}{body}{tail}".encode()


def _with_masked_names(body: str, closed: ExpiredList) -> str | None:
    """Return the page with masked names; None where they may not stay, or names are left."""
    resource, table = closed.resource, closed.masked
    if resource is None or table is None:
        return None
    rows = rows_html(
        table,
        TableLayout.of(table.schema, hidden_columns(table)),
        total=total_row(resource.item),
        keys=row_keys(table, table.schema),
    )
    text, count = _TABLE.subn(lambda _found: f"{_rewritten_note(closed)}{rows}", _COUNTDOWN.sub("", body))
    is_safe = count == 1 and not _names_someone(text, closed)
    if closed.file is not None:
        text = _PROOF.sub(_digest_html(closed), text)
    return text if is_safe else None


def _with_totals(body: str, closed: ExpiredList, reasons: tuple[str, ...]) -> str:
    """Return the body with ``reasons`` in place of the rows; reviewers and contacts stay."""
    notice = _expiry_notice(closed, reasons)
    subtitle = _SUBTITLE.match(body)
    rows, heading, rest = body.rpartition(f"<h2>{_('谁审核的')}</h2>\n")
    if subtitle is None or not heading:
        return notice
    rest = _ROW_FIELD.sub("", _ROW_NUMBER.sub(lambda match: match[1] or "", rest))
    rest = _DOWNLOAD.sub(lambda match: _download_link(match[1], closed), rest, count=1)
    rest = _PROOF.sub(_digest_html(closed), rest)
    above, opening, resource = _COUNTDOWN.sub("", subtitle[0]), notice, closed.resource
    # A page without an answer's card may be of a release whose styles have none.
    if resource is not None and (source := _SOURCE.search(rows)) is not None:
        above = _QUESTION.sub("<span></span>", above, count=1)  # it asks for the names, which are gone
        opening = _totals_card(resource, reasons[0], source[0]) + _expiry_notice(closed, reasons[1:])
    text = f"{above}{opening}{heading}{rest}"
    return notice if _names_someone(text, closed) else text


def _totals_card(resource: Resource, totals: str, source: str) -> str:
    """Return the card that opens a closed list, in the markup of ``parts.answer``."""
    remarks = "".join(f'<p class="note">{no_break(remark)}</p>' for remark in closed_remarks(resource))
    return (
        '<section class="card flush" data-answer>\n<div class="hero said">\n'
        f"<p data-sentence>{no_break(dated_sentence(resource, totals))}</p>\n</div>\n"
        f'<div class="body">\n{source}{remarks}</div>\n</section>'
    )


def _expiry_notice(closed: ExpiredList, reasons: tuple[str, ...]) -> str:
    sentences = "".join(f'<p class="say">{no_break(reason)}</p>\n' for reason in reasons)
    return f"\n{sentences}{_rewritten_note(closed)}"


def _reasons(closed: ExpiredList) -> tuple[str, ...]:
    """Return sentences that give the list's totals, if known, and why the names are gone."""
    if closed.is_early:
        expiry = _("这一页原定公示到{end}；按现在读到的登记簿，它已经不在公示期，名单不再显示。").format(
            end=in_words(closed.end)
        )
    elif closed.resource is None or closed.start is None:
        expiry = _("公示期已满（到{end}为止），名单不再显示。").format(end=in_words(closed.end))
    else:
        expiry = over_sentence(closed.start, closed.end)
    if closed.resource is None:
        return (expiry,)
    return (
        totals_sentence(closed.resource, closed.totals or totals_of_closed(closed.resource)),
        lookup_sentence(),
        expiry,
    )


def _rewritten_note(closed: ExpiredList) -> str:
    note = _("这一页是以前生成的，{day}换成了不在公示期时的样子。").format(day=in_words(closed.day))
    return f'<p class="sub">{html.escape(note)}</p>\n'


def _download_link(folder: str, closed: ExpiredList) -> str:
    if closed.file is None:
        return ""
    name, title = closed.file.path.rpartition("/")[2], html.escape(_("下载合计和校验值（没有姓名）"))
    return f'<p><a class="btn" href="{folder}{name}" download>{title}</a></p>\n'


def _digest_html(closed: ExpiredList) -> str:
    return f" · <code>sha256 {closed.file.sha256}</code>" if closed.file is not None else ""


def _names_someone(text: str, closed: ExpiredList) -> bool:
    # Without the rows nobody can tell.
    return (
        closed.resource is None
        or closed.resource.is_forgotten
        or any(html.escape(name) in text for name in personal_texts(closed.resource))
    )


def close_list(
    displayed: DisplayedList,
    files: Path,
    slug: str,
    span: tuple[date | None, date | None],
    day: date,
    registers: PublicationRegisters,
) -> ExpiredList:
    """Return what may be shown of a village's published list from ``day`` on.

    ``span`` is its display in today's register. Today's schemas decide what stays. Earlier releases published
    the rows; otherwise the private content folder's rows count if they add up to the published totals.
    """
    (start, last), end = span, date.fromisoformat(displayed.end)
    is_early = day <= end or (last is not None and last < end)
    name = f"{slug}/data/{file_name(displayed.item, displayed.stem)}"
    download = files / f"{name}.csv"
    totals = read_totals_csv(download.read_bytes()) if download.is_file() else None
    resource = (
        _resource_of(displayed, files, slug, registers)
        if totals is None
        else _list_with(totals, displayed, slug, registers)
    )
    start = start if start is not None and start <= end else None
    without_rows = ExpiredList(start, end, day, totals=totals, is_early=is_early)
    if resource is None:
        return without_rows
    if resource.item.names_after == "mask" and not resource.is_forgotten:
        table = masked(resource.table)
        rows = _file(f"{name}.csv", csv_for_spreadsheets(csv_bytes(table)))
        return replace(without_rows, resource=resource, masked=table, file=None if totals else rows)
    commitment = registers.commitment(slug, displayed.item, displayed.stem)
    published_totals = totals or totals_of_closed(resource)
    matches_rows = commitment is not None and (commitment.rows, commitment.totals) == (
        published_totals.rows,
        published_totals.sums,
    )
    file = (
        _file(f"{name}{COMMITMENT_SUFFIX}", commitment_bytes(commitment))
        if commitment is not None and matches_rows
        else None
    )
    return replace(without_rows, resource=resource, file=file)


def _file(path: str, content: bytes) -> File:
    return File(path, content, hashlib.sha256(content).hexdigest())


def _list_with(
    totals: Totals, displayed: DisplayedList, slug: str, registers: PublicationRegisters
) -> Resource | None:
    """Return the list that has these published ``totals``; without its rows where this machine lacks them."""
    private_list = registers.private_list(slug, displayed.item, displayed.stem)
    if private_list is not None and (len(private_list.table), totals_of(private_list.table)) == (
        totals.rows,
        totals.sums,
    ):
        return private_list
    village, (period, scheme) = registers.village(slug), read_stem(displayed.stem)
    item = registers.config.catalogue.governing(displayed.item, period)
    if village is None or item is None or not totals.sums.keys() <= {f.name for f in item.schema.fields}:
        return None
    return Resource(village, item, period, scheme, "", "", Table(item.schema, {}, {}, ()), is_forgotten=True)


def _resource_of(
    displayed: DisplayedList, files: Path, slug: str, registers: PublicationRegisters
) -> Resource | None:
    """Return a list as it was published; None where today's schemas cannot read its rows any more."""
    path = f"{slug}/data/{file_name(displayed.item, displayed.stem)}.csv"
    village = registers.village(slug)
    period, scheme = read_stem(displayed.stem)
    item = registers.config.catalogue.governing(displayed.item, period)
    if path not in displayed.paths or village is None or item is None:
        return None
    content = (files / path).read_bytes()
    table, findings = read_csv(content, path, TableReader(item.schema, hides_values=True))
    hidden = {field.name for field in item.schema.fields if field.privacy in MASKS}
    # A name that was masked already may not be what the schema asks of a name.
    if any(finding.is_error and finding.place.column not in hidden for finding in findings):
        return None
    digest = hashlib.sha256(content).hexdigest()
    return Resource(village, item, period, scheme, path, digest, table)


def personal_texts(resource: Resource) -> set[str]:
    """Return the cell texts that masking changes, except single characters, which any page may contain."""
    return {
        text
        for field in resource.table.schema.fields
        if field.privacy in MASKS
        for text in resource.table.texts.get(field.name, ())
        if len(text) > 1 and MASKS[field.privacy](text) != text
    }
