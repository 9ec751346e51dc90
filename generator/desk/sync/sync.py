"""Exchanges commits with other machines, over the network or in bundles on a USB stick.

A submission is a clerk's branch that awaits review. A record root is a repository or folder with data files.
``CarryAlong`` syncs what is not public: the lists of persons and the scanned receipts.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from pathlib import Path

from generator.core.config.county_language import county_language
from generator.core.git.commit_messages import list_notes
from generator.core.git.ref_stamp import file_stamp, ref_stamp
from generator.core.git.remote.push_in_turn import push_in_turn
from generator.core.git.remote.push_outcome import is_unpublished, without_status
from generator.core.git.remote.remote_sync import (
    create_bundle,
    fetch,
    holds_bundle,
    no_prompts,
    push,
    push_address,
    read_bundle,
    refs_below,
    refs_holding,
    remote_of,
    upstream_branch,
)
from generator.core.git.remote.submission_refs import BRANCH, DONE, WAITING, WAITING_FOLDER
from generator.core.git.repository import GitRefusedError, Repository
from generator.core.git.run_git import git_lines
from generator.core.language import N_, _, join_statements, translate_message
from generator.core.language.translate import ngettext
from generator.core.system.atomic_write import write_unflushed
from generator.core.values.finding import HaltError
from generator.desk.submissions.plain_words import log_problem
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots
from generator.desk.submissions.reviewers import Reviewers
from generator.desk.submissions.submission_message import parse_message
from generator.desk.sync.merge_remote import RemoteMerge
from generator.desk.sync.server_clone import ServerClone, ServerError
from generator.privacy.scan.private_folders import require_private_root
from generator.publish.sync.carry_along import CarryAlong, lists_address

_HEADS = "refs/heads/"
_BUNDLE_REMOTE = "carried"
_UNPUBLISHED = "unpublished.txt"
_OUTPUT_LINES = 8
_SIZE_LIMIT = 512 * 1024 * 1024
_NAME = re.compile(r"desk/[a-z0-9][a-z0-9_-]{0,150}")
_DONE_NAME = re.compile(r"(?:returned|withdrawn)/[a-z0-9][a-z0-9_-]{0,150}")

# What to tell the clerk, by the code of the finding for which the server's hook refused a push.
_DECLINED = {
    "user-unknown": N_(
        "The county did not accept it: this PC's account is not registered there. "
        "Ask the county's administrator to register the account and its villages, then send again."
    ),
    "change-outside": N_(
        "The county did not accept it: this PC's account is not responsible for one of the villages. "
        "Ask the county's administrator to add that village to the account, then send again."
    ),
    "change-setup": N_(
        "The county did not accept it: the county's settings were changed on this PC, "
        "whose account may not do that. Ask the county's administrator to deal with it."
    ),
    "push-erased": N_(
        "The county did not accept it: this PC still has personal data that the county has purged. "
        "Ask the county's administrator to set up the records on this PC again, then submit again."
    ),
}


class Sync:
    """Sends and receives the commits of a county's repositories."""

    def __init__(self, record_roots: RecordRoots, reviewers: Reviewers, home_folder: Path) -> None:
        self._record_roots, self._home = record_roots, home_folder
        self._remote_merge = RemoteMerge(record_roots, reviewers)
        # Every page asks what is unsent, so the answer is kept with the state of the files that decide it.
        self._tracking: tuple[object, str | None] = (None, None)
        self._unsent: tuple[object, frozenset[str]] = (None, frozenset())

    def push(self) -> str:
        """Push the main branch and the waiting submissions, and return a message for the user.

        New commits on the remote are merged first. Lists and receipts go before the records that name them.
        """
        require_private_root(self._record_roots.open())
        report: list[str] = []
        private_sync = self._private_sync(self._clones()[0].record_root)
        private_sync.connect()
        clones = self._clones()
        has_new_commits = False

        def take_in() -> None:
            nonlocal has_new_commits
            for clone in clones:
                report.extend(self._fetch(clone))
            # The server reports on publishing only when the main branch moves.
            has_new_commits = bool(self.unsent())
            try:
                private_sync.send_lists(publishes=not has_new_commits)
                private_sync.exchange_receipts(publishes=not has_new_commits)
            except HaltError as problem:
                raise GitRefusedError(str(problem)) from None

        take_in()
        output = [line for clone in reversed(clones) for line in _send(clone, take_in)]
        report.append(_("sent to the county"))
        if waiting := refs_below(self._record_roots.main_repository.repo_root, WAITING_FOLDER):
            report.append(
                ngettext(
                    "{count} still waits for review", "{count} still wait for review", len(waiting)
                ).format(count=len(waiting))
            )
        report += dict.fromkeys(private_sync.notes)
        if has_new_commits or private_sync.server_output:
            self._note_publishing([*private_sync.server_output, *output])
        if refusal := self.unpublished():
            report.append(
                _(
                    "But the county did not publish it; the site stays as it was. The county says: {reason}"
                ).format(reason=refusal)
            )
        return join_statements(report)

    def adopt(self, repository: Repository, remote: str) -> str:
        """Take over the submissions that were fetched from ``remote``, and return a message on them."""
        return self._adopt_submissions(repository, remote, is_trusted=True)

    def exchange_receipts(self, *, publishes: bool) -> list[str]:
        """Send and fetch receipts alone, and return notes on those that are missing; raises HaltError."""
        private_sync = self._private_sync(self._record_roots.all()[0])
        private_sync.exchange_receipts(publishes=publishes)
        return private_sync.notes

    def _private_sync(self, record_root: RecordRoot) -> CarryAlong:
        public = push_address(record_root.folder)
        settings = self._record_roots.open().settings
        address = lists_address(record_root.folder, public)
        return CarryAlong(self._record_roots.root, settings, address, no_prompts())

    def _note_publishing(self, output: Sequence[str]) -> None:
        """Store the server's reason for not publishing, or delete it once the server publishes."""
        path = self._home / _UNPUBLISHED
        if not is_unpublished(output):
            path.unlink(missing_ok=True)
            return
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        write_unflushed(path, "\n".join(without_status(output)[-_OUTPUT_LINES:]).encode("utf-8"))

    def unpublished(self) -> str:
        """Return why the server did not publish the last push, or "" if it did."""
        path = self._home / _UNPUBLISHED
        return " ".join(path.read_text(encoding="utf-8").split()) if path.is_file() else ""

    def unsent(self) -> frozenset[str] | None:
        """Return the commits of the main branch that were not sent yet; None without a remote."""
        repository = self._record_roots.main_repository
        tracking = self._tracking_ref(repository)
        if tracking is None:
            return None
        stamp = (tracking, ref_stamp(repository.store), file_stamp(repository.store / tracking))
        known, unsent = self._unsent
        if known != stamp:
            tracked = repository.find(tracking)
            unsent = frozenset(
                git_lines(repository.repo_root, "rev-list", "HEAD", *([f"^{tracked}"] if tracked else []))
            )
            self._unsent = (stamp, unsent)
        return unsent

    def _tracking_ref(self, repository: Repository) -> str | None:
        """Return the ref that follows the remote's main branch; None without a remote."""
        files = [file_stamp(repository.store / name) for name in ("config", "HEAD")]
        known, tracking = self._tracking
        if known != files or not all(files):
            branch = repository.branch()
            remote = remote_of(repository.repo_root, branch)
            upstream = upstream_branch(repository.repo_root, branch).removeprefix(_HEADS)
            tracking = f"refs/remotes/{remote}/{upstream}" if remote else None
            self._tracking = (files, tracking)
        return tracking

    def bundle(self, folder: Path, today: date) -> tuple[Path, ...]:
        """Write the commits that the remote lacks as git bundles, and return their paths."""
        folder.mkdir(parents=True, exist_ok=True)
        county = re.sub(r"[^\w-]", "", self._record_roots.open().settings.county_name) or "cunwu"
        written: list[Path] = []
        for record_root in self._record_roots.all():
            repository = record_root.repository
            if repository is None:
                continue
            branch = repository.branch()
            remote = remote_of(repository.repo_root, branch)
            remote_refs = refs_below(repository.repo_root, f"refs/remotes/{remote}/") if remote else {}
            refs = [branch, *refs_below(repository.repo_root, WAITING_FOLDER, DONE)]
            is_private = record_root.folder != self._record_roots.main_repository.repo_root
            with county_language(self._record_roots.root):
                kind = _("lists-of-persons-not-public-") if is_private else ""
            file_stem = f"{county}-{kind}{today.isoformat()}"
            path = _unused_path(folder, file_stem)
            if create_bundle(repository.repo_root, path.resolve(), refs, set(remote_refs.values())):
                written.append(path)
        if not written:
            raise GitRefusedError(_("Nothing new to take along; the remote has it all"))
        return tuple(written)

    def receive(self, bundle: Path) -> str:
        """Import a bundle, and return a message about its contents."""
        record_root, heads = self._open_bundle(bundle)
        repository = record_root.repository
        assert repository is not None
        branch = repository.branch()
        mains = [ref for ref in heads if ref.startswith(_HEADS) and not ref.startswith(WAITING_FOLDER)]
        main = ""
        if branch in mains:
            main = branch
        elif len(mains) == 1:
            main = mains[0]
        wanted = {
            WAITING_FOLDER: f"refs/remotes/{_BUNDLE_REMOTE}/{BRANCH}",
            DONE: f"refs/remotes/cunwu-{_BUNDLE_REMOTE}/",
        }
        refspecs = [
            f"+{prefix}*:{location}*"
            for prefix, location in wanted.items()
            if any(ref.startswith(prefix) for ref in heads)
        ]
        tracked = f"refs/remotes/{_BUNDLE_REMOTE}/{branch.removeprefix(_HEADS)}"
        if main:
            refspecs.append(f"+{main}:{tracked}")
        if not refspecs:
            raise GitRefusedError(_("There is nothing in this bundle to take in"))
        if not fetch(repository.repo_root, str(bundle.resolve()), refspecs, is_trusted=False):
            raise GitRefusedError(
                _(
                    "This bundle is damaged or failed its check, and was not taken in. "
                    "Please make a new one and bring it again."
                )
            )
        report = [self._adopt_submissions(repository, _BUNDLE_REMOTE, is_trusted=False)]
        theirs = repository.find(tracked) if main else None
        if theirs is not None:
            try:
                count = self._remote_merge.take(record_root, theirs, is_trusted=False)
            except GitRefusedError as refusal:
                raise GitRefusedError(join_statements((*report, str(refusal)))) from None
            report.append(
                ngettext("Main branch: {count} new commit", "Main branch: {count} new commits", count).format(
                    count=count
                )
            )
        self._delete_refs(
            repository, f"refs/remotes/{_BUNDLE_REMOTE}/", f"refs/remotes/cunwu-{_BUNDLE_REMOTE}/"
        )
        return join_statements(report)

    def _clones(self) -> list[ServerClone]:
        clones = []
        for record_root in self._record_roots.all():
            if record_root.repository is None:
                continue
            record_root.repository.branch()  # refuses a repository that cannot take commits
            if clone := ServerClone.of(record_root):
                clones.append(clone)
            elif record_root.folder == self._record_roots.main_repository.repo_root:
                raise GitRefusedError(
                    _(
                        "This repository has no remote to push to. "
                        "You can save a bundle and take it to the township on a USB stick."
                    )
                )
        return clones

    def _fetch(self, clone: ServerClone) -> list[str]:
        """Fetch and merge from the remote, and return messages about what was new."""
        try:
            clone.fetch()
        except ServerError:
            raise GitRefusedError(
                _(
                    "Cannot connect to the remote, or no permission; nothing was sent. Please check the "
                    "network; you can also save a bundle and take it to the township on a USB stick."
                )
            ) from None
        theirs = clone.theirs()
        count = 0 if theirs is None else self._remote_merge.take(clone.record_root, theirs, is_trusted=True)
        adopted = self.adopt(clone.repository, clone.remote)
        report = [adopted] if adopted and clone.folder == self._record_roots.main_repository.repo_root else []
        if count:
            text = ngettext("Main branch: {count} new commit", "Main branch: {count} new commits", count)
            report.append(text.format(count=count))
        return report

    def _adopt_submissions(self, repository: Repository, source: str, *, is_trusted: bool) -> str:
        """Create branches for the new submissions of ``source``, and return a message with their count."""
        waiting = refs_below(repository.repo_root, WAITING_FOLDER)
        archived = refs_below(repository.repo_root, DONE)
        for ref, commit in refs_below(repository.repo_root, f"refs/remotes/cunwu-{source}/").items():
            name = ref.removeprefix(f"refs/remotes/cunwu-{source}/")
            local_ref = f"{WAITING}{BRANCH}{name.partition('/')[2]}"
            if _DONE_NAME.fullmatch(name) and f"{DONE}{name}" not in archived:
                moves = [(f"{DONE}{name}", commit, "")]
                if local_ref in waiting:
                    moves.append((local_ref, "", waiting.pop(local_ref)))
                repository.move(moves, source)
                archived[f"{DONE}{name}"] = commit
        archived_branches = {
            f"{WAITING}{BRANCH}{ref.removeprefix(DONE).partition('/')[2]}" for ref in archived
        }
        merged = refs_holding(repository.repo_root, repository.tip("HEAD"), f"refs/remotes/{source}/{BRANCH}")
        report: list[str] = []
        count = 0
        for ref, commit in refs_below(repository.repo_root, f"refs/remotes/{source}/{BRANCH}").items():
            name = ref.removeprefix(f"refs/remotes/{source}/")
            local_ref = _HEADS + name
            if (
                local_ref in waiting
                or local_ref in archived_branches
                or ref in merged
                or not _NAME.fullmatch(name)
            ):
                continue
            if _is_submission(repository, commit):
                try:
                    if not is_trusted:
                        # No server hook has scanned a bundle, and an adopted submission will be pushed on.
                        self._remote_merge.require_clean(repository, repository.tip("HEAD"), commit)
                except GitRefusedError as refusal:
                    report.append(str(refusal))
                    continue
                count += repository.move([(local_ref, commit, "")], source)
        self._delete_merged(repository, waiting)
        if count or not is_trusted:
            report.insert(
                0,
                ngettext(
                    "Received {count} submission awaiting review",
                    "Received {count} submissions awaiting review",
                    count,
                ).format(count=count),
            )
        return join_statements(report)

    def _delete_merged(self, repository: Repository, waiting: Mapping[str, str]) -> None:
        """Delete the branches of submissions that are merged into the main branch."""
        for ref in refs_holding(repository.repo_root, repository.tip("HEAD"), WAITING_FOLDER):
            repository.move([(ref, "", waiting.get(ref) or repository.tip(ref))], "landed")

    def _open_bundle(self, path: Path) -> tuple[RecordRoot, Mapping[str, str]]:
        """Return the record root that a bundle belongs to, and its refs; raises GitRefusedError."""
        if not path.is_file():
            raise GitRefusedError(_("Bundle not found: {name}").format(name=path.name))
        if path.stat().st_size > _SIZE_LIMIT:
            raise GitRefusedError(_("This bundle is too large (over 512 MB) and was not taken in"))
        bundle = read_bundle(path)
        if bundle is None:
            raise GitRefusedError(
                _("“{name}” is not a git bundle (.bundle), or it is damaged").format(name=path.name)
            )
        self._home.mkdir(mode=0o700, parents=True, exist_ok=True)
        for record_root in self._record_roots.all():
            repository = record_root.repository
            if repository is not None and holds_bundle(
                repository.repo_root, path.resolve(), bundle, quarantine=self._home
            ):
                return record_root, bundle.heads
        raise GitRefusedError(
            _(
                "This bundle does not join on to what is here: it is not this county's, "
                "an earlier bundle is missing, or it is damaged. Please ask for a new, complete bundle."
            )
        )

    def _delete_refs(self, repository: Repository, *prefixes: str) -> None:
        moves = [(ref, "", commit) for ref, commit in refs_below(repository.repo_root, *prefixes).items()]
        if moves:
            repository.move(moves, _BUNDLE_REMOTE)


