"""Loads site_config/people.yaml: who may submit, approve or configure, and for which villages."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from generator.core.config.config_reader import Section, decode_text, load_section, section_of
from generator.core.language import _, pgettext
from generator.core.values.finding import SetupError

FILE = "site_config/people.yaml"
EVERYWHERE = "."
_NAME = re.compile(r"[a-z0-9][a-z0-9-]{0,63}")
# Everywhere ("."), the county's office, a township, or a village or the office of a township.
_PLACE = re.compile(r"\.|_county|[a-z0-9][a-z0-9-]{0,39}(?:/(?:_township|[a-z0-9][a-z0-9-]{0,39}))?")
_ACCOUNT = re.compile(r"@?[A-Za-z0-9][A-Za-z0-9_.-]{0,99}(?:/[A-Za-z0-9_.-]{1,100})*")
_ROLE_LENGTH = 40
_REVIEWERS = "reviewers"
_EDITORS = "editors"
_KEEPERS = "keepers"


class Person(NamedTuple):
    """A person in people.yaml."""

    name: str  # identifies their key in allowed_signers
    role: str  # is shown on pages
    places: tuple[str, ...]  # folders below the content root; "." for all
    accounts: tuple[str, ...] = ()  # the person's or team's names on the code host, without the @

    def covers(self, folder: str) -> bool:
        """Return whether this person is responsible for the village in ``folder``."""
        return not folders_without_permission(self.places, (folder,))


class People(NamedTuple):
    """All listed people: ``editors`` submit, ``reviewers`` approve, ``keepers`` change the configuration."""

    reviewers: tuple[Person, ...] = ()
    editors: tuple[Person, ...] = ()
    keepers: tuple[Person, ...] = ()

    @property
    def is_listed(self) -> bool:
        """Return whether the county restricts who may change what; listing only reviewers does not."""
        return bool(self.editors or self.keepers)

    def named(self, user: str) -> tuple[Person, ...]:
        """Return every entry of ``user``, who is known by name or by an account of the code host."""
        account = user.removeprefix("@").lower()  # code hosts ignore case
        everybody = (*self.editors, *self.reviewers, *self.keepers)
        return tuple(
            person
            for person in everybody
            if person.name == user or account in map(str.lower, person.accounts)
        )

    def keeps(self, user: str) -> bool:
        """Return whether ``user`` may change schemas and settings."""
        return any(person in self.keepers for person in self.named(user))


def folders_without_permission(scopes: Iterable[str], folders: Iterable[str]) -> list[str]:
    """Return the village ``folders`` that none of ``scopes`` covers.

    This is the only permission rule: the web app, the server and the code-owner files all use it.
    """
    permitted = tuple(scopes)
    refused = []
    for folder in folders:
        if not any(scope in (EVERYWHERE, folder) or folder.startswith(f"{scope}/") for scope in permitted):
            refused.append(folder)
    return refused


def load_staff(root: Path) -> People:
    """Return the people listed below ``root``, none if there is no file; raises SetupError."""
    path = root / FILE
    if not path.is_file():
        return People()
    return _staff(load_section(path, root))


def people_in(content: bytes) -> tuple[Person, ...]:
    """Return the reviewers in the content of a people.yaml; raises SetupError if it is broken."""
    return staff_in(content).reviewers


def staff_in(content: bytes) -> People:
    """Return everybody in the content of a people.yaml; raises SetupError if it is broken."""
    return _staff(section_of(*decode_text(FILE, content)))


def _staff(section: Section) -> People:
    lists = {name: tuple(_people(section, name)) for name in (_EDITORS, _KEEPERS, _REVIEWERS)}
    if _REVIEWERS in section and section.names()[-1] != _REVIEWERS:
        # Enrolling a reviewer in the web app adds a line at the end of the file.
        section.fail(
            _("Move reviewers to the end of the file, because the desk appends new reviewers there"),
            _REVIEWERS,
        )
    section.close()
    return People(lists[_REVIEWERS], lists[_EDITORS], lists[_KEEPERS])


def _people(section: Section, name: str) -> Iterator[Person]:
    names: set[str] = set()
    for entry in section.sections(name):
        person = _person(entry, needs_places=name != _KEEPERS)
        if person.name in names:
            entry.fail(pgettext("list of people", "“{name}” appears twice").format(name=person.name), "name")
        names.add(person.name)
        yield person


def _person(entry: Section, *, needs_places: bool) -> Person:
    name = entry.text("name")
    if not _NAME.fullmatch(name):
        entry.fail(_("Only lower-case letters, digits and hyphens are allowed"), "name")
    role = entry.text("role")
    if len(role) > _ROLE_LENGTH or not role.isprintable():
        entry.fail(_("At most {count} characters, without line breaks").format(count=_ROLE_LENGTH), "role")
    scopes = entry.texts("places")
    wrong = [scope for scope in scopes if not _PLACE.fullmatch(scope)]
    if wrong or (needs_places and not scopes):
        entry.fail(
            _(
                "Give a folder under content, such as qingxi/qingshi. "
                "Use qingxi for a whole township, or a single dot for everything"
            ),
            "places",
        )
    accounts = entry.texts("accounts")
    if not all(_ACCOUNT.fullmatch(account) for account in accounts):
        entry.fail(
            _(
                "Give the account name on the code hosting platform, such as @qingshi, "
                "or @ORGANISATION/TEAM using the names in Latin letters"
            ),
            "accounts",
        )
    entry.close()
    return Person(name, role, scopes, tuple(account.removeprefix("@") for account in accounts))


def is_place(text: str) -> bool:
    """Return whether ``text`` can be a place in the list: a folder below the content root, or "."."""
    return _PLACE.fullmatch(text) is not None


def is_name(text: str) -> bool:
    """Return whether ``text`` can be a person's name in the list."""
    return _NAME.fullmatch(text) is not None


