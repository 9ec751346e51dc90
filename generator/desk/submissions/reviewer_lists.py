"""Adds reviewers to people.yaml and allowed_signers, and takes them out of people.yaml, by commits."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from generator.core.config.county_language import county_language
from generator.core.config.people import (
    EVERYWHERE,
    FILE,
    Person,
    people_in,
    with_person,
    without_person,
)
from generator.core.git.locked_keys import UnlockedKey
from generator.core.git.repository import CommitAuthor, GitRefusedError, Repository, busy_error
from generator.core.language import _, translate_again
from generator.core.values.finding import SetupError
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.desk.submissions.privacy_check import reject_personal_data, validate_role
from generator.desk.submissions.record_roots import RecordRoots
from generator.publish.push.review_signatures import SIGNERS
from generator.publish.push.reviewer_changes import Entries, names_in, read_entries, signer_line
from generator.read.folders.find_files import walk_county

_TRIES = 5


class ReviewerLists:
    """The two lists in a county's main repository. Methods raise GitRefusedError."""

    def __init__(self, record_roots: RecordRoots) -> None:
        self._record_roots = record_roots

    def people(self) -> tuple[Person, ...]:
        """Return the reviewers listed on the main branch; raises SetupError for a broken list."""
        return read_people(self._record_roots.main_repository, self._files()[0])

    def signers(self, commit: str) -> bytes:
        """Return the list of allowed signers that ``commit`` holds."""
        return self._record_roots.main_repository.read([f"{commit}:{self._files()[1]}"])[0] or b""

    def names(self, commit: str = "HEAD") -> set[str]:
        """Return every name that a person or a key has, or had before it was retired."""
        return names_in(self._entries(commit))

    def require_places(self, scopes: Sequence[str]) -> None:
        """Raise GitRefusedError unless ``scopes`` are villages, townships or the county."""
        villages = walk_county(self._record_roots.open()).villages
        known = {EVERYWHERE}
        known.update(village.folder for village in villages)
        known.update(village.township for village in villages if village.township)
        if not scopes:
            raise GitRefusedError(_("Choose the villages this reviewer is responsible for"))
        for scope in scopes:
            if scope not in known:
                raise GitRefusedError(_("There is no village or township “{place}”").format(place=scope))

    def admission(
        self,
        base: str,
        request: AdmissionRequest,
        consent: str,
        author: CommitAuthor,
        key: UnlockedKey | None = None,
    ) -> str:
        """Return a commit on ``base`` that lists a reviewer; ``consent`` says who admits, by role."""
        repository = self._record_roots.main_repository
        person = request.person
        files = self._files()
        validate_role(person.role)
        self.require_places(person.places)
        people, signers = repository.read([f"{base}:{name}" for name in files])
        if person.name in self.names(base) or request.public.encode() in (signers or b""):
            raise GitRefusedError(
                _("This request was admitted before. If the key has been retired since, please ask again.")
            )
        after = with_person(people, person)
        try:
            is_listed = person in people_in(after)
        except SetupError:
            is_listed = False
        if not is_listed:
            raise GitRefusedError(
                detail=_(
                    "{file} is written in an unusual way and cannot be added to automatically; "
                    "ask the administrator to add it by hand"
                ).format(file=FILE)
            )
        with county_language(self._record_roots.root):
            subject = _("Register a reviewer: {role}").format(role=person.role)
            text = f"{subject}\n\n{_('Name')}: {person.name}\n"
            if consent:
                text += f"{_('Admit')}: {translate_again(consent)}\n"
        reject_personal_data(self._record_roots, {FILE: after}, text, author.moment.date())
        contents = {files[0]: after, files[1]: with_signer(signers, person.name, request.public)}
        return repository.commit(base, contents, text, author, parents=(base,), key=key)

    def retirement(self, base: str, person: Person, reason: str, author: CommitAuthor) -> str:
        """Return a commit on ``base`` without this reviewer, whose line in allowed_signers stays."""
        repository = self._record_roots.main_repository
        file = self._files()[0]
        after = without_person(repository.read([f"{base}:{file}"])[0] or b"", person.name)
        if after is None:
            raise GitRefusedError(
                detail=_(
                    "{file} is written in an unusual way, so the entry cannot be removed automatically. "
                    "Ask the administrator to delete it by hand"
                ).format(file=FILE)
            )
        with county_language(self._record_roots.root):
            subject = _("Retire a reviewer's key: {role}").format(role=person.role)
            text = f"{subject}\n\n{_('Name')}: {person.name}\n{_('Reason')}: {translate_again(reason)}\n"
        return repository.commit(base, {file: after}, text, author, parents=(base,))

    def advance(self, commit_on: Callable[[str], str]) -> None:
        """Move the main branch to the commit that ``commit_on`` makes on its tip, and update the files."""
        repository = self._record_roots.main_repository
        branch = repository.branch()
        if repository.dirty_paths(self._files()):
            raise GitRefusedError(
                _(
                    "The list of reviewers has uncommitted changes, so nothing was changed. "
                    "Ask the administrator to commit or undo them first."
                )
            )
        for _try in range(_TRIES):
            tip = repository.tip(branch)
            if repository.move([(branch, commit_on(tip), tip)], "enrol"):
                repository.follow(self._files(), tip)
                return
        raise busy_error(
            _("Not registered: another program is writing to this repository; press again in a moment")
        )

    def _entries(self, commit: str) -> Entries:
        return read_entries(self._record_roots.main_repository, commit, self._files())

    def _files(self) -> list[str]:
        roots = self._record_roots
        return [
            (roots.root / file).relative_to(roots.main_repository.repo_root).as_posix()
            for file in (FILE, SIGNERS)
        ]


def read_people(repository: Repository, name: str) -> tuple[Person, ...]:
    """Return the reviewers that HEAD lists; raises SetupError for a broken list."""
    content = repository.read([f"HEAD:{name}"])[0]
    return people_in(content) if content is not None else ()


def with_signer(before: bytes | None, name: str, public: str) -> bytes:
    """Return the allowed_signers file with one line appended."""
    text = before or b""
    end = b"\r\n" if b"\r\n" in text else b"\n"
    if text and not text.endswith(b"\n"):
        text += end
    return text + signer_line(name, public).encode() + end
