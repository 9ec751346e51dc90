"""Extracts an election's candidates and winners from running text.

The ``take_`` functions copy what they find into the fields of a DocumentReading, the parser's state.
"""

from __future__ import annotations

import re

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.importer.dispositions.source_lines import OPEN
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.fields.other_events import words_before
from generator.read.documents.document_file import problem_finding
from generator.read.documents.document_keys import KeyedRow
from generator.read.documents.document_yaml import expanded_fields, field_name, rows_of
from generator.read.documents.elections.count_rows import count_label
from generator.read.documents.elections.named_winners import (
    Winner,
    announces_winners,
    names_in,
    starts_with_post,
    winners_in,
)
from generator.read.documents.prose.days import is_of_other_event
from generator.read.formats.office.text_blocks import Paragraph
from generator.read.tables.posts import ELECTED

POST = "副主任|主任|妇女委员|委员|副?理事长|副?监事长|理事|监事"
# An optional post, such as 副主任： (deputy head), and the rest of the line.
_OF_POST = lazy_regex(rf"(?:(?:当选)?(?:村委会|村民委员会)?({POST})(?!会)(?:候选人)?\s*[:：]?\s*)?(.+)")
# A name with its votes and perhaps the outcome: 周某甲得 320 票，反对 12 票，当选为主任.
_CANDIDATE = lazy_regex(
    r"(?P<candidate>[\u4e00-\u9fff·]{2,4}?)(?:同志)?\s*[(（，,:：]?\s*"
    r"(?P<verb>(?:获得|[得获以])?(?:赞成票?)?|得票数?)[:：]?\s*(?P<votes>[0-9][0-9,]*)\s*票"
    r"(?:[，,、\s]*反对票?\s*(?P<against>[0-9]+)\s*票)?(?:[，,、\s]*弃权票?\s*(?P<abstained>[0-9]+)\s*票)?[)）]?"
    rf"(?:[，,(（\s]*(?:(?P<lost>(?:未能?|没有?|没能|不能)当选|落选)|(?P<won>当选)为?(?:村委会|村民委员会)?(?P<post>{POST})?)"
    r"(?=\W|$))?"
)
# Words that appear before a count but are not names, such as 弃权 (abstentions).
_NO_NAME = lazy_regex(
    "票|反对|弃权|赞成|同意|有效|无效|收回|发出|其中|合计|其他|另选|分别|候选|当选|[均各共]$"
)
_VOTES_WON = lazy_regex(
    r"(?:[得获以]|得票数?[:：为]?|得赞成票?)\s*([0-9][0-9,]*)\s*[票张]|([0-9]+)\s*票\W*[未没有能]*[当落]选"
)
# The words that introduce a list of winners.
_WINNERS = lazy_regex("当选(?:人员|人)?(?:名单|结果)?(?:公[布告])?如下|当选(?:人员)?名单")
_FULL_NAME = lazy_regex(r"\b[A-Z][a-z]+ [A-Z][a-z]+")
_ENGLISH_SIGNER = lazy_regex(r"(?i)[\w' ]{0,40}committee")
_CAPTION_LENGTH = 30


def _list_of(reading: DocumentReading) -> tuple[str, TableSchema] | None:
    """Return the name and the schema of the item's list of candidates, if it has one."""
    for name, schema in reading.item.parts.items():
        if schema.name_of("nominated"):
            return name, schema
    return None


def round_at(reading: DocumentReading, index: int, column: Field) -> str:
    """Return the round of voting that a block is about; "" where the text above leaves it in doubt."""
    first, *later = map(str, column.constraints["enum"])
    above = [line.text for position, line in reading.paragraphs() if position <= index and not line.cells]
    for text in reversed(above):
        named = [word for word in later if word in text] or re.findall("第[二三2-3][轮次]", text)
        if named:
            # A heading opens a round; a sentence may only announce one.
            is_heading = len(text) <= _CAPTION_LENGTH and "。" not in text
            return named[0] if is_heading and named[0] in later else ""
    return first


def post_above(reading: DocumentReading, index: int) -> str:
    """Return the post that the caption of the table at ``index`` names: 二、委员候选人得票."""
    caption = reading.blocks[index - 1] if index else None
    if not isinstance(caption, Paragraph) or caption.cells or len(caption.text) > _CAPTION_LENGTH:
        return ""
    posts = re.findall(f"({POST})(?![会])", caption.text)
    return posts[0] if len(posts) == 1 else ""


