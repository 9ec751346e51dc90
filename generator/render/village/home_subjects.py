"""The four subjects that open every village's home page, each with its one fact.

The subjects are money ("book"), subsidies ("care"), elections ("vote") and rules. A subject's "statement" is
an ``Answer`` with a headline. An "office" is a township's or the county's own site.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from itertools import islice
from typing import NamedTuple

from generator.check.calendar.obligations import ObligationStatus
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.correction_phrases import record_title
from generator.compare.corrections.mistakes import without_repeats
from generator.core.language import _, ngettext, pgettext, translate_term
from generator.core.values.resource import Resource
from generator.render.answers import editions
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.elections import election_answers
from generator.render.answers.elections.public_elections import is_of_committee
from generator.render.answers.remarks.doubts import is_certain
from generator.render.data.village_data import VillageData
from generator.render.data.withdrawals import standing_withdrawals
from generator.render.feeds.correction_reasons import own_corrections
from generator.render.parts.links import ListLink, MenuEntry
from generator.render.parts.number_text import (
    capitalised,
    day,
    join_sentences,
    join_words,
    month_of,
)
from generator.render.village.correction_pages import corrections_url
from generator.render.village.home_days import NOTICE_BEFORE
from generator.render.village.home_money import (
    HomeMoney,
)
from generator.render.village.payment_lists import subsidy_statement
from generator.render.village.period.statute_view import counted_changes, statute_view
from generator.render.village.period.table_warnings import public_warnings
from generator.render.village.year.ledger_year import main_ledger_item
from generator.subjects.elections.committee import Team
from generator.subjects.elections.election import Motion

# The items that each subject leads to, by the name of its icon.
SUBJECT_ITEMS = {
    "book": ("finance", "finance_summary"),
    "care": ("subsidy", "subsidy_totals", "welfare_list"),
    "vote": ("election",),
    "rules": ("village_rules",),
}
_MOST_ROWS = 3
_MOST_SCHEMES = 5
_MOST_TITLES = 6
_MOST_QUOTED = 2
_QUOTED_CHARACTERS = 90


class Subject(NamedTuple):
    """One card, which prints the short form of a ``statement``; that of money has none.

    Only wide screens show the ``rows``, unless the fact is in doubt. The value of a row is its bar's length
    in per cent.
    """

    name: str
    icon: str
    fact: ListLink
    rows: list[AnswerLine]
    # Says how often the record behind the fact was corrected.
    corrected: str
    statement: Answer | None = None
    # Says how many warnings the record's page lists, if none of them is about the fact itself.
    points: str = ""
    calculator: MenuEntry | None = None


def home_subjects(village_data: VillageData, money: HomeMoney | None) -> Iterator[Subject]:
    """Yield the card of money, and those of the other subjects that have a record; an office has none."""
    for name, icon, statement in _statements(village_data):
        fact = _fact(village_data, icon, statement)
        if icon != "book" and not fact.url:
            continue
        records = [
            record
            for item in SUBJECT_ITEMS[icon]
            for record in village_data.items.get(item, ())
            if village_data.resource_url(record) == fact.url
        ]
        if icon == "book" and money:
            records = [
                summary.resource
                for summary in money.summaries
                if summary.resource.period == money.newest.period
            ]
        rows = list(_rows(village_data, icon, statement)) if statement else []
        points = ""
        if statement and not statement.is_in_doubt:
            points = _points(_votes(village_data) if icon == "vote" else records)
        corrected = _corrected(village_data, records)
        if corrected and icon == "book" and money:
            # The balance covers every period, but the count covers only the newest.
            period = money.newest.period
            title = month_of(period.end) if period.kind == "month" else period.title
            corrected = _("{period}: {corrections}").format(period=title, corrections=corrected)
        yield Subject(
            name=name,
            icon=icon,
            fact=fact,
            rows=rows,
            corrected=corrected,
            statement=statement,
            points=points,
        )


def _statements(village_data: VillageData) -> Iterator[tuple[str, str, Answer | None]]:
    """Yield name, icon and statement of each subject; an office has none. ``home_money`` has the balance."""
    if village_data.village.kind not in ("village", "community"):
        return
    yield _("Money"), "book", None
    yield _("Subsidies"), "care", subsidy_statement(village_data)
    yield _("Elections"), "vote", election_answers.election_statement(village_data)
    yield translate_term(pgettext("subject", "Rules")), "rules", editions.rules_statement(village_data)


def _fact(village_data: VillageData, icon: str, statement: Answer | None) -> ListLink:
    """Return a subject's fact as a link. Its note has the remarks too, because custom templates print it."""
    if statement is None:
        ledger = [main_ledger_item(village_data) or ""] if icon == "book" else []
        title, note, url = _without_fact(village_data, (*ledger, *SUBJECT_ITEMS[icon]))
        return ListLink(capitalised(title), capitalised(note), None, url)
    parts = (capitalised(statement.dateline), join_sentences(*statement.remarks))
    return ListLink(capitalised(statement.headline), " · ".join(filter(None, parts)), None, statement.url)


def _rows(village_data: VillageData, icon: str, statement: Answer) -> Iterator[AnswerLine]:
    if icon == "vote":
        return islice(_election_rows(village_data), _MOST_ROWS)
    if icon == "rules":
        return _rules_rows(village_data)
    return _subsidy_rows(statement)


def _subsidy_rows(statement: Answer) -> Iterator[AnswerLine]:
    """Yield the largest schemes without bars, and then the number of the others."""
    lines = statement.lines
    shown = lines if len(lines) <= _MOST_SCHEMES else lines[: _MOST_SCHEMES - 1]
    for line in shown:
        yield line._replace(value=None)
    if count := len(lines) - len(shown):
        yield AnswerLine(_("{count} more").format(count=count), url=statement.url)


