"""Finds what changed in village rules beyond the words of their articles.

There are two such changes. A clause may move under another one, for example from "Allowed" to "Forbidden". Or
another edition may come into force, for example because the newest one was withdrawn.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from itertools import product
from typing import NamedTuple

from generator.compare.changes.meanings import ClauseMoved, RulesReplaced
from generator.compare.changes.record_change import Cause, ChangeKind, RecordChange
from generator.compare.changes.rows.file_diff import compare_read
from generator.compare.changes.village_state import RecordVersion, VillageState
from generator.core.values.text_layout import BULLET, without_spaces
from generator.read.folders.stored_files import format_of
from generator.subjects.rules.article import ArticleLine
from generator.subjects.rules.edition import RULES, Edition, read_edition
from generator.subjects.rules.succession import dated_to, rules_in_force


def with_moved_clauses(change: RecordChange, before: VillageState, after: VillageState) -> RecordChange:
    """Return a change with the clauses that are now under another clause. Only Markdown nests clauses."""
    if change.before is None or change.after is None or Cause.CONTENT not in change.causes:
        return change
    moved = _moved_clauses((change.before, before), (change.after, after))
    return replace(change, meanings=(*change.meanings, *moved))


def _moved_clauses(*versions: tuple[RecordVersion, VillageState]) -> Iterator[ClauseMoved]:
    if all(format_of(version.path) != "md" for version, _state in versions):
        return
    resources = (state.resource(version) for version, state in versions)
    old, new = (read_edition(resource) if resource else None for resource in resources)
    if old is None or new is None:
        return
    former = _places(old)
    later = _places(new)
    reworded = _reworded_parents(former, later)
    for key, places in later.items():
        if len(places) != len(former.get(key, ())):
            continue
        left = list(former[key])
        arrived = []
        # A clause such as "Other" may appear several times, so first pair those that kept their parent.
        for place in places:
            stayed = next((earlier for earlier in left if _has_stayed(earlier, place, reworded)), None)
            if stayed is None:
                arrived.append(place)
            else:
                left.remove(stayed)
        for was, now in zip(left, arrived, strict=True):
            yield ClauseMoved(tuple(map(_words, (now.line, was.parent, now.parent))))


class _Place(NamedTuple):
    """A paragraph, and the one that it is under."""

    line: ArticleLine
    parent: ArticleLine


_Places = dict[str, list[_Place]]


def _places(edition: Edition) -> _Places:
    """Return the places of each paragraph, by its text."""
    places: _Places = {}
    for lines in (edition.preamble, *(article.lines for article in edition.articles)):
        above: list[ArticleLine] = []
        for line in lines[1:]:
            while above and above[-1].layout.depth >= line.layout.depth:
                above.pop()
            places.setdefault(_key(line), []).append(_Place(line, above[-1] if above else lines[0]))
            above.append(line)
    return places


def _reworded_parents(former: _Places, later: _Places) -> set[tuple[str, str]]:
    """Return the pairs of an old and a new parent that may be one clause in other words."""
    old = dict.fromkeys(_key(place.parent) for places in former.values() for place in places)
    new = dict.fromkeys(_key(place.parent) for places in later.values() for place in places)
    gone = [key for key in old if key not in new and key not in later]
    arrived = [key for key in new if key not in old and key not in former]
    # If as many parents disappeared as appeared, pair them in order. Otherwise any pair is possible.
    return set(zip(gone, arrived, strict=True) if len(gone) == len(arrived) else product(gone, arrived))


def _has_stayed(was: _Place, now: _Place, reworded: Container[tuple[str, str]]) -> bool:
    parents = (_key(was.parent), _key(now.parent))
    if parents[0] == parents[1]:
        return True
    if was.line.layout.depth != now.line.layout.depth:
        return False
    # A paragraph outside any list is not listed under anything.
    return not now.line.layout.depth or parents in reworded


def _words(line: ArticleLine) -> str:
    return line.text.removeprefix(BULLET).strip()


def _key(line: ArticleLine) -> str:
    return without_spaces(_words(line))


def with_rules_in_force(
    changes: Sequence[RecordChange], before: VillageState, after: VillageState
) -> Iterator[RecordChange]:
    """Yield the change that put another text in force. Adding a newer edition is not such a change."""
    edits = [change for change in changes if change.subject.name == RULES and change.before and change.causes]
    if not edits:
        return
    earlier = before.of_item(RULES)
    was = _in_force(before, earlier, after)
    now = _in_force(after, after.of_item(RULES), after)
    if len(was) != 1:
        return
    (old,) = was
    if len(now) > 1:
        # A renamed text and its replacement may have the same date. The replacement is then in force.
        renamed = [edit.after for edit in edits if edit.before is old and Cause.FILE_NAME in edit.causes]
        renamed += (change.after for change in changes if _has_text_of(change, old, edits))
        now = [version for version in now if version not in renamed]
    if len(now) != 1:
        return
    (new,) = now
    if any(edit.before is old and edit.after is new for edit in edits):
        return
    added = [
        change.after
        for change in changes
        if change.subject.name == RULES and change.after and not change.before
    ]
    # If the new records alone put that text in force, the edits of the published ones did not.
    if _in_force(after, [*earlier, *added], after) == [new]:
        return
    rows = compare_read(old.tables, new.tables, new.subject)
    moved = tuple(_moved_clauses((old, before), (new, after)))
    if not moved and not any(table.schema.is_rule_book for table in rows.tables):
        return
    deciding = [edit for edit in edits if _displaces(edit, old, [*earlier, *added], after)]
    involved = [edit for edit in edits if edit.before is old or edit.after is new]
    cause = (deciding or involved or edits)[0]
    resources = filter(None, (before.resource(old), after.resource(new)))
    dates = tuple(map(dated_to, resources))
    meanings = (*cause.meanings, RulesReplaced(dates if len(set(dates)) == 2 else ()))
    if cause.rows or cause.kind is ChangeKind.REMOVED:
        yield replace(cause, meanings=meanings)
    else:
        yield replace(cause, meanings=(*meanings, *moved), rows=rows)


def _displaces(
    edit: RecordChange, old: RecordVersion, versions: Sequence[RecordVersion], after: VillageState
) -> bool:
    """Return whether ``edit`` of one of the ``versions`` is enough to take the text ``old`` out of force."""
    edited = (edit.after if version is edit.before else version for version in versions)
    kept = edit.after if edit.before is old else old
    return kept not in _in_force(after, list(filter(None, edited)), after)


def _has_text_of(change: RecordChange, old: RecordVersion, edits: Sequence[RecordChange]) -> bool:
    """Return whether a new file is the unchanged copy of a text whose own file is gone."""
    is_gone = any(edit.before is old and edit.after is None for edit in edits)
    return is_gone and change.after is not None and change.after.content == old.content


def _in_force(
    state: VillageState, versions: Sequence[RecordVersion], now: VillageState
) -> list[RecordVersion]:
    """Return the latest texts that have taken effect by the date of ``now``; none if one cannot be read."""
    resources = [state.resource(version) for version in versions]
    if None in resources:
        return []
    in_force_ids = set(map(id, rules_in_force(filter(None, resources), lambda day: day <= now.day)))
    return [
        version for version, resource in zip(versions, resources, strict=True) if id(resource) in in_force_ids
    ]
