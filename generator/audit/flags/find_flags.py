"""Runs every red flag on one village's books, and compares the villages' facts.

A *red flag* is a rule, and a *flag* one case that it finds. A *note* (``NotCompared``) says why a rule
could not be applied. A *gap* is a flag that only says that a link was not found; ``books.gaps``, however,
are the months without a ledger.
"""

from __future__ import annotations

import traceback
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import partial
from typing import Any, TypeVar

from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS, LargeCorrection
from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.corrections.passed_corrections import passed_corrections
from generator.audit.flags.flag_ids import with_ids
from generator.audit.flags.flagged_rows import without_leaks, without_officers
from generator.audit.flags.items_read import items_read
from generator.audit.flags.joined_flags import joined_flags
from generator.audit.flags.legacy.former_flags import former_flags
from generator.audit.flags.missing_inputs import missing_inputs
from generator.audit.flags.ordered_notes import said_of_lacking
from generator.audit.flags.picked_rows import PickedRow
from generator.audit.flags.private_facts import with_private_facts
from generator.audit.flags.red_flag import CountyRedFlag, RedFlag
from generator.audit.flags.registry import RED_FLAGS
from generator.audit.flags.spot_check import SpotCheck, spot_check
from generator.audit.flags.unseen_records import (
    Unseen,
    missing_tables,
    months_named,
    unfit_parties,
    unread_parties,
    unseen_by,
    unused_parties,
    with_unseen,
)
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.compare.versions.log_cache import has_log
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_term
from generator.core.system.shown_names import mask_digits
from generator.core.values.flag import Flag, NotCompared, id_of_subject
from generator.core.values.per_village import forget_village
from generator.read.formats.money.currencies import is_foreign_currency
from generator.subjects.finance.balances import unit_of

_Found = TypeVar("_Found")
# What the items that red flags need are called, for a county that has no schema for one.
_TITLES = {
    "cadre_pay": "干部报酬与误工补贴",
    "contracts": "承包租赁合同",
    "debts": "债权债务",
    "distribution": "收益分配",
    "election": "换届选举",
    "finance": "财务收支",
    "land_compensation": "征地补偿",
    "projects": "工程项目",
    "resources": "资源",
    "roster": "干部名册",
    "subsidy": "补贴发放",
    "tenders": "招标比选",
    "welfare_list": "低保特困救助公示",
}


@dataclass(frozen=True, slots=True)
class VillageFlags:
    """What the red flags found in one village, or by comparing villages (``county_flags``)."""

    flags: tuple[Flag, ...] = ()  # the largest amount first
    not_compared: tuple[NotCompared, ...] = ()
    # What the county-wide red flags compare and what they could not see, by the red flag's name.
    facts: Mapping[str, tuple[object, ...]] = field(default_factory=dict)
    left_out: tuple[str, ...] = ()  # sentences on the tables that no red flag could read
    failures: tuple[str, ...] = ()  # the tracebacks of red flags that crashed
    # By a flag's id, a sentence on what the records still show if that flag is no longer raised.
    standing: Mapping[str, str] = field(default_factory=dict)
    # By a flag's id, the sentences on the change of a threshold that removed it; see ``former_thresholds``.
    causes: Mapping[str, str] = field(default_factory=dict)
    # The payments that no flag asks about and no table accounts for.
    spot_check: SpotCheck = field(default_factory=SpotCheck)
    unfit: tuple[str, ...] = ()  # sentences on the files of parties with lines that match no row
    has_history: bool = False
    gaps: tuple[Flag, ...] = ()  # the links that were not found
    # The flags of earlier releases, which are listed only if somebody asked about them.
    former: tuple[Flag, ...] = ()


def red_flags_of(config: CountyConfig) -> dict[str, RedFlag]:
    """Return every red flag by name, with the county's thresholds."""
    kinds: tuple[type[RedFlag], ...] = (*RED_FLAGS, PickedRow)
    return {kind.name: kind.of(config) for kind in kinds}


