"""Decides which townships and villages a list adds to a county, with their names, kinds and addresses.

A division code has 12 digits: 6 for the county, 3 for the township and 3 for the village. So 999901001201 is
in the township 999901001000. An "office" is the row of a township or of the county itself, and a village's
"address" is its slug.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.admin.county.init_answers import (
    FOLDER,
    AnswerError,
    TownshipAnswer,
    VillageAnswer,
    spelled,
    township_folder,
    unused_folder,
)
from generator.admin.county.village_list import (
    CODE,
    PLACE_NAME,
    TOWNSHIP_NAME,
    VILLAGE_NAME,
    ListError,
    ListRow,
    plain_text,
)
from generator.core.config.settings import Settings
from generator.core.config.translations import load_language
from generator.core.language import _, join_list, ngettext
from generator.core.language.languages import ENGLISH
from generator.core.names.pinyin import is_spelt_as
from generator.core.values.village import Township, Village
from generator.read.folders.find_files import RESERVED_SLUGS, County
from generator.read.folders.own_addresses import own_folders
from generator.read.formats.cells.plain_text import plain
from generator.read.grids.village_names import without_kind

# Where the digits of the township, the county and the city end in a division code.
_LEVELS = (9, 6, 4)
# The official lists shorten and misspell 委员会 (committee) in many ways, and some put a remark behind it.
_COMMITTEE = re.compile(r"(.+?)((?:村|居|(?<=社区|嘎查))民?委[委员会]*)(?:社区|\(.*\))?")
# A name of at least two characters, followed by a word for village or community.
_ENDING = re.compile(r"(.{2,}?)(?:行政村|村|社区|嘎查)")
# The official lists have "virtual" entries for land that has no committee.
_VIRTUAL = "虚拟"
# Shorter addresses are kept for languages: en, bo.
_SHORTEST = 3
_KINDS = ("village", "community")


class VillagePlan(NamedTuple):
    """What a list adds; ``notes`` say what was left out, and what a person should know."""

    townships: tuple[TownshipAnswer, ...] = ()
    villages: tuple[VillageAnswer, ...] = ()
    notes: tuple[str, ...] = ()


def listed_county(rows: Sequence[ListRow]) -> tuple[str, str]:
    """Return the code and the name of the one county that a list is of; "" for what it does not state."""
    codes = {_parent(_parent(row.code)) for row in rows if not _is_office(row)}
    code = codes.pop() if len(codes) == 1 else ""
    names = {row.name if row.code == code else row.county for row in rows} - {""}
    return code, names.pop() if len(names) == 1 else ""


def plan_villages(
    rows: Sequence[ListRow],
    county: str,
    townships: Sequence[TownshipAnswer] = (),
    existing: Sequence[Village] = (),
    reserved: Collection[str] = (),
) -> VillagePlan:
    """Return what ``rows`` add to the county of this code, which has ``townships`` and ``existing`` already.

    ``reserved`` are the addresses of its languages and own pages. Raises ListError with every problem.
    """
    rows = _with_known_spellings(rows, townships)
    problems: list[str] = []
    notes = [
        row.problem(
            "name", _("{name} is not a village or community, and was not created").format(name=row.name)
        )
        for row in rows
        if _VIRTUAL in row.name
    ]
    offices = [row for row in rows if _is_office(row) and not _lies_in(county, row.code)]
    listed = [row for row in rows if not _is_office(row) and _VIRTUAL not in row.name]
    if not listed:
        problems.append(
            rows[0].problem("name", _("The list has only a county and townships, and no village"))
        )
    problems += _repeated_codes([*offices, *listed])
    named = _township_names(listed, offices, townships, problems)
    taken = {*RESERVED_SLUGS, *reserved}
    taken.update(village.slug for village in existing)
    taken.update(township.folder for township in townships)
    by_name = {_township_name(township.name): township for township in townships}
    township_names = [_township_name(row.name) for row in offices]
    township_names += (name for _row, name in named)
    for name in dict.fromkeys(township_names):
        if name not in by_name:
            members = [row for row, township in named if township == name]
            heads = [row for row in offices if _township_name(row.name) == name]
            code = _township_code(name, members, heads, list(by_name.values()), problems)
            if not _lies_in(code, county):
                text = _(
                    "The code {code} of {name} does not belong to this county. "
                    "If the county administers it, first name it with --township NAME=CODE"
                )
                problems.append([*heads, *members][0].problem("code", text.format(name=name, code=code)))
            folder = unused_folder(township_folder(name) or code, taken | {row.slug for row in listed})
            by_name[name] = TownshipAnswer(name, code, folder)
            taken.add(folder)
    new = _new_rows([(row, by_name[name]) for row, name in named], county, existing, problems)
    villages = tuple(_with_slugs(new, taken, problems))
    if problems:
        raise ListError(problems)
    filled = {name for _row, name in named}
    text = _(
        "The code of {name} identifies it as a township, but the list has no villages in it; "
        "if it is a village, give its full name and its township"
    )
    bare = (row for row in offices if _township_name(row.name) not in filled)
    notes += (row.problem("name", text.format(name=row.name)) for row in bare)
    text = _("This is not a number of households, so it was left out. Add “households” to village.yaml")
    notes += (
        row.problem("households", text) for row, village in new if row.households and not village.households
    )
    notes += _notes(villages, listed, existing)
    return VillagePlan(
        tuple(township for township in by_name.values() if township not in townships), villages, tuple(notes)
    )


def plan_additions(rows: Sequence[ListRow], county: County, settings: Settings) -> VillagePlan:
    """Return what ``rows`` add to a county that exists; raises ListError."""
    townships = [
        TownshipAnswer(township.name, township.code, township.folder) for township in county.townships
    ]
    code = settings.county_code.ljust(12, "0")
    reserved = (*settings.languages, *(own_folders(settings.root) if settings.root else ()))
    return plan_villages(rows, code, townships, county.villages, reserved)


def plan_village(name: str, code: str, township: str, county: County, settings: Settings) -> VillageAnswer:
    """Return the village that a form adds to the folder ``township``; raises AnswerError with one problem."""
    name = plain_text(name)
    code = plain_text(code)
    above = next((candidate for candidate in county.townships if candidate.folder == township), None)
    if above is None:
        raise AnswerError(_("Choose the township"))
    if not PLACE_NAME.fullmatch(name):
        raise AnswerError(
            _(
                "Write the village's name, at most 40 characters, "
                "with nothing else and no private-use characters"
            )
        )
    if not CODE.fullmatch(code):
        raise AnswerError(_("Enter the 12-digit division code"))
    owners = [village.name for village in county.villages if code in (village.code, *village.former_codes)]
    owners += (other.name for other in county.townships if other.code == code)
    if owners:
        raise AnswerError(
            _("The division code {code} already belongs to {other}; check it").format(
                code=code, other=owners[0]
            )
        )
    row = ListRow("", 0, {}, name, code, township=above.name)
    if _is_office(row) or _VIRTUAL in name:
        raise AnswerError(_("{name} is not a village or community").format(name=name))
    try:
        (village,) = plan_additions([row], county, settings).villages
    except ListError as error:
        raise AnswerError(error.problems[0]) from None
    if problem := _namesake_problem(village.name, above.name, _under_other_names(county, township, settings)):
        raise AnswerError(problem)
    if not _fits_township(code, above, county):
        text = _(
            "The code {code} does not belong to {township}, whose codes begin with {prefix}. "
            "Check the code and the township; if both are right, ask the county's technician"
        )
        raise AnswerError(text.format(code=code, township=above.name, prefix=_prefix(above.code)))
    return village


def _under_other_names(county: County, township: str, settings: Settings) -> Iterator[Village]:
    """Yield a township's villages under their former names, and under the county's English ones.

    A technician may reuse such a name. A form refuses it, because the administrator cannot undo a mistake.
    """
    terms = load_language(settings.root, ENGLISH).terms if settings.root else {}
    for village in _current_villages(county.villages, township):
        for name in (*village.former_names, terms.get(village.name, village.name)):
            yield replace(village, name=name)


def _fits_township(code: str, township: Township, county: County) -> bool:
    """Return whether a village's code begins like that of ``township``, or like those of its villages."""
    if _lies_in(code, township.code):
        return True
    # Villages often keep their codes when townships merge.
    neighbours = (village for village in county.villages if village.township == township.folder)
    return any(_parent(village.code) == _parent(code) for village in neighbours)


