"""One of the desk's clones, and its pushes to and fetches from the server."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from generator.core.git.commit_messages import CommitMessage
from generator.core.git.ref_stamp import ref_stamp
from generator.core.git.remote.push_outcome import Outcome, read_outcome
from generator.core.git.remote.receipt_refs import PUBLISH
from generator.core.git.remote.remote_sync import (
    PushResult,
    fetch,
    list_heads,
    push,
    refs_below,
    refs_holding,
    remote_of,
    upstream_branch,
)
from generator.core.git.remote.submission_refs import BRANCH, DONE, WAITING, WAITING_FOLDER
from generator.core.git.repository import Repository
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.language.translate import WordedError
from generator.desk.submissions.plain_words import log_problem
from generator.desk.submissions.record_roots import RecordRoot
from generator.desk.submissions.submission_index import ARCHIVES
from generator.desk.sync.hand_back import own_commits

# The push lasts until the server has published, which for a whole county takes minutes.
_PUSH_SECONDS = 3600.0


class ServerError(WordedError):
    """The server could not be reached, or refused a push for a temporary reason."""


@dataclass(frozen=True, slots=True)
class ServerClone:
    """A record root under git, whose main branch is ``upstream`` on the server ``remote``."""

    record_root: RecordRoot
    repository: Repository
    remote: str
    upstream: str

    @classmethod
    def of(cls, record_root: RecordRoot) -> ServerClone | None:
        """Return the clone at ``record_root``; None if that is not a repository with a remote."""
        repository = record_root.repository
        branch = git_output(record_root.folder, "symbolic-ref", "HEAD") if repository else None
        remote = remote_of(record_root.folder, branch) if branch else None
        if repository is None or branch is None or remote is None:
            return None
        return cls(record_root, repository, remote, upstream_branch(record_root.folder, branch))

    @property
    def folder(self) -> Path:
        """Return the top of the working tree."""
        return self.record_root.folder

    @property
    def tracking(self) -> str:
        """Return the ref that follows the server's main branch."""
        return f"refs/remotes/{self.remote}/{self.upstream.removeprefix(WAITING)}"

    def stamp(self) -> object:
        """Return a value that changes whenever the desk writes here."""
        return ref_stamp(self.repository.store, WAITING_FOLDER, *ARCHIVES)

    def theirs(self) -> str | None:
        """Return the server's main branch as it was last seen."""
        return self.repository.find(self.tracking)

    def unsent(self) -> list[CommitMessage]:
        """Return the desk's own commits that the server lacks, oldest first."""
        theirs = self.theirs()
        return own_commits(self.repository, "HEAD", f"^{theirs}") if theirs else []

    def server_heads(self) -> dict[str, str]:
        """Return the server's branches as they are now; raises ServerError."""
        heads = list_heads(self.folder, self.remote)
        if heads is None:
            raise self._unreachable()
        return heads

    def known_refs(self) -> dict[str, str]:
        """Return the server's branches and archived submissions as last seen, by their names there."""
        prefixes = self._prefixes()
        return {
            name + ref.removeprefix(prefix): commit
            for ref, commit in refs_below(self.folder, *prefixes).items()
            for prefix, name in prefixes.items()
            if ref.startswith(prefix) and ref != f"{prefix}HEAD"
        }

    def known_heads(self) -> dict[str, str]:
        """Return the server's branches as they were last seen."""
        return {ref: commit for ref, commit in self.known_refs().items() if ref.startswith(WAITING)}

    def has_news(self) -> bool:
        """Return whether the server has submissions that are not here, or some here have been merged."""
        known = {ref for ref in self.known_refs() if ref.startswith((WAITING + BRANCH, *ARCHIVES))}
        local_refs = refs_below(self.folder, WAITING_FOLDER, *ARCHIVES)
        if not known <= set(local_refs):
            return True
        return bool(local_refs and refs_holding(self.folder, "HEAD", WAITING_FOLDER))

    def fetch(self) -> None:
        """Fetch the server's branches and archived submissions; raises ServerError."""
        refspecs = [f"+{name}*:{prefix}*" for prefix, name in self._prefixes().items()]
        if not fetch(self.folder, self.remote, refspecs, is_trusted=True):
            raise self._unreachable()

    def push_branch(self, commit: str) -> PushResult:
        """Push ``commit`` as the main branch."""
        return self._push([f"{commit}:{self.upstream}"])

    def push_ref(self, ref: str, commit: str) -> bool:
        """Push a submission and return whether the server took it; raises ServerError if it did not judge."""
        if not self._is_taken(self._push([f"+{commit}:{ref}"])):
            return False
        if ref.startswith(DONE):
            # A push updates the remote-tracking refs of branches only, so this one is moved by hand.
            tracking = f"refs/remotes/cunwu-{self.remote}/{ref.removeprefix(DONE)}"
            self.repository.move([(tracking, commit, self.repository.find(tracking) or "")], self.remote)
        return True

    def delete_refs(self, refs: Sequence[str]) -> bool:
        """Delete refs on the server and return whether it allowed that; raises ServerError."""
        return self._is_taken(self._push([f":{ref}" for ref in refs]))

    def ask_to_publish(self, ref: str) -> PushResult | None:
        """Have the lists' repository start a publication by a push to ``ref``; None if it takes none."""
        theirs = self.theirs()
        if theirs is None:
            return None
        # Only a push that changes a ref runs the hook.
        self._push([f":{ref}"])
        result = self._push([f"{theirs}:{ref}"], (f"--push-option={PUBLISH}",))
        self._push([f":{ref}"])
        return result if result.is_taken else None

    def require_moved_on(self, result: PushResult) -> None:
        """Raise ServerError unless a push failed only because another came first."""
        if not result.is_behind and self.server_heads().get(self.upstream) == self.theirs():
            raise self._not_taken()

    def _prefixes(self) -> dict[str, str]:
        return {f"refs/remotes/{self.remote}/": WAITING, f"refs/remotes/cunwu-{self.remote}/": DONE}

    def _push(self, refspecs: Sequence[str], options: Sequence[str] = ()) -> PushResult:
        result = push(self.folder, self.remote, refspecs, seconds=_PUSH_SECONDS, options=options)
        if result.output_lines and not result.is_taken:
            log_problem("\n".join(result.output_lines))
        return result

    def _is_taken(self, result: PushResult) -> bool:
        if is_refusal(result):
            return False
        if not result.is_taken:
            raise self._not_taken()
        return True

    def _unreachable(self) -> ServerError:
        return ServerError(_("{folder} cannot reach its repository on the server").format(folder=self.folder))

    def _not_taken(self) -> ServerError:
        return ServerError(
            _("The server's repository did not take the push from {folder}").format(folder=self.folder)
        )


def is_refusal(result: PushResult) -> bool:
    """Return whether the server has checked the commits and rejected them."""
    return result.is_declined and read_outcome(result.output_lines) is not Outcome.NOT_JUDGED