def _votes(village_data: VillageData) -> list[Resource]:
    team = election_answers.current_team(village_data, "election")
    return [vote.resource for vote in team.votes] if team else []


def _points(records: list[Resource]) -> str:
    """Return how many warnings the page of an election or of rules lists."""
    documents = [record for record in records if record.item.is_document]
    count = sum(
        is_certain(document, warning) for document in documents for warning in public_warnings(document)
    )
    if not count:
        return ""
    wording = ngettext("%(count)s point needs explaining", "%(count)s points need explaining", count)
    return wording % {"count": count}


def _without_fact(village_data: VillageData, items: tuple[str, ...]) -> tuple[str, str, str]:
    """Return the newest record of ``items``, or say that there is none."""
    for item in items:
        if records := village_data.items.get(item):
            newest = records[-1]
            title = _("Awaiting correction") if newest.is_held_back else newest.subject
            return title, newest.period.title, village_data.resource_url(newest)
    for obligation in reversed(village_data.checked_village.obligations):
        if obligation.item.name in items and obligation.state is ObligationStatus.NIL:
            return (
                _("Nothing to report"),
                obligation.period.title,
                village_data.item_url(obligation.item.name),
            )
    for correction, line in _withdrawals(village_data):
        if correction.subject.name in items:
            return line.title, "", line.url
    return _("Not yet published"), "", ""


def recent_withdrawals(village_data: VillageData, subjects: list[Subject]) -> Iterator[ListLink]:
    """Yield the recently withdrawn records that no subject's card mentions."""
    mentioned = {subject.fact.title for subject in subjects}
    for correction, line in _withdrawals(village_data):
        if line.title not in mentioned and not village_data.is_past(correction.since + NOTICE_BEFORE):
            yield line


def _withdrawals(village_data: VillageData) -> Iterator[tuple[Correction, ListLink]]:
    """Yield each withdrawal that still stands with its line, the newest first."""
    for correction in standing_withdrawals(village_data):
        title = _("Withdrawn: {title}").format(title=record_title(correction))
        yield correction, ListLink(title, day(correction.day), None, corrections_url(village_data))


def _corrected(village_data: VillageData, records: list[Resource]) -> str:
    corrections = [
        correction for record in records for correction in own_corrections(village_data, record.path)
    ]
    count = sum(not correction.is_update for correction in without_repeats(corrections))
    return ngettext("{count} correction", "{count} corrections", count).format(count=count) if count else ""


def _election_rows(village_data: VillageData) -> Iterator[AnswerLine]:
    """Yield the votes for chair, or else the other offices, or the votes on a recall."""
    team = election_answers.current_team(village_data, "election")
    if team is None:
        return
    if not team.holders and len(team.votes[-1].recalls) == 1:
        yield from _recall_rows(team.votes[-1].recalls[0])
    if not is_of_committee(team.votes[-1]):
        return
    if team.chair is None or len(team.votes) > 1 or not team.votes[0].has_votes:
        yield from _office_rows(team)
        return
    chair = team.chair.winner
    race = [
        candidate
        for candidate in team.votes[0].candidates
        if candidate.post == chair.post and candidate.round_name == chair.round_name
    ]
    total = sum(candidate.counted for candidate in race) or 1
    ranking = sorted(race, key=lambda candidate: candidate.counted, reverse=True)
    if chair not in ranking[:_MOST_ROWS]:
        ranking.insert(_MOST_ROWS - 1, chair)
    for candidate in ranking:
        votes = ngettext("{count} vote", "{count} votes", candidate.counted).format(count=candidate.votes)
        # A full bar for an unopposed candidate would suggest a unanimous vote.
        yield AnswerLine(
            candidate.name, votes, Decimal(100 * candidate.counted // total) if len(race) > 1 else None
        )


def _office_rows(team: Team) -> Iterator[AnswerLine]:
    """Yield who holds each post. The headline already names the chair, or the only winner."""
    if not team.is_certain or len(team.holders) == len(team.votes) == 1:
        return
    for post, holders in team.offices.items():
        if post and team.chair not in holders:
            names = join_words([holder.winner.name for holder in holders])
            yield AnswerLine(capitalised(election_answers.post_name(post)), names)


def _recall_rows(motion: Motion) -> Iterator[AnswerLine]:
    counts = {_("For the recall"): motion.yes, _("Against the recall"): motion.poll.counts["no"]}
    for label, count in counts.items():
        yield AnswerLine(label, ngettext("{count} vote", "{count} votes", count).format(count=count))


def _rules_rows(village_data: VillageData) -> Iterator[AnswerLine]:
    """Yield what the current edition changed, or else the titles or texts of its first articles."""
    edition = editions.current_edition(village_data)
    statute = statute_view(village_data, edition.resource) if edition else None
    # An amendment in prose may have changed any article, and a status may repeal one, so none is quoted.
    if edition is None or statute is None or edition.amended.unapplied or edition.text.has_statuses:
        return
    if changes := counted_changes(edition, statute):
        for mark, articles in changes:
            count = ngettext("{articles} article", "{articles} articles", len(articles))
            yield AnswerLine(mark, count.format(articles=len(articles)))
        return
    url = village_data.resource_url(edition.resource)
    first = [article.article for article in statute.articles[:_MOST_TITLES]]
    if all(article.title for article in first):
        yield from (AnswerLine(article.title, url=f"{url}#{article.anchor}") for article in first)
        return
    # Quote an article whole or not at all: its last words may reverse its first.
    room = _QUOTED_CHARACTERS
    for article in first[:_MOST_QUOTED]:
        text = " ".join(article.texts)
        room -= len(text)
        if room >= 0:
            yield AnswerLine(text, note=article.label)
