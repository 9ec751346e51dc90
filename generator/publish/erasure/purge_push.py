"""Pushes a purged history to the county's remote, and reports where the value may remain.

A purge rewrites the git history to remove a leaked value, and commits a signed JSON ``record`` of itself.
Lists of persons are in a second, private repository.
"""

from __future__ import annotations

import hashlib
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from generator.core.config.settings import load_settings
from generator.core.git.queries import reaches
from generator.core.git.remote.remote_sync import fetch, remote_of, upstream_branch
from generator.core.git.run_git import git_output, git_text, try_git
from generator.core.git.ssh_signatures import find_signer
from generator.core.language import _
from generator.core.system.console import Console
from generator.core.values.finding import SetupError
from generator.core.values.item import TABLE_FORMATS
from generator.core.values.publication_log import NAME as LOG
from generator.privacy.purge.erased_history import site_refs
from generator.privacy.purge.purge_history import PurgeRefusedError
from generator.privacy.purge.purge_record import ALLOWED
from generator.privacy.purge.value_patterns import ValuePatterns
from generator.publish.erasure.purge_host import host_has_forgotten
from generator.publish.erasure.purge_lists import county_beside, holds_lists
from generator.publish.erasure.purge_proof import cells_with_value
from generator.publish.erasure.sweep import LEFT_OVER, forget_output, sweep_other_folders
from generator.read.folders.stored_files import format_of

# A code host keeps these for merge requests and pipelines, and lets nobody push them.
_HOST_REF_PREFIXES = (
    "refs/pull/",
    "refs/merge-requests/",
    "refs/pipelines/",
    "refs/environments/",
    "refs/keep-around/",
)
# Each of these refs holds one receipt image and has no history. Receipts are erased separately.
_RECEIPTS = "refs/receipts/"


@dataclass(frozen=True, slots=True)
class PurgedRemote:
    """The state of a remote before the purge."""

    name: str
    main: str  # the ref of the main branch
    refs: Mapping[str, str]  # the commit id of each ref
    sites: tuple[str, ...] = ()  # the refs that hold built sites
    of_host: Mapping[str, str] = field(default_factory=dict)  # the refs that only the code host can change

    @property
    def tracking(self) -> str:
        """Return the local remote-tracking ref of the main branch."""
        return _local_ref(self.name, self.main)


def open_remote(root: Path, key: Path | None) -> PurgedRemote:
    """Fetch all refs of the remote; raises PurgeRefusedError if it would not accept the purge."""
    branch = git_text(root, "symbolic-ref", "HEAD")
    name = remote_of(root, branch)
    if name is None:
        raise PurgeRefusedError(_("This repository has no remote, so --push cannot be used"))
    main = upstream_branch(root, branch)
    refs = _remote_refs(root, name)
    of_host = {ref: refs.pop(ref) for ref in list(refs) if ref.startswith(_HOST_REF_PREFIXES)}
    refspecs = [f"+{ref}:{_local_ref(name, ref)}" for ref in refs]
    if main not in refs or not fetch(root, name, refspecs, is_trusted=False):
        raise PurgeRefusedError(
            _("Cannot connect to the remote “{remote}”, or access was denied").format(remote=name)
        )
    # A push may have arrived between the listing and the fetch.
    refs = {ref: git_text(root, "rev-parse", _local_ref(name, ref)) for ref in refs}
    # The private repository's server requires no signature.
    if not holds_lists(root):
        _require_known_key(root, key, refs[main])
    sites = site_refs(root)
    return PurgedRemote(
        name, main, refs, tuple(ref for ref in refs if _local_ref(name, ref) in sites), of_host
    )


def _require_known_key(root: Path, key: Path | None, commit: str) -> None:
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        allowed = Path(folder) / "allowed_signers"
        allowed.write_bytes(try_git(root, "cat-file", "blob", f"{commit}:{ALLOWED}").stdout)
        try:
            find_signer(root, key, allowed)
        except SetupError as problem:
            raise PurgeRefusedError(
                _("The remote would refuse this purge record: {problem}").format(problem=problem)
            ) from None


