"""Finds what new settings do to the county's tables, by checking them under the old ones and the new."""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from datetime import date
from typing import Literal, NamedTuple

from generator.check.check_village import check_tables
from generator.compare.corrections.site_change_phrases import setting_line
from generator.core.config.catalogue.county_words import FILE, CountyWords
from generator.core.config.county_config import CountyConfig
from generator.core.config.logged_settings import changes_between, setting_values
from generator.core.language import N_, _, side_by_side, translate_message, translate_term, with_qualifier
from generator.core.values.resource import Resource
from generator.core.values.schemes import slug_of
from generator.core.values.village import Village
from generator.desk.pages.auditor.flags.village_questions import open_questions
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.desk_flags import DeskFlags
from generator.desk.stores.record_status import StatusCache
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError
from generator.privacy.allowlist import load_allowances
from generator.privacy.detectors.detect_personal_data import office_lines
from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.read.folders.find_files import office_phones
from generator.read.folders.source_file import SourceFile
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files
from generator.read.tables.csv_file import decode_csv
from generator.render.village.period.table_warnings import public_warnings

# Thresholds and the items due concern every village but take no table offline, so a sample is checked.
_SAMPLE = 20
# What can happen to a table: it is now withheld because of errors (offline), or no longer (online); its
# subsidy scheme is no longer listed (unlisted); it shows names instead of only totals (named); its cells are
# read differently (reread); or its public warnings change (reminded). A missing record may no longer be
# overdue (excused), become overdue (overdue), or be asked for without a deadline (asked). An auditor's open
# question may lose its flag (unflagged).
Effect = Literal[
    "offline", "unlisted", "online", "named", "reread", "reminded", "excused", "overdue", "asked", "unflagged"
]
_REFUSALS: dict[Effect, str] = {
    "unlisted": N_("This subsidy has lists ({count}, such as {title}), so it cannot be removed or renamed"),
    "offline": N_(
        "With this change, existing tables ({count}, "
        "such as {title}) would fail their checks and could not be published as they are"
    ),
}


class SettingEffects(NamedTuple):
    """The titles of the ``tables`` by effect; ``sample`` counts the villages tried, if not all were.

    ``listed`` are the sentences with which the county's page will list the change.
    """

    tables: dict[Effect, list[str]]
    sample: int
    listed: list[str]


def refuse_personal_data(snapshot: CountySnapshot, new: CountyConfig, content: bytes, day: date) -> None:
    """Raise BadFormError for a personal number in the settings, or one in a record that they excused."""
    before, after = (
        office_lines(office_phones(config, snapshot.county)) for config in (snapshot.config, new)
    )
    allowlist = load_allowances(new.root)
    # The last four digits of each removed office number, to find the files that may quote it.
    endings = {phone[-4:] for phone in before - after}

    def leaks(name: str, text: bytes, offices: frozenset[str]) -> int:
        detected = LeakScanner(offices).scan(name, read_file(name, text), is_content=name != FILE)
        return sum(leak.is_error for leak in allowlist.keep(detected, day))

    if leaks(FILE, content, after):
        raise BadFormError(
            _(
                "This seems to hold a personal telephone or identity number, "
                "which would stay in the history; use the office's"
            )
        )
    if not endings:
        return
    for village in snapshot.county.villages:
        for file in list_files(village, new).all_files:
            name = file.display_path
            text = b"" if file.is_private else _content_with(file, endings)
            if text and leaks(name, text, after) > leaks(name, text, before):
                problem = _(
                    "A table of {village} quotes the former number, "
                    "and could not be published as it is without it"
                )
                raise BadFormError(problem.format(village=village.name))


