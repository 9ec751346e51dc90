"""Copies the numbers of voters, votes and seats that a text states into the document's lists."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.importer.documents.document_fields import day_of, tidy_fields
from generator.importer.documents.fields.document_candidates import round_at
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.fields.other_events import words_before
from generator.read.documents.document_yaml import field_name, rows_of
from generator.read.documents.prose.days import DAY, day_in, is_of_other_event
from generator.read.formats.cells.numerals import read_sum
from generator.read.formats.office.text_blocks import Paragraph

# A text must state at least this many counts to fill a list of votes.
_MIN_COUNTS = 2
_MAX_QUOTED = 12
# How minutes and reports word a count, by the role of its column.
_WORDS = {
    "yes": ("赞成",),
    "no": ("不同意", "不赞成"),
    "members": ("应出席", "应参加", "应参会"),
    "present": ("实际到会", "实际出席", "实际参加", "实出席", "实参加", "到会", "出席"),
    "registered": ("应到选民", "登记的选民", "共有选民"),
    "voted": ("实到选民",),
}
# Only these words may come between a label and its count: 同意由张某等3人办理 is not a vote.
_BETWEEN = "(?:的|[村居选]民|代表|党员|成员|会议?|人员|副?主任|委员|选?票|[人户总数共计有为是、]){0,8}"
_COUNT = r"[0-9]{1,3}(?:[,，\s][0-9]{3})+|[0-9]+|[零一二两三四五六七八九十百千]+"
# A count without a unit such as 人 or 票. It must not be a percentage, an estimate or part of a longer
# number.
_BARE = r"(?:[0-9]{1,3}(?:,[0-9]{3})+|[0-9]+)(?![0-9A-Za-z%余多]|[.,，\s][0-9])"
# What looks like a count, whether or not it can be read: 8l2, 十几, 800余.
_ROUGH = r"[0-9零一二两三四五六七八九十百千][0-9A-Za-z.\s零一二两三四五六七八九十百千]{0,8}\w??"
# What may be left of a line whose counts were taken, without anything being lost.
_FILLER_WORDS = lazy_regex(r"(?:参[加会]|出席|到会|表决|投票)(?:人员|人数|情况|结果)|其中|[\W_]")
_FAILED = lazy_regex("(?:未|没有?|不)(?:能|予以?|获得?|被|有){0,2}(?:表决|审议)?通过|否决(?!权)")
# 通过 also means "by means of", but not at the end of a clause or behind a word of voting.
_PASSED = lazy_regex(r"通过(?=[，。；,;）)\s]|$)|(?:表决|审议|一致|全票|举手|鼓掌)通过")
_UNANIMOUS = lazy_regex("(?:一致|全票|全体|全部)(?:表决|举手)?(?:通过|同意|赞成)|无异议")
# The start of a numbered motion: 议题一 or （2）.
_MOTION = lazy_regex(
    r"(?:议题|议案|事项)\s*[一二三四五六七八九十\d]|[(（]?[一二三四五六七八九十\d]{1,2}[、.．)）](?!\d)"
)


def take_votes(reading: DocumentReading) -> None:
    """Take 应到 42 人、实到 38 人、同意 36 票 into a row of the list that has most of these columns.

    A count that would be a guess or cannot be read stays empty, and a note quotes the text.
    """
    texts = _countable_texts(reading)
    counted = _counts_by_list(reading, texts)
    list_name = max(counted, key=lambda candidate: len(counted[candidate]), default="")
    if not list_name or len(counted[list_name]) < _MIN_COUNTS:
        reading.notes += [note for name in counted for note in _unread_counts(reading, name, texts, ())][:1]
        return
    reading.notes += _unread_counts(reading, list_name, texts, counted[list_name])
    schema = reading.item.parts[list_name]
    mentions = counted[list_name]
    rows = rows_of(reading.fields, list_name)
    if rows:
        # The attendance above a table of motions holds for each, unless its rows are meetings of their own.
        names_in_rows = {name for row in rows for name in row}
        if not schema.name_of("present") or names_in_rows & {schema.name_of("body"), schema.name_of("date")}:
            return
        attendance = {schema.name_of("members"), schema.name_of("present")} - names_in_rows
        mentions = {name: hits for name, hits in mentions.items() if name in attendance}
        if len(rows) > 1:
            reading.notes.append(several_votes())
    day = day_of(reading.item, tidy_fields(reading.item, reading.fields))
    doubts = doubtful_counts(reading, schema, mentions, day)
    reading.notes += [_question(list_name, why, names, mentions) for why, names in doubts.items()]
    doubted = {name for names in doubts.values() for name in names}
    certain = {name: hits for name, hits in mentions.items() if name not in doubted}
    cells, counted_lines = _take_counts(reading, list_name, certain, texts)
    if day:
        cells[schema.name_of("date") or ""] = day.isoformat()
    cells |= _round_and_body(reading, schema, counted_lines, texts)
    if not any(cells.values()):
        # The checks ask about a row only if it has a cell, so give it a placeholder.
        cells = {next(iter(mentions), ""): "？"}
    for row in range(len(rows) or 1):
        reading.fields |= {field_name(list_name, row, name): text for name, text in cells.items() if name}


def _countable_texts(reading: DocumentReading) -> dict[int, str]:
    """Return the lines to search for counts: all but the table rows that already filled a field or a list."""
    return {
        index: line.text
        for index, line in reading.paragraphs()
        if not (line.cells and index in reading.consumed_by)
    }


def _counts_by_list(reading: DocumentReading, texts: Mapping[int, str]) -> dict[str, Mentions]:
    """Return the counts that each list could take. A list of candidates takes none of the overall counts."""
    return {
        list_name: _counts(schema, texts)
        for list_name, schema in reading.item.parts.items()
        if not schema.name_of("nominated")
    }


def _take_counts(
    reading: DocumentReading, list_name: str, mentions: Mentions, texts: Mapping[int, str]
) -> tuple[dict[str, str], list[int]]:
    """Return the count for each column and the lines they came from; mark lines with nothing else as used."""
    cells = {}
    remainders: dict[int, str] = {}
    for name, hits in mentions.items():
        for hit in hits:
            cells[name] = hit.count
            reading.note(hit.place, list_name, hit.count)
            remainders[hit.place] = remainders.get(hit.place, texts[hit.place]).replace(hit.words, "", 1)
    for index, rest in remainders.items():
        if not _FILLER_WORDS.sub("", rest):
            reading.consumed_by.setdefault(index, []).append(list_name)
    return cells, list(remainders)


def _round_and_body(
    reading: DocumentReading, schema: TableSchema, counted_lines: Sequence[int], texts: Mapping[int, str]
) -> dict[str, str]:
    """Return the cells that say in which round, and by which assembly, the votes were cast."""
    cells = {}
    for column in schema.fields:
        choices = [str(word) for word in column.constraints.get("enum", ())]
        if column.role == "round" and column.is_required:
            voting_rounds = {round_at(reading, index, column) for index in counted_lines}
            cells[column.name] = voting_rounds.pop() if len(voting_rounds) == 1 else ""
        elif column.role == "body":
            # Look for the assembly in the lines with the counts, then in the title, then anywhere.
            nearest = ([texts[index] for index in counted_lines], list(texts.values())[:1], texts.values())
            named = next(filter(None, (_words_found_in(choices, lines) for lines in nearest)), set())
            if len(named) == 1:
                cells[column.name] = named.pop()
    return cells


def _question(list_name: str, why: str, names: Sequence[str], mentions: Mentions) -> str:
    hits = sorted((hit for name in names for hit in mentions[name]), key=lambda hit: (hit.place, hit.start))
    words = join_list(hit.words for hit in hits[:_MAX_QUOTED])
    if len(hits) > _MAX_QUOTED:
        words += "…"
    return _("{cells} left empty: {why}. The text says: {words}. Fill in the counts for this vote").format(
        cells="".join(f"「{list_name}.1.{name}」" for name in names), why=why, words=words
    )


def _words_found_in(words: Sequence[str], texts: Iterable[str]) -> set[str]:
    joined = "\n".join(texts).replace("民代表大会", "民代表会议").replace("民大会", "民会议")
    return set(re.findall("|".join(map(re.escape, sorted(words, key=len, reverse=True))), joined))


def _count_words(schema: TableSchema) -> tuple[dict[str, str], str]:
    """Return the integer columns by each word for them, and a pattern of these words."""
    columns = {
        word: column.name
        for column in schema.fields
        if column.type == "integer"
        for word in (column.name, *column.aliases, *_WORDS.get(column.role or "", ()))
    }
    return columns, "|".join(map(re.escape, sorted(columns, key=len, reverse=True)))


def _unread_counts(
    reading: DocumentReading, list_name: str, texts: Mapping[int, str], read: Iterable[str]
) -> list[str]:
    """Return a note on the optional counts that are stated but not ``read``: no check will ask for them."""
    schema = reading.item.parts[list_name]
    columns, names = _count_words(schema)
    settled = {*read, *(name for row in rows_of(reading.fields, list_name) for name in row)}
    settled |= {column.name for column in schema.fields if column.is_required}
    stated = rf"({names}){_BETWEEN}(?:[:：｜\s]*\w{{0,2}}?{_ROUGH}[人名位票张户]|\s*[:：｜]\s*{_ROUGH})"
    unread: dict[str, list[CountMention]] = {}
    if columns:
        for index, text in texts.items():
            for match in re.finditer(rf"{stated}|{_ROUGH}[人票]({names})(?!的)", text):
                name = columns[match[1] or match[2]]
                hit = CountMention(index, match.start(), match[0], "")
                if name not in settled and not _is_cited(reading, hit, None):
                    unread.setdefault(name, []).append(hit)
    if not unread:
        return []
    return [_question(list_name, _("the figure in the text is uncertain"), list(unread), unread)]


def _counts(schema: TableSchema, texts: Mapping[int, str]) -> Mentions:
    """Return the mentions of each integer column."""
    columns, names = _count_words(schema)
    if not columns:
        return {}
    # One pattern, so that a number belongs to one name: 36票同意2票反对.
    mention = re.compile(
        rf"(?<![不未无])(?P<name>{names}){_BETWEEN}\s*"
        rf"(?:[:：｜]?\s*(?P<count>{_COUNT})\s*[人名位票张户]|[:：｜]\s*(?P<bare>{_BARE}))"
        rf"|(?:(?<![0-9A-Za-z.])(?P<ahead>{_COUNT})\s*[人票]|无人?|没有人?)(?P<behind>{names})(?!的)"
    )
    mentions: dict[str, list[CountMention]] = {}
    for index, text in texts.items():
        for match in mention.finditer(text):
            count = re.sub(r"[,，\s]", "", match["count"] or match["bare"] or match["ahead"] or "0")
            number = count if count.isascii() else read_sum(f"{count}元")
            if number is not None:
                hit = CountMention(index, match.start(), match[0], str(number).partition(".")[0])
                mentions.setdefault(columns[match["name"] or match["behind"]], []).append(hit)
    return mentions


def take_seats(reading: DocumentReading) -> None:
    """List the posts that candidates stood for, if the text gives their seats: 委员 3 名."""
    parts = reading.item.parts
    seats = next(
        ((list_name, schema) for list_name, schema in parts.items() if schema.name_of("seats")), None
    )
    candidates = next(
        ((list_name, schema) for list_name, schema in parts.items() if schema.name_of("nominated")), None
    )
    if seats is None or candidates is None or rows_of(reading.fields, seats[0]):
        return
    column_names = {role: seats[1].name_of(role) or "" for role in ("round", "post", "seats")}
    candidate_columns = {role: candidates[1].name_of(role) or "" for role in ("round", "post")}
    posts = dict.fromkeys(
        (row.get(candidate_columns["round"], ""), row[candidate_columns["post"]])
        for row in rows_of(reading.fields, candidates[0])
        if row.get(candidate_columns["post"])
    )
    if not posts:
        return
    # Longest first: 副主任 ends with 主任.
    words = "|".join(map(re.escape, sorted({post for _round, post in posts}, key=len, reverse=True)))
    stated: dict[str, set[str]] = {}
    for index, block in enumerate(reading.blocks):
        text = block.text if isinstance(block, Paragraph) else ""
        for match in re.finditer(rf"({words})\s*[:：]?\s*([0-9]+)\s*[名人]", text):
            if is_of_other_event(words_before(reading, index, match.start())):
                continue
            stated.setdefault(match[1], set()).add(match[2])
            reading.note(index, seats[0], match[2])
    # The seats in a text are those of the whole election, so they belong to a post's earliest round.
    earliest = {post: round_ for round_, post in reversed(posts)}
    with_seats = [post for round_, post in posts if post in stated and earliest[post] == round_]
    for number, post in enumerate(with_seats):
        counts = stated[post]
        row = {"round": earliest[post], "post": post, "seats": next(iter(counts)) if len(counts) == 1 else ""}
        reading.fields |= {
            field_name(seats[0], number, column_names[role]): text for role, text in row.items()
        }


@dataclass(frozen=True, slots=True)
class CountMention:
    """A ``count`` in the ``words`` that begin at offset ``start`` of the block with index ``place``."""

    place: int
    start: int
    words: str
    count: str


Mentions = Mapping[str, Sequence[CountMention]]


def doubtful_counts(
    reading: DocumentReading, schema: TableSchema, mentions: Mentions, day: date | None
) -> dict[str, list[str]]:
    """Return the columns that must be asked for, by reason; a doubt covers all counts of a vote."""
    tally = [name for role in ("yes", "no", "abstained") if (name := schema.name_of(role)) in mentions]
    doubts: dict[str, list[str]] = {}
    for names in ([name for name in tally if name], *([name] for name in mentions if name not in tally)):
        hits = [hit for name in names for hit in mentions[name]]
        is_vote = bool(names) and names[0] in tally
        if any(_is_cited(reading, hit, day if is_vote else None) for hit in hits):
            why = _("some counts seem to be those of another meeting or election")
        elif any(len({hit.count for hit in mentions[name]}) > 1 for name in names):
            why = several_votes() if is_vote else _("several different counts are given for the same thing")
        else:
            why = _vote_doubt(reading, schema, mentions, hits) if is_vote else ""
        if why:
            doubts.setdefault(why, []).extend(names)
    return doubts


def several_votes() -> str:
    """Return the message that a record can hold the vote on only one motion."""
    return _(
        "the document has more than one vote, but a record can hold only one motion; "
        "to keep them all, create a separate document for each"
    )


# Returns whether a count is quoted from another meeting or election.
def _is_cited(reading: DocumentReading, hit: CountMention, day: date | None) -> bool:
    before = words_before(reading, hit.place, hit.start)
    sentence = re.split("[。；;]", before)[-1]
    named = [day_in(words, day) for words in DAY.findall(sentence)]
    is_earlier = bool(day and named and day not in named and re.search("会议|大会|表决", sentence))
    return is_of_other_event(before) or is_earlier


def _vote_doubt(
    reading: DocumentReading, schema: TableSchema, mentions: Mentions, hits: Sequence[CountMention]
) -> str:
    """Return why the counts may not all belong to a single vote, or ""."""
    counts: dict[str, int] = {}
    for role in ("yes", "no", "abstained", "present"):
        if role_mentions := mentions.get(schema.name_of(role) or ""):
            counts[role] = int(role_mentions[0].count)
    yes, no, abstained, present = map(counts.get, ("yes", "no", "abstained", "present"))
    motions, outcomes, is_unanimous = _stated_outcomes(reading, hits)
    if motions > 1 or len(set(outcomes)) > 1:
        return several_votes()
    cast = sum(filter(None, (yes, no, abstained)))
    # Where two bodies attended, the vote may be that of either.
    if any(int(hit.count) == cast for hit in mentions.get(schema.name_of("present") or "", ())):
        present = cast
    if present is not None:
        has_all_counts = None not in (yes, no, abstained)
        if cast > present or (cast < present and has_all_counts):
            return _("the votes do not add up to the {present} present").format(present=present)
    # The stated outcome is compared with a majority of those present.
    is_contrary = bool(outcomes) and yes is not None and present and outcomes[0] != (yes * 2 > present)
    has_dissent = no or abstained
    if is_contrary or (is_unanimous and has_dissent):
        return _("the votes do not agree with the outcome that the text states")
    return ""


def _stated_outcomes(reading: DocumentReading, hits: Sequence[CountMention]) -> tuple[int, list[bool], bool]:
    """Return how many numbered motions had a vote, whether each vote passed, and if any was unanimous."""
    motion = 0
    voted = set()
    outcomes = []
    is_unanimous = False
    counted = {hit.place for hit in hits}
    for index, line in reading.paragraphs():
        # What an article says about passing is a rule, not an outcome.
        if index not in counted and any(
            name in reading.item.parts for name in reading.consumed_by.get(index, ())
        ):
            continue
        motion += bool(_MOTION.match(line.text))
        if index in counted:
            voted.add(motion)
        for clause in re.finditer("[^，。；,;]+", line.text):
            if is_of_other_event(line.text[: clause.end()]):
                continue
            is_unanimous = is_unanimous or bool(_UNANIMOUS.search(clause[0]))
            if _FAILED.search(clause[0]) or _PASSED.search(clause[0]) or _UNANIMOUS.search(clause[0]):
                outcomes.append(not _FAILED.search(clause[0]))
                voted.add(motion)
    return len(voted - {0}), outcomes, is_unanimous
