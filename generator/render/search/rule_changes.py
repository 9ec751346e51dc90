"""What search says has changed in the village rules."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _, ngettext
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.editions import current_edition, edition_answer, edition_name
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import capitalised, join_phrases, join_words, qualified
from generator.render.village.period.statute_view import counted_changes, statute_view


def rule_changes(village_data: VillageData) -> Iterator[Answer]:
    """Yield how the rules in force differ from the text before them, as their page marks it."""
    edition = current_edition(village_data)
    statute = statute_view(village_data, edition.resource) if edition else None
    if edition is None or statute is None:
        return
    lead = edition_answer(village_data, edition)
    lines = []
    counts = []
    for mark, articles in counted_changes(edition, statute):
        count = ngettext("{articles} article", "{articles} articles", len(articles))
        counts.append(qualified(mark.lower(), [count.format(articles=len(articles))]))
        # A deleted article has the number that it had before, which may now be another article's.
        wording = _("Formerly %(article)s") if articles is statute.gone else "%(article)s"
        numbers = [wording % {"article": article.cited} for article in articles]
        lines.append(AnswerLine(mark, note=join_words(numbers)))
    if counts:
        comparison = _("Changes from {former}: {changes}.")
    elif edition.amended.amendments:
        comparison = _("The rules have been amended. Open the text to read the amendments.")
    elif statute.uncompared:
        comparison = "{uncompared}"
    elif statute.former:
        comparison = _("Open the text to compare it with {former}.")
    else:
        comparison = _("No earlier edition is shown here, so there is nothing to compare it with.")
    yield lead._replace(
        name="changes",
        asked=(_("What changed in the rules?"),),
        span=capitalised(edition_name(village_data, edition.resource)),
        sentence=comparison.format(
            former=statute.former, changes=join_phrases(counts), uncompared=statute.uncompared
        ),
        details=(lead.sentence,),
        lines=tuple(lines),
    )
