"""Checks whether a remote still serves the commits that purges replaced, and explains how to remove them.

A purge rewrites the git history to remove personal data. A code host may still serve a replaced commit to
anybody who knows its id. The "list" of a purge is a local file with those ids.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from pathlib import Path

from generator.core.git.remote.probe_commit import Presence, Probe, probe_commit
from generator.core.language import _, join_list
from generator.core.system.console import Console
from generator.privacy.purge.purge_record import list_records
from generator.privacy.purge.replaced_commits import (
    first_changed,
    list_path,
    published_ids,
    write_commit_map,
    write_list,
)
from generator.publish.mirrors.known_mirrors import without_credentials


def host_has_forgotten(root: Path, remote: str, console: Console) -> bool:
    """Return False, and say what to do, if ``remote`` may still serve a commit that any purge replaced."""
    _list_published_ids(root)
    problems = []
    commit_maps = []
    for record in list_records(root):
        path = list_path(root, record)
        if not path.is_file():
            message = _("The remote was not asked about the old commits of {record}: {file} is missing")
            console.say(message.format(record=record.name, file=path))
            continue
        probe = _probe_list(root, remote, path)
        if probe.presence is not Presence.GONE:
            problems.append(_problem(probe, remote, path))
        if probe.presence is Presence.SERVED:
            commit_maps.append(write_commit_map(root, path))
    for problem in problems:
        console.warn(_("Not fully purged: {problem}").format(problem=problem))
    if commit_maps:
        for step in _removal_steps(commit_maps):
            console.warn("  " + step)
    return not problems


def _list_published_ids(root: Path) -> None:
    """Write the missing lists of commit ids from purge records of cunwu 0.6.0 or earlier, which have them."""
    for record, successors in published_ids(root).items():
        if not list_path(root, record).is_file():
            write_list(root, record, successors)


def _probe_list(root: Path, remote: str, path: Path) -> Probe:
    """Return the first answer that does not prove a commit of the file at ``path`` to be gone."""
    for commit in first_changed(path):
        probe = probe_commit(root, remote, commit)
        if probe.presence is not Presence.GONE:
            return probe
    return Probe(Presence.GONE)


def _problem(probe: Probe, remote: str, path: Path) -> str:
    if probe.presence is Presence.SERVED:
        return _(
            "The remote “{remote}” still serves the old commits to any reader who knows their IDs. "
            "The IDs are in {file}; do not publish that file"
        ).format(remote=remote, file=path)
    return _(
        "Could not check whether the remote “{remote}” still serves the old commits ({problem}). "
        "Run this command again, or ask the host's administrator to remove the commits listed in {file}"
    ).format(remote=remote, problem=without_credentials(probe.problem), file=path)


def _removal_steps(commit_maps: Iterable[Path]) -> Iterator[str]:
    yield _(
        "GitHub: send GitHub Support the repository's name and that file, "
        "and ask them to remove the commits, cached views and references from pull requests"
    )
    # GitLab keeps a hidden ref for every commit that had a pipeline, and only its cleanup deletes those refs.
    yield _(
        "GitLab: wait 30 minutes after the push. Under Settings > Repository > Repository maintenance, "
        "upload {files} and choose Start cleanup. GitLab also caches files in its database; "
        "if a merge request still shows the old content, delete it and ask GitLab's administrator or support"
    ).format(files=join_list(map(str, commit_maps)))
    yield _(
        "Gitea or a bare repository: delete the pull requests, branches and tags of those commits. In the "
        "repository's folder on the host, run git reflog expire --expire=now --all and git gc --prune=now"
    )
    yield _("Then run this command again to check")
