"""Revert: what waits is returned or withdrawn, what landed is taken back by a commit of its own."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from pathlib import Path

from generator.git.locked_keys import UnlockedKey
from generator.git.repository import CommitAuthor, GitRefusedError
from generator.messages import _
from generator.readers.source_file import SALT_SUFFIX
from generator.submissions.approve import Approval, ApprovalSignature, require_second_person
from generator.submissions.privacy_check import reason_of, reject_personal_data, validate_role
from generator.submissions.publication_lines import without_lines
from generator.submissions.record_roots import RecordRoot, RecordRoots
from generator.submissions.reviewers import Reviewers, require_saved
from generator.submissions.submission import Submission, SubmissionStatus
from generator.submissions.submission_contents import (
    WAITING,
    SubmissionContents,
    SubmittedVersions,
    done_ref,
    merge_commit_of,
)
from generator.submissions.submission_message import (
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
from generator.submissions.submission_status import SubmissionRecord, find_submission
from generator.system.atomic_write import write_atomic

_TRIES = 5


class Revert:
    """Takes submissions back; nothing that was handed in is lost by it."""

    def __init__(
        self, record_roots: RecordRoots, shelf: SubmissionContents, reviewers: Reviewers, approval: Approval
    ) -> None:
        self._grounds, self._shelf = record_roots, shelf
        self._reviewers, self._landing = reviewers, approval

    def reject(
        self, number: str, reviewer: str, passphrase: str, reason: str, moment: datetime
    ) -> Submission:
        """Return a submission to the clerk with a reason, by a commit that the reviewer's key signs."""
        why = reason_of(reason, is_required=True)
        standing = self._waiting(number)
        tables = self._landing.waiting_tables(standing)
        person = self._reviewers.require(reviewer, [held.spot.folder for held in tables])
        said = {REVIEWED: f"{person.role}（{person.name}）", RETURNED: why}
        with self._reviewers.opened(reviewer, passphrase, moment) as key:
            self._put_away(standing, "returned", _("退回"), said, CommitAuthor(person.role, moment), key)
        return find_submission(self._grounds.main_repository, self._shelf, number).submission

    def undo(
        self, number: str, role: str, reason: str, moment: datetime, reviewer: str = "", passphrase: str = ""
    ) -> Submission:
        """Take back a landed submission by a commit that a reviewer's key signs, or withdraw one that waits.

        What waits is its maker's own; what is public needs a second person to go, as it did to come.
        """
        maker, why = CommitAuthor(validate_role(role), moment), reason_of(reason, is_required=True)
        main_repository = self._grounds.main_repository
        main_repository.branch()
        standing = find_submission(main_repository, self._shelf, number)
        if standing.submission.state in (SubmissionStatus.WAITING, SubmissionStatus.STALE):
            said = {WITHDRAWN: why}
            self._put_away(standing, "withdrawn", _("撤回"), said, maker, None)
        elif standing.submission.state is SubmissionStatus.LANDED:
            self._take_back_signed(standing, maker, why, reviewer, passphrase)
        else:
            raise GitRefusedError(_("这份提交已经退回或撤回过了"))
        return find_submission(main_repository, self._shelf, number).submission

    def _waiting(self, number: str) -> SubmissionRecord:
        self._grounds.main_repository.branch()
        return find_submission(self._grounds.main_repository, self._shelf, number)

    def _put_away(
        self,
        standing: SubmissionRecord,
        kind: str,
        verb: str,
        said: Mapping[str, str],
        maker: CommitAuthor,
        key: UnlockedKey | None,
    ) -> None:
        """Move the submission's branches to where it is kept, in the carrier under a commit that says why."""
        number, slip = standing.number, standing.slip
        lines = {NUMBER: number, PREPARED: slip.get(PREPARED), REASON: slip.get(REASON), **said}
        text = format_message(message_subject(verb, slip.sheets), slip.sheets, lines)
        reject_personal_data(self._grounds, {}, text, maker.moment.date())
        for record_root in reversed(self._grounds.all()):
            repository = record_root.repository
            own = repository.find(f"{WAITING}{number}") if repository is not None else None
            if repository is None or own is None:
                continue
            kept = own
            if record_root.folder == self._grounds.main_repository.top:
                kept = repository.commit(own, {}, text, maker, parents=(own,), key=key)
            refs = [(done_ref(kind, number), kept, ""), (f"{WAITING}{number}", "", own)]
            if not repository.move(refs, number):
                raise GitRefusedError(_("没有办成，另一个程序正在写这个仓库，请稍后再试"))

    def _take_back_signed(
        self, standing: SubmissionRecord, maker: CommitAuthor, why: str, reviewer: str, passphrase: str
    ) -> None:
        if not reviewer:
            raise GitRefusedError(_("撤回已公开的内容，要有审核人签字。请选审核人，并由本人输入口令。"))
        person = self._reviewers.require(
            reviewer, [self._grounds.spot(path).folder for path in standing.slip.paths]
        )
        require_second_person(maker.role, person)
        with self._reviewers.opened(reviewer, passphrase, maker.moment) as key:
            self._take_back(standing, maker, why, ApprovalSignature(person, key, maker.moment))

    def _take_back(
        self, standing: SubmissionRecord, maker: CommitAuthor, why: str, signing: ApprovalSignature
    ) -> None:
        number, slip, person = standing.number, standing.slip, signing.person
        # Who asked for it and who signed it answer for taking it back, not those of the landing.
        lines = {
            NUMBER: number,
            HANDLED: maker.role,
            PREPARED: maker.role,
            REVIEWED: f"{person.role}（{person.name}）",
            WITHDRAWN: why,
        }
        text = format_message(message_subject(_("撤回公开"), slip.sheets), slip.sheets, lines)
        reject_personal_data(self._grounds, {}, text, maker.moment.date())
        plain = self._plain_tables(standing)
        # Everything is looked at before anything is changed.
        plans = [
            (record_root, *self._restored(record_root, number, standing))
            for record_root in reversed(self._grounds.all())
            if record_root.repository is not None
        ]
        for record_root, _tip, files in plans:
            assert record_root.repository is not None
            require_saved(record_root.repository, files)
        for record_root, tip, files in plans:
            is_carrier = record_root.folder == self._grounds.main_repository.top
            if not files and not is_carrier:
                continue
            repository = record_root.repository
            assert repository is not None
            commit = repository.commit(tip, files, text, maker, parents=(tip,), key=signing.key)
            if not repository.move([(repository.branch(), commit, tip)], number):
                raise GitRefusedError(_("没有撤回，另一个程序正在写这个仓库，请稍后再试"))
            repository.follow(list(files), tip)
        for held in plain:
            _restore_plain(held)

    def _restored(
        self, record_root: RecordRoot, number: str, standing: SubmissionRecord
    ) -> tuple[str, dict[str, bytes | None]]:
        """Return the tip of a ground's main branch and the files that go back to what stood before."""
        repository = record_root.repository
        assert repository is not None
        tip = repository.tip(repository.branch())
        is_carrier = record_root.folder == self._grounds.main_repository.top
        landed = standing.commit if is_carrier else merge_commit_of(record_root, number)
        if landed is None:
            return tip, {}
        names = [
            name
            for name in repository.changes(f"{landed}^1", landed)
            if not self._grounds.is_mapping(repository.top / name)
        ]
        asked = [f"{commit}:{name}" for name in names for commit in (f"{landed}^1", landed, tip)]
        read = repository.read(asked)
        files: dict[str, bytes | None] = {}
        for name, before, after, now in zip(names, read[::3], read[1::3], read[2::3], strict=True):
            shown = self._grounds.shown(repository.top / name)
            if name.endswith("/publications.csv") and now is not None and after is not None:
                header = after.splitlines(keepends=True)[0]
                files[name] = without_lines(now, before if before is not None else header, after)
                if files[name] is None:
                    raise GitRefusedError(
                        _("{path} 里这一行后来又改过，不能自动撤回，请改用更正").format(path=shown)
                    )
            elif now != after:
                raise GitRefusedError(
                    _("{path} 后来又改过，不能撤回这一次；请先撤回后来的那次，或者提交更正").format(
                        path=shown
                    )
                )
            else:
                files[name] = before
        return tip, files

    def _plain_tables(self, standing: SubmissionRecord) -> list[SubmittedVersions]:
        """Return the lists that landed in folders without git; Refused where one was changed since."""
        if not any(sheet.is_apart for sheet in standing.slip.sheets):
            return []
        read = self._shelf.read([(standing.number, standing.commit, standing.slip)])
        if standing.number not in read:
            raise GitRefusedError(_("这次公开的个人名单不在这台电脑上，请在审核的那台电脑上撤回"))
        plain = [held for held in read[standing.number] if held.record_root.repository is None]
        for held in plain:
            if held.now != held.ours:
                raise GitRefusedError(_("{path} 后来又改过，不能撤回这一次").format(path=held.sheet.path))
        return plain


def _restore_plain(held: SubmittedVersions) -> None:
    """Put a list back where git keeps none; of a list that was new, the salt goes with it."""
    if held.before is not None:
        write_atomic(held.spot.path, held.before)
        return
    for suffix in (held.spot.path.suffix, SALT_SUFFIX):
        Path(held.spot.path.with_name(f"{held.spot.stem}{suffix}")).unlink(missing_ok=True)
