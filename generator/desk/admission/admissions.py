"""Requests to become a reviewer on the desk of one PC, and their admission by a reviewer's signature."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime, timedelta
from pathlib import Path

from generator.core.git.repository import CommitAuthor, GitRefusedError
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.desk.submissions.admission_request import AdmissionRequest, read_request
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.reviewers import Reviewers
from generator.desk.submissions.submission_message import signed_as

_LISTED = timedelta(days=30)


class Admissions:
    """Keeps the requests made on this machine in ``home_folder``; a request changes nothing in the county."""

    def __init__(self, record_roots: RecordRoots, reviewers: Reviewers, home_folder: Path) -> None:
        self._record_roots, self._reviewers = record_roots, reviewers
        self._folder = home_folder / "requests"

    def ask(self, role: str, scopes: Sequence[str], passphrase: str, today: date) -> AdmissionRequest:
        """Create a locked key, which signs nothing until somebody else admits it."""
        request = self._reviewers.new_key(role, scopes, passphrase)
        write_atomic(self._folder / request.person.name, f"{today} {request.code}\n".encode())
        return request

    def waiting(self, today: date) -> list[AdmissionRequest]:
        """Return this county's recent requests that nobody has admitted, newest first."""
        lists = self._reviewers.lists
        requests = []
        admitted = lists.names()
        for path in self._folder.glob("[!.]*"):
            # One home may serve several counties.
            with suppress(GitRefusedError, ValueError):
                day, code = path.read_text(encoding="utf-8").split()
                if path.name not in admitted and today - date.fromisoformat(day) <= _LISTED:
                    lists.require_places(read_request(code).person.places)
                    requests.append((day, code))
        return [read_request(code) for _day, code in sorted(requests, reverse=True)]

    def admit(self, request: AdmissionRequest, reviewer: str, passphrase: str, moment: datetime) -> None:
        """List a new reviewer by a commit that ``reviewer`` signs, who must cover all the places."""
        lists, repository = self._reviewers.lists, self._record_roots.main_repository
        person = self._reviewers.require(reviewer, request.person.places)
        consent = signed_as(person)
        author = CommitAuthor(person.role, moment)

        def commit_on(tip: str) -> str:
            commit = lists.admission(tip, request, consent, author, key)
            if repository.signer_of(commit, lists.signers(tip)) != person.name:
                text = _(
                    "The signature does not match: the key on this PC is not the one listed for {role}. "
                    "Nobody was admitted"
                )
                raise GitRefusedError(text.format(role=person.role))
            return commit

        with self._reviewers.opened(reviewer, passphrase, moment) as key:
            lists.advance(commit_on)
