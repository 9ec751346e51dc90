"""Keeps the clone of the private repository, beside the publishing clone, up to date."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import nullcontext
from pathlib import Path

from generator.core.config.config_reader import load_section
from generator.core.git.remote.passwords import own_token_options
from generator.core.git.remote.remote_sync import with_prompts
from generator.core.git.run_git import git_failure, git_output, git_text, try_git
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import PURGES
from generator.publish.deploy.fetched_folders import MARK, claimed_folder
from generator.read.folders.stored_files import COMMITMENT_SUFFIX

# Check out pushed content as plain files, so that it can neither create a symlink nor run a hook.
_PLAIN = ("-c", "core.symlinks=false", "-c", "core.hooksPath=/dev/null")
_SHA1_DIGITS = 40


def named_lists_folder(root: Path) -> Path | None:
    """Return the folder that county.yaml names for the lists, even if other settings are wrong."""
    try:
        name = load_section(root / "site_config/county.yaml", root).text("private_content", "")
    except SetupError:
        return None  # the build reports it
    return root / name if name else None


def fetch_lists(
    root: Path, lists: Path, *, address: str, branch: str, is_server: bool, is_pipeline: bool = False
) -> Iterator[str]:
    """Bring the folder ``lists`` up to the repository at ``address``, yielding notices; raises SetupError."""
    top = lists.parent.resolve()
    top.mkdir(parents=True, exist_ok=True)
    if _is_for_lists(top, root, lists.name, is_server=is_server):
        top.chmod(0o700)
        # A clone that was made by hand follows its own remote too, as does a pipeline's shallow checkout.
        follows_own = is_server or (not address and (top / ".git/shallow").is_file())
        own_address = None
        if follows_own and (top / ".git").is_dir():
            own_address = git_output(top, "remote", "get-url", "origin")
        if own_address and own_address != address:
            try:
                _follow(top, "origin", branch)
            except SetupError:
                yield _(
                    "{folder} cannot be updated from its remote (origin); "
                    "remove that remote if it is no longer used"
                ).format(folder=top)
        if address:
            is_local = os.path.isdir(root / address)  # noqa: PTH112 (no error for a long token)
            with claimed_folder(root, top) if is_pipeline else nullcontext(True) as is_claimed:
                if not is_claimed:
                    yield _(
                        "{folder} was on this runner before the job, so its lists will not be deleted "
                        "afterwards. If an earlier pipeline left it there, delete it by hand"
                    ).format(folder=top)
                _follow(top, str(root / address) if is_local else address, branch)
        elif not lists.is_dir() and git_output(root, "ls-files", f"*{COMMITMENT_SUFFIX}"):
            yield _("The private repository is not available (you can specify it with CUNWU_PRIVATE)")
    elif not lists.is_dir():
        notice = _(
            "No lists are shown this time: they cannot be fetched into {folder}. "
            "Write private_content as ../name-private/content"
        )
        yield notice.format(folder=lists)
    # Keep the folder empty until a server has received lists, because git clones only into an empty folder.
    if not is_server or any(top.iterdir()):
        lists.mkdir(exist_ok=True)


def _is_for_lists(top: Path, root: Path, name: str, *, is_server: bool) -> bool:
    """Return whether ``top`` may become the clone. Pushed settings name it, so it must have nothing else."""
    if root.is_relative_to(top):
        return False
    if (top / ".git").is_dir():
        return True
    if any(path.name not in (name, "README.md", MARK) for path in top.iterdir()):
        return False
    return not is_server or (top.parent == root.parent and not top.name.startswith("."))


def _follow(top: Path, source: str, branch: str) -> None:
    """Move the clone to the main branch of ``source``, if anybody has pushed there; raises SetupError."""
    options = (*_PLAIN, *own_token_options(top, source))

    def git(*arguments: str) -> str:
        return git_text(top, *options, *arguments, extra=with_prompts())

    # Each line is a commit id and a ref name, so heads[0] is the first id and heads[1] is its ref.
    heads = git("ls-remote", "--", source, "HEAD", f"refs/heads/{branch}").split()
    if not heads:
        return
    if not (top / ".git").is_dir():
        kind = "sha1" if len(heads[0]) == _SHA1_DIGITS else "sha256"
        git("init", "--quiet", f"--initial-branch={branch}", f"--object-format={kind}")
    new = f"refs/remotes/origin/{branch}"
    fetch = ("fetch", "--quiet", "--no-tags")
    if (top / ".git/shallow").is_file():
        # The published version of a list is an older commit while its correction waits for review.
        git(*fetch, "--unshallow", "--", source, heads[1])
    # Nothing to do if HEAD and the tracking branch are both at the remote commit already.
    if git_output(top, "rev-parse", "HEAD", new) == f"{heads[0]}\n{heads[0]}":
        return
    git(*fetch, "--", source, f"+{heads[1]}:{new}")
    if git_output(top, "rev-parse", "--verify", "--quiet", "HEAD"):
        merge = try_git(top, *_PLAIN, "merge", "--quiet", "--ff-only", new)
        if not merge.returncode:
            return
        # Only a purge may have replaced the history.
        added_files = ("--name-only", "--diff-filter=A")
        if not git("diff", *added_files, "HEAD", new, "--", PURGES):
            raise git_failure(merge.returncode, merge.stderr)
    git("reset", "--quiet", "--hard", new)
