"""Atom feeds of corrections to published data, per village and for the whole county.

A correction's "brief" is one line on what changed, for the county's page. Its "outline" is its record's title
with the reason and the changed sums, for the township's page.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import nullcontext
from heapq import nlargest
from typing import TypeAlias

from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.changes.rows.plain_cells import is_plain
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.correction_phrases import reason_line
from generator.compare.corrections.mistakes import mistakes_of
from generator.compare.corrections.row_sentences import changed_amount
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_statements, use_language
from generator.core.language.languages import ENGLISH
from generator.core.values.shown_records import aspect_digest
from generator.core.values.site import File
from generator.render.answers.named_persons import lists_persons, names_somebody
from generator.render.data.village_data import VillageData
from generator.render.feeds.atom_feeds import (
    NEWEST,
    NEWEST_OF_COUNTY,
    FeedHeader,
    feed_entry,
    feed_file,
    feed_id,
    feed_title,
    feed_url,
)
from generator.render.feeds.correction_reasons import offices_of
from generator.render.village.correction_pages import CorrectionView, correction_view, corrections_url
from generator.render.village.correction_topics import topic_label
from generator.render.village_summaries import CorrectionNews, VillageSummary

# A correction's day, its id and its entry.
Corrected: TypeAlias = tuple[str, str, str]
# The folder of the county's feed of corrections.
CORRECTIONS = "corrections/"
_LONGEST_BRIEF = 80


def is_news(correction: Correction) -> bool:
    """Return whether a correction is reported beyond its page. Lists of persons and updates are not."""
    if correction.is_progress:
        return False
    item = correction.subject.item
    if item is not None and item.is_private:
        return False
    return not (correction.is_update and correction.reason)


def correction_news(village_data: VillageData) -> list[CorrectionNews]:
    """Return the feed data of a village's newest corrections; in English if that is the main language."""
    main = next(iter(village_data.config.languages), None)
    with use_language(main) if main and main.code == ENGLISH else nullcontext():
        return _news(village_data)


def _news(village_data: VillageData) -> list[CorrectionNews]:
    news = []
    mistakes = mistakes_of(village_data.corrections.entries)
    repeats = [repeat for mistake in mistakes for repeat in mistake.repeats]
    for correction in filter(is_news, village_data.corrections.entries):
        view = correction_view(village_data, correction)
        change = _change(view)
        is_withdrawn = correction.kind == CorrectionKind.REMOVED and not view.url
        briefs, outlines = _briefs_and_outlines(village_data, correction)
        titles = {code: title for code, (title, _text) in outlines.items()}
        news.append(
            CorrectionNews(
                url=view.url.removeprefix(village_data.url),
                record=_record_id(correction, view),
                title=view.title,
                day=correction.since.isoformat(),
                commit=_entry_id(correction),
                text=join_statements(filter(None, (view.heading, change))),
                change=change,
                briefs=briefs,
                withdrawn_titles=titles if is_withdrawn else {},
                fragment=view.fragment,
                outlines=outlines,
                amount=_changed_amount(village_data, correction),
                is_repeat=any(correction is repeat for repeat in repeats),
            )
        )
        if len(news) == NEWEST:
            break
    return news


def quotable_rows(correction: Correction, view: CorrectionView) -> tuple[str, ...]:
    """Return the rows of ``view`` for use beyond the record's own page; none if they name a person."""
    has_persons = any(lists_persons(table.schema) for table in correction.changes.tables)
    return () if has_persons or correction.meanings or any(map(names_somebody, view.rows)) else view.rows


def _change(view: CorrectionView) -> str:
    """Return the reason for a correction, and what it changed."""
    return join_statements(filter(None, (reason_line(view.reason), *view.sums)))


def _briefs_and_outlines(
    village_data: VillageData, correction: Correction
) -> tuple[dict[str, str], dict[str, tuple[str, str]]]:
    outlines = {}
    briefs = {}
    for language in village_data.config.languages or (None,):
        with use_language(language):
            view = correction_view(village_data, correction, 1)
            code = language.code if language else ""
            briefs[code] = str(_brief(correction, view))
            outlines[code] = (str(view.title), str(_change(view)))
    return briefs, outlines


def _brief(correction: Correction, view: CorrectionView) -> str:
    """Return what changed in one line: the first row if that is short and names nobody, else a summary."""
    if correction.kind == CorrectionKind.REMOVED:
        return correction.kind_title
    # Removed text may be a name that no detector recognises.
    rows = () if any(map(_removes_text, correction.changes.tables)) else quotable_rows(correction, view)
    if rows and len(rows[0]) <= _LONGEST_BRIEF:
        return rows[0] if len(rows) == 1 else _("{title} and others").format(title=rows[0])
    if correction.decision or not view.sums:
        return topic_label(correction)
    return view.sums[0]


