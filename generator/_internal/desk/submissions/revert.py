"""Rejects or withdraws a waiting submission, and reverts an approved one with a new commit.

A submission is a clerk's branch of changed tables, and its ``number`` is the branch's name. A record root is
a repository or folder with data files.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path

from generator._internal.desk.submissions.approve import Approval, ApprovalSignature, require_second_person
from generator._internal.desk.submissions.journal import note_files, write_files
from generator._internal.desk.submissions.privacy_check import (
    reason_of,
    reject_listed_names,
    reject_party_names,
    reject_personal_data,
    validate_role,
)
from generator._internal.desk.submissions.publication_lines import without_lines
from generator._internal.desk.submissions.record_roots import RecordRoot, RecordRoots
from generator._internal.desk.submissions.revert_balances import RevertRequest, following_files
from generator._internal.desk.submissions.reviewers import Reviewers, require_saved
from generator._internal.desk.submissions.submission import Submission, SubmissionStatus
from generator._internal.desk.submissions.submission_contents import (
    SubmissionContents,
    SubmittedVersions,
    done_ref,
    merge_commit_of,
)
from generator._internal.desk.submissions.submission_message import (
    ALSO_PREPARED,
    HANDLED,
    NUMBER,
    PREPARED,
    REASON,
    RETURNED,
    REVIEWED,
    WITHDRAWN,
    format_message,
    message_subject,
)
from generator._internal.desk.submissions.submission_status import SubmissionRecord, find_submission
from generator._internal.git.remote.submission_refs import WAITING
from generator._internal.git.repository import CommitAuthor, GitRefusedError, busy_error
from generator._internal.messages import _
from generator._internal.programs.locked_keys import UnlockedKey
from generator._internal.records.publications_file import kept_register
from generator._internal.records.stored_files import SALT_SUFFIX


class _ChangedSinceError(GitRefusedError):
    """What an approval wrote has been changed since, so that it cannot be reverted."""

    def __init__(self) -> None:
        super().__init__(_("这一份通过以后又改过，不能整份撤回。有错的，请交一份更正。"))


class Revert:
    """Takes submissions back without losing their content."""

    def __init__(
        self,
        record_roots: RecordRoots,
        contents_store: SubmissionContents,
        reviewers: Reviewers,
        approval: Approval,
    ) -> None:
        self._record_roots, self._contents_store = record_roots, contents_store
        self._reviewers, self._approval = reviewers, approval

    def reject(
        self, number: str, reviewer: str, passphrase: str, reason: str, moment: datetime
    ) -> Submission:
        """Return a submission to the clerk with a reason, by a commit that the reviewer's key signs."""
        reason_text = reason_of(reason, is_required=True)
        stored = self._find_submission(number)
        tables = self._approval.waiting_tables(stored)
        person = self._reviewers.require(reviewer, [table.location.folder for table in tables])
        self._reject_listed_names(stored, reason_text, tables)
        trailers = {REVIEWED: f"{person.role}（{person.name}）", RETURNED: reason_text}
        with self._reviewers.opened(reviewer, passphrase, moment) as key:
            self._archive(stored, "returned", _("退回"), trailers, CommitAuthor(person.role, moment), key)
        return find_submission(self._record_roots.main_repository, self._contents_store, number).submission

    def undo(
        self,
        number: str,
        role: str,
        reason: str,
        moment: datetime,
        reviewer: str = "",
        passphrase: str = "",
        *,
        is_confirmed: bool = False,
    ) -> Submission:
        """Revert an approved submission with a reviewer's signature, or withdraw a waiting one.

        The author may withdraw alone. Reverting needs a second person, just as approving did.
        """
        author, reason_text = CommitAuthor(validate_role(role), moment), reason_of(reason, is_required=True)
        main_repository = self._record_roots.main_repository
        main_repository.branch()
        stored = find_submission(main_repository, self._contents_store, number)
        self._reject_listed_names(stored, reason_text)
        if stored.submission.is_open:
            trailers = {WITHDRAWN: reason_text}
            self._archive(stored, "withdrawn", _("撤回"), trailers, author, None)
        elif stored.submission.state is SubmissionStatus.LANDED:
            self._revert_signed(stored, author, reason_text, reviewer, passphrase, is_confirmed=is_confirmed)
        else:
            raise GitRefusedError(_("这份提交已经退回或撤回过了"))
        return find_submission(main_repository, self._contents_store, number).submission

    def is_changed_since(self, number: str) -> bool:
        """Return whether a later change, such as a correction, bars an approved submission's revert."""
        stored = self._find_submission(number)
        try:
            self._unversioned_tables(stored)
            for record_root in self._record_roots.all():
                if record_root.repository is not None:
                    self._files_before_approval(record_root, number, stored)
        except _ChangedSinceError:
            return True
        return False

    def public_reason(self, number: str, reason: str) -> str:
        """Return a reason that a revert may publish; raises GitRefusedError for any other."""
        text = reason_of(reason, is_required=True)
        self._reject_listed_names(self._find_submission(number), text)
        return text

    def _reject_listed_names(
        self, stored: SubmissionRecord, reason: str, tables: Sequence[SubmittedVersions] = ()
    ) -> None:
        """Refuse a reason that names a person on a list or beside a ledger; ``tables`` are read already."""
        locations = list(map(self._record_roots.locate, stored.message.paths))
        lists = [one for one in locations if one.item.is_private]
        if (lists or any(entry.has_parties for entry in stored.message.sheets)) and not tables:
            read = self._contents_store.read([(stored.number, stored.commit, stored.message)])
            tables = read.get(stored.number, ())
        versions = [(t.location, text) for t in tables for text in (t.before, t.ours, t.now)]
        versions += [(one, one.path.read_bytes()) for one in lists if one.path.is_file()]
        reject_listed_names(reason, versions)
        parties = self._contents_store.parties(stored.number, stored.commit, tables)
        reject_party_names(
            reason, self._record_roots, locations, (x for one in parties for x in (one.before, one.ours))
        )

    def _find_submission(self, number: str) -> SubmissionRecord:
        self._record_roots.main_repository.branch()
        return find_submission(self._record_roots.main_repository, self._contents_store, number)

    def _archive(
        self,
        stored: SubmissionRecord,
        kind: str,
        verb: str,
        trailers: Mapping[str, str],
        author: CommitAuthor,
        key: UnlockedKey | None,
    ) -> None:
        """Archive the submission's branches; in the main repository, add a commit with the reason."""
        number, message = stored.number, stored.message
        lines = {NUMBER: number, PREPARED: message.get(PREPARED), REASON: message.get(REASON), **trailers}
        lines[ALSO_PREPARED] = message.get(ALSO_PREPARED)
        text = format_message(message_subject(verb, message.sheets), message.sheets, lines, message.instead)
        reject_personal_data(self._record_roots, {}, text, author.moment.date())
        for record_root in reversed(self._record_roots.all()):
            repository = record_root.repository
            tip = repository.find(f"{WAITING}{number}") if repository is not None else None
            if repository is None or tip is None:
                continue
            archived = tip
            if record_root.folder == self._record_roots.main_repository.repo_root:
                archived = repository.commit(tip, {}, text, author, parents=(tip,), key=key)
            refs = [(done_ref(kind, number), archived, ""), (f"{WAITING}{number}", "", tip)]
            if not repository.move(refs, number):
                raise busy_error(_("没有办成，另一个程序正在写这个仓库，请稍后再试"))

    def _revert_signed(
        self,
        stored: SubmissionRecord,
        author: CommitAuthor,
        reason_text: str,
        reviewer: str,
        passphrase: str,
        *,
        is_confirmed: bool,
    ) -> None:
        if not reviewer:
            raise GitRefusedError(_("撤回已公开的内容，要有审核人签字。请选审核人，并由本人输入密码。"))
        person = self._reviewers.require(
            reviewer, [self._record_roots.locate(path).folder for path in stored.message.paths]
        )
        require_second_person(author.role, person)
        with self._reviewers.opened(reviewer, passphrase, author.moment) as key:
            signature = ApprovalSignature(person, key, author.moment)
            self._revert(stored, author, reason_text, signature, is_confirmed=is_confirmed)

    def _revert(
        self,
        stored: SubmissionRecord,
        author: CommitAuthor,
        reason_text: str,
        signature: ApprovalSignature,
        *,
        is_confirmed: bool,
    ) -> None:
        number, message, person = stored.number, stored.message, signature.person
        # The message names the roles that requested and signed the revert, not those of the approval.
        trailers = {
            NUMBER: number,
            HANDLED: author.role,
            PREPARED: author.role,
            REVIEWED: f"{person.role}（{person.name}）",
            WITHDRAWN: reason_text,
        }
        text = format_message(message_subject(_("撤回公开"), message.sheets), message.sheets, trailers)
        reject_personal_data(self._record_roots, {}, text, author.moment.date())
        unversioned = self._unversioned_tables(stored)
        # Check every repository before changing any.
        plans = [
            (record_root, *self._files_before_approval(record_root, number, stored))
            for record_root in reversed(self._record_roots.all())
            if record_root.repository is not None
        ]
        restored = {root.folder / name: text for root, _tip, files in plans for name, text in files.items()}
        request = RevertRequest(author.role, person.role, author.moment.date(), is_confirmed)
        recomputed = following_files(self._record_roots, message.paths, restored, request)
        for record_root, _tip, files in plans:
            assert record_root.repository is not None
            files.update(
                (record_root.name(path), content)
                for path, content in recomputed.items()
                if self._record_roots.of(path).folder == record_root.folder
            )
            require_saved(record_root.repository, files)
        restored_lists = {path: old for table in unversioned for path, old in _before_approval(table).items()}
        note_files(self._record_roots, restored_lists)
        for record_root, tip, files in plans:
            is_main_repository = record_root.folder == self._record_roots.main_repository.repo_root
            if not files and not is_main_repository:
                continue
            repository = record_root.repository
            assert repository is not None
            commit = repository.commit(tip, files, text, author, parents=(tip,), key=signature.key)
            if not repository.move([(repository.branch(), commit, tip)], number):
                raise busy_error(_("没有撤回，另一个程序正在写这个仓库，请稍后再试"))
        write_files(restored_lists)
        for record_root, tip, files in plans:
            assert record_root.repository is not None
            record_root.repository.follow(list(files), tip)

    def _files_before_approval(
        self, record_root: RecordRoot, number: str, stored: SubmissionRecord
    ) -> tuple[str, dict[str, bytes | None]]:
        """Return the tip of a root's main branch, and the files as they were before the approval."""
        repository = record_root.repository
        assert repository is not None
        tip = repository.tip(repository.branch())
        is_main_repository = record_root.folder == self._record_roots.main_repository.repo_root
        merge = stored.commit if is_main_repository else merge_commit_of(record_root, number)
        if merge is None:
            return tip, {}
        names = [
            name
            for name in repository.changes(f"{merge}^1", merge)
            if not self._record_roots.is_mapping(repository.repo_root / name)
        ]
        blob_names = [f"{commit}:{name}" for name in names for commit in (f"{merge}^1", merge, tip)]
        contents = repository.read(blob_names)
        files: dict[str, bytes | None] = {}
        for name, before, after, now in zip(
            names, contents[::3], contents[1::3], contents[2::3], strict=True
        ):
            if name.endswith("/publications.csv") and now is not None and after is not None:
                header = after.splitlines(keepends=True)[0]
                catalogue = self._record_roots.open().catalogue
                versions = (kept_register(one, catalogue) for one in (now, before or header, after))
                files[name] = without_lines(*versions)
                if files[name] is None:
                    raise _ChangedSinceError
            elif now != after:
                raise _ChangedSinceError
            else:
                files[name] = before
        return tip, files

    def _unversioned_tables(self, stored: SubmissionRecord) -> list[SubmittedVersions]:
        """Return the approved lists in roots without git; raises GitRefusedError if one has changed."""
        if not any(entry.is_apart or entry.has_parties for entry in stored.message.sheets):
            return []
        contents = self._contents_store.read([(stored.number, stored.commit, stored.message)])
        if stored.number not in contents:
            raise GitRefusedError(detail=_("这次公开的个人名单不在这台电脑上，请在审核的那台电脑上撤回"))
        lists = (table for table in contents[stored.number] if not table.sheet.is_nil)
        parties = self._contents_store.parties(stored.number, stored.commit, contents[stored.number])
        # Those of an approval on another machine were never written here.
        written = (file for file in parties if file.now != file.before)
        unversioned = [table for table in (*lists, *written) if table.record_root.repository is None]
        if any(table.now != table.ours for table in unversioned):
            raise _ChangedSinceError
        return unversioned


def _before_approval(table: SubmittedVersions) -> dict[Path, bytes | None]:
    """Return the files that restore a list in a root without git; a new one goes together with its salt."""
    path = table.location.path
    if table.before is not None:
        return {path: table.before}
    return {path: None, path.with_name(f"{table.location.stem}{SALT_SUFFIX}"): None}
