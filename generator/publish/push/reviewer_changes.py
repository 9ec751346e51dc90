"""Decides whether commits change people.yaml and allowed_signers only as an admission of reviewers may.

An administrator may change these lists at will. Anybody else may bring an admission that a reviewer of the
same places signed. The server's own desk may admit and retire reviewers without a signature.

An "admission" is a commit that adds a reviewer to people.yaml and the reviewer's key to allowed_signers.
"Places" are the folders for which a person is responsible. The "desk" is the web application for clerks and
reviewers.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from generator.core.config.people import FILE as PEOPLE
from generator.core.config.people import Person, folders_without_permission, is_key_name, staff_in
from generator.core.git.git_log import Commit
from generator.core.git.repository import Repository
from generator.core.values.finding import SetupError
from generator.publish.push.review_signatures import SIGNERS

_REVIEWER = "reviewer"
_SIGNER = "signer"
# A public Ed25519 key, which is always 68 characters in base64.
_KEY = re.compile(r"ssh-ed25519 [A-Za-z0-9+/]{68}")


@dataclass(frozen=True, slots=True)
class ListedReviewer:
    """A ``person`` in the list ``kind`` of people.yaml, or a ``line`` of allowed_signers."""

    kind: str
    person: Person | None = None
    line: str = ""

    @property
    def principals(self) -> str:
        """Return the first word of the line."""
        return re.split(r"[ \t]", self.line)[0]


Entries = frozenset[ListedReviewer]


def signer_line(name: str, public: str) -> str:
    """Return a reviewer's line of allowed_signers: the key signs commits, and neither logs nor purges."""
    return f'{name} namespaces="git" {public}'


def read_entries(repository: Repository, commit: str, files: Sequence[str]) -> Entries:
    """Return what the two ``files`` list at ``commit``; raises SetupError for a broken people.yaml."""
    people, signers = repository.read([f"{commit}:{name}" for name in files])
    lines = (line.strip(" \t\r") for line in (signers or b"").decode("utf-8", "replace").split("\n"))
    entries = {ListedReviewer(_SIGNER, line=line) for line in lines if line and not line.startswith("#")}
    if people is not None:
        staff = staff_in(people)
        lists = {"editor": staff.editors, "keeper": staff.keepers, _REVIEWER: staff.reviewers}
        entries |= {ListedReviewer(kind, person) for kind, members in lists.items() for person in members}
    return frozenset(entries)


def names_in(entries: Entries) -> set[str]:
    """Return the names of all persons, accounts and keys."""
    people = [entry.person for entry in entries if entry.person]
    principals = [entry.principals.strip('"') for entry in entries if entry.line]
    names = {name.lower() for person in people for name in (person.name, *person.accounts)}
    return names | {name for word in principals for name in word.split(",")}


def permitted_lists(
    repository: Repository,
    commits: Sequence[Commit],
    span: tuple[str, str],
    prefix: str,
    *,
    trusted: str = "",
    is_desk: bool = False,
) -> set[str]:
    """Return the paths of both lists if all changes to them in ``commits`` are permitted; otherwise none.

    ``commits`` are newest first, and ``span`` is their base and their tip. The entries in the commit
    ``trusted`` (by default the base) need no proof. Only its reviewers, and those whom they admit, can admit.
    """
    files = (f"{prefix}{PEOPLE}", f"{prefix}{SIGNERS}")
    touching = [
        commit
        for commit in reversed(commits)
        if any(path in files for change in commit.changes for path in (change.path, change.former))
    ]
    if not touching:
        return set()
    changed = repository.changes(*span)
    if any(blob is None or not blob.is_plain for path, blob in changed.items() if path in files):
        return set()
    try:
        lists = _ListChanges(repository, files, trusted or span[0], is_desk)
        return set(files) if all(map(lists.accepts, touching)) and lists.accounts_for(*span) else set()
    except SetupError:
        return set()


class _ListChanges:
    """Follows the lists through commits, parents first."""

    def __init__(self, repository: Repository, files: Sequence[str], trusted: str, is_desk: bool) -> None:
        self._repository = repository
        self._files = files
        self._is_desk = is_desk
        self._trusted = self._at(trusted)
        self._proved = set(self._trusted)

    def accepts(self, commit: Commit) -> bool:
        """Return whether a commit's change is permitted; what it admits is proved from then on."""
        after = self._at(commit.id)
        before = [self._at(parent) for parent in commit.parents]
        if len(before) != 1:
            # What a merge drops shows in the whole range.
            return after <= frozenset().union(*before)
        new = after - before[0] - self._proved
        if after == before[0] or not self._may_remove(before[0] - after):
            return False
        if new:
            is_admitted = self._are_new_reviewers(new) and (self._is_desk or self._is_signed(commit, new))
            if not is_admitted:
                return False
        self._proved |= new
        return True

    def accounts_for(self, base: str, tip: str) -> bool:
        """Return whether all that differs between two commits was permitted."""
        before = self._at(base)
        after = self._at(tip)
        return after - before <= self._proved and self._may_remove(before - after)

    def _at(self, commit: str) -> Entries:
        return read_entries(self._repository, commit, self._files)

    def _may_remove(self, entries: Entries) -> bool:
        return all(self._is_desk and entry.kind == _REVIEWER for entry in entries & self._trusted)

    def _are_new_reviewers(self, new: Entries) -> bool:
        """Return whether these are reviewers with a key each, none with another's name, account or key."""
        people = {
            entry.person.name: entry.person for entry in new if entry.person and entry.kind == _REVIEWER
        }
        keys = {entry.principals: match[0] for entry in new if (match := _KEY.search(entry.line))}
        expected = {ListedReviewer(_REVIEWER, person) for person in people.values()}
        expected |= {ListedReviewer(_SIGNER, line=signer_line(name, key)) for name, key in keys.items()}
        if new != expected or people.keys() != keys.keys():
            return False
        if not all(is_key_name(name) and not person.accounts for name, person in people.items()):
            return False
        if not names_in(frozenset(self._proved)).isdisjoint(people):
            return False
        return not any(key.split()[1] in entry.line for key in keys.values() for entry in self._proved)

    def _is_signed(self, commit: Commit, new: Entries) -> bool:
        allowed = "".join(sorted(f"{entry.line}\n" for entry in self._proved if entry.line))
        name = self._repository.signer_of(commit.id, allowed.encode())
        places = [place for entry in new if entry.person for place in entry.person.places]
        reviewers = (entry.person for entry in self._proved if entry.person and entry.kind == _REVIEWER)
        return any(
            reviewer.name == name and not folders_without_permission(reviewer.places, places)
            for reviewer in reviewers
        )
