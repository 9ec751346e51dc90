"""Copies the numbers of voters, votes and seats that a text states into the document's lists."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from generator.importer.documents.document_fields import day_of, tidy_fields
from generator.importer.documents.document_yaml import field_name, rows_of
from generator.importer.documents.text_source import Block, Paragraph
from generator.messages import _
from generator.model.item import DisclosureItem, TableSchema

# A text must state at least this many counts to fill a list of votes.
_LEAST_COUNTS = 2


@dataclass(slots=True)
class DocumentReading:
    """The fields read so far; ``went`` lists, by block index, the fields that each block filled."""

    item: DisclosureItem
    blocks: Sequence[Block]
    fields: dict[str, str] = field(default_factory=dict)
    went: dict[int, list[str]] = field(default_factory=dict)
    rows: dict[tuple[int, int], list[str]] = field(default_factory=dict)
    remarks: list[str] = field(default_factory=list)

    def put(self, place: int, name: str, text: str) -> bool:
        """Fill a field from block ``place`` unless it has a value; return whether it was filled."""
        if not text.strip() or self.fields.get(name):
            return False
        self.fields[name] = text
        self.went.setdefault(place, []).append(name)
        return True

    def open_lines(self) -> Iterator[tuple[int, Paragraph]]:
        """Yield the paragraphs that have filled no field yet."""
        for place, block in enumerate(self.blocks):
            if isinstance(block, Paragraph) and place not in self.went:
                yield place, block


def take_votes(reading: DocumentReading) -> None:
    """Take 应到 42 人、实到 38 人、同意 36 票 into a row of the list that has most of these columns."""
    texts = {n: block.text for n, block in enumerate(reading.blocks) if isinstance(block, Paragraph)}
    counted = {part: _counts(schema, texts) for part, schema in reading.item.parts.items()}
    part = max(counted, key=lambda candidate: len(counted[candidate]), default="")
    if not part or len(counted[part]) < _LEAST_COUNTS:
        return
    schema, counts = reading.item.parts[part], counted[part]
    cells = {name: count for name, (_place, count) in counts.items()}
    for place, _count in counts.values():
        reading.went.setdefault(place, []).append(part)
    day = day_of(reading.item, tidy_fields(reading.item, reading.fields))
    cells |= {schema.name_of("date") or "": day.isoformat()} if day else {}
    for column in schema.fields:
        words = [str(word) for word in column.constraints.get("enum", ())]
        if column.role == "round" and column.is_required:
            cells[column.name] = words[0]
        elif column.role == "body":
            named = {word for word in words for text in texts.values() if word in text}
            named = {word for word in named if not any(word != other and word in other for other in named)}
            cells |= {column.name: named.pop()} if len(named) == 1 else {}
    reading.fields |= {field_name(part, 0, name): text for name, text in cells.items() if name}


def _counts(schema: TableSchema, texts: Mapping[int, str]) -> dict[str, tuple[int, str]]:
    """Return block index and count for each integer column that the texts state exactly once."""
    found = {}
    for column in schema.fields:
        column_names = "|".join(map(re.escape, (column.name, *column.aliases)))
        count = re.compile(
            rf"(?<![不未无])(?:{column_names})(?:人数|票数|数)?\s*(?:[:：]\s*([0-9]+)|([0-9]+)\s*[人票张])"
        )
        hits = [(n, match[1] or match[2]) for n, text in texts.items() for match in count.finditer(text)]
        if column.type == "integer" and len(hits) == 1:
            found[column.name] = hits[0]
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
        for match in re.finditer(rf"({words})\s*[:：]?\s*([0-9]+)\s*[名人]", getattr(block, "text", "")):
            stated.setdefault(match[1], set()).add(match[2])
            reading.went.setdefault(place, []).append(seats[0])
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