def by_money(flag: Flag) -> tuple[Decimal, str, int, str]:
    """Return the key that puts most money first."""
    return -abs(flag.amount or flag.stand_in or Decimal(0)), flag.village, flag.day.toordinal(), flag.id


def village_flags(books: Books, *, only_facts: bool = False, with_spot_check: bool = True) -> VillageFlags:
    """Return the flags of one village. ``books`` hold the checked records, not those masked for pages.

    Corrections are looked at if they are ``CorrectedBooks``.
    """
    outcomes: list[Flag | NotCompared] = []
    facts: dict[str, tuple[object, ...]] = {}
    failures: list[str] = []
    standing: dict[str, str] = {}
    slug = books.village.slug
    red_flags = red_flags_of(books.config)
    held_back = {
        resource.item.name
        for resource in books.package.resources
        if resource.is_withheld and not resource.is_uncounted
    }
    overdue = {} if only_facts else missing_tables(books, red_flags.values())
    for name, red_flag in red_flags.items():
        lacks_lists = red_flag.names_persons and books.config.settings.private_content is None
        broken = len(failures)
        if isinstance(red_flag, CountyRedFlag) and not lacks_lists:
            facts |= _county_facts(red_flag, books, failures)
        if only_facts or not all(_applies(item, books) for item in red_flag.needs):
            continue
        if missing := next((item for item in red_flag.needs if not books.resources(item)), ""):
            outcomes.append(_why_missing(name, missing, books))
        elif lacks_lists:
            reason = _(
                "The private content folder is not available, so checks that involve individuals were skipped"
            )
            outcomes.append(NotCompared(name, slug, reason))
        else:
            outcomes += _attempt(name, partial(red_flag.find, books), failures)
            for subject, sentence in _attempt(name, partial(red_flag.standing, books), failures):
                standing.setdefault(id_of_subject(name, slug, subject), sentence)
            outcomes += _notes_on_inputs(red_flag, books, held_back, overdue)
        if len(failures) > broken:
            outcomes.append(
                NotCompared(name, slug, _("This rule was not applied because of an internal error"))
            )
    if not only_facts:
        outcomes += _attempt(LargeCorrection.name, partial(passed_corrections, books), failures)
    flags, notes = _flags_and_notes(outcomes, red_flags, books)
    former = () if only_facts else _attempt(LargeCorrection.name, partial(former_flags, books), failures)
    left_out = tuple(_left_out(books))
    unfit = tuple(unfit_parties(books))
    is_checked = with_spot_check and not only_facts
    rest = _attempt("spot-check", lambda: [spot_check(books, flags)], failures) if is_checked else ()
    forget_village()
    books.forget()
    return replace(
        _finished([*flags, *notes], failures),
        facts={name: stated for name, stated in facts.items() if stated},
        left_out=left_out,
        unfit=unfit,
        has_history=isinstance(books, CorrectedBooks) and books.corrections.has_history,
        standing=standing,
        former=tuple(former),
        spot_check=next(iter(rest), SpotCheck()),
    )


def _county_facts(
    red_flag: CountyRedFlag[Any], books: Books, failures: list[str]
) -> dict[str, tuple[object, ...]]:
    """Return what one village contributes to a county-wide red flag, keyed as ``county_flags`` reads it."""
    name = red_flag.name
    facts: dict[str, tuple[object, ...]] = {name: _attempt(name, partial(red_flag.facts, books), failures)}
    if facts[name] and red_flag.compares_villages:
        facts[f"{name}/village"] = (books.village.slug,)
    if unseen := unseen_by(red_flag, books):
        facts[f"{name}/unseen"] = (unseen,)
    return facts


def _notes_on_inputs(
    red_flag: RedFlag, books: Books, held_back: set[str], overdue: Mapping[str, str]
) -> Iterator[NotCompared]:
    """Yield a note for each input that a red flag ran without, such as a held-back or overdue table."""
    name = red_flag.name
    items = (*red_flag.needs, *red_flag.also_reads)
    if held_back:
        yield from (_why_missing(name, item, books) for item in items_read(red_flag) if item in held_back)
    yield from (_lacking(name, books, overdue[item]) for item in items if item in overdue)
    yield from (_lacking(name, books, records) for records in missing_inputs(name, books))
    if LEDGER in items:
        yield from (NotCompared(name, books.village.slug, reason) for reason in books.once(unused_parties))


