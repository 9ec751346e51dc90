"""Expired lists: what may be said of a list of persons after its display, and its page made to say so."""

from __future__ import annotations

import hashlib
import html
import re
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from generator.messages import _, use_language
from generator.messages.languages import Language
from generator.model.list_commitment import totals_of
from generator.model.period import read_stem
from generator.model.resource import Resource
from generator.model.site import File, file_name
from generator.model.spoken_references import row_keys
from generator.model.table import Table
from generator.pages.html_tables import TableLayout, rows_html
from generator.pages.number_text import day as in_words
from generator.pages.public_table import MASKS, csv_bytes, csv_for_spreadsheets, masked, totals_of_closed
from generator.pages.templating.escaping import no_break
from generator.pages.village.expired_list import over_sentence, own_entry_sentence, totals_sentence
from generator.pages.village.receipt_list import hidden_columns
from generator.publish.display_periods import PublicationRegisters
from generator.publish.village_trees import DisplayedList
from generator.readers.commitment_file import seal_bytes
from generator.readers.csv_file import read_csv
from generator.readers.source_file import SEAL_SUFFIX
from generator.readers.table_reader import TableReader

_ARTICLE = re.compile(r"(<article[^>]*>\s*(?:<h1[^>]*>.*?</h1>)?)(.*)(</article>)", re.DOTALL)
_DESCRIPTION = re.compile(r'(<meta name="description" content=")[^"]*(")')
_UNTIL = re.compile(r'<p class="fix until"[^>]*>[^<]*</p>\n')
_SUBTITLE = re.compile(r'\s*<p class="sub"><span>.*?</p>\n', re.DOTALL)
_COUNTDOWN = re.compile(r' ?<span class="chip [a-z]+"><time [^>]*data-due[^>]*>[^<]*</time></span>')
_TABLE = re.compile(r'<table class="rows">.*?</table>', re.DOTALL)
_DOWNLOAD = re.compile(r'<p><a class="btn" href="([^"]*/)[^"/]*" download>[^<]*</a></p>\n')
_ROW_NUMBER = re.compile(
    r"(<strong data-ref>[^<]*</strong>)<br><small>[^<]*</small>|<span data-said>[^<]*</span>"
)
_ROW_FIELD = re.compile(r'<p class="search"><label for="ask-row">.*?</p>\n?', re.DOTALL)
_PROOF = re.compile(r" · <code>sha256 [0-9a-f]{64}</code>")


@dataclass(frozen=True, slots=True)
class ExpiredList:
    """A list whose display was over by its day ``end``, and that says so since ``day``.

    ``start`` is the first day of its display, None where nobody knows it. ``resource`` holds its rows as
    they were on display, None where they could not be read; ``masked`` holds them with the names masked where
    the county keeps those. ``file`` is what is published of it in the place of its rows.
    """

    start: date | None
    end: date
    day: date
    resource: Resource | None = None
    masked: Table | None = None
    file: File | None = None


def closed_page(page: str, closed: ExpiredList, language: Language | None) -> bytes:
    """Return ``page`` as it may be seen after the display, with what it says in its own ``language``.

    What a page says besides its rows stays, as long as it names none of the persons; of one that is not
    printed as ours are nothing does.
    """
    with use_language(language):
        reasons = _reasons(closed)
        page = _UNTIL.sub("", page)
        found = _ARTICLE.search(page)
        if found is None:
            said = _said(closed, reasons)
            return f'<!doctype html><html><meta charset="utf-8"><title>-</title>{said}</html>\n'.encode()
        head, tail = page[: found.start()] + found[1], found[3] + page[found.end() :]
        body = _with_masks(found[2], closed)
        if body is None:
            body = _with_totals(found[2], closed, reasons)
            why = html.escape(reasons[0])
            head = _DESCRIPTION.sub(lambda match: f"{match[1]}{why}{match[2]}", head)
    return f"{head}{body}{tail}".encode()


def _with_masks(body: str, closed: ExpiredList) -> str | None:
    """Return the page with masks in the place of names; None where they may not stay, or names are left."""
    resource, table = closed.resource, closed.masked
    if resource is None or table is None:
        return None
    options = resource.item.laws.get("total", {})
    rows = rows_html(
        table,
        TableLayout.of(table.schema, hidden_columns(table)),
        total=(str(options.get("label", "")), str(options.get("total", ""))),
        keys=row_keys(table, table.schema),
    )
    text, count = _TABLE.subn(lambda _found: f"{_swapped(closed)}{rows}", _COUNTDOWN.sub("", body))
    is_whole = count == 1 and not _names_someone(text, closed)
    return _PROOF.sub(_proof(closed), text) if is_whole else None


