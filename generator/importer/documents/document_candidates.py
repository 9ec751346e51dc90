"""Takes the candidates of an election, and who of them was elected, from sentences."""

from __future__ import annotations

import re

from generator.importer.documents.document_reading import DocumentReading
from generator.importer.documents.document_yaml import field_name, rows_of
from generator.importer.documents.text_blocks import Paragraph
from generator.model.item import Field, TableSchema

POST = "副主任|主任|妇女委员|委员|副?理事长|副?监事长|理事|监事"
_OF_POST = re.compile(rf"(?:当选)?(?:村委会|村民委员会)?({POST})(?:候选人)?\s*[:：]\s*(.+)")
_CANDIDATE = re.compile(r"([\u4e00-\u9fff·]{2,4}?)\s*[(（，,]?\s*(?:得票?|获)?\s*([0-9][0-9,]*)\s*票[)）]?")
_WINNERS = re.compile("当选(?:人员|人)?(?:名单|结果)?(?:公[布告])?如下|当选(?:人员)?名单")
_CAPTION_LENGTH = 30


def _list_of(reading: DocumentReading) -> tuple[str, TableSchema] | None:
    return next(
        ((p, schema) for p, schema in reading.item.parts.items() if schema.name_of("nominated")), None
    )


def round_at(reading: DocumentReading, place: int, column: Field) -> str:
    """Return the round of voting that a block is about; "" where the text above leaves it in doubt."""
    first, *later = map(str, column.constraints["enum"])
    above = [(n, line.text) for n, line in reading.paragraphs() if n <= place and not line.cells]
    for _n, text in reversed(above):
        named = [word for word in later if word in text] or re.findall("第[二三2-3][轮次]", text)
        if named:
            # A heading opens a round; a sentence may only announce one.
            is_heading = len(text) <= _CAPTION_LENGTH and "。" not in text
            return named[0] if is_heading and named[0] in later else ""
    return first


def post_above(reading: DocumentReading, place: int) -> str:
    """Return the post that the caption of the table at ``place`` names: 二、委员候选人得票."""
    caption = reading.blocks[place - 1] if place else None
    if not isinstance(caption, Paragraph) or caption.cells or len(caption.text) > _CAPTION_LENGTH:
        return ""
    posts = re.findall(f"({POST})(?![会])", caption.text)
    return posts[0] if len(posts) == 1 else ""


def take_candidates(reading: DocumentReading) -> None:
    """Take lines such as 委员：丙某（200票）、丁某（150票）; below 当选名单 they name the elected."""
    found = _list_of(reading)
    if found is None:
        return
    part, schema = found
    rounds, outcome = (schema.field_named(schema.name_of(role) or "") for role in ("round", "outcome"))
    won = str(outcome.constraints["enum"][0])
    are_elected = False
    for place, line in list(reading.open_lines()):
        match = _OF_POST.fullmatch(line.text)
        if match is None or re.sub(r"\W", "", _CANDIDATE.sub("", match[2])):
            are_elected = bool(_WINNERS.search(line.text)) and not re.search(
                "[未落]当?选(?:人|名单)", line.text
            )
            continue
        held = round_at(reading, place, rounds)
        for name, votes in _CANDIDATE.findall(match[2]):
            cells = {"round": held, "post": match[1], "candidate": name, "votes": votes.replace(",", "")}
            cells |= {"outcome": won} if are_elected or line.text.startswith(won) else {}
            reading.add_row(place, part, {schema.name_of(role) or "": text for role, text in cells.items()})


def take_outcomes(reading: DocumentReading) -> None:
    """Take 丙某、丁某当选为委员 into the candidates' rows; the others for that post were not elected."""
    found = _list_of(reading)
    if found is None:
        return
    part, schema = found
    post, name, outcome = (schema.name_of(role) or "" for role in ("post", "candidate", "outcome"))
    won, lost, *_open = map(str, schema.field_named(outcome).constraints["enum"])
    rows = rows_of(reading.fields, part)
    winners: dict[str, set[str]] = {}
    for place, line in reading.paragraphs():
        for names, office in re.findall(
            rf"([^，。；：,;]{{1,80}}?)(?<![未不有能])当选为?[^，。；]{{0,16}}?({POST})(?!会)", line.text
        ):
            named = {re.sub(r"同志|等.*|\s", "", word) for word in re.split("[、和]", names)}
            if named <= {row.get(name, "").replace(" ", "") for row in rows if row.get(post) == office}:
                winners.setdefault(office, set()).update(named)
                reading.note(place, part, won)
    is_final = not any("另行选举" in line.text for _place, line in reading.paragraphs())
    for number, row in enumerate(rows):
        elected = winners.get(row.get(post, ""))
        is_elected = row.get(name, "").replace(" ", "") in (elected or ())
        if elected and not row.get(outcome) and (is_elected or is_final):
            reading.fields[field_name(part, number, outcome)] = won if is_elected else lost
