"""Merges another machine's main branch into ours, unless both changed the same table.

A record root is a repository with data files ("records"). A bundle is a git bundle from a USB stick, and is
not trusted. A sign-off is a second person's signature on a change.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from generator.core.config.county_language import county_language
from generator.core.config.people import FILE as PEOPLE
from generator.core.config.people import people_in
from generator.core.config.permissions import load_rules
from generator.core.git.commit_messages import list_notes
from generator.core.git.git_log import list_commits
from generator.core.git.remote.remote_sync import merge_base
from generator.core.git.repository import Blob, CommitAuthor, GitRefusedError, Repository
from generator.core.language import _, join_list, pgettext
from generator.core.values.finding import SetupError
from generator.core.values.resource import WORDS
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots
from generator.desk.submissions.reviewers import Reviewers, require_saved
from generator.desk.submissions.submission_message import NUMBER, parse_message
from generator.privacy.allowlist import load_allowances
from generator.privacy.scan.privacy_gate import finding_of
from generator.privacy.scan.scan_git import scan_range
from generator.publish.push.review_signatures import SIGNERS, unsigned_changes
from generator.publish.push.reviewer_changes import permitted_lists
from generator.read.folders.find_files import FLAG_LOG, LINKS

_TRIES = 3


class MergeConflictError(GitRefusedError):
    """Both sides changed the files with the display paths ``paths``."""

    def __init__(self, message: str, paths: Sequence[str]) -> None:
        super().__init__(message)
        self.paths = paths


class RemoteMerge:
    """Merges commits from other machines into a county's main branches."""

    def __init__(self, record_roots: RecordRoots, reviewers: Reviewers) -> None:
        self._record_roots, self._reviewers = record_roots, reviewers

    def take(self, record_root: RecordRoot, theirs: str, *, is_trusted: bool) -> int:
        """Merge ``theirs`` into the main branch of ``record_root``; return the number of new commits.

        Raises GitRefusedError and changes nothing if both sides changed a table, a signature is invalid, or a
        bundle changes more than records or contains personal data.
        """
        return self._take(record_root, theirs, partial(self._judge, record_root, is_trusted=is_trusted))

    def take_judged(self, record_root: RecordRoot, theirs: str, *, yields: bool = False) -> int:
        """Merge, as ``take`` does, commits that the county's own server has judged and published.

        Where both sides changed a file, a merge that ``yields`` takes theirs.
        """
        return self._take(record_root, theirs, None, yields=yields)

    def merged(self, record_root: RecordRoot, ours: str, theirs: str) -> str:
        """Return a commit that holds ``ours`` and ``theirs``; no ref moves. Raises GitRefusedError."""
        base = self._base(record_root, ours, theirs)
        return ours if base == theirs else self._merge(record_root, base, ours, theirs, yields=False)[0]

    def _take(
        self,
        record_root: RecordRoot,
        theirs: str,
        judge: Callable[[str, str, str], None] | None,
        *,
        yields: bool = False,
    ) -> int:
        repository = record_root.repository
        assert repository is not None
        for _try in range(_TRIES):
            branch = repository.branch()
            ours = repository.tip(branch)
            base = self._base(record_root, ours, theirs)
            if base == theirs:
                return 0
            commits = list(list_notes(repository.repo_root, theirs, f"^{ours}"))
            if judge is not None:
                judge(base, ours, theirs)
            commit, names = self._merge(record_root, base, ours, theirs, yields=yields)
            require_saved(
                repository, names, lambda name: self._record_roots.display_path(repository.repo_root / name)
            )
            if repository.move([(branch, commit, ours)], "merge"):
                repository.follow(names, ours)
                return len(commits)
        raise GitRefusedError(
            _("Not merged: another program is writing to this repository; try again in a moment")
        )

    def _base(self, record_root: RecordRoot, ours: str, theirs: str) -> str:
        base = merge_base(record_root.folder, ours, theirs)
        if base is None:
            raise GitRefusedError(
                _("What you brought is not from this county's repository; it was not taken in")
            )
        return base

    def _judge(self, record_root: RecordRoot, base: str, ours: str, theirs: str, *, is_trusted: bool) -> None:
        repository = record_root.repository
        assert repository is not None
        self._require_signed(repository, theirs, ours)
        self._require_signed_off(record_root, theirs, ours, is_trusted=is_trusted)
        if not is_trusted:
            changed = repository.changes(base, theirs)
            self._require_only_records(record_root, changed, ours, theirs)
            self._require_admitted(repository, changed, (base, theirs), ours)

    def _merge(
        self, record_root: RecordRoot, base: str, ours: str, theirs: str, *, yields: bool
    ) -> tuple[str, list[str]]:
        """Return the commit that holds both sides, and the files in which it differs from ``ours``."""
        repository = record_root.repository
        assert repository is not None
        if base == ours:
            return theirs, list(repository.changes(base, theirs))
        files = self._merge_changes(record_root, base, ours, theirs, yields=yields)
        moment = max(entry.moment for entry in list_notes(repository.repo_root, "--no-walk", ours, theirs))
        with county_language(self._record_roots.root):
            text = _("Merge the published records of two computers") + "\n"
            author = CommitAuthor(pgettext("commit subject", "Merged"), moment)
        return repository.commit(ours, files, text, author, parents=(ours, theirs)), list(files)

    def _require_signed(self, repository: Repository, theirs: str, ours: str) -> None:
        """Raise GitRefusedError if a new approval is not signed by the reviewer that it names."""
        is_main_repository = repository.repo_root == self._record_roots.main_repository.repo_root
        for log_entry in list_notes(repository.repo_root, "--merges", theirs, f"^{ours}"):
            message = parse_message(log_entry.text)
            if not message.get(NUMBER):
                continue
            signers = self._reviewers.signers(log_entry.parents[0] if is_main_repository else "HEAD")
            name = message.reviewer[1]
            if not name or repository.signer_of(log_entry.commit, signers) != name:
                raise GitRefusedError(
                    _(
                        "The review signature of “{title}” does not match; "
                        "it may have been changed and was not taken in. Please check with the reviewer."
                    ).format(title=message.subject)
                )

    def _require_signed_off(
        self, record_root: RecordRoot, theirs: str, ours: str, *, is_trusted: bool
    ) -> None:
        """Raise GitRefusedError if the county requires a sign-off and a new commit lacks one.

        Changes to villages come as settings do: from the remote, which knows who pushed them.
        """
        repository = record_root.repository
        if repository is None or repository.repo_root != self._record_roots.main_repository.repo_root:
            return
        repo_root = self._record_roots.root.relative_to(repository.repo_root).as_posix()
        permissions = load_rules(self._record_roots.root, "" if repo_root == "." else f"{repo_root}/")
        if not permissions.needs_sign_off:
            return
        commits = list_commits(repository.repo_root, theirs, since=ours)
        for finding in unsigned_changes(repository, commits, permissions, reorganises=is_trusted):
            raise GitRefusedError(
                _("{file}: {message}; not taken in. {hint}").format(
                    file=finding.place.file, message=finding.message, hint=finding.hint
                )
            )

    def _require_only_records(
        self, record_root: RecordRoot, changed: Mapping[str, Blob | None], ours: str, theirs: str
    ) -> None:
        """Raise GitRefusedError if a bundle changes more than records, or contains personal data."""
        repository = record_root.repository
        assert repository is not None
        content_roots = self._record_roots.content_roots()
        reviewer_files = {self._record_roots.root / name for name in (PEOPLE, SIGNERS)}
        for name, blob in changed.items():
            path = repository.repo_root / name
            is_in_content = any(path.is_relative_to(base) for base in content_roots)
            is_allowed = is_in_content or self._record_roots.is_mapping(path) or path in reviewer_files
            is_special_file = blob is not None and not blob.is_plain
            if is_special_file or not is_allowed:
                raise GitRefusedError(
                    _(
                        "The main branch you brought changes a file outside the disclosures ({path}) "
                        "and was not merged; submissions awaiting review were taken in as usual. "
                        "Ask the administrator to check it with git."
                    ).format(path=self._record_roots.display_path(path))
                )
        self.require_clean(repository, ours, theirs)

    def _require_admitted(
        self, repository: Repository, changed: Mapping[str, Blob | None], span: tuple[str, str], ours: str
    ) -> None:
        """Raise GitRefusedError if a bundle brings, into a county with rules, a reviewer without consent."""
        root = self._record_roots.root
        if {repository.repo_root / name for name in changed}.isdisjoint({root / PEOPLE, root / SIGNERS}):
            return
        prefix = "".join(f"{part}/" for part in root.relative_to(repository.repo_root).parts)
        rules = load_rules(root, prefix)
        if not rules.people.is_listed and not rules.needs_sign_off:
            return
        commits = list_commits(repository.repo_root, span[1], since=ours)
        if not permitted_lists(repository, commits, span, prefix, trusted=ours):
            raise GitRefusedError(
                _(
                    "What was brought changes the list of reviewers without showing who consented, "
                    "and was not merged. Ask the administrator to admit the reviewer on this PC too."
                )
            )

    def require_clean(self, repository: Repository, known: str, new: str) -> None:
        """Raise GitRefusedError, naming only the location, if ``known``..``new`` adds personal data."""
        day = max(log_entry.moment for log_entry in list_notes(repository.repo_root, "-n", "1", new)).date()
        leaks = load_allowances(self._record_roots.root).keep(
            scan_range(repository.repo_root, f"{known}..{new}"),
            day,
            named=lambda name: self._record_roots.display_path(repository.repo_root / name),
        )
        for leak in leaks:
            if leak.is_error:
                finding = finding_of(leak)
                raise GitRefusedError(
                    _(
                        "What you brought contains personal information that must not be disclosed; "
                        "it was not taken in: {file} {message}"
                    ).format(file=finding.place.file, message=finding.message)
                )

    def _merge_changes(
        self, record_root: RecordRoot, base: str, ours: str, theirs: str, *, yields: bool
    ) -> dict[str, bytes | Blob | None]:
        """Return their changes on top of ``ours``; raises MergeConflictError if both changed a table."""
        repository = record_root.repository
        assert repository is not None
        our_changes = repository.changes(base, ours)
        their_changes = repository.changes(base, theirs)
        touched = sorted(
            name for name in their_changes if name in our_changes and our_changes[name] != their_changes[name]
        )
        files: dict[str, bytes | Blob | None] = {
            name: blob for name, blob in their_changes.items() if name not in our_changes
        }
        conflicts: list[str] = []
        contents = repository.read(
            [f"{commit}:{name}" for name in touched for commit in (base, ours, theirs)]
        )
        for name, old, our_text, their_text in zip(
            touched, contents[::3], contents[1::3], contents[2::3], strict=True
        ):
            path = repository.repo_root / name
            is_line_list = name.endswith(
                ("/publications.csv", f"/{FLAG_LOG}", f"/{LINKS}", f"/{WORDS}", PEOPLE, SIGNERS)
            )
            if self._record_roots.is_mapping(path) and not is_line_list:
                continue
            both = None
            if is_line_list and our_text is not None and their_text is not None:
                is_of_people = name.endswith((PEOPLE, SIGNERS))
                our_version = (
                    _without_shared_additions(old or b"", our_text, their_text) if is_of_people else our_text
                )
                both = both_appended(old or b"", our_version, their_text)
            if both is not None and (not name.endswith(PEOPLE) or _lists_people(both)):
                files[name] = both
            elif yields:
                files[name] = their_changes[name]
            else:
                conflicts.append(self._record_roots.display_path(path))
        if conflicts:
            raise MergeConflictError(
                _(
                    "Two computers changed the same table: {paths}. Both are kept; "
                    "nothing was merged and nothing was sent. First withdraw this publication here "
                    "and push again, then compare with the other table and submit again."
                ).format(paths=join_list(conflicts)),
                conflicts,
            )
        return files


