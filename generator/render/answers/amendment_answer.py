"""The lead answer on the page of an amendment to village rules."""

from __future__ import annotations

from collections import Counter

from generator.core.language import _, as_sentence, ngettext
from generator.render.answers.amendments import (
    action_mark,
    amendment_facts,
    amendment_name,
    cited_steps,
    edition_amended_by,
)
from generator.render.answers.answer import Answer
from generator.render.answers.editions import LEAD, edition_name, force_note
from generator.render.answers.remarks.doubts import record_doubts
from generator.render.answers.time_spans import source_of
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import capitalised, join_sentences
from generator.subjects.rules.amendment import AmendingText


def amendment_answer(village_data: VillageData, amendment: AmendingText) -> Answer:
    """Return the lead of an amendment: which edition it changes, and in which articles."""
    resource = amendment.resource
    return Answer(
        item=resource.item.name,
        name=LEAD,
        asked=(capitalised(amendment_name(amendment)),),
        sentence=amendment_sentence(village_data, amendment),
        span=resource.period.title,
        start=resource.period.start,
        end=resource.period.end,
        source=source_of(village_data, resource),
        url=village_data.resource_url(resource),
    ).noting((*record_doubts(resource), force_note(village_data, resource)))


def amendment_sentence(village_data: VillageData, amendment: AmendingText) -> str:
    """Return what an amendment changes. The sentence quotes nothing but the numbers of articles."""
    facts = amendment_facts(amendment)
    edition = edition_amended_by(village_data, amendment)
    if edition is None:
        return _("This is {amendment}. The edition that it changes is not shown here.").format(
            amendment=facts
        )
    name = edition_name(village_data, edition.resource)
    sentences = [_("This is {amendment} to {edition}.").format(amendment=facts, edition=name)]
    steps = [step for _cited, step in cited_steps(village_data, amendment, edition)]
    for action, count in Counter(step.change.action for step in steps).items():
        articles = ngettext("{articles} article", "{articles} articles", count).format(articles=count)
        sentences.append(as_sentence(action_mark(action) + _(": ") + articles))
    if len(steps) < len(amendment.text.articles):
        sentences.append(_("Its text is shown beside the edition, and is not worked into the articles."))
    return join_sentences(*sentences)