def take_candidates(reading: DocumentReading) -> None:
    """Take lines such as 委员：丙某（200票）、丁某（150票）; below 当选名单 they name the elected."""
    candidates_part = _list_of(reading)
    if candidates_part is None:
        return
    list_name, schema = candidates_part
    rounds, outcome = (schema.field_named(schema.name_of(role) or "") for role in ("round", "outcome"))
    won, lost, *_open = map(str, outcome.constraints["enum"])
    are_elected = False
    caption = ""
    for index, line in list(reading.unassigned_lines()):
        post, candidates = _candidates_in(line.text)
        if not candidates or is_of_other_event(words_before(reading, index, 0)):
            mentions_losers = re.search("[未落]当?选(?:人|名单)", line.text)
            are_elected = bool(_WINNERS.search(line.text)) and not mentions_losers
            caption = post_above(reading, index + 1)
            continue
        voting_round = round_at(reading, index, rounds)
        listed = {row.get(schema.name_of("candidate") or "") for row in rows_of(reading.fields, list_name)}
        if not post and all(match["candidate"] in listed for match in candidates):
            # A sentence that repeats the table.
            continue
        for match in candidates:
            cells = {role: match[role] or "" for role in ("candidate", "votes", "against", "abstained")}
            cells |= {"round": voting_round, "post": match["post"] or post or caption}
            cells["votes"] = cells["votes"].replace(",", "")
            if match["lost"]:
                cells["outcome"] = lost
            elif match["won"] or are_elected or line.text.startswith(won):
                cells["outcome"] = won
            reading.add_row(
                index, list_name, {schema.name_of(role) or "": text for role, text in cells.items() if text}
            )


def _candidates_in(text: str) -> tuple[str, list[re.Match[str]]]:
    """Return the post and the candidates of a line that has nothing else."""
    match = _OF_POST.fullmatch(text)
    if match is None or re.sub(r"\W", "", _CANDIDATE.sub("", match[2])):
        return "", []
    post = match[1] or ""
    candidates = list(_CANDIDATE.finditer(match[2]))
    for candidate in candidates:
        is_about_election = post or candidate["verb"] or candidate["won"] or candidate["lost"]
        if not is_about_election or _NO_NAME.search(candidate["candidate"]):
            return post, []
    return post, candidates


def take_winners_without_votes(reading: DocumentReading) -> None:
    """In a text without a tally, take lines such as 主任：周某甲 below a sentence that announces winners."""
    candidates_part = _list_of(reading)
    if candidates_part is None or rows_of(reading.fields, candidates_part[0]):
        return
    list_name, schema = candidates_part
    rounds = schema.field_named(schema.name_of("round") or "")
    is_announced = False
    for index, line in list(reading.paragraphs()):
        if not line.text or line.cells or index in reading.consumed_by:
            continue
        winners = _listed_winners(line.text) if is_announced else []
        if is_announced and not winners and _continues_list(reading, index, line.text):
            why = _(
                "it may name winners, but they could not be read; write the post, a colon, and then the names"
            )
            reading.dispositions[index] = (OPEN, why)
        elif not winners:
            is_announced = announces_winners(line.text)
            winners = _winners_in_sentence(line.text)
        if is_of_other_event(words_before(reading, index, len(line.text))):
            continue
        for winner in winners:
            cells = {"candidate": winner.name, "post": winner.post, "outcome": ELECTED}
            cells["round"] = round_at(reading, index, rounds)
            named = {schema.name_of(role) or "": text for role, text in cells.items() if text}
            reading.add_row(index, list_name, named)
        if winners and not winners_in(line.text):
            # The rest of the sentence may state the date or the turnout, and is published as a note.
            del reading.consumed_by[index]


def _listed_winners(text: str) -> list[Winner]:
    """Return the winners in a line of posts and names. One English word, as in "Pending", is not a name."""
    winners = winners_in(text)
    if any(winner.name.isascii() and " " not in winner.name for winner in winners):
        return []
    return [winner for winner in winners if winner.post]


def _continues_list(reading: DocumentReading, index: int, text: str) -> bool:
    """Return whether a line begins with a post, or has names and follows a line of winners."""
    if starts_with_post(text):
        return True
    if index - 1 not in reading.row_blocks.values():
        return False
    has_english_name = _FULL_NAME.search(text) is not None and not _ENGLISH_SIGNER.fullmatch(text)
    return has_english_name or len(names_in(text)) > 1


def _winners_in_sentence(text: str) -> list[Winner]:
    """Return the winners with whom a sentence ends: 经投票，周某甲当选为主任，郑某丙当选为委员。"""
    for sentence in text.split("。"):
        for start in (0, *(mark.end() for mark in re.finditer("[，：]", sentence))):
            before = sentence[:start]
            rest = sentence[start:]
            winners = winners_in(rest)
            if not winners or not all(winner.post for winner in winners):
                continue
            # If an earlier clause names a post, it may have a winner who could not be read.
            is_whole = not re.search(f"当选为?\\w*?(?:{POST})(?!会)|(?:{POST})[：为]", text.replace(rest, ""))
            is_announced = before.endswith("：") and announces_winners(before)
            if is_whole and (is_announced or ELECTED in rest):
                return winners
            return []
    return []


