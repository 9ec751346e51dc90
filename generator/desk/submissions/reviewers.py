"""Lists reviewers, and makes, unlocks and retires their keys on this machine."""

from __future__ import annotations

import re
import secrets
import threading
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from pathlib import Path

from generator.core.config.people import (
    EVERYWHERE,
    Person,
    folders_without_permission,
)
from generator.core.git.locked_keys import (
    DamagedKeyError,
    UnlockedKey,
    WrongPassphraseError,
    make_locked_key,
    unlock,
)
from generator.core.git.repository import CommitAuthor, GitRefusedError, Repository, damaged_key_error
from generator.core.language import _, join_list
from generator.core.language.translate import ngettext
from generator.desk.accounts.passwords import LONGEST, SHORTEST
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.desk.submissions.privacy_check import validate_role
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.reviewer_lists import ReviewerLists
from generator.desk.submissions.submission import Reviewer
from generator.desk.submissions.submission_message import desk_author
from generator.read.folders.find_files import walk_county

_MAX_ATTEMPTS = 5
_LOCKOUT = timedelta(minutes=1)
_OF_ACCOUNT = "account-"


class FailedAttempts:
    """Counts wrong passphrases: five in a row block a reviewer's key for a minute."""

    def __init__(self) -> None:
        self._failures: dict[str, tuple[int, datetime]] = {}

    def check(self, name: str, moment: datetime) -> None:
        """Raise GitRefusedError while the key of ``name`` is blocked."""
        count, last = self._failures.get(name, (0, moment))
        if count >= _MAX_ATTEMPTS and moment - last < _LOCKOUT:
            raise GitRefusedError(
                _("Wrong passphrase {count} times in a row; please try again in a minute").format(
                    count=_MAX_ATTEMPTS
                )
            )
        if count >= _MAX_ATTEMPTS:
            self._failures.pop(name, None)

    def wrong(self, name: str, moment: datetime) -> GitRefusedError:
        """Count a wrong passphrase and return the error to raise."""
        count = self._failures.get(name, (0, moment))[0] + 1
        self._failures[name] = (count, moment)
        left = _MAX_ATTEMPTS - count
        if left <= 0:
            return GitRefusedError(
                _("Wrong passphrase {count} times in a row; please try again in a minute").format(
                    count=_MAX_ATTEMPTS
                )
            )
        return GitRefusedError(
            ngettext(
                "Wrong passphrase; not signed. You can try {count} more time",
                "Wrong passphrase; not signed. You can try {count} more times",
                left,
            ).format(count=left)
        )

    def right(self, name: str) -> None:
        """Reset the count after a correct passphrase."""
        self._failures.pop(name, None)


