"""Finds what would be counted twice: a person in two rows, a matter in two tables, a debt to oneself."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any

from generator._internal.checks.books.phrases.own_bodies import is_own_body
from generator._internal.checks.books.wording import are_apart
from generator._internal.messages import _
from generator._internal.model.answer_rule import RowChoice, pieces_of
from generator._internal.model.resource import Resource
from generator._internal.privacy.detectors.person_names import is_person_heading
from generator._internal.site.answers.figures import Rows, figure_of

_DEPUTY, _PARTY = "副", "对方"
GROUP_ENTITY = "组级集体"
_THE_REST = re.compile("^其[他它余]的?(?=..)")
# A body of the village, as it is called without the village's name.
_BODY = re.compile(
    r"本?(?:村|社区)?(?:[村居]民?委员?会?|两委|(?:[村组]级?)?集体(?:经济(?:组织)?)?|党?总?支部"
    r"|(?:集体)?(?:股份)?(?:经济(?:合作|联合)社|经联社)|股份合作社"
    r"|(?:第?[\d一二三四五六七八九十]+(?:村民)?小?组|村民小组)(?:集体)?)$"
)
# A group owns its money apart from the village, and is one of its books only where the tables keep that.
_GROUP = re.compile(r"组(?:集体)?\s*(?:[(（].*)?$")
# What a question may say of the whole village, or of all things of a kind.
_GENERAL = re.compile(
    r"[本全我咱]?(?:村[里上]?|社区|大队)|我们|公家|别人|人家|外[面头边]|其[他它余]|村民|农户|群众|个人"
    r"|(?:村|村?集体)?(?:干部|工程|项目|资金|资产|土地|合同|补[贴助偿]|工资|[借贷欠]款|债务?|往来款)"
)


def like_labels(labels: Iterable[str]) -> dict[str, list[str]]:
    """Return for each label those that contain or abbreviate it: all characters of one stand in the other."""
    labels, holding, alike = list(labels), dict[str, list[str]](), dict[str, list[str]]()
    for label in labels:
        for character in set(label):
            holding.setdefault(character, []).append(label)
    for short in labels:
        core = _THE_REST.sub("", short)
        for long in min((holding[character] for character in core), key=len):
            rest = iter(long)
            if (
                long != short
                and (_DEPUTY in short) == (_DEPUTY in long)
                and all(one in rest for one in core)
                and not are_apart(short, long)
                and long not in alike.get(short, ())
            ):
                alike.setdefault(short, []).append(long)
                alike.setdefault(long, []).append(short)
    return alike


def repeats_a_person(resource: Resource, choice: RowChoice) -> bool:
    """Return whether two chosen rows have one name and group; the public table may hide both."""
    table = resource.parts.get(choice.part) if choice.part else resource.table
    if table is None:
        return False
    fields = table.schema.fields
    names = [field.name for field in fields if field.role == "person" or is_person_heading(field.name)]
    if not names:
        return False
    rows = Rows(table.schema, [(table, index) for index in range(len(table))])
    rows = rows.chosen(choice, resource.period.end.year)
    groups = [field.name for field in fields if field.role == "group"]
    persons = [cells for cells in zip(*map(rows.cells, (*names, *groups)), strict=True) if cells[0]]
    return len(set(persons)) < len(persons)


def restate_each_other(resources: Sequence[Resource]) -> bool:
    """Return whether two tables may tell of the same money, so that their sum could count it twice.

    Of one period's tables, one may be an extract of another, with numbers of its own.
    """
    seen: set[tuple[Any, ...]] = set()
    for resource in resources:
        schema = resource.table.schema
        if not resource.position:
            continue
        keys = [name for name in schema.primary_key if len(schema.primary_key) == 1]
        lead = schema.name_of("lead")
        names = [field.name for field in schema.fields if field.name == lead or field.name not in keys]
        columns = map(resource.table.column, names)
        own = {(resource.period, *cells) for cells in zip(*columns, strict=True)}
        if own & seen:
            return True
        seen |= own
    return False


def own_debts_remark(rows: Rows, wording: str, said: str, village: str, entities: set[str]) -> str:
    """Return how much of the debts that ``wording`` adds up is between the village's own bodies.

    ``said`` is the filled wording. Its clause is quoted, since one answer may tell of both sides.
    ``entities`` are those whose books the period's tables hold.
    """
    if not rows.rows or _PARTY not in rows.rows[0][0].values:
        return ""
    stocks = (rows.schema.name_of("closing"), rows.schema.name_of("balance"))
    name = next((name for _words, name, form in pieces_of(wording) if form == "sum" and name in stocks), None)
    cells = zip(rows.rows, rows.cells(_PARTY), strict=True)
    parties = [
        (row, party) for row, party in cells if GROUP_ENTITY in entities or not _GROUP.search(party or "")
    ]
    own = Rows(rows.schema, [row for row, party in parties if name and _is_own(party or "", village)])
    if not name or not own.rows:
        return ""
    total, part = figure_of(rows, name, "sum"), figure_of(own, name, "sum")
    if total is None or part is None or not part.value:
        return ""
    remark = _("「{total}」里，有 {part}是村里自己的几本账之间欠的，不是和外人的账。")
    if part.value == total.value:
        remark = _("「{total}」都是村里自己的几本账之间欠的，不是和外人的账。")
    clause = next((one for one in re.split(r"[，。]|[,.](?: |$)", said) if total.text in one), total.text)
    return remark.format(total=clause, part=part.text)


def is_general(value: str, village: str) -> bool:
    """Return whether a cell names the village, one of its bodies or a whole kind, rather than one thing."""
    name = re.sub(r"\s|[(（].*", "", value)
    return name == village or bool(_GENERAL.fullmatch(name)) or _is_own(name, village)


def _is_own(party: str, village: str) -> bool:
    name = re.sub(r"\s|[(（].*", "", party)
    return bool(_BODY.match(name) or (_BODY.search(name) and is_own_body(name, village)))
