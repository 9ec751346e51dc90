"""The main branch, which is the only one that is published: its name, and whether a clone is on it.

A run on another branch is a refusal like any other. If it removes an expired list, it commits that log entry
to the main branch from a temporary work tree.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.core.git.queries import commit_of, reaches
from generator.core.git.remote.remote_sync import MAIN, main_branch, with_prompts
from generator.core.git.run_git import git_lines, git_output, git_text, run_git, try_git
from generator.core.language import _
from generator.publish.deploy.work_clone import WorkClone
from generator.publish.log.log_file import is_main_checkout
from generator.publish.releases.stage_release import manifest_in

_HEADS = "refs/heads/"
_DEFAULT = MAIN.removeprefix(_HEADS)
_GIT_DEFAULT = "master"
_NOTE = "cunwu-branch"


def find_main_branch(clone: WorkClone) -> str:
    """Return the name of the main branch if CUNWU_BRANCH does not give it.

    A name other than "main" is remembered, so that creating a second branch does not stop publications.
    """
    if _tips(clone, _DEFAULT):
        return _DEFAULT
    name = _origin_default(clone) or _local_default(clone)
    if name != _DEFAULT:
        clone.write_note(_NOTE, name)
    return name


def _origin_default(clone: WorkClone) -> str:
    """Return the main branch of the remote, or "". The clone may have fetched nothing but a draft."""
    if not clone.origin:
        return ""
    listing = try_git(clone.root, "ls-remote", "--symref", "origin", "HEAD", MAIN, extra=with_prompts())
    if listing.returncode:
        return clone.note(_NOTE) or _DEFAULT
    refs = listing.stdout.split()
    if MAIN.encode() in refs:
        return _DEFAULT
    return main_branch(listing.stdout).removeprefix(_HEADS) if refs else ""


def _local_default(clone: WorkClone) -> str:
    names = git_lines(clone.root, "for-each-ref", "--format=%(refname:lstrip=2)", _HEADS)
    for name in (clone.note(_NOTE), _GIT_DEFAULT):
        if name in names:
            return name
    # A pages branch has no records, and does not count.
    counties = [
        name for name in names if git_output(clone.root, "rev-parse", f"{_HEADS}{name}:./site_config")
    ]
    return counties[0] if len(counties) == 1 else _DEFAULT


def move_to_newest(clone: WorkClone, branch: str, *, is_pipeline: bool, is_target_empty: bool) -> None:
    """Bring a clone up to date with the remote's main ``branch``; a draft's files are left as they are."""
    if not clone.origin:
        return
    # A pipeline checks out the commit that started it, which a later push or a purge may have replaced.
    if is_pipeline and (_current_branch(clone) is None or is_on_main(clone, branch)):
        clone.reset_to(branch)
        return
    if not is_on_main(clone, branch):
        refspec = f"+{_HEADS}{branch}:refs/remotes/origin/{branch}"
        try_git(clone.root, "fetch", "--quiet", "origin", refspec, extra=with_prompts())
    # An empty target has no log to continue, so the clone's must be the newest.
    if is_target_empty and is_on_main(clone, branch):
        clone.fast_forward(branch)


def is_on_main(clone: WorkClone, branch: str) -> bool:
    """Return whether the clone has ``branch`` checked out, or is detached at the newest commit of it."""
    ref = f"{_HEADS}{branch}"
    current = _current_branch(clone)
    if current == ref:
        return True
    if not is_main_checkout(clone.root, "origin", ref):
        return False
    return current is not None or any(reaches(clone.root, "HEAD", tip) for tip in _tips(clone, branch))


def _current_branch(clone: WorkClone) -> str | None:
    """Return the ref of the branch that is checked out, or None if HEAD is detached."""
    return git_output(clone.root, "symbolic-ref", "--quiet", "HEAD")


def off_main_problem(clone: WorkClone, branch: str) -> str:
    """Return why a clone that is not on ``branch`` is not published, and what to do."""
    if _tips(clone, branch):
        problem = _(
            "only the newest commit of the branch {branch} is published. Run git switch {branch}, "
            "merge your changes and publish again. To preview a draft, run cunwu serve"
        )
    else:
        problem = _(
            "only the main branch is published, and there is no branch {branch}. "
            "Set CUNWU_BRANCH to the name of the main branch"
        )
    return problem.format(branch=branch)


def published_tip(clone: WorkClone, branch: str, served: Path | None) -> str:
    """Return the tip of the history that the site in ``served`` was published from."""
    if is_on_main(clone, branch):
        return "HEAD"
    tips = _tips(clone, branch)
    source = manifest_in(served).facts.get("commit")
    # ``cunwu publish`` serves whatever was built, so the site may come from a draft.
    for tip in (*tips, "HEAD"):
        if source and reaches(clone.root, tip, source):
            return tip
    return tips[0] if tips else "HEAD"


@contextmanager
def checked_out(clone: WorkClone, commit: str) -> Iterator[WorkClone]:
    """Yield a temporary work tree at ``commit``, in which the log is committed without touching a draft."""
    prefix = git_text(clone.root, "rev-parse", "--show-prefix")
    with TemporaryDirectory() as scratch:
        top = Path(scratch, "main")
        without_links = ("-c", "core.symlinks=false")
        run_git(clone.root, *without_links, "worktree", "add", "--detach", str(top), commit)
        try:
            yield clone._replace(root=top / prefix)
        finally:
            try_git(clone.root, "worktree", "remove", "--force", str(top))


def advance_main(clone: WorkClone, branch: str) -> None:
    """Fast-forward the local ``branch`` to a log commit that was made on a detached HEAD."""
    ref = f"{_HEADS}{branch}"
    if _current_branch(clone) is None and commit_of(clone.root, ref) and is_on_main(clone, branch):
        # git refuses if another work tree has the branch. The next publication there copies the served log.
        try_git(clone.root, "fetch", "--quiet", "--no-write-fetch-head", ".", f"HEAD:{ref}")


def _tips(clone: WorkClone, branch: str) -> list[str]:
    """Return the commits of the local and the remote ``branch`` that this clone has, the newer first."""
    refs = (f"{_HEADS}{branch}", f"refs/remotes/origin/{branch}")
    tips = [commit for ref in refs if (commit := commit_of(clone.root, ref))]
    if len(set(tips)) > 1 and reaches(clone.root, tips[1], tips[0]):
        tips.reverse()
    return tips
