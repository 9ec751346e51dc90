"""Distinguishes changes to the villages and townships themselves from changes to their records."""

from __future__ import annotations

from generator.core.config.people import EVERYWHERE, People
from generator.core.config.permissions import Permissions
from generator.core.git.repository import Repository

# Each file is given as its number of folders below the content root, and its name.
_TOWNSHIP = (1, "township.yaml")
_VILLAGE = (2, "village.yaml")
_REGISTER = (2, "publications.csv")


def may_reorganise(people: People, user: str) -> bool:
    """Return whether ``user`` may add and change villages without a reviewer; an empty ``user`` always may.

    Anyone who may change the settings qualifies, because they could switch the review off. If the county
    lists editors but no keeper, nobody may change the settings, so an editor of the whole county qualifies.
    """
    if not user or not people.is_listed or people.keeps(user):
        return True
    if people.keepers:
        return False
    return any(person in people.editors and EVERYWHERE in person.places for person in people.named(user))


def is_reorganisation(repository: Repository, span: tuple[str, str], path: str, rules: Permissions) -> bool:
    """Return whether ``span`` writes a village's or township's own file at ``path``, or a new empty register.

    Deleting such a file does not count, because that removes records from the site.
    """
    root = next((root for root in rules.roots if path.startswith(f"{root}/")), None)
    *folders, name = path.removeprefix(f"{root}/").split("/")
    kind = (len(folders), name)
    if root is None or kind not in (_TOWNSHIP, _VILLAGE, _REGISTER):
        return False
    before, after = repository.read([f"{commit}:{path}" for commit in span])
    if after is None:
        return False
    return kind != _REGISTER or (before is None and len(after.splitlines()) <= 1)
