"""The changes of a county's site that are not corrections, and the settings behind each of them.

Each village's part of the log records such a change. This module joins those parts, so that every page and
report lists the change once. ``site_or_record`` decides what is a change of the site.

For example, the county changes its logo or a threshold. The aspects "settings" and "setup" are digests of the
county's configuration; for "aspects", see ``core.values.shown_records``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from math import inf
from pathlib import Path

from generator.core.config.logged_settings import changes_between, is_quoted, read_values
from generator.core.values.shown_records import BUILT_IN, READER, VALUES, aspects_text, read_aspects
from generator.core.values.site_change import ChangedSetting, ChangeOfSite

# The key that stands for an upgrade among the changed settings.
PROGRAM = "program"
# The aspects that each have one digest of many settings. They are named if the settings cannot be.
DIGESTS = ("settings", "setup")
# The aspects of a village that are the same in the whole county.
_OF_COUNTY = (*DIGESTS, "look", VALUES, BUILT_IN, READER)
# An edit of these files is listed only if it changed a page: it may be an alias, or an unused file.
_MAY_BE_UNSEEN = frozenset(
    ("schemas", "profiles", "privacy_allow", "theme", "translations", "setup", PROGRAM)
)


def county_aspects(village: Mapping[str, str]) -> str:
    """Return those of a village's aspects that describe the county's configuration and program."""
    return aspects_text(**{name: village.get(name, "") for name in _OF_COUNTY})


def changed_settings(before: str, after: str, root: Path) -> list[ChangedSetting]:
    """Return what differs between two results of ``county_aspects``."""
    old = read_aspects(before)
    new = read_aspects(after)
    if VALUES in old and VALUES in new:
        changes = changes_between(read_values(old[VALUES]), read_values(new[VALUES]))
    else:
        changes = [change for name in DIGESTS for change in _changes_behind(name, old, new, root)]
    if any(old.get(name) != new.get(name) for name in (BUILT_IN, READER)):
        changes.append(ChangedSetting(PROGRAM))
    return changes


def _changes_behind(
    name: str, old: Mapping[str, str], new: Mapping[str, str], root: Path
) -> list[ChangedSetting]:
    """Return the changes that the digest ``name`` covers, for log entries that lack the single values."""
    if old.get(name) == new.get(name):
        return []
    # Imported late, because only the log of an earlier version needs it.
    from generator.compare.legacy.former_settings import former_values

    old_values = former_values(root, old.get(name, ""))
    new_values = former_values(root, new.get(name, ""))
    if old_values is None or new_values is None:
        return [ChangedSetting(name)]
    return changes_between(old_values, new_values)


def joined_changes(of_villages: Iterable[ChangeOfSite]) -> list[ChangeOfSite]:
    """Return each change once, oldest first, given the part of it that each village logged."""
    joined: list[ChangeOfSite] = []
    for change in sorted(of_villages, key=lambda change: change.line or inf):
        if not joined or not _is_same_change(joined[-1], change):
            joined.append(change)
            continue
        first = joined[-1]
        joined[-1] = first._replace(
            pages=first.pages + change.pages,
            corrected=first.corrected + change.corrected,
            files=(*first.files, *change.files),
        )
    return joined


def _is_same_change(earlier: ChangeOfSite, later: ChangeOfSite) -> bool:
    # A village that could not be built logs the change with a later entry.
    return earlier.line == later.line or (earlier.before, earlier.after) == (later.before, later.after)


def listed_changes(of_villages: Iterable[ChangeOfSite], root: Path) -> list[ChangeOfSite]:
    """Return the changes that the county lists, newest first, each with its settings."""
    listed = []
    for change in reversed(joined_changes(of_villages)):
        settings = changed_settings(change.before, change.after, root)
        is_seen = change.has_new_frame or change.pages or change.corrected
        if is_seen or any(setting.key not in _MAY_BE_UNSEEN for setting in settings):
            settings.sort(key=lambda setting: not is_quoted(setting.key))
            listed.append(change._replace(settings=settings))
    return listed
