"""Offers the guides to search, as answers whose source is the law.

A guide explains a right or a procedure, such as how to appeal, and cites articles of the statutes.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from functools import reduce

from generator.core.language import _, join_statements
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.data.lookups.guides_in_force import APPEAL, REPLY
from generator.render.data.village_data import VillageData
from generator.render.guides.guide_links import guide_url
from generator.render.guides.guide_views import guide_view
from generator.render.guides.whom_to_ask import whom_to_ask_view
from generator.render.parts.number_text import join_sentences


def guide_answers(village_data: VillageData) -> Iterator[Answer]:
    """Yield an answer for each guide in force; it holds for as long as all its articles do."""
    whom = whom_to_ask_view(village_data)
    offices = {REPLY: whom.offices, APPEAL: whom.above}
    for entry in village_data.guides:
        view = guide_view(village_data, entry)
        name = entry.guide.name
        lines = [AnswerLine(title, phone, note=hours) for title, phone, hours in offices.get(name, ())]
        for service in view.services:
            facts = join_statements(f"{label}{_(': ')}{text}" for label, text in service.facts)
            lines.append(AnswerLine(service.title, note=facts, url=service.source.url))
        start = max(article.valid_from for article in entry.articles)
        end = min(article.valid_to or date.max for article in entry.articles)
        yield Answer(
            item=entry.item,
            name=f"guide/{name}",
            asked=(view.question, *entry.guide.asked[1:]),
            sentence=reduce(join_sentences, view.sentences),
            span="",
            start=start,
            end=end,
            source=view.basis,
            url=guide_url(village_data, entry),
            lines=tuple(lines),
            remarks=tuple(filter(None, (whom.anonymous, whom.promised))) if name == REPLY else (),
        )
