"""Copies the numbers of voters, votes and seats that a text states into the document's lists."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence

from generator.importer.documents.document_candidates import round_at
from generator.importer.documents.document_fields import day_of, tidy_fields
from generator.importer.documents.document_reading import DocumentReading
from generator.importer.documents.document_yaml import field_name, rows_of
from generator.importer.documents.other_events import is_of_other_event, words_before
from generator.importer.documents.text_blocks import Paragraph
from generator.importer.documents.vote_doubts import CountMention, Mentions, doubtful_counts, several_votes
from generator.messages import _
from generator.model.item import TableSchema
from generator.readers.numerals import read_sum
from generator.system.lazy_regex import lazy_regex

# A text must state at least this many counts to fill a list of votes.
_LEAST_COUNTS = 2
_MOST_QUOTED = 12
# How minutes and reports word a count, by the role of its column.
_WORDS = {
    "yes": ("赞成",),
    "no": ("不同意", "不赞成"),
    "members": ("应出席", "应参加", "应参会"),
    "present": ("实际到会", "实际出席", "实际参加", "实出席", "实参加", "到会", "出席"),
    "registered": ("应到选民", "登记的选民", "共有选民"),
    "voted": ("实到选民",),
}
# Only these words may stand between a name and its count: 同意由张某等3人办理 is no vote.
_BETWEEN = "(?:的|[村居选]民|代表|党员|成员|会议?|人员|副?主任|委员|选?票|[人户总数共计有为是、]){0,8}"
_COUNT = r"[0-9]{1,3}(?:[,，\s][0-9]{3})+|[0-9]+|[零一二两三四五六七八九十百千]+"
_BARE = r"(?:[0-9]{1,3}(?:,[0-9]{3})+|[0-9]+)(?![0-9%]|[.,，\s][0-9])"
# What may be left of a line whose counts were taken, without anything being lost.
_FILLING = lazy_regex(r"(?:参[加会]|出席|到会|表决|投票)(?:人员|人数|情况|结果)|其中|[\W_]")


def take_votes(reading: DocumentReading) -> None:
    """Take 应到 42 人、实到 38 人、同意 36 票 into a row of the list that has most of these columns.

    A count that would be a guess stays empty, so that the check asks for it; a remark quotes the candidates.
    """
    # A row that has filled a field or a list is spent; a sentence may still hold counts.
    texts = {n: line.text for n, line in reading.paragraphs() if not (line.cells and n in reading.went)}
    # A list of one row for each person or group has no counts of the whole.
    counted = {
        part: _counts(schema, texts)
        for part, schema in reading.item.parts.items()
        if not schema.name_of("nominated")
    }
    part = max(counted, key=lambda candidate: len(counted[candidate]), default="")
    if not part or len(counted[part]) < _LEAST_COUNTS:
        return
    schema, mentions, cells = reading.item.parts[part], counted[part], {}
    rows = rows_of(reading.fields, part)
    if rows:
        # The attendance above a table of motions holds for each, unless its rows are meetings of their own.
        own = {name for row in rows for name in row}
        if not schema.name_of("present") or own & {schema.name_of("body"), schema.name_of("date")}:
            return
        attendance = {schema.name_of("members"), schema.name_of("present")} - own
        mentions = {name: hits for name, hits in mentions.items() if name in attendance}
        reading.remarks += [several_votes()] if len(rows) > 1 else []
    day = day_of(reading.item, tidy_fields(reading.item, reading.fields))
    doubts = doubtful_counts(reading, schema, mentions, day)
    reading.remarks += [_question(part, why, names, mentions) for why, names in doubts.items()]
    rests: dict[int, str] = {}
    for name, hits in mentions.items():
        for hit in () if any(name in names for names in doubts.values()) else hits:
            cells[name] = hit.count
            reading.note(hit.place, part, hit.count)
            rests[hit.place] = rests.get(hit.place, texts[hit.place]).replace(hit.words, "", 1)
    for place, rest in rests.items():
        if not _FILLING.sub("", rest):
            reading.went.setdefault(place, []).append(part)
    cells |= {schema.name_of("date") or "": day.isoformat()} if day else {}
    for column in schema.fields:
        choices = [str(word) for word in column.constraints.get("enum", ())]
        if column.role == "round" and column.is_required:
            held = {round_at(reading, place, column) for place in rests}
            cells[column.name] = held.pop() if len(held) == 1 else ""
        elif column.role == "body":
            # The lines of the counts know best who voted, then the title.
            nearest = ([texts[place] for place in rests], list(texts.values())[:1], texts.values())
            named = next(filter(None, (_named(choices, lines) for lines in nearest)), set())
            cells |= {column.name: named.pop()} if len(named) == 1 else {}
    # Without a cell there would be no row, and no question.
    cells = cells if any(cells.values()) else {next(iter(mentions), ""): "？"}
    for row in range(len(rows) or 1):
        reading.fields |= {field_name(part, row, name): text for name, text in cells.items() if name}


def _question(part: str, why: str, names: Sequence[str], mentions: Mentions) -> str:
    hits = sorted((hit for name in names for hit in mentions[name]), key=lambda hit: (hit.place, hit.start))
    words = "、".join(hit.words for hit in hits[:_MOST_QUOTED]) + "…" * (len(hits) > _MOST_QUOTED)
    return _("{cells}没有填：{why}。原文写的是：{words}。请填上这一次的数").format(
        cells="".join(f"「{part}.1.{name}」" for name in names), why=why, words=words
    )


def _named(words: Sequence[str], texts: Iterable[str]) -> set[str]:
    joined = "\n".join(texts).replace("民代表大会", "民代表会议").replace("民大会", "民会议")
    return set(re.findall("|".join(map(re.escape, sorted(words, key=len, reverse=True))), joined))


def _counts(schema: TableSchema, texts: Mapping[int, str]) -> Mentions:
    """Return the mentions of each integer column."""
    columns = {
        word: column.name
        for column in schema.fields
        if column.type == "integer"
        for word in (column.name, *column.aliases, *_WORDS.get(column.role or "", ()))
    }
    if not columns:
        return {}
    names = "|".join(map(re.escape, sorted(columns, key=len, reverse=True)))
    # One pattern, so that a number belongs to one name: 36票同意2票反对.
    mention = re.compile(
        rf"(?<![不未无])(?P<name>{names}){_BETWEEN}\s*"
        rf"(?:[:：｜]?\s*(?P<count>{_COUNT})\s*[人名位票张户]|[:：｜]\s*(?P<bare>{_BARE}))"
        rf"|(?:(?<![0-9.])(?P<ahead>{_COUNT})\s*[人票]|无人?|没有人?)(?P<behind>{names})(?!的)"
    )
    found: dict[str, list[CountMention]] = {}
    for place, text in texts.items():
        for match in mention.finditer(text):
            count = re.sub(r"[,，\s]", "", match["count"] or match["bare"] or match["ahead"] or "0")
            number = count if count.isascii() else read_sum(f"{count}元")
            if number is not None:
                hit = CountMention(place, match.start(), match[0], str(number).partition(".")[0])
                found.setdefault(columns[match["name"] or match["behind"]], []).append(hit)
    return found


def take_seats(reading: DocumentReading) -> None:
    """List the posts that candidates stood for, with the seats that the text gives each: 委员 3 名.

    Where the text gives none, the number of elected candidates is used, with a warning.
    """
    parts = reading.item.parts
    seats = next(((part, schema) for part, schema in parts.items() if schema.name_of("seats")), None)
    candidates = next(((part, schema) for part, schema in parts.items() if schema.name_of("nominated")), None)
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
    for place, block in enumerate(reading.blocks):
        text = block.text if isinstance(block, Paragraph) else ""
        for match in re.finditer(rf"({words})\s*[:：]?\s*([0-9]+)\s*[名人]", text):
            if is_of_other_event(words_before(reading, place, match.start())):
                continue
            stated.setdefault(match[1], set()).add(match[2])
            reading.note(place, seats[0], match[2])
    elected = _elected(candidates[1], rows_of(reading.fields, candidates[0]))
    inferred = [post for _round, post in posts if post not in stated and post in elected]
    if inferred:
        message = _("没有写明应选几人的职务，先按当选的人数填了：{posts}。请核对")
        reading.remarks.append(message.format(posts="、".join(inferred)))
    for number, (round_, post) in enumerate(posts):
        counts = stated.get(post, {elected.get(post, "")})
        row = {"round": round_, "post": post, "seats": next(iter(counts)) if len(counts) == 1 else ""}
        reading.fields |= {
            field_name(seats[0], number, column_names[role]): text for role, text in row.items()
        }


def _elected(schema: TableSchema, rows: Sequence[Mapping[str, str]]) -> dict[str, str]:
    """Return the number elected to each post, except for posts that need another round."""
    post, round_, outcome = (schema.name_of(role) or "" for role in ("post", "round", "outcome"))
    won, lost, *_open = map(str, schema.field_named(outcome).constraints["enum"])
    found = {}
    for name in {row.get(post, "") for row in rows}:
        candidates = [row for row in rows if row.get(post, "") == name]
        outcomes = [row.get(outcome, "") for row in candidates]
        is_settled = set(outcomes) <= {won, lost, ""} and len({row.get(round_) for row in candidates}) == 1
        if won in outcomes and is_settled:
            found[name] = str(outcomes.count(won))
    return found