def _send(clone: ServerClone, take_in: Callable[[], None]) -> Sequence[str]:
    """Push the main branch and the submissions, and return the server's output; raises GitRefusedError."""
    folder = clone.folder
    main = f"{clone.repository.branch()}:{clone.upstream}"
    result = push_in_turn(
        folder,
        clone.tracking,
        push=lambda: push(folder, clone.remote, [main, *_refspecs(folder, WAITING_FOLDER)]),
        fetch=lambda: fetch(folder, clone.remote, [f"+{clone.upstream}:{clone.tracking}"], is_trusted=True),
        follow=take_in,
    )
    if result.is_behind:
        raise GitRefusedError(
            _("New content keeps arriving at the remote and nothing was sent; wait a moment and push again")
        )
    if result.is_declined:
        log_problem("\n".join(result.output_lines))
        raise GitRefusedError(_why_declined(result.output_lines))
    if not result.is_taken:
        text = _(
            "The remote did not accept it. {said} Please check the network and permissions; "
            "you can also save a bundle and take it to the township on a USB stick."
        )
        raise GitRefusedError(text.format(said=" ".join(result.output_lines[:5])))
    # Delete finished branches on the remote too; their commits are in main or below refs/cunwu.
    known = {ref for ref in clone.known_refs() if ref.startswith(WAITING_FOLDER)}
    deletions = [f":{ref}" for ref in sorted(known - set(refs_below(folder, WAITING_FOLDER)))]
    if rest := [*_refspecs(folder, DONE), *deletions]:
        # This push may fail: a host that accepts only branches already has what matters.
        push(folder, clone.remote, rest)
    return result.output_lines


def _refspecs(folder: Path, prefix: str) -> list[str]:
    return [f"{ref}:{ref}" for ref in refs_below(folder, prefix)]


def _why_declined(output_lines: Sequence[str]) -> str:
    """Return who must do what about a push that reached the server, and that its hook refused."""
    for code, text in _DECLINED.items():
        if any(f"[{code}]" in line for line in output_lines):
            return translate_message(text)
    text = _(
        "The county checked it and did not accept it; the network is not the cause. "
        "Pass this on to the county's administrator: {said}"
    )
    return text.format(said=" ".join(without_status(output_lines)[:5]))


def _is_submission(repository: Repository, commit: str) -> bool:
    """Return whether a commit is a submission: it has one parent, and its message lists tables."""
    for logged in list_notes(repository.repo_root, "-n", "1", commit):
        return len(logged.parents) == 1 and bool(parse_message(logged.text).sheets)
    return False


def _unused_path(folder: Path, file_stem: str) -> Path:
    path = folder / f"{file_stem}.bundle"
    number = 1
    while path.exists():
        number += 1
        path = folder / f"{file_stem}-{number}.bundle"
    return path
