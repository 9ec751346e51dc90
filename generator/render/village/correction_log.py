"""The village's page of corrections: a card for each mistake, with old values beside new ones.

A card only rearranges a ``CorrectionView``, which decides what may be shown. A value appears in the card's
table only if the view has its sentence.

A "meaning" is what a correction amounts to beyond its changed cells, such as a renamed account. An "effect"
is a change of a balance that follows from the edited rows.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, islice
from typing import NamedTuple

from generator.compare.corrections.cell_values import ComparedValue
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.mistakes import count_mistakes, mistakes_of
from generator.compare.corrections.row_sentences import compared_rows
from generator.compare.diff.diff_phrases import effect_text
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.language import _
from generator.core.values.site import Page
from generator.render.data.village_data import VillageData
from generator.render.feeds.atom_feeds import feed_url
from generator.render.feeds.correction_reasons import offices_of
from generator.render.guides.question_panel import question_line
from generator.render.parts.number_text import in_unit
from generator.render.parts.place_names import place_name, with_scope
from generator.render.renderer import Renderer
from generator.render.village.compared_values import balance_value, meaning_values
from generator.render.village.correction_pages import (
    CorrectionView,
    correction_view,
    corrections_url,
)
from generator.render.village.correction_topics import Topic, counted_label, topic_label, topic_of
from generator.render.village.withdrawn_records import former_view

# Rows shown per correction; the record's page has the others.
_FIRST_ROWS = 3
# A longer value does not fit a third of a phone's width, and is not repeated in the headline.
_LONGEST_FIGURE = 16
_LONGEST_HEADLINE = 90


class CorrectionCard(NamedTuple):
    """One mistake on the page of corrections."""

    view: CorrectionView
    topic: Topic
    label: str
    # "" if the record's title serves as the headline.
    headline: str
    # Shown beside the ``values``.
    notes: tuple[str, ...]
    values: tuple[ComparedValue, ...]
    # Folded away.
    details: tuple[str, ...]
    # The corrections of the statements that had the same mistake.
    statements: tuple[CorrectionView, ...] = ()
    # Set on the first card of each topic.
    anchor: str = ""
    # The card's place from the oldest, so that a shared link outlasts later corrections.
    number: int = 0

    @property
    def has_long_values(self) -> bool:
        """Return whether the values need the whole width of the table."""
        return not all(map(_is_short, self.values))


class TopicCount(NamedTuple):
    """How many cards are about a topic, and the id of the first."""

    number: int
    label: str
    anchor: str


def corrections_page(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield the page of all corrections of the village, if its corrections are known."""
    if not village_data.corrections.is_known:
        return
    url = corrections_url(village_data)
    corrections = village_data.corrections.entries
    views = {id(correction): _listed_view(village_data, correction) for correction in corrections}
    cards: list[CorrectionCard] = []
    counts: Counter[Topic] = Counter()
    mistakes = mistakes_of(corrections)
    for correction, statements in mistakes:
        card = _card(correction, views[id(correction)], offices_of(village_data))
        anchor = ""
        if not correction.is_progress:
            anchor = "" if counts[card.topic] else _anchor(card.topic)
            counts[card.topic] += 1
        repeats = tuple(views[id(statement)] for statement in statements)
        cards.append(card._replace(anchor=anchor, statements=repeats, number=len(mistakes) - len(cards)))
    title = with_scope(_("Corrections log"), village_data.village)
    content = renderer.content(
        "corrections.html.j2",
        url,
        title=title,
        mistakes=count_mistakes(corrections),
        topics=[
            TopicCount(counts[topic], counted_label(topic), _anchor(topic))
            for topic in Topic
            if counts[topic]
        ],
        days=[
            (attribution, list(attributed_cards))
            for attribution, attributed_cards in groupby(cards, lambda card: card.view.attribution)
        ],
        is_shallow=village_data.corrections.is_shallow,
        feed=feed_url(url),
        questions=question_line(village_data),
    )
    description = _("What {village} changed after publication").format(
        village=place_name(village_data.village)
    )
    yield Page(url, title, description, content, section=url)


def _listed_view(village_data: VillageData, correction: Correction) -> CorrectionView:
    view = correction_view(village_data, correction, _FIRST_ROWS)
    return view._replace(former=former_view(village_data, correction))


def _anchor(topic: Topic) -> str:
    return f"about-{topic}"


def _card(correction: Correction, view: CorrectionView, offices: frozenset[str]) -> CorrectionCard:
    first_rows = islice(compared_rows(correction, offices), _FIRST_ROWS)
    rows = [(sentence, values) for sentence, values in first_rows if values and sentence in view.rows]
    meanings = [
        meaning
        for meaning in correction.meanings
        if set(meaning_lines([meaning])) <= {*view.rows, *view.sums}
    ]
    balances, other_effects = _balances(correction, view)
    values = (
        *(value for meaning in meanings for value in meaning_values(meaning)),
        *(value for _sentence, row_values in rows for value in row_values),
        *balances,
    )
    headline = _headline(view, list(meaning_lines(meanings)), rows)
    # Beside the rows, their counts and sums are only details.
    details = [line for line in view.effects if view.rows and line not in other_effects]
    elsewhere = {headline, *details, *(sentence for sentence, _values in rows)}
    notes = tuple(line for line in (*view.rows, *view.sums) if line not in elsewhere)
    return CorrectionCard(
        view=view,
        topic=topic_of(correction),
        label=topic_label(correction),
        headline=headline,
        notes=notes,
        values=values,
        details=tuple(details),
    )


def _balances(correction: Correction, view: CorrectionView) -> tuple[list[ComparedValue], list[str]]:
    """Return the changed closing balances, and the sentences on balances that the table cannot replace."""
    values = []
    sentences = []
    for table in correction.changes.tables:
        later = correction.chain.followed_by if table.entered else 0
        for effect in table.entered.effects:
            sentence = effect_text(effect, later, in_unit)
            value = balance_value(effect)
            if value is not None and sentence in view.effects:
                values.append(value)
            if value is None or later or effect.opening:
                sentences.append(sentence)
    return values, sentences


def _headline(
    view: CorrectionView, meanings: Sequence[str], rows: Sequence[tuple[str, Sequence[ComparedValue]]]
) -> str:
    """Return a headline made of the changed fields; "" if no single change stands for the correction."""
    if meanings:
        return meanings[0] if len(meanings[0]) <= _LONGEST_HEADLINE else ""
    if view.headline or len(rows) != 1 or len(view.rows) != 1:
        return view.headline
    ((sentence, values),) = rows
    first = values[0]
    if len(values) == 1 and _is_short(first):
        return sentence
    if len(values) == 1 and first.column:
        return _("{name} changed").format(name=first.column)
    return _("{name} changed").format(name=first.row) if len(first.row) <= _LONGEST_HEADLINE else ""


def _is_short(value: ComparedValue) -> bool:
    return max(len(value.before), len(value.after)) <= _LONGEST_FIGURE