def name_problem(name: str, township: str, county: County, own_slug: str = "") -> str:
    """Return why a village in the folder ``township`` cannot have ``name``, or "" if it can."""
    township_name = next((above.name for above in county.townships if above.folder == township), township)
    others = (village for village in _current_villages(county.villages, township) if village.slug != own_slug)
    return _namesake_problem(name, township_name, others)


def _namesake_problem(name: str, township: str, neighbours: Iterable[Village | VillageAnswer]) -> str:
    """Return why ``name`` is taken among the current ``neighbours`` in a township, or "" if it is free."""
    for neighbour in neighbours:
        if _is_same_name(neighbour.name, name):
            text = _(
                "{name} already exists in {township}, with the code {code}. "
                "If they are two villages, give them different names"
            )
            return text.format(township=township, name=neighbour.name, code=neighbour.code)
    return ""


def _is_same_name(first: str, second: str) -> bool:
    """Return whether two names may mean one place, as 青石村, 青石 and Qingshi do, but not 青石社区."""
    names = (plain(first), plain(second))
    for name, other in (names, names[::-1]):
        if name.isascii() != other.isascii() and is_spelt_as(without_kind(name), without_kind(other)):
            return True
        if is_spelt_as(name, other) or is_spelt_as(without_kind(name), other):
            return True
    return False