class Reviewers:
    """The reviewers of a county as its main branch lists them, and the keys that ``home_folder`` keeps."""

    def __init__(self, record_roots: RecordRoots, home_folder: Path) -> None:
        self._record_roots = record_roots
        self._keys = home_folder / "keys"
        self._attempts = FailedAttempts()
        self._ahead = threading.local()
        self.lists = ReviewerLists(record_roots)

    def people(self) -> tuple[Person, ...]:
        """Return the reviewers listed on the main branch; raises SetupError for a broken list."""
        return self.lists.people()

    def reviewers(self) -> list[Reviewer]:
        """Return the reviewers, noting for each whether their key is on this machine."""
        return [
            Reviewer(person.name, person.role, person.places, self._key_path(person.name).is_file())
            for person in self.people()
        ]

    def signers(self, commit: str) -> bytes:
        """Return the list of allowed signers that ``commit`` holds."""
        return self.lists.signers(commit)

    def require(self, name: str, folders: Iterable[str]) -> Person:
        """Return the reviewer ``name``, who must be listed for all ``folders`` and have a key here."""
        person = next((person for person in self.people() if person.name == name), None)
        if person is None:
            raise GitRefusedError(
                _("There is no reviewer “{name}” on the list; please register first").format(name=name)
            )
        outside = folders_without_permission(person.places, folders)
        if outside:
            raise GitRefusedError(
                _("{role} is not responsible for {places} and cannot review this").format(
                    role=person.role, places=join_list(self._village_names(outside))
                )
            )
        if not self._key_path(name).is_file():
            raise GitRefusedError(
                detail=_(
                    "The signing key of {role} is not on this computer; "
                    "review on the computer used to register"
                ).format(role=person.role)
            )
        return person

    @contextmanager
    def unlocking(self, name: str, passphrase: str, moment: datetime) -> Iterator[None]:
        """Unlock a key ahead of ``opened``, so that the slow step runs before the write lock is taken.

        Errors are ignored here, because ``opened`` reports them.
        """
        try:
            with suppress(GitRefusedError, DamagedKeyError, OSError):
                self._attempts.check(name, moment)
                if (
                    passphrase
                    and _is_typable(passphrase)
                    and any(person.name == name for person in self.people())
                ):
                    self._ahead.result = (name, passphrase), self._unlocked(name, passphrase)
            yield
        finally:
            self._ahead.result = None

    def _unlocked(self, name: str, passphrase: str) -> UnlockedKey | None:
        """Return the key of ``name``, or None for a wrong passphrase."""
        ahead: tuple[object, UnlockedKey | None] | None = getattr(self._ahead, "result", None)
        if ahead is not None and ahead[0] == (name, passphrase):
            return ahead[1]
        try:
            return unlock(self._key_path(name), passphrase)
        except WrongPassphraseError:
            return None

    @contextmanager
    def opened(self, name: str, passphrase: str, moment: datetime) -> Iterator[UnlockedKey]:
        """Unlock the key of ``name`` for the block; raises GitRefusedError for a wrong passphrase."""
        self._attempts.check(name, moment)
        if not passphrase or not _is_typable(passphrase):
            raise self._attempts.wrong(name, moment)
        try:
            key = self._unlocked(name, passphrase)
        except DamagedKeyError:
            raise damaged_key_error() from None
        if key is None:
            raise self._attempts.wrong(name, moment)
        self._attempts.right(name)
        yield key

    def new_key(
        self, role: str, scopes: Sequence[str], passphrase: str, prefix: str = ""
    ) -> AdmissionRequest:
        """Create a passphrase-protected key that no list names yet; its name begins with ``prefix``."""
        role = validate_role(role)
        self.lists.require_places(scopes)
        if not SHORTEST <= len(passphrase) <= LONGEST or not _is_typable(passphrase):
            raise GitRefusedError(
                _("The passphrase must have {shortest} to {longest} characters and no line breaks").format(
                    shortest=SHORTEST, longest=LONGEST
                )
            )
        person = Person(self._new_name(scopes, prefix), role, tuple(dict.fromkeys(scopes)))
        return AdmissionRequest(person, make_locked_key(self._key_path(person.name), person.name, passphrase))

    def enrol(
        self, role: str, scopes: Sequence[str], passphrase: str, moment: datetime, *, invitation: str = ""
    ) -> Reviewer:
        """Create a passphrase-protected key for a reviewer, and commit its public key.

        The caller must have checked that the reviewer may be admitted. For an account's key, ``invitation``
        says who consented.
        """
        request = self.new_key(role, scopes, passphrase, _OF_ACCOUNT if invitation else "")
        person = request.person
        author = CommitAuthor(person.role, moment)
        try:
            self.lists.advance(lambda tip: self.lists.admission(tip, request, invitation, author))
        except BaseException:
            if person.name not in self.lists.names():
                self._key_path(person.name).unlink(missing_ok=True)
                self._key_path(f"{person.name}.pub").unlink(missing_ok=True)
            raise
        return Reviewer(person.name, person.role, person.places, has_key=True)

    def account_keys(self) -> list[str]:
        """Return the names of the keys made here for accounts, until they are retired."""
        return sorted({path.name.removesuffix(".pub") for path in self._keys.glob(f"{_OF_ACCOUNT}*")})

    def retire(self, name: str, reason: str, moment: datetime) -> None:
        """Delete a key, and take its reviewer off the list; what it has signed still verifies."""
        self._key_path(name).unlink(missing_ok=True)
        if person := next((person for person in self.people() if person.name == name), None):
            author = desk_author(self._record_roots.root, moment)
            self.lists.advance(lambda tip: self.lists.retirement(tip, person, reason, author))
        # Delete the public key last: while it exists, ``account_keys`` lists the key, so a failed retirement
        # is retried.
        self._key_path(f"{name}.pub").unlink(missing_ok=True)

    def _village_names(self, folders: Iterable[str]) -> list[str]:
        names = {village.folder: village.name for village in walk_county(self._record_roots.open()).villages}
        return sorted({names.get(folder, folder) for folder in folders})

    def _new_name(self, scopes: Sequence[str], prefix: str) -> str:
        scope = scopes[0]
        file_stem = "county" if scope == EVERYWHERE else re.sub("[^a-z0-9]+", "-", scope).strip("-")[:50]
        taken = self.lists.names()
        # The suffix is random so that two machines enrolling at once do not give two keys one name.
        while True:
            name = f"{prefix}{file_stem}-{secrets.token_hex(2)}"
            if name not in taken and not self._key_path(name).exists():
                return name

    def _key_path(self, name: str) -> Path:
        return self._keys / name


def require_saved(repository: Repository, files: Iterable[str], shown: Callable[[str], str] = str) -> None:
    """Raise GitRefusedError if any of ``files`` has uncommitted changes; ``shown`` formats its name."""
    dirty_paths = repository.dirty_paths(list(files))
    if dirty_paths:
        raise uncommitted_changes_error(map(shown, dirty_paths))


def uncommitted_changes_error(files: Iterable[str]) -> GitRefusedError:
    """Return the error that refuses to overwrite files with uncommitted changes."""
    return GitRefusedError(
        detail=_(
            "These files have uncommitted changes on this computer and cannot be overwritten; nothing was "
            "touched. Ask the administrator to commit or restore them first, then come back: {files}"
        ).format(files=join_list(files))
    )


def _is_typable(passphrase: str) -> bool:
    return all(ord(character) >= 32 and character != "\x7f" for character in passphrase)
