"""The readings of new records, without the free text that the commit hook may print.

A "reading" is a short summary of what the program read in a record, such as a ledger's income, spending and
balance. See ``quoted_rows`` for why a comment repeats no free text.
"""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.item import STATUTORY_POSTS
from generator.core.values.reading import Reading
from generator.core.values.resource import Resource
from generator.publish.review.quoted_rows import is_quotable
from generator.render.data.village_data import VillageData
from generator.render.readings.encoding_note import encoding_note
from generator.render.readings.money_reading import money_reading
from generator.subjects.elections.election import Post


def quoted_reading(village: VillageData, resource: Resource) -> Reading:
    """Return a reading without a title. It has no figures if the usual reading may quote free text."""
    note = encoding_note(resource, quotes_word=False)
    return _quoted_figures(village, resource)._replace(encoding_note=note)


def _quoted_figures(village: VillageData, resource: Resource) -> Reading:
    summary = village.summaries.get(resource.path)
    if not (summary and summary.accounts) or resource.item.is_private:
        return Reading(resource.path, "", _fixed_figures(village, resource))
    if len(summary.accounts) > 1:
        fields = resource.item.schema.fields
        for totals in summary.accounts:
            if not any(is_quotable(totals.entity, field) for field in fields):
                return Reading(resource.path, "", "")
    return money_reading("", summary)._replace(accounts=(), unmapped_words=())


def _fixed_figures(village: VillageData, resource: Resource) -> str:
    # Most requests bring a ledger, and need not wait for the modules that answer questions.
    from generator.render.answers.amendment_answer import amendment_sentence
    from generator.render.answers.editions import edition_facts, edition_of
    from generator.render.answers.elections.public_elections import public_election
    from generator.render.readings.main_figures import main_figures, vote_figures
    from generator.subjects.rules.amendment import read_amendment

    if resource.item.is_private:
        return main_figures(village, resource)
    if vote := public_election(village, resource):
        candidates = tuple(
            candidate._replace(post=_standard_post(candidate.post)) for candidate in vote.candidates
        )
        recalls = tuple(recall._replace(post=_standard_post(recall.post)) for recall in vote.recalls)
        return vote_figures(replace(vote, candidates=candidates, recalls=recalls))
    if amendment := read_amendment(resource):
        return amendment_sentence(village, amendment)
    edition = edition_of(village, resource)
    return edition_facts(village, edition) if edition else ""


def _standard_post(post: Post) -> Post:
    return post if post.name in STATUTORY_POSTS else post._replace(name="")
