"""Lets search find the people on the roster and the supervisors by name. An election names its own.

The "roster" is the item that lists the village's officers. The supervisors are its supervision committee
(监委会).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator.check.books.officers import ROSTER, SUPERVISORS
from generator.core.language import _, translate_term
from generator.render.answers.answer import Answer, SearchTerms
from generator.render.answers.time_spans import dated
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_phrases, qualified

_ASKED_OF_SUPERVISORS = ("监委会有哪些人", "监委会成员是谁")


def with_office_holders(village_data: VillageData, answers: Iterable[Answer]) -> Iterator[Answer]:
    """Yield ``answers`` with the ``holders`` of the roster's posts, and an answer on the supervisors."""
    for answer in answers:
        if answer.item == ROSTER:
            names = (name for name in _roster_names(village_data) if name in answer.with_details)
            yield answer._replace(search=answer.search._replace(holders=tuple(names)))
            continue
        yield answer
        if answer.item == SUPERVISORS and answer.may_name_persons and answer.lines:
            yield _supervisors(answer)


def _roster_names(village_data: VillageData) -> list[str]:
    names: list[str] = []
    for resource in village_data.items[ROSTER]:
        for table in resource.parts.values():
            names += table.values.get(table.schema.name_of("lead") or "", ())
    return list(dict.fromkeys(filter(None, names)))


def _supervisors(summary: Answer) -> Answer:
    """Return who the supervisors are. Each line of the ``summary`` has a name, and the post as its note."""
    members = [qualified(line.label, [translate_term(line.note)]) for line in summary.lines]
    sentence = _("The supervisors are {members}.").format(members=join_phrases(members))
    return summary._replace(
        name="members",
        asked=(_("Who are the supervisors?"), *_ASKED_OF_SUPERVISORS),
        sentence=dated(sentence, summary.span),
        details=(),
        search=SearchTerms(
            english=("Who is on the supervision committee?",),
            holders=tuple(line.label for line in summary.lines),
        ),
    )
