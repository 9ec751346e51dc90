"""Says which counts of a running text would be a guess, and why."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from generator.importer.documents.document_dates import DAY, day_in
from generator.importer.documents.document_reading import DocumentReading
from generator.importer.documents.other_events import is_of_other_event, words_before
from generator.messages import _
from generator.model.item import TableSchema
from generator.system.lazy_regex import lazy_regex

_FAILED = lazy_regex("(?:未|没有?|不)(?:能|予以?|获得?|被|有){0,2}(?:表决|审议)?通过|否决(?!权)")
# 通过 also means "by means of", but not at the end of a clause or behind a word of voting.
_PASSED = lazy_regex(r"通过(?=[，。；,;）)\s]|$)|(?:表决|审议|一致|全票|举手|鼓掌)通过")
_UNANIMOUS = lazy_regex("(?:一致|全票|全体|全部)(?:表决|举手)?(?:通过|同意|赞成)|无异议")
_MOTION = lazy_regex(
    r"(?:议题|议案|事项)\s*[一二三四五六七八九十\d]|[(（]?[一二三四五六七八九十\d]{1,2}[、.．)）](?!\d)"
)


@dataclass(frozen=True, slots=True)
class CountMention:
    """A ``count`` in the ``words`` that begin at ``start`` of block ``place``."""

    place: int
    start: int
    words: str
    count: str


Mentions = Mapping[str, Sequence[CountMention]]


def doubtful_counts(
    reading: DocumentReading, schema: TableSchema, mentions: Mentions, day: date | None
) -> dict[str, list[str]]:
    """Return the columns that must be asked for, by reason; the counts of one vote stand or fall together."""
    tally = [name for role in ("yes", "no", "abstained") if (name := schema.name_of(role)) in mentions]
    doubts: dict[str, list[str]] = {}
    for names in ([name for name in tally if name], *([name] for name in mentions if name not in tally)):
        hits = [hit for name in names for hit in mentions[name]]
        is_vote = bool(names) and names[0] in tally
        if any(_is_cited(reading, hit, day if is_vote else None) for hit in hits):
            why = _("有的数像是另一次会议或选举的")
        elif any(len({hit.count for hit in mentions[name]}) > 1 for name in names):
            why = several_votes() if is_vote else _("同一项写了几个不同的数")
        else:
            why = _vote_doubt(reading, schema, mentions, hits) if is_vote else ""
        if why:
            doubts.setdefault(why, []).extend(names)
    return doubts


def several_votes() -> str:
    """Return why two motions cannot be taken."""
    return _("原文不止一次表决，而一份记录只存一项议题的表决，几项都要的请分成几份")


def _is_cited(reading: DocumentReading, hit: CountMention, day: date | None) -> bool:
    before = words_before(reading, hit.place, hit.start)
    sentence = re.split("[。；;]", before)[-1]
    named = [day_in(words, day) for words in DAY.findall(sentence)]
    is_earlier = bool(day and named and day not in named and re.search("会议|大会|表决", sentence))
    return is_of_other_event(before) or is_earlier


def _vote_doubt(
    reading: DocumentReading, schema: TableSchema, mentions: Mentions, hits: Sequence[CountMention]
) -> str:
    """Return what speaks against the only counts of a text being those of its only vote."""
    yes, no, abstained, present = (
        int(found[0].count) if (found := mentions.get(schema.name_of(role) or "")) else None
        for role in ("yes", "no", "abstained", "present")
    )
    motion, voted, outcomes, is_unanimous = 0, set(), [], False
    counted = {hit.place for hit in hits}
    for place, line in reading.paragraphs():
        # What an article says about passing is a rule, not an outcome.
        if place not in counted and any(name in reading.item.parts for name in reading.went.get(place, ())):
            continue
        motion += bool(_MOTION.match(line.text))
        voted |= {motion} if place in counted else set()
        for clause in re.finditer("[^，。；,;]+", line.text):
            if is_of_other_event(line.text[: clause.end()]):
                continue
            is_unanimous = is_unanimous or bool(_UNANIMOUS.search(clause[0]))
            if _FAILED.search(clause[0]) or _PASSED.search(clause[0]) or _UNANIMOUS.search(clause[0]):
                outcomes.append(not _FAILED.search(clause[0]))
                voted.add(motion)
    if len(voted - {0}) > 1 or len(set(outcomes)) > 1:
        return several_votes()
    cast = sum(filter(None, (yes, no, abstained)))
    # Where two bodies attended, the vote may be that of either.
    if any(int(hit.count) == cast for hit in mentions.get(schema.name_of("present") or "", ())):
        present = cast
    if present is not None and (cast > present or (cast < present and None not in (yes, no, abstained))):
        return _("票数加起来和实到的 {present} 人对不上").format(present=present)
    is_contrary = bool(outcomes) and yes is not None and present and outcomes[0] != (yes * 2 > present)
    return _("票数和原文写的结果对不上") if is_contrary or (is_unanimous and (no or abstained)) else ""