def _flags_and_notes(
    outcomes: Sequence[Flag | NotCompared], red_flags: Mapping[str, RedFlag], books: Books
) -> tuple[list[Flag], list[NotCompared]]:
    """Separate the flags from the notes on what was not compared, and complete every flag and gap."""
    raised = joined_flags([outcome for outcome in outcomes if isinstance(outcome, Flag)])
    flags = [completed(flag, red_flags[flag.name], books) for flag in raised]
    notes = []
    for outcome in outcomes:
        if isinstance(outcome, Flag):
            continue
        if outcome.gap:
            notes.append(outcome._replace(gap=completed(outcome.gap, red_flags[outcome.name], books)))
        else:
            notes.append(outcome)
    return flags, notes


def missing_log(slug: str, raised: VillageFlags, config: CountyConfig) -> list[NotCompared]:
    """Return notes on the changes that cannot be detected in a county without a publication log.

    They are kept out of ``raised``, which is cached: otherwise the first publication would invalidate the
    cached flags of every village.
    """
    if not raised.has_history or has_log(config):
        return []
    reason = _(
        "There is no publication log, "
        "so the current register is the only record of which periods were published. If a period's entry was "
        "deleted from the register, changes to that period may be missed or attributed to the next period's "
        "balance. Changed posting dates and removed list commitments cannot be detected either"
    )
    return [NotCompared(kind.name, slug, reason) for kind in CORRECTION_FLAGS]


def by_village(together: VillageFlags) -> tuple[dict[str, list[Flag]], dict[str, list[NotCompared]]]:
    """Return the flags and gaps of ``county_flags``, and what was not compared, by the village's slug."""
    flags: dict[str, list[Flag]] = {}
    notes: dict[str, list[NotCompared]] = {}
    for flag in (*together.flags, *together.gaps):
        flags.setdefault(flag.village, []).append(flag)
    for note in together.not_compared:
        notes.setdefault(note.village, []).append(note)
    return flags, notes


def has_facts(raised: VillageFlags) -> bool:
    """Return whether a village has facts to compare. If not, no other village can change its flags."""
    return any(red_flag.name in raised.facts for red_flag in RED_FLAGS)


def county_flags(results: Iterable[VillageFlags], config: CountyConfig) -> VillageFlags:
    """Return the further flags that the facts of all villages raise together."""
    facts: dict[str, list[object]] = {}
    for result in results:
        for name, stated in result.facts.items():
            facts.setdefault(name, []).extend(stated)
    outcomes: list[Flag | NotCompared] = []
    failures: list[str] = []
    for name, red_flag in red_flags_of(config).items():
        if isinstance(red_flag, CountyRedFlag) and name in facts:
            unseen = {
                fact.village: fact for fact in facts.get(f"{name}/unseen", ()) if isinstance(fact, Unseen)
            }
            outcomes += (
                _of_county(outcome, unseen.get(outcome.village)) if isinstance(outcome, Flag) else outcome
                for outcome in _attempt(name, partial(red_flag.compare, facts[name], config), failures)
            )
            lacking = {
                slug
                for slug, village_unseen in unseen.items()
                if village_unseen.gaps or village_unseen.held_back
            }
            reason = _(
                "Some tables from other villages are withheld or missing for some months, "
                "and were not compared"
            )
            slugs = map(str, facts.get(f"{name}/village", ()))
            outcomes += (NotCompared(name, slug, reason) for slug in slugs if not lacking <= {slug})
    return _finished(outcomes, failures)


def _of_county(flag: Flag, unseen: Unseen | None) -> Flag:
    # Change the subject, because the same red flag may have flagged this row within its village.
    flag = flag._replace(subject=f"{flag.subject}/county")
    return unseen.said_on(flag, flag.day) if unseen else flag