def _with_totals(body: str, closed: ExpiredList, reasons: tuple[str, ...]) -> str:
    """Return why nobody is named and what the list added up to, before who reviewed it and where to ask."""
    said = _said(closed, reasons)
    subtitle = _SUBTITLE.match(body)
    _rows, mark, rest = body.rpartition(f"<h2>{_('谁审核的')}</h2>\n")
    if subtitle is None or not mark:
        return said
    rest = _ROW_FIELD.sub("", _ROW_NUMBER.sub(lambda found: found[1] or "", rest))
    rest = _DOWNLOAD.sub(lambda found: _download(found[1], closed), rest, count=1)
    rest = _PROOF.sub(_proof(closed), rest)
    text = f"{_COUNTDOWN.sub('', subtitle[0])}{said}{mark}{rest}"
    return said if _names_someone(text, closed) else text


def _said(closed: ExpiredList, reasons: tuple[str, ...]) -> str:
    sentences = "".join(f'<p class="say">{no_break(reason)}</p>\n' for reason in reasons)
    return f"\n{sentences}{_swapped(closed)}"


def _reasons(closed: ExpiredList) -> tuple[str, ...]:
    """Return what the list added up to, where that is known, and why nobody is named."""
    if closed.resource is None or closed.start is None:
        why = _("公示期已满（到 {end} 为止），名单不再显示。").format(end=in_words(closed.end))
    else:
        why = over_sentence(closed.start, closed.end)
    if closed.resource is None:
        return (why,)
    return (totals_sentence(closed.resource, totals_of_closed(closed.resource)), own_entry_sentence(), why)


def _swapped(closed: ExpiredList) -> str:
    how = _("这个网站以前的版本放回来过，这一页按 {day}的规定换成了公示期满以后的样子。").format(
        day=in_words(closed.day)
    )
    return f'<p class="sub">{html.escape(how)}</p>\n'


def _download(folder: str, closed: ExpiredList) -> str:
    if closed.file is None:
        return ""
    name, title = closed.file.path.rpartition("/")[2], html.escape(_("下载名单的承诺（户数、合计和校验值）"))
    return f'<p><a class="btn" href="{folder}{name}" download>{title}</a></p>\n'


def _proof(closed: ExpiredList) -> str:
    return f" · <code>sha256 {closed.file.sha256}</code>" if closed.file is not None else ""


def _names_someone(text: str, closed: ExpiredList) -> bool:
    return closed.resource is None or any(
        html.escape(name) in text for name in personal_texts(closed.resource)
    )


def close_list(
    one: DisplayedList,
    files: Path,
    slug: str,
    span: tuple[date | None, date],
    day: date,
    registers: PublicationRegisters,
) -> ExpiredList:
    """Return what may be said from ``day`` on of a list that the files of a village show.

    Its rows are those that were published; today's rules say what may stay of them.
    """
    start, end = span
    resource = _resource_of(one, files, slug, registers)
    bare = ExpiredList(start if start is not None and start <= end else None, end, day)
    if resource is None:
        return bare
    name = f"{slug}/data/{file_name(one.item, one.stem)}"
    if resource.item.names_after == "mask":
        table = masked(resource.table)
        rows = _file(f"{name}.csv", csv_for_spreadsheets(csv_bytes(table)))
        return replace(bare, resource=resource, masked=table, file=rows)
    seal = registers.seal(slug, one.item, one.stem)
    is_own = seal is not None and (seal.rows, seal.totals) == (len(resource.table), totals_of(resource.table))
    file = _file(f"{name}{SEAL_SUFFIX}", seal_bytes(seal)) if seal is not None and is_own else None
    return replace(bare, resource=resource, file=file)


def _file(path: str, content: bytes) -> File:
    return File(path, content, hashlib.sha256(content).hexdigest())


def _resource_of(
    one: DisplayedList, files: Path, slug: str, registers: PublicationRegisters
) -> Resource | None:
    """Return a list as it was published; None where today's schemas cannot read its rows any more."""
    path = f"{slug}/data/{file_name(one.item, one.stem)}.csv"
    village = registers.village(slug)
    period, scheme = read_stem(one.stem)
    item = registers.config.catalogue.governing(one.item, period)
    if path not in one.paths or village is None or item is None:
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
    """Return what a list says of its persons and masks hide, less single characters: any page has those."""
    return {
        text
        for field in resource.table.schema.fields
        if field.privacy in MASKS
        for text in resource.table.texts.get(field.name, ())
        if len(text) > 1 and MASKS[field.privacy](text) != text
    }
