"""Finds out whether a code host will go on starting the nightly run."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from pathlib import Path
from typing import NamedTuple

from generator.core.git.run_git import git_text
from generator.core.values.publication_log import CHINA
from generator.publish.log.log_file import ENTRY_TRAILER, SKIP_CI

# The trailer of a commit of the publication log that has the date of the push which started the run.
_PUSHED = "Pushed"
_PUSHED_LINE = re.compile(rf"^{_PUSHED}: (\d{{4}}-\d\d-\d\d)$", re.MULTILINE)
# More commits of the log than the nightly runs of 60 days can make.
_MOST_COMMITS = 500
_SECONDS = 30
# The day of the month, the month and the day of the week in a cron pattern.
_EVERY_DAY = ["*", "*", "*"]


class GitHubRun(NamedTuple):
    """A run on GitHub, which disables a schedule after 60 days without activity."""

    is_push: bool

    def last_push(self, root: Path, tip: str, today: date) -> date:
        """Return the date of the last push by a person to ``tip``, or an earlier date if git cannot tell.

        The pipeline's own commits are skipped, because GitHub does not say that they count as activity.
        """
        if self.is_push:
            return today
        options = ("-z", "--first-parent", f"--max-count={_MOST_COMMITS}", "--format=%ct %B")
        history = git_text(root, "log", *options, tip, "--")
        day = today
        for commit in filter(None, history.split("\0")):
            seconds, _space, message = commit.partition(" ")
            committed = datetime.fromtimestamp(int(seconds), CHINA).date()
            # An author's clock may be ahead, but no commit is newer than those that follow it.
            day = min(day, committed)
            is_ours = ENTRY_TRAILER in message or SKIP_CI in message
            if not is_ours and committed <= today:
                break
            if pushed := _PUSHED_LINE.search(message):
                return min(today, date.fromisoformat(pushed[1]))
        return day


@dataclass(frozen=True, slots=True)
class GitLabRun:
    """A run on GitLab, where somebody must create the schedule.

    ``project`` is the project's URL in the API. A job's own token may not list schedules, so ``token`` is the
    one that posts comments.
    """

    project: str
    token: str = field(repr=False)

    def has_schedule(self, branch: str) -> bool | None:
        """Return whether ``branch`` has an active daily schedule, or None if that is unknown.

        An inactive schedule can be run by hand, so a scheduled run does not prove that one is active.
        """
        refs = self._scheduled_refs()
        if refs is None:
            return None
        return branch in refs or f"refs/heads/{branch}" in refs

    def _scheduled_refs(self) -> set[str] | None:
        # Imported late, because a server's publications need no HTTP client.
        from generator.publish.http_client import http_request

        if not self.token:
            return None
        address = f"{self.project}/pipeline_schedules?scope=active&per_page=100"
        headers = {"PRIVATE-TOKEN": self.token}
        try:
            response = http_request(address, headers=headers, seconds=_SECONDS, follows=False)
            active = [schedule for schedule in json.loads(response.content) if schedule["active"]]
            return {schedule["ref"] for schedule in active if schedule["cron"].split()[2:] == _EVERY_DAY}
        except (OSError, ValueError, KeyError, TypeError):
            return None


HostRun = GitHubRun | GitLabRun


def host_run(variables: Mapping[str, str]) -> HostRun | None:
    """Return the run that the environment ``variables`` describe; None unless it is on GitHub or GitLab.

    Only the hosts' own variables are read, and two of ours that edited workflows have too.
    """
    # Gitea sets GitHub's variables too, but its workflow does not stage the site.
    if "CUNWU_STAGED" not in variables:
        return None
    if "CI_PIPELINE_SOURCE" in variables:
        return GitLabRun(
            project=f"{variables.get('CI_API_V4_URL', '')}/projects/{variables.get('CI_PROJECT_ID', '')}",
            token=variables.get("CUNWU_COMMENT", ""),
        )
    if "GITHUB_EVENT_NAME" in variables:
        # Running the jobs of an old push again is not a new push.
        is_first_attempt = variables.get("GITHUB_RUN_ATTEMPT", "1") == "1"
        return GitHubRun(is_push=variables["GITHUB_EVENT_NAME"] == "push" and is_first_attempt)
    return None


def push_trailers(run: HostRun | None, today: date) -> dict[str, str]:
    """Return the trailer that dates a push to GitHub, whose commits may have been made long before."""
    if isinstance(run, GitHubRun) and run.is_push:
        return {_PUSHED: today.isoformat()}
    return {}