def _current_villages(villages: Iterable[Village], township: str) -> list[Village]:
    """Return the villages and communities in the folder ``township`` that have no closing date."""
    return [
        village
        for village in villages
        if village.township == township and village.kind in _KINDS and village.valid_to is None
    ]


def _with_known_spellings(rows: Sequence[ListRow], townships: Sequence[TownshipAnswer]) -> list[ListRow]:
    """Return ``rows`` with each known township spelt as the county has it, whatever its case and spaces."""
    spellings = {plain(township.name): township.name for township in townships}
    respelt = []
    for row in rows:
        name = spellings.get(plain(row.name), row.name) if _is_office(row) else row.name
        township = spellings.get(plain(row.township), row.township)
        respelt.append(row._replace(name=name, township=township))
    return respelt


def _parent(code: str) -> str:
    """Return the code of the division that ``code`` is in."""
    digits = next((level for level in _LEVELS if code[level:].strip("0")), _LEVELS[-1])
    return code[:digits].ljust(len(code), "0")


def _lies_in(code: str, division: str) -> bool:
    return code.startswith(_prefix(division))


def _prefix(division: str) -> str:
    """Return the digits with which every code in a division begins."""
    return next(
        (division[:level] for level in sorted((2, *_LEVELS)) if not division[level:].strip("0")), division
    )


def _is_office(row: ListRow) -> bool:
    """Return whether a row is a township's or the county's own, as in the statisticians' lists."""
    is_township = TOWNSHIP_NAME.fullmatch(row.name) or row.township in ("", row.name)
    is_village = VILLAGE_NAME.fullmatch(row.name) and not row.name.endswith(("管委会", "管理委员会"))
    return row.code.endswith("000") and bool(is_township) and not is_village


def _township_name(name: str) -> str:
    # Remove "office" (办事处) or "people's government" (人民政府) from the end of a name.
    return re.sub(r"(?<=街道)办事处$|(?<=[镇乡])人民政府$", "", name)


def _repeated_codes(rows: Sequence[ListRow]) -> Iterator[str]:
    seen: dict[str, ListRow] = {}
    for row in rows:
        if (other := seen.setdefault(row.code, row)) is not row:
            text = _(
                "The code {code} is written twice: {name} in row {line} has it too. "
                "Correct the code, or delete one row"
            )
            yield row.problem("code", text.format(code=row.code, line=other.line, name=other.name))


