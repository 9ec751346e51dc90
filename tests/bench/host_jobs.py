"""A code host's publishing job: the commands of a workflow, and the packing that the host adds to them.

``zip`` and ``tar`` stand in for the hosts' own archivers, with the formats and levels that those use. Nothing
is sent over a network, and the cache of pip is left out.
"""

from __future__ import annotations

import shlex
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import yaml

CACHED = ("site", "build/state")
_PUBLISH = "ci/publish.sh"
# The level of actions/upload-artifact, which actions/upload-pages-artifact does not let a workflow change.
_GITHUB_LEVEL = 6
# The levels of GitLab's runner. Without FF_USE_FASTZIP, it always uses the default one.
_GITLAB_LEVELS = {"fastest": 0, "fast": 1, "default": 5, "slow": 7, "slowest": 9}


class HostJob(NamedTuple):
    """A job that publishes to ``target``, a path relative to its checkout, with ``variables``.

    ``delivery`` is the script for all that follows the publication, until the next run has its cache.
    """

    variables: Mapping[str, str]
    target: str
    delivery: str


def _github_job(workflow: dict[str, Any]) -> HostJob:
    steps = workflow["jobs"]["publish"]["steps"]
    (publishing,) = (step for step in steps if _PUBLISH in step.get("run", ""))
    lines = [_after_publishing(publishing["run"])]
    for step in steps[steps.index(publishing) + 1 :]:
        action = step.get("uses", "").partition("@")[0]
        inputs = step.get("with", {})
        if action == "actions/upload-pages-artifact":
            archive = '"$RUNNER_TEMP/artifact.tar"'
            lines.append(f"tar --dereference --hard-dereference -C {inputs['path']} -cf {archive} .")
            lines.append(_zip(_GITHUB_LEVEL, "artifact", archive))
        elif action == "actions/upload-artifact":
            path = inputs["path"].replace("${{ runner.temp }}", '"$RUNNER_TEMP"')
            lines.append(_zip(inputs.get("compression-level", _GITHUB_LEVEL), "artifact", path))
        elif step.get("if") == "always()":
            lines.append(step["run"])
    # These are the commands of actions/cache.
    lines.append(f"tar --posix -I 'zstd -T0 --long=30' -cf ../cache.tzst {shlex.join(CACHED)}")
    lines.append("tar -I 'zstd -d --long=30' -xf ../cache.tzst -C ..")
    variables = {name: text for name, text in publishing["env"].items() if "${{" not in text}
    return HostJob(variables | {"GITHUB_EVENT_NAME": "push"}, "../www", "\n".join(lines))


def _gitlab_job(workflow: dict[str, Any]) -> HostJob:
    job = workflow["pages"]
    settings = workflow["variables"] | job["variables"]

    def level(name: str) -> int:
        is_chosen = settings.get("FF_USE_FASTZIP") == "true"
        return _GITLAB_LEVELS[settings.get(name, "default") if is_chosen else "default"]

    lines = [
        _after_publishing("\n".join(job["script"])),
        *job["after_script"],
        _zip(level("CACHE_COMPRESSION_LEVEL"), "cache", shlex.join(CACHED)),
        _zip(level("ARTIFACT_COMPRESSION_LEVEL"), "artifact", "public"),
        # The runner deletes the checkout after the job.
        "rm -rf public",
        "unzip -q ../cache.zip -d ..",
    ]
    variables = job["variables"] | {"CI_PIPELINE_SOURCE": "push", "CUNWU_BRANCH": "main"}
    return HostJob(variables, "build/www", "\n".join(lines))


HOSTS: Mapping[str, Callable[[dict[str, Any]], HostJob]] = {"github": _github_job, "gitlab": _gitlab_job}


def host_job(host: str, templates: Path) -> HostJob:
    """Return the job of ``host``, one of HOSTS, as the workflow in the folder ``templates`` defines it."""
    return HOSTS[host](yaml.safe_load((templates / f"{host}.yml").read_text(encoding="utf-8")))


def _after_publishing(script: str) -> str:
    return script.partition(_PUBLISH)[2].partition("\n")[2]


def _zip(level: int, name: str, paths: str) -> str:
    # Unlike zip, the hosts also compress files whose names end in .zip.
    return f"zip -q -r -{level} -n : ../{name}.zip {paths}"