def completed(flag: Flag, red_flag: RedFlag, books: Books) -> Flag:
    """Return ``flag`` with its caveat and its whole digest, and without officers' names."""
    return without_officers(with_private_facts(with_unseen(flag, red_flag, books), red_flag, books), books)


def _attempt(name: str, look: Callable[[], Iterable[_Found]], failures: list[str]) -> tuple[_Found, ...]:
    """Return what a red flag yields; one that breaks does not stop the others."""
    try:
        return tuple(look())
    except Exception as error:
        # Leave out the error's message, which may quote a private list.
        failures.append(f"{''.join(traceback.format_tb(error.__traceback__))}{name}: {type(error).__name__}")
        return ()


def _finished(outcomes: Sequence[Flag | NotCompared], failures: Sequence[str]) -> VillageFlags:
    """Return each flag once, with an id of its own and a message without personal data."""
    once = dict.fromkeys(outcome for outcome in outcomes if isinstance(outcome, Flag))
    notes = dict.fromkeys(outcome for outcome in outcomes if isinstance(outcome, NotCompared))
    gaps = (note.gap._replace(is_gap=True) for note in notes if note.gap)
    flags = sorted(map(_masked, with_ids((*once, *gaps), {})), key=by_money)
    masked = {reason: without_leaks(reason) for reason in {note.reason for note in notes}}
    reasons = tuple(note._replace(reason=masked[note.reason]) for note in notes if not note.gap)
    return VillageFlags(
        flags=tuple(flag for flag in flags if not flag.is_gap),
        not_compared=reasons,
        failures=tuple(failures),
        gaps=tuple(flag for flag in flags if flag.is_gap),
    )


def _masked(flag: Flag) -> Flag:
    return flag._replace(message=without_leaks(flag.message), details=tuple(map(without_leaks, flag.details)))


def _applies(item: str, books: Books) -> bool:
    """Return whether the item applies to this kind of place; for example, a township has no ledger."""
    versions = books.config.catalogue.versions.get(item)
    return not versions or books.village.kind in versions[-1].applies_to


def _lacking(rule: str, books: Books, records: str) -> NotCompared:
    return NotCompared(rule, books.village.slug, said_of_lacking(records), lacks=records)


def _why_missing(rule: str, item: str, books: Books) -> NotCompared:
    versions = books.config.catalogue.versions.get(item)
    title = translate_term(versions[-1].title if versions else _TITLES.get(item, item))
    if books.resources(item):
        reason = _("Part of “{item}” has errors and is withheld; that part was not compared")
    elif any(resource.is_held_back for resource in books.unusable(item)):
        reason = _("“{item}” has errors and is withheld; it was not compared")
    elif any(is_foreign_currency(unit_of(resource)) for resource in books.unusable(item)):
        reason = _("“{item}” is not in yuan; it was not compared")
    elif books.unusable(item):
        reason = _(
            "The lists for “{item}” were not compared, "
            "because they have been deleted or are not on this machine"
        )
    else:
        return _lacking(rule, books, title)
    return NotCompared(rule, books.village.slug, reason.format(item=title))


def _left_out(books: Books) -> Iterator[str]:
    for resource in books.package.resources:
        file = mask_digits(resource.path)
        if resource.is_withheld:
            yield _("{file} has errors and is withheld; it was not compared").format(file=file)
        elif resource.is_uncounted:
            yield _("{file} is not counted in the village's figures; it was not compared").format(file=file)
    held = [resource.period for resource in books.unusable(LEDGER)]
    missing = [
        month for month in books.gaps if not any(period.start <= month.start <= period.end for period in held)
    ]
    if missing:
        yield _("{village} has no ledger for {months}, so that period was not compared").format(
            village=books.village.name, months=months_named(missing)
        )
    yield from unread_parties(books)
    read = {books.package.publications_path, *(resource.path for resource in books.package.resources)}
    for file in sorted({finding.place.file for finding in books.package.findings if finding.is_error} - read):
        yield _("{file} was not read, and so not compared").format(file=mask_digits(file))