def push_purge(root: Path, remote: PurgedRemote, record: str, console: Console) -> bool:
    """Push the rewritten refs; return whether the remote is clean and the site was published again."""
    if not reaches(root, "HEAD", remote.tracking):
        console.warn(
            _(
                "Not pushed: the commits here conflict with the remote's. "
                "Clone again and purge in the new clone"
            )
        )
        return False
    others = {
        ref: git_text(root, "rev-parse", _local_ref(remote.name, ref))
        for ref in remote.refs
        if ref != remote.main and ref not in remote.sites
    }
    lease = f"--force-with-lease={remote.main}:{remote.refs[remote.main]}"
    has_arrived, output = _push(root, lease, remote.name, f"HEAD:{remote.main}")
    console.relay(output)
    if not has_arrived:
        console.warn(
            _(
                "The push failed; the server and the site still hold it. "
                "Fix what the messages above say, and run the same command again"
            )
        )
        return False
    # Push the other refs after the main branch, because the server checks them from their merge base with it.
    answers = {
        ref: _push(root, "--force", remote.name, f"{name}:{ref}")
        for ref, name in others.items()
        if name != remote.refs[ref]
    }
    now = _remote_refs(root, remote.name)
    for ref, (is_taken, answer) in answers.items():
        if is_taken or ref in now or not now:
            console.relay(answer)
        else:
            message = _(
                "The remote deleted {ref} from before the purge and did not take the rewritten one. "
                "If it is a table awaiting review, the county's desk restores or returns it by itself; "
                "otherwise, whoever pushed it should redo it"
            )
            console.say(message.format(ref=ref))
    # The refs that the remote still has at their old commit, unless the purge left that commit unchanged.
    stale = [ref for ref, old in remote.refs.items() if now.get(ref) == old != others.get(ref)]
    for ref in stale:
        message = _(
            "The remote's {ref} still dates from before the purge: "
            "replace a site's branch with cunwu publish --branch, and delete any other"
        )
        console.warn(message.format(ref=ref))
    # Commits that this clone still has were searched by the purge. The others may contain the value.
    unchecked = [
        ref for ref, old in remote.of_host.items() if try_git(root, "cat-file", "-e", old).returncode
    ]
    if unchecked:
        message = _(
            "Refs that only the code hosting platform can change may still contain it ({count}, "
            "including {ref}); ask the platform to delete them"
        )
        console.warn(message.format(ref=unchecked[0], count=len(unchecked)))
    is_online = is_published(root, remote, record, console)
    is_forgotten = host_has_forgotten(root, remote.name, console)
    # A hook that runs after the push cannot fail it, so its output is the only sign.
    return is_online and is_forgotten and not (stale or unchecked) and LEFT_OVER not in output


def has_no_old_site(root: Path, console: Console) -> bool:
    """Return False, with a warning, if a folder that this clone published to predates a purge."""
    problems = list(sweep_other_folders(county_beside(root) or root, None, [], console))
    for problem in problems:
        console.warn(_("Not fully purged: {problem}").format(problem=problem))
    return not problems


def finish_here(root: Path, patterns: ValuePatterns, console: Console) -> bool:
    """Delete this clone's pages and caches; return False, with a warning, if a private list has the value."""
    try:
        private = load_settings(root).private_content
    except SetupError:
        if (county := county_beside(root)) is not None:
            forget_output(county)
        return True  # not a county's repository, for example the private one
    forget_output(root)
    paths = sorted(private.rglob("*")) if private is not None and patterns.values else []
    tables = [path for path in paths if format_of(path.name) in TABLE_FORMATS and path.is_file()]
    lists = [
        path
        for path in tables
        if patterns.occur_in(path.read_bytes()) or any(cells_with_value(path, "-", patterns))
    ]
    for path in lists:
        message = _(
            "The list {path} has it too, and shows it while on display. "
            "If it should not, purge again in the private repository"
        )
        console.warn(message.format(path=patterns.removed_from_text(str(path))))
    return not lists


def is_published(root: Path, remote: PurgedRemote, record: str, console: Console) -> bool:
    """Pull the log that the server committed; return whether it records the purge, or there is no log."""
    fetch(root, remote.name, [f"+{remote.main}:{remote.tracking}"], is_trusted=False)
    without_hooks = ("-c", "core.hooksPath=/dev/null")
    try_git(root, *without_hooks, "merge", "--quiet", "--ff-only", remote.tracking)
    county = county_beside(root) if holds_lists(root) else root
    if county is None:
        console.say(
            _(
                "Pushed, but the county's repository is not next to this one, "
                "so it was not possible to check whether the site has been updated"
            )
        )
        return True
    if not (county / LOG).is_file():
        console.say(_("Pushed"))
        return True
    log = (root / LOG).read_bytes() if county == root else _remote_log(county)
    if hashlib.sha256((root / record).read_bytes()).hexdigest().encode() in log:
        console.say(_("Pushed; the site was published again, and the publication log records this purge"))
        return True
    console.warn(
        _(
            "Pushed, but no new publication was seen: until there is one, the site still shows it. "
            "See the messages above, or the host's pipeline"
        )
    )
    return False


def _remote_log(county: Path) -> bytes:
    """Return the log of the county's remote; its clone's own branch is left where it is."""
    branch = git_output(county, "symbolic-ref", "HEAD") or ""
    name = remote_of(county, branch)
    if name is None:
        return b""
    main = upstream_branch(county, branch)
    fetch(county, name, [f"+{main}:{_local_ref(name, main)}"], is_trusted=False)
    return try_git(county, "cat-file", "blob", f"{_local_ref(name, main)}:{LOG}").stdout


def _push(root: Path, force: str, remote: str, refspec: str) -> tuple[bool, str]:
    """Return whether the remote accepts a push, and its output."""
    process = try_git(root, "push", "--quiet", force, "--", remote, refspec)
    return not process.returncode, process.stderr.decode("utf-8", "replace")


def _remote_refs(root: Path, remote: str) -> dict[str, str]:
    """Return the remote's refs of every kind with their ids; none if it is unreachable."""
    listed = git_output(root, "ls-remote", "--refs", "--", remote) or ""
    pairs = (line.split("\t") for line in listed.splitlines())
    return {ref: name for name, ref in pairs if not ref.startswith(_RECEIPTS)}


def _local_ref(remote: str, ref: str) -> str:
    """Return the name under which a clone, or the desk, keeps a remote's ref."""
    kind, _slash, name = ref.removeprefix("refs/").partition("/")
    other = f"refs/remotes/{kind}-{remote}/{name}".removesuffix("/")
    return {"heads": f"refs/remotes/{remote}/{name}", "tags": ref}.get(kind, other)
