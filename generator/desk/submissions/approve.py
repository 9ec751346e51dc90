"""Approves a submission: merges it into the main branch with a commit that a reviewer signs.

A submission is a clerk's branch of changed tables, and its ``number`` is the branch's name. A record root is
a repository or folder with data files. The register is a village's publications.csv.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path

from generator.core.config.people import Person
from generator.core.git.locked_keys import UnlockedKey
from generator.core.git.remote.submission_refs import WAITING
from generator.core.git.repository import Blob, CommitAuthor, GitRefusedError, Repository, busy_error
from generator.core.language import _
from generator.core.values.resource import MAPPING_FILE, WORDS, RegisterKind
from generator.desk.submissions.contacts import CONTACTS, require_only_contacts
from generator.desk.submissions.journal import note_files, write_files
from generator.desk.submissions.privacy_check import reject_personal_data
from generator.desk.submissions.publication_lines import commitments_of, with_publication_lines
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots
from generator.desk.submissions.requests import effects_of, request_trailers
from generator.desk.submissions.reviewers import Reviewers, uncommitted_changes_error
from generator.desk.submissions.submission import (
    Conflict,
    Submission,
    SubmissionKind,
    SubmissionStatus,
)
from generator.desk.submissions.submission_contents import SubmissionContents, SubmittedVersions
from generator.desk.submissions.submission_message import (
    HANDLED,
    NUMBER,
    REASON,
    REVIEWED,
    WITHDRAWN,
    SubmissionMessage,
    format_message,
    signed_as,
)
from generator.desk.submissions.submission_status import SubmissionRecord, find_submission
from generator.desk.submissions.submit import last_role, refuse_outside
from generator.publish.push.review_signatures import plain_role
from generator.read.registers.village_words import added_words, with_words

_MAX_ATTEMPTS = 5
_RETRY_SECONDS = 0.1


@dataclass(slots=True)
class MergePlan:
    """The files that one record root receives, and the commits before and after the merge."""

    record_root: RecordRoot
    base: str  # the tip of the main branch before the merge
    theirs: str  # the submission's commit in this root; "" if it has none
    files: dict[str, bytes | Blob | None] = field(default_factory=dict)
    commit: str = ""  # the merge, once it has been made


@dataclass(frozen=True, slots=True)
class ApprovalSignature:
    """The reviewer who signs, their unlocked key, and the time of signing."""

    person: Person
    key: UnlockedKey
    moment: datetime


class Approval:
    """Merges submissions into the main branch of every record root that they touch."""

    def __init__(
        self, record_roots: RecordRoots, contents_store: SubmissionContents, reviewers: Reviewers
    ) -> None:
        self._record_roots = record_roots
        self._contents_store = contents_store
        self._reviewers = reviewers

    def sign_off(
        self, number: str, reviewer: str, passphrase: str, moment: datetime
    ) -> Submission | tuple[Conflict, ...]:
        """Merge a submission with commits that the reviewer signs, or return its conflicts."""
        for _try in range(_MAX_ATTEMPTS):
            tips = self._tips()
            stored = find_submission(self._record_roots.main_repository, self._contents_store, number)
            tables = self.waiting_tables(stored)
            if stored.submission.is_request:
                self.sign_request(stored.submission, reviewer, passphrase, moment, theirs=stored.commit)
                break
            person = self._second_person(stored.submission, reviewer)
            refuse_outside(self._record_roots, [table.location for table in tables if table.now is None])
            moved = [table for table in tables if table.has_moved]
            if moved:
                return tuple(table.clash(last_role(table.record_root, table.name)) for table in moved)
            if stored.submission.state is SubmissionStatus.STALE:
                raise GitRefusedError(
                    _("A newer one has replaced it. Review the newer one, or withdraw that first.")
                )
            with self._reviewers.opened(reviewer, passphrase, moment) as key:
                signature = ApprovalSignature(person, key, moment)
                plans = self._plans(stored, tables, tips, signature)
                text = self._commit_message(stored, tables, person)
                if self._merge(plans, number, text, signature, person.role):
                    break
        else:
            raise _busy()
        return find_submission(self._record_roots.main_repository, self._contents_store, number).submission

    def sign_request(
        self,
        request: Submission,
        reviewer: str,
        passphrase: str,
        moment: datetime,
        *,
        theirs: str = "",
        is_confirmed: bool = True,
    ) -> None:
        """Write a posting or a revert; ``theirs`` is the request's commit, if it has waited on a branch.

        A request that affects other tables is refused with a list of the effects, unless it ``is_confirmed``.
        """
        if not reviewer:
            raise GitRefusedError(
                _("A reviewer must sign. Choose one, who then enters their own passphrase.")
            )
        roots = self._record_roots
        tips = self._tips()
        person = self._second_person(request, reviewer)
        effects = effects_of(self._contents_store, replace(request, reviewer=person.role, moment=moment))
        if effects.notices and not is_confirmed:
            text = _(
                "Not withdrawn yet, because other tables are affected. {notices}. "
                "If that is right, sign once more."
            )
            raise GitRefusedError(text.format(notices=_(". ").join(effects.notices)))
        trailers = {
            NUMBER: request.name,
            **request_trailers(request),
            REVIEWED: signed_as(person),
        }
        verb = _("Record the posting again") if request.is_again else _("Register a posting")
        author = person.role
        if request.kind is SubmissionKind.REVERT:
            verb = _("Withdraw publication")
            author = request.role
            trailers |= {NUMBER: request.name or request.about[0], WITHDRAWN: request.reason, HANDLED: author}
        text = format_message(roots.root, verb, effects.sheets, trailers)
        reject_personal_data(roots, {}, text, moment.date())
        plans = {root.folder: MergePlan(root, tips.get(root.folder, ""), "") for root in roots.all()}
        for path, content in effects.files.items():
            root = roots.of(path)
            plans[root.folder].files[root.name(path)] = content
        main, *others = plans.values()
        main.theirs = theirs
        with self._reviewers.opened(reviewer, passphrase, moment) as key:
            needed = [*(plan for plan in others if plan.files), main]
            signature = ApprovalSignature(person, key, moment)
            if not self._merge(needed, request.name or request.kind, text, signature, author):
                raise _busy()

    def reviewer_of(self, submission: Submission, reviewer: str) -> Person:
        """Return a reviewer; raises GitRefusedError unless she covers all the submission's villages."""
        folders = [self._record_roots.locate(path).folder for path in submission.paths]
        return self._reviewers.require(reviewer, folders)

    def _second_person(self, submission: Submission, reviewer: str) -> Person:
        person = self.reviewer_of(submission, reviewer)
        for role in submission.roles:
            require_second_person(role, person)
        return person

    def _tips(self) -> dict[Path, str]:
        """Return the tips of the main branches; taken before any reading, to detect concurrent commits."""
        return {
            repository.repo_root: repository.tip(repository.branch())
            for repository in self._record_roots.repositories()
        }

    def waiting_tables(self, record: SubmissionRecord) -> list[SubmittedVersions]:
        """Return a waiting submission's tables; raises GitRefusedError if it is finished or incomplete."""
        if not record.submission.is_open:
            raise GitRefusedError(
                _("This submission has already been dealt with; refresh the page to see how things stand")
            )
        if record.submission.is_request:
            return []
        read = self._contents_store.read([(record.number, record.commit, record.message)])
        tables = read.get(record.number)
        if not tables:
            raise GitRefusedError(
                detail=_(
                    "This submission is incomplete: its lists of names are not on this computer, "
                    "or not in the right place. Handle it on the computer where it was submitted."
                )
            )
        return tables

    def _merge(
        self, plans: Sequence[MergePlan], number: str, text: str, signature: ApprovalSignature, author: str
    ) -> bool:
        """Commit, move the branches and update the files; return False if a branch moved meanwhile."""
        self._require_no_uncommitted_changes(plans)
        self._commit(plans, text, signature, CommitAuthor(author, signature.moment))
        unversioned = {
            plan.record_root.folder / name: content
            for plan in plans
            for name, content in plan.files.items()
            if plan.record_root.repository is None and not isinstance(content, Blob)
        }
        note_files(self._record_roots, unversioned)
        if not self._move_branches(plans, number):
            return False
        write_files(unversioned)
        for plan in plans:
            if plan.record_root.repository is not None:
                plan.record_root.repository.follow(list(plan.files), plan.base)
        return True

    def _plans(
        self,
        stored: SubmissionRecord,
        tables: Sequence[SubmittedVersions],
        tips: Mapping[Path, str],
        signature: ApprovalSignature,
    ) -> list[MergePlan]:
        """Return a plan per record root; the main repository is last, as its merge is the approval."""
        plans: dict[Path, MergePlan] = {}
        main_repository = self._record_roots.all()[0]
        parties = self._contents_store.parties(stored.number, stored.commit, tables)
        if any(file.has_moved for file in parties):
            raise GitRefusedError(
                _(
                    "The stored payees, handlers and approvers have changed since this was submitted. "
                    "Return it, to be submitted again."
                )
            )
        for record_root in (*(table.record_root for table in (*tables, *parties)), main_repository):
            if record_root.folder not in plans:
                plans[record_root.folder] = self._plan(record_root, stored, tips)
        for table in (*tables, *parties):
            if table.location.item is CONTACTS:
                require_only_contacts(table.now, table.ours)
            plan = plans[table.record_root.folder]
            if table.record_root.repository is None and not table.sheet.is_nil:
                plan.files[table.name] = table.ours
        # Saved answers to import questions are in the private content folder, even for public tables.
        for private in map(self._record_roots.of, self._record_roots.content_roots()[1:]):
            plan = plans.get(private.folder) or self._plan(private, stored, tips)
            plan.files |= self._contents_store.kept_answers(stored.number, private, tables)
            if plan.files or plan.theirs:
                plans[private.folder] = plan
        day = self._record_roots.day_of(signature.moment)
        generated: dict[Path, bytes] = {}
        generated |= with_publication_lines(
            self._record_roots, stored, tables, signature.person.role, day, self._record_roots.committed
        )
        generated |= commitments_of(self._record_roots, tables, self._record_roots.committed)
        for path, content in generated.items():
            record_root = self._record_roots.of(path)
            if record_root.folder not in plans:
                plans[record_root.folder] = self._plan(record_root, stored, tips)
            plans[record_root.folder].files[record_root.name(path)] = content
        to_scan = {table.sheet.path: table.ours for table in tables}
        generated |= {file.location.path: file.ours for file in parties}
        to_scan |= {self._record_roots.display_path(path): content for path, content in generated.items()}
        reject_personal_data(
            self._record_roots, to_scan, self._commit_message(stored, tables, signature.person), day
        )
        last = plans.pop(main_repository.folder)
        return [*(plan for plan in plans.values() if plan.files or plan.theirs), last]

    def _plan(self, record_root: RecordRoot, stored: SubmissionRecord, tips: Mapping[Path, str]) -> MergePlan:
        repository = record_root.repository
        if repository is None:
            return MergePlan(record_root, "", "")
        try:
            theirs = self._contents_store.commit_in(record_root, stored.number, stored.commit)
        except GitRefusedError:
            # A record root that receives only a register or a list commitment has no submission branch.
            theirs = ""
        plan = MergePlan(record_root, tips[repository.repo_root], theirs)
        if theirs:
            plan.files |= dict(self._submitted_files(repository, theirs, plan.base, stored.message))
        return plan

    def _submitted_files(
        self, repository: Repository, theirs: str, tip: str, message: SubmissionMessage
    ) -> Iterator[tuple[str, bytes | Blob]]:
        """Yield the files of a submission's commit; raises GitRefusedError for one that it may not change."""
        base = f"{theirs}^1"
        roots = self._record_roots
        parties = (
            roots.parties_beside(roots.locate(sheet.path)) for sheet in message.sheets if sheet.has_parties
        )
        allowed = {*message.paths, *(roots.display_path(location.path) for location in parties if location)}
        folders = {roots.register_of(roots.locate(path)).parent for path in message.paths}
        for name, blob in repository.changes(base, theirs).items():
            path = repository.repo_root / name
            display_path = self._record_roots.display_path(path)
            # A village's words.csv and mappings.yaml decide what its pages show, so only its own reviewer
            # signs for them.
            is_mapping = roots.is_mapping(path) and (
                path.name not in (WORDS, MAPPING_FILE) or path.parent in folders
            )
            if blob is None or not blob.is_plain or not (is_mapping or display_path in allowed):
                raise GitRefusedError(
                    detail=_(
                        "This submission changed a file it should not change ({path}); it was not taken in"
                    ).format(path=display_path)
                )
            if path.name == WORDS:
                old, new, current = repository.read([f"{commit}:{name}" for commit in (base, theirs, tip)])
                yield name, with_words(current, added_words(old, new), roots.open().settings.language)
                continue
            if is_mapping:
                before, now = repository.blobs([f"{base}:{name}", f"{tip}:{name}"])
                if now != before or repository.dirty_paths([name]):
                    if path.name == MAPPING_FILE:
                        self._require_shared_answers(*repository.read([f"{theirs}:{name}", f"{tip}:{name}"]))
                    continue
            yield name, blob

    def _require_shared_answers(self, submitted: bytes | None, current: bytes | None) -> None:
        """Raise GitRefusedError if a ledger needs the submitted mappings.yaml, which cannot be merged."""
        if not self._record_roots.keeps_answers(submitted, current):
            raise GitRefusedError(
                _(
                    "The village's mappings have changed since this was submitted. "
                    "Return it, so that the ledger is uploaded again"
                )
            )

    def _require_no_uncommitted_changes(self, plans: Sequence[MergePlan]) -> None:
        """Raise GitRefusedError if a file to be written has uncommitted changes."""
        for plan in plans:
            repository = plan.record_root.repository
            if repository is None:
                continue
            if repository.is_locked():
                raise busy_error(
                    _(
                        "Another git program is writing to this repository; "
                        "wait until it is done and try again"
                    )
                )
            for _try in range(_MAX_ATTEMPTS):
                dirty_paths = _files_with_changes_at_risk(plan, repository)
                if not dirty_paths:
                    break
                # Another process may have moved the branch and be about to update the files.
                time.sleep(_RETRY_SECONDS)
            if dirty_paths:
                raise uncommitted_changes_error(
                    self._record_roots.display_path(repository.repo_root / name) for name in dirty_paths
                )

    def _commit(
        self, plans: Sequence[MergePlan], text: str, signature: ApprovalSignature, author: CommitAuthor
    ) -> None:
        allowed = self._reviewers.signers(self._record_roots.main_repository.tip("HEAD"))
        for plan in plans:
            repository = plan.record_root.repository
            if repository is None:
                continue
            parents = (plan.base, plan.theirs) if plan.theirs else (plan.base,)
            plan.commit = repository.commit(
                plan.base, plan.files, text, author, parents=parents, key=signature.key
            )
            if repository.signer_of(plan.commit, allowed) != signature.person.name:
                raise GitRefusedError(
                    detail=_(
                        "The signature does not match: the key on this computer is not the one of {role} "
                        "in the main branch's list (allowed_signers)"
                    ).format(role=signature.person.role)
                )

    def _commit_message(
        self, stored: SubmissionRecord, tables: Sequence[SubmittedVersions], person: Person
    ) -> str:
        is_correction = any(table.before is not None for table in tables)
        trailers: Mapping[str, str] = {
            NUMBER: stored.number,
            **stored.message.lasting,
            REVIEWED: signed_as(person),
            REASON: stored.message.get(REASON),
        }
        verb = RegisterKind.CORRECTED if is_correction else RegisterKind.PUBLISHED
        return format_message(self._record_roots.root, verb, stored.message.sheets, trailers)

    def _move_branches(self, plans: Sequence[MergePlan], number: str) -> bool:
        """Move all branches, the main repository's last; if one move fails, undo the earlier ones."""
        moved: list[tuple[MergePlan, list[tuple[str, str, str]]]] = []
        for plan in plans:
            repository = plan.record_root.repository
            if repository is None:
                continue
            # A move is (ref, new commit, old commit). A new commit of "" deletes the ref.
            refs = [(repository.branch(), plan.commit, plan.base)]
            if plan.theirs:
                refs.append((f"{WAITING}{number}", "", plan.theirs))
            if not repository.move(refs, number):
                for earlier, moved_refs in reversed(moved):
                    assert earlier.record_root.repository is not None
                    earlier.record_root.repository.move(
                        [(ref, old, new) for ref, new, old in moved_refs], number
                    )
                return False
            moved.append((plan, refs))
        return True


def _busy() -> GitRefusedError:
    return busy_error(_("Not signed: another program is writing to this repository; try again in a moment"))


def require_second_person(role: str, reviewer: Person) -> None:
    """Raise GitRefusedError if the reviewer has the same role as the author of the change."""
    if plain_role(reviewer.role) == plain_role(role):
        raise GitRefusedError(
            _("{role} cannot be both preparer and reviewer; another person must review").format(
                role=reviewer.role
            )
        )


def _files_with_changes_at_risk(plan: MergePlan, repository: Repository) -> list[str]:
    """Return the plan's files whose uncommitted changes would be overwritten."""
    names = repository.dirty_paths(list(plan.files))
    return [name for name in names if not _is_same(repository, name, plan.files.get(name))]


def _is_same(repository: Repository, name: str, content: bytes | Blob | None) -> bool:
    """Return whether the working tree's file already has the planned content."""
    path = repository.repo_root / name
    if isinstance(content, Blob):
        content = repository.read([content.oid])[0]
    return content is not None and path.is_file() and path.read_bytes() == content