def _township_names(
    rows: Sequence[ListRow], offices: Sequence[ListRow], known: Sequence[TownshipAnswer], problems: list[str]
) -> list[tuple[ListRow, str]]:
    """Return each row with its township's name: its own cell, or else what its code leads to."""
    names: dict[str, set[str]] = {}
    for office in offices:
        names.setdefault(office.code, set()).add(_township_name(office.name))
    for township in known:
        names.setdefault(township.code, set()).add(_township_name(township.name))
    stated: dict[str, set[str]] = {}
    for row in rows:
        if row.township:
            stated.setdefault(_township_code_of(row), set()).add(_township_name(row.township))
    named = []
    for row in rows:
        code = _township_code_of(row)
        township_names = (
            {_township_name(row.township)} if row.township else stated.get(code) or names.get(code, set())
        )
        if len(township_names) == 1 and row.heading and _township_name(row.heading) not in township_names:
            text = _(
                "{name} is listed under {heading}, but its township column or code says {township}. "
                "Correct the one that is wrong"
            )
            values = {"name": row.name, "heading": row.heading, "township": min(township_names)}
            problems.append(row.problem("code", text.format(**values)))
        elif len(township_names) == 1:
            named.append((row, min(township_names)))
        else:
            text = _(
                "It is unclear which township {name} belongs to. Write it in the column “township”"
            ).format(name=row.name)
            problems.append(row.problem("township", text))
    return named


def _township_code_of(row: ListRow) -> str:
    return row.township_code.ljust(12, "0") if row.township_code else _parent(row.code)


def _township_code(
    name: str,
    rows: Sequence[ListRow],
    heads: Sequence[ListRow],
    others: Sequence[TownshipAnswer],
    problems: list[str],
) -> str:
    """Return a township's code: as the list states it, or else as all its villages' codes begin."""
    stated = {row.code for row in heads} | {_township_code_of(row) for row in rows if row.township_code}
    code, *rest = sorted(stated or {_parent(row.code) for row in rows})
    first = [*heads, *rows][0]
    if not re.fullmatch(r"[0-9]{9}000", code):
        problems.append(first.problem("township_code", _("A township's division code has 9 or 12 digits")))
        return _parent(first.code)
    if not PLACE_NAME.fullmatch(name):
        problems.append(
            first.problem("township", _("Write only the township's name, in at most 40 characters"))
        )
    elif rest:
        # Villages often keep their codes when townships merge, and nothing says which code went on.
        odd = next(row for row in (*heads, *rows) if code not in (row.code, _township_code_of(row)))
        text = _(
            "{name} has several codes: {codes}. Correct the wrong one; for a merged township, write "
            "today's code in a column “township code”"
        )
        problems.append(odd.problem("code", text.format(name=name, codes=join_list([code, *rest]))))
    elif other := next((township for township in others if township.code == code), None):
        text = _(
            "{name} and {other} both have the code {code}. Correct the name, or write each one's code in "
            "a column “township code”"
        )
        problems.append(first.problem("township", text.format(name=name, other=other.name, code=code)))
    return code


def _name_and_kind(row: ListRow, township: str) -> tuple[str, str]:
    """Return what villagers call a village, and its kind: 上营社区居民委员会 is the community 上营社区."""
    name = row.name
    # Only an official name repeats its township. In "Northvale Farm", the word is part of the name.
    is_official = TOWNSHIP_NAME.fullmatch(township) or VILLAGE_NAME.fullmatch(name)
    if is_official and len(name) > len(township) + 1:
        name = name.removeprefix(township)
    # Remove a former name in brackets (原 means "formerly").
    name = re.sub(r"\(原.*\)$", "", name)
    committee = ""
    if match := _COMMITTEE.fullmatch(name):
        name, committee = match.groups()
        if not name.endswith(("村", "社区", "嘎查")):
            name += "村" if committee.startswith("村") else "社区"
    for words in (row.kind, committee, name[-2:]):
        is_village = re.search("村|嘎查|village", words)
        is_community = re.search("居|社区|community", words)
        if bool(is_village) != bool(is_community):
            return name, "village" if is_village else "community"
    # The last three digits begin with 0, 1 or 4 for a residents' committee.
    return name, "community" if row.code[9] in "014" and not row.code.endswith("000") else "village"