def find_effects(context: AppContext, new: CountyConfig) -> SettingEffects:
    """Return what the settings ``new`` do to the tables; raises BadFormError if they do harm."""
    snapshot = context.whole_county()
    day = context.day(snapshot)
    old, villages = snapshot.config, snapshot.county.villages
    has_limits = old.settings.thresholds != new.settings.thresholds
    has_items = old.settings.items != new.settings.items
    # Every n-th village, so that at most ``_SAMPLE`` are checked.
    tried = villages[:: len(villages) // _SAMPLE + 1] if has_limits or has_items else villages
    readers = [(PackageReader(config), config) for config in (old, new)]
    tables: dict[Effect, list[str]] = defaultdict(list)
    if has_limits or old.settings.words != new.settings.words:
        for village in tried:
            listing = list_files(village, old)
            if has_limits or _is_concerned(listing.all_files, old.settings.words, new.settings.words):
                before, after = (
                    check_tables(reader.read_package(village, listing), config, day)
                    for reader, config in readers
                )
                by_path = {resource.path: resource for resource in after.resources}
                for resource in before.resources:
                    for effect in _effects(resource, by_path.get(resource.path)):
                        title = side_by_side(village.name, resource.title)
                        tables[effect].append(title)
    for effect, refusal in _REFUSALS.items():
        if titles := tables.get(effect):
            raise BadFormError(translate_message(refusal).format(count=len(titles), title=titles[0]))
    proposed = replace(snapshot, config=new)
    if has_items:
        tables |= _owed_effects(context, proposed, tried)
    if has_limits and (questions := _unflagged_questions(context, proposed)):
        tables["unflagged"] = questions
    changes = changes_between(setting_values(old.settings), setting_values(new.settings))
    sample = len(tried) if len(tried) < len(villages) else 0
    return SettingEffects(dict(tables), sample, list(map(setting_line, changes)))


def _owed_effects(
    context: AppContext, proposed: CountySnapshot, villages: Iterable[Village]
) -> dict[Effect, list[str]]:
    """Return the missing records past their due dates that the desk would stop or begin asking for."""
    snapshot = context.whole_county()
    day = context.day(snapshot)
    statuses = StatusCache()
    titles: dict[Effect, list[str]] = defaultdict(list)
    for village in villages:
        before = context.statuses.of(village, snapshot, day)
        after = statuses.of(village, proposed, day)
        for key, record in {**before, **after}.items():
            if (key in before) == (key in after) or record.due is None or record.due.day >= day:
                continue
            title = side_by_side(
                village.name, with_qualifier(translate_term(record.item.title), record.period.title)
            )
            if record.due.is_binding:
                titles["overdue" if key in after else "excused"].append(title)
            elif key in after:
                titles["asked"].append(title)
    return titles


def _unflagged_questions(context: AppContext, proposed: CountySnapshot) -> list[str]:
    """Return the village and date of each open question that would lose its flag.

    An administrator may not read flags, so their subjects and amounts are left out.
    """
    snapshot = context.whole_county()
    day = context.day(snapshot)
    asked = {slug for slug, _id in open_questions(snapshot.county.villages, snapshot.config, day)}
    if not asked:
        return []
    before, after = (
        flags.worklist(county, day, lambda village: village.slug in asked, is_alone=True)
        for flags, county in ((context.flags, snapshot), (DeskFlags(), proposed))
    )
    kept = {question.flag.id for question in after.questions}
    return [
        _("{village}, asked on {day}").format(village=question.village.name, day=question.status.asked_on)
        for question in before.questions
        if question.status.age(day) is not None and question.flag.id not in kept
    ]


def _is_concerned(files: Iterable[SourceFile], old: CountyWords, new: CountyWords) -> bool:
    """Return whether a file has a changed word in its name or its text, and so may read differently."""
    subsidies = {*old.subsidies} ^ {*new.subsidies}
    slugs = [slug_of(name, {}) for name in subsidies]
    names = set(map(_letters, subsidies))
    keywords = (word for _side, word, _category in {*old.keywords} ^ {*new.keywords})
    words = set(map(_letters, (*keywords, *({*old.unshown} ^ {*new.unshown}))))
    for file in files:
        if any(slug in file.stem for slug in slugs) or _content_with(file, words):
            return True
        # A list that was saved by hand may state its scheme in its name or its text.
        is_in_name = any(name in _letters(file.name) for name in names)
        if file.is_private and (is_in_name or _content_with(file, names)):
            return True
    return False


def _letters(text: str) -> str:
    return re.sub(r"[\W_]+", "", unicodedata.normalize("NFKC", text).lower())


def _content_with(file: SourceFile, words: Collection[str]) -> bytes:
    """Return a record's bytes if it has one of ``words``, however spaced."""
    if not (words and file.is_record and isinstance(content := file.read(), bytes)):
        return b""
    text = _letters(str(decode_csv(content, "")))
    return content if any(word in text for word in words) else b""


def _effects(old: Resource, new: Resource | None) -> Iterator[Effect]:
    # Between booleans, ``a > b`` means that ``a`` is true and ``b`` is false.
    if new is None or new.is_held_back > old.is_held_back:
        yield "offline"
    elif _is_listed(old) > _is_listed(new):
        yield "unlisted"
    elif old.is_held_back > new.is_held_back:
        yield "online"
    elif old.shows_only_totals > new.shows_only_totals and not old.private_list.is_forgotten:
        yield "named"
    elif old.table.values != new.table.values:
        yield "reread"
    elif public_warnings(old) != public_warnings(new):
        yield "reminded"


def _is_listed(resource: Resource) -> bool:
    item = resource.item
    return slug_of(item.scheme_named(resource.slug), item.schemes) in item.schemes