def doubt_unread_candidates(reading: DocumentReading) -> None:
    """Flag for the clerk each line with a vote count that is in no candidate's row."""
    candidates_part = _list_of(reading)
    if candidates_part is None:
        return
    list_name, schema = candidates_part
    votes_column = schema.name_of("votes") or ""
    recorded_votes = {row.get(votes_column) for row in rows_of(reading.fields, list_name)}
    for index, line in list(reading.unassigned_lines()):
        votes = {"".join(counts).replace(",", "") for counts in _VOTES_WON.findall(line.text)}
        if votes - recorded_votes and not line.cells:
            why = _(
                "it gives votes, but it is unclear whose they are or whether they are of this election; "
                "write the post, the name, the votes and the result of each candidate on one line"
            )
            reading.dispositions[index] = (OPEN, why)


def take_outcomes(reading: DocumentReading) -> None:
    """Take 丙某、丁某当选为委员 into the candidates' rows; the others for that post were not elected."""
    candidates_part = _list_of(reading)
    if candidates_part is None:
        return
    list_name, schema = candidates_part
    post, name, outcome = (schema.name_of(role) or "" for role in ("post", "candidate", "outcome"))
    won, lost, *_open = map(str, schema.field_named(outcome).constraints["enum"])
    rows = rows_of(reading.fields, list_name)
    bodies = sorted({row[post] for row in rows if row.get(post, "").endswith("会")})
    offices = "|".join((*map(re.escape, bodies), POST))
    winners: dict[str, set[str]] = {}
    for index, line in reading.paragraphs():
        for names, office in re.findall(
            rf"([^，。；：,;]{{1,80}}?)(?<![未不有能])当选为?[^，。；]{{0,16}}?({offices})(?!会)", line.text
        ):
            if is_of_other_event(words_before(reading, index, line.text.find(names))):
                continue
            running = {row.get(name, "").replace(" ", "") for row in rows if row.get(post) == office}
            if named := _candidates_named(names, running):
                winners.setdefault(office, set()).update(named)
                reading.note(index, list_name, won)
    is_final = not any("另行选举" in line.text for _index, line in reading.paragraphs())
    has_one_race = len({(row.get(schema.name_of("round") or ""), row.get(post)) for row in rows}) == 1
    has_no_winner = not winners and not any(row.get(outcome) == won for row in rows)
    has_failed = has_one_race and has_no_winner and _says_nobody_won(reading)
    for number, row in enumerate(rows):
        if has_failed and not row.get(outcome):
            reading.fields[field_name(list_name, number, outcome)] = lost
        elected = winners.get(row.get(post, ""))
        is_elected = row.get(name, "").replace(" ", "") in (elected or ())
        if elected and not row.get(outcome) and (is_elected or is_final):
            reading.fields[field_name(list_name, number, outcome)] = won if is_elected else lost


def _candidates_named(text: str, running: set[str]) -> set[str]:
    """Return the names in a list, if all are ``running``. A space may be inside a name or between two."""
    for separator in ("[、和]", r"[、和\s]"):
        named = {re.sub(r"同志|等.*|\s", "", word) for word in re.split(separator, text.strip())}
        if named <= running:
            return named
    return set()


def _says_nobody_won(reading: DocumentReading) -> bool:
    """Return whether 无人当选 (nobody was elected) is a whole clause, and no other speaks of a winner."""
    clauses = [
        clause.strip()
        for _index, line in reading.paragraphs()
        for clause in re.split("[，。；：,;:]", line.text)
        if ELECTED in clause and not line.cells
    ]
    return set(clauses) == {"无人当选"} and not any(
        is_of_other_event(words_before(reading, index, line.text.index(ELECTED)))
        for index, line in reading.paragraphs()
        if ELECTED in line.text
    )


def complete_tally(reading: DocumentReading) -> None:
    """Read the collected rows as those of a committed tally, and flag each row that raises a problem."""
    candidates_part = _list_of(reading)
    if candidates_part is None:
        return
    list_name, schema = candidates_part
    rows = rows_of(reading.fields, list_name)
    item = reading.item
    candidates = (row for row in rows if not count_label(KeyedRow(row, {}, 1), item.schema, item.parts))
    # A round that the text leaves in doubt is for the clerk to fill in, and must not get the default.
    if not rows or not all(schema.name_of("round") in row for row in candidates):
        return
    reading.fields, problems = expanded_fields(reading.item, reading.fields, reading.row_blocks)
    for problem in problems:
        reading.dispositions[problem.line] = (OPEN, question_text(problem))


def question_text(problem: YamlProblem) -> str:
    """Return a problem of a tally together with its fix, as the reason why a line is left open."""
    finding = problem_finding(problem, "")
    return _("{problem}. {hint}").format(problem=finding.message, hint=finding.hint)