def _new_rows(
    rows: Sequence[tuple[ListRow, TownshipAnswer]],
    county: str,
    existing: Sequence[Village],
    problems: list[str],
) -> list[tuple[ListRow, VillageAnswer]]:
    """Return the villages that the county lacks; their ``slug`` is still what the list says."""
    villages = [village for village in existing if village.kind in _KINDS]
    neighbours: dict[str, list[Village | VillageAnswer]] = {}
    new = []
    for row, township in rows:
        name, kind = _name_and_kind(row, township.name)
        owners = [village for village in villages if row.code in (village.code, *village.former_codes)]
        spellings = (plain(name), plain(row.name))
        if any(plain(owner.name) in spellings and owner.township == township.folder for owner in owners):
            continue
        if township.folder not in neighbours:
            neighbours[township.folder] = [*_current_villages(villages, township.folder)]
        others = (other for other in neighbours[township.folder] if other.code != row.code)
        if owners:
            text = _(
                "The code {code} already belongs to {other} ({folder}). "
                "To rename it or move it to another township, use cunwu village"
            )
            values = {"code": row.code, "other": owners[0].name, "folder": owners[0].folder}
            problems.append(row.problem("code", text.format(**values)))
        elif problem := _namesake_problem(name, township.name, others):
            problems.append(row.problem("name", problem))
        elif not _lies_in(row.code, county) and not _lies_in(row.code, township.code):
            text = _("The code {code} does not belong to this county, whose codes begin with {prefix}")
            problems.append(row.problem("code", text.format(code=row.code, prefix=_prefix(county))))
        else:
            answer = VillageAnswer(name, row.code, kind, township.folder, row.slug, row.household_count)
            neighbours[township.folder].append(answer)
            new.append((row, answer))
    return new


def _with_slugs(
    new: Sequence[tuple[ListRow, VillageAnswer]], taken: set[str], problems: list[str]
) -> Iterator[VillageAnswer]:
    """Yield each village with an address of its own; those with the same pinyin get a township prefix."""
    wanted = Counter(village.slug or _short_slug(village) for _row, village in new)
    explicit_slugs = {village.slug for _row, village in new}
    for row, village in new:
        slug = village.slug or _short_slug(village)
        if village.slug and (slug in taken or not FOLDER.fullmatch(slug)):
            text = _(
                "This slug cannot be used or is taken: use at most 40 lower-case letters, digits and hyphens"
            )
            problems.append(row.problem("slug", text))
        elif not village.slug and (wanted[slug] > 1 or slug in taken):
            slug = unused_folder(f"{village.township[:18].rstrip('-')}-{slug[:18]}", taken | explicit_slugs)
        taken.add(slug)
        yield village._replace(slug=slug)


def _short_slug(village: VillageAnswer) -> str:
    match = _ENDING.fullmatch(village.name)
    slug = spelled(match[1] if match else village.name)
    return slug if len(slug) >= _SHORTEST else f"{slug}-{village.code}".lstrip("-")


def _notes(
    villages: Sequence[VillageAnswer], rows: Sequence[ListRow], existing: Sequence[Village]
) -> Iterator[str]:
    running = [village for village in existing if village.kind in _KINDS and village.valid_to is None]
    slugs: dict[str, list[str]] = {}
    for village in running:
        slugs.setdefault(village.name, []).append(village.slug)
    for added in villages:
        slugs.setdefault(added.name, []).append(added.slug)
    for name in dict.fromkeys(village.name for village in villages if len(slugs[village.name]) > 1):
        yield _("There is more than one {name}; their slugs are {slugs}").format(
            name=name, slugs=join_list(slugs[name])
        )
    codes = {row.code for row in rows}
    absent = [village.name for village in running if codes.isdisjoint((village.code, *village.former_codes))]
    if absent:
        names = join_list(absent[:5]) + ("…" if absent[5:] else "")
        yield ngettext(
            "{count} existing village is not in the list and was left unchanged: {names}",
            "{count} existing villages are not in the list and were left unchanged: {names}",
            len(absent),
        ).format(count=len(absent), names=names)
