"""Decides whether a county needs the nightly workflow, so that it has exactly one schedule on GitHub."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from generator.admin.county.template_files import GITHUB_WORKFLOW, NIGHTLY_WORKFLOW
from generator.core.config.strict_yaml.yaml_reader import read_foreign

_FOLDER = PurePosixPath(GITHUB_WORKFLOW).parent
_SUFFIXES = (".yml", ".yaml")
_PUBLISH_SCRIPT = b"ci/publish.sh"


@dataclass(frozen=True, slots=True)
class PublishingWorkflow:
    """A workflow, other than our nightly one, that publishes the site on the given ``events``."""

    path: str
    events: frozenset[str]

    @property
    def is_scheduled(self) -> bool:
        """Return whether the workflow has a schedule."""
        return "schedule" in self.events

    @property
    def endangers_changes(self) -> bool:
        """Return whether pushes or pull requests would stop running if GitHub disabled the schedule."""
        return self.is_scheduled and bool(self.events & {"push", "pull_request"})


def publishing_workflows(root: Path, written: Mapping[str, bytes]) -> tuple[PublishingWorkflow, ...]:
    """Return the county's publishing workflows, as they will be once the files in ``written`` are saved.

    A county may have renamed our workflow, or may have scheduled one of its own.
    """
    workflows = []
    for file in sorted((root / _FOLDER).glob("*")):
        path = file.relative_to(root).as_posix()
        if path == NIGHTLY_WORKFLOW or file.suffix not in _SUFFIXES or not file.is_file():
            continue
        content = written.get(path) or file.read_bytes()
        if path == GITHUB_WORKFLOW or _PUBLISH_SCRIPT in content:
            workflows.append(PublishingWorkflow(path, _events_of(content)))
    return tuple(workflows)


def needs_nightly(root: Path, workflows: tuple[PublishingWorkflow, ...]) -> bool:
    """Return whether the county at ``root``, which has these ``workflows``, should have the nightly one."""
    if not workflows:
        # The county has left GitHub, or publishes in a way that we do not know.
        return (root / NIGHTLY_WORKFLOW).is_file()
    return not any(workflow.is_scheduled for workflow in workflows)


def _events_of(content: bytes) -> frozenset[str]:
    """Return the events that start a workflow. GitHub never starts one that it cannot parse."""
    document = read_foreign(content)
    events = document.get("on") if isinstance(document, dict) else None
    # A schedule needs its times, so the short forms "on: push" and "on: [push]" cannot have one.
    if not isinstance(events, dict):
        return frozenset()
    return frozenset(name for name, options in events.items() if options or name != "schedule")