def _lists_people(content: bytes) -> bool:
    """Return whether a list of people can be read: two valid ones may be invalid once joined."""
    try:
        people_in(content)
    except SetupError:
        return False
    return True


def both_appended(base: bytes, ours: bytes, theirs: bytes) -> bytes:
    """Merge two versions of a list by line, applying both sides' additions and removals."""
    if ours.startswith(base) and (not base or base.endswith(b"\n")):
        return _with_final_newline(theirs) + ours[len(base) :] if base else _concatenate_lines(ours, theirs)
    old = base.splitlines()
    our_lines = ours.splitlines()
    removed = [line for line in old if line not in our_lines]
    their_lines = [line for line in theirs.splitlines(keepends=True) if line.rstrip(b"\r\n") not in removed]
    present = {line.rstrip(b"\r\n") for line in their_lines}
    end = b"\r\n" if b"\r\n" in theirs else b"\n"
    added = [line + end for line in our_lines if line not in old and line not in present]
    return _with_final_newline(b"".join(their_lines)) + b"".join(added)


def _without_shared_additions(base: bytes, ours: bytes, theirs: bytes) -> bytes:
    """Return ``ours`` less the lines that both sides added: one reviewer may be admitted on two machines."""
    shared = set(theirs.splitlines()) - set(base.splitlines())
    return b"".join(line for line in ours.splitlines(keepends=True) if line.rstrip(b"\r\n") not in shared)


def _concatenate_lines(ours: bytes, theirs: bytes) -> bytes:
    """Concatenate two lists without a common base, keeping shared lines once."""
    present: Sequence[bytes] = theirs.splitlines()
    added = [line for line in ours.splitlines(keepends=True) if line.rstrip(b"\r\n") not in present]
    return _with_final_newline(theirs) + b"".join(added)


def _with_final_newline(content: bytes) -> bytes:
    return content if not content or content.endswith(b"\n") else content + b"\n"