def is_key_name(text: str) -> bool:
    """Return whether ``text`` is a name that the desk generated. Server users do not have such names."""
    return is_name(text) and re.search(r"-[0-9a-f]{4}$", text) is not None


def with_administrator(before: bytes, name: str) -> bytes:
    """Return a new county's people.yaml with ``name`` as its keeper, in place of the example."""
    entry = (
        f'{_KEEPERS}:\n  - {{name: "{name}", role: {_("County administrator")}, places: ["{EVERYWHERE}"]}}\n'
    )
    return re.sub(rf"# {_KEEPERS}:\n#.*\n", entry, before.decode()).encode()


def without_person(before: bytes, name: str) -> bytes | None:
    """Return people.yaml without one reviewer's lines; None if removing lines cannot achieve that."""
    staff = staff_in(before)
    expected = staff._replace(reviewers=tuple(person for person in staff.reviewers if person.name != name))
    # Each match is an entry of a YAML list, with the more deeply indented lines that continue it.
    for item in re.finditer(rb"^( *)- .*\n?(?:\1 +[^\s#].*\n?)*", before, re.MULTILINE):
        after = before[: item.start()] + before[item.end() :]
        with suppress(SetupError):
            if name.encode() in item[0] and staff_in(after) == expected:
                return after
    return None


def with_person(before: bytes | None, person: Person) -> bytes:
    """Return people.yaml with one reviewer appended; the rest, including comments, is unchanged."""
    places = ", ".join(json.dumps(scope) for scope in person.places)
    role = json.dumps(person.role, ensure_ascii=False)
    line = f"  - {{name: {person.name}, role: {role}, places: [{places}]}}\n"
    head = _(
        "# Who may review the disclosures of which villages. "
        "The public part of the keys is in allowed_signers."
    )
    text = (before or b"").decode("utf-8-sig")
    if not text.strip():
        return f"{head}\nreviewers:\n{line}".encode()
    end = "\r\n" if "\r\n" in text else "\n"
    if not text.endswith("\n"):
        text += end
    if not re.search(rf"^{_REVIEWERS}\s*:", text, re.MULTILINE):
        text += f"{_REVIEWERS}:{end}"
    return (text + line.replace("\n", end)).encode()