def _changed_amount(village_data: VillageData, correction: Correction) -> tuple[str, ...]:
    """Return ``changed_amount`` if its row is short, and may be quoted beyond the record's page."""
    amount = changed_amount(correction, offices_of(village_data))
    if not amount:
        return ()
    view = correction_view(village_data, correction, 1)
    return amount if _brief(correction, view) in view.rows else ()


def _removes_text(table: TableChange) -> bool:
    """Return whether a row was deleted, or a cell lost free text."""
    if table.entered.removed:
        return True
    fields = {field.name: field for field in table.schema.fields}
    replaced = (cell for row in table.entered.changed for cell in row.cells if cell.before not in cell.after)
    return not all(cell.column in fields and is_plain(fields[cell.column], cell.before) for cell in replaced)


def _record_id(correction: Correction, view: CorrectionView) -> str:
    """Return the record's part of an entry's id.

    A slug that is no longer in the page's address may be a purged name, so only its digest is used.
    """
    subject = correction.subject
    period, _dashes, slug = subject.stem.partition("--")
    if slug and subject.stem not in view.url:
        return f"{subject.name}/{period}--{aspect_digest(slug)}"
    return f"{subject.name}/{subject.stem}"


def _entry_id(correction: Correction) -> str:
    """Return what distinguishes the corrections of a record.

    Feed readers remember the id, so for a merged change it remains that of the merge.
    """
    if correction.commit:
        return correction.origin.commits[-1][:7] if correction.origin.commits else correction.commit
    change = correction.shown
    if change is not None:
        return aspect_digest(change.names, change.before, change.after)
    before = correction.before.line if correction.before is not None else 0
    return aspect_digest(correction.kind, correction.reason, before)


def correction_feed(village_data: VillageData) -> Iterator[File]:
    """Yield the village's feed of corrections, if the village has a page of corrections."""
    if not village_data.corrections.is_known:
        return
    settings = village_data.config.settings
    village = village_data.village
    url = corrections_url(village_data)
    base = f"{settings.site_url.rstrip('/')}/{village_data.url}" if settings.site_url else "../"
    relative_url = url.removeprefix(village_data.url)
    title = feed_title(village.name, _("Corrections"))
    header = FeedHeader(title, village.name, feed_id(settings, url), base, relative_url, relative_url)
    entries = [
        _entry(village_data.config, village_data.url, "", news, relative_url)
        for news in correction_news(village_data)
    ]
    since = settings.disclosure_start.isoformat()
    yield feed_file(feed_url(url), header, entries, since, subtitle=_subtitle(NEWEST))


def newest_corrections(config: CountyConfig, summaries: Iterable[VillageSummary]) -> list[Corrected]:
    """Return the feed entries of the newest corrections among ``summaries``."""
    entries = (
        _entry(config, f"{summary.slug}/", f"{summary.name} ", news, "")
        for summary in summaries
        for news in summary.details.news
    )
    return nlargest(NEWEST_OF_COUNTY, entries)


def county_correction_feed(config: CountyConfig, corrected: Iterable[Corrected]) -> File:
    """Return the county's feed of what was ``corrected`` last."""
    settings = config.settings
    base = f"{settings.site_url.rstrip('/')}/" if settings.site_url else "../"
    entries = nlargest(NEWEST_OF_COUNTY, corrected)
    title = feed_title(settings.title, _("Corrections"))
    header = FeedHeader(title, settings.county_name, feed_id(settings, CORRECTIONS), base, "", CORRECTIONS)
    since = settings.disclosure_start.isoformat()
    subtitle = _subtitle(NEWEST_OF_COUNTY)
    return feed_file(feed_url(CORRECTIONS), header, entries, since, NEWEST_OF_COUNTY, subtitle=subtitle)


def _subtitle(most: int) -> str:
    return _("Changes made after publication (up to {count}), excluding lists of names").format(count=most)


def _entry(
    config: CountyConfig, home: str, village_label: str, news: CorrectionNews, fallback_url: str
) -> Corrected:
    """Return one correction's day, id and XML; it links to ``fallback_url`` if the record's page is gone."""
    entry_id = feed_id(config.settings, f"{home}{news.record}/{news.commit}")
    relative_url = news.url or (CORRECTIONS if village_label else fallback_url)
    address = f"{home}{relative_url}" if village_label else relative_url
    title = _("{title}: correction").format(title=f"{village_label}{news.title}")
    return news.day, entry_id, feed_entry(entry_id, title, address, news.day, news.day, news.text)
