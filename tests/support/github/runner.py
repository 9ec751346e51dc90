"""Runs the publishing job of a county's workflow, with stand-ins for GitHub's own actions.

Python and cunwu are installed already, and the cache is always empty; other tests cover both.
"""

from __future__ import annotations

import base64
import re
import shutil
import subprocess
import tarfile
import tempfile
from pathlib import Path
from typing import Any

import yaml

from tests.support.github.computer import fresh_environment
from tests.support.github.host import JOB_TOKEN, GitHub

_EXPRESSION = re.compile(r"\$\{\{ *(.*?) *\}\}")
_USUAL_ARTIFACT = "github-pages"


class WorkflowRun:
    """One run, whose attempts share their artifacts."""

    def __init__(self, github: GitHub, event: str) -> None:
        self._github = github
        self._event = event
        self._commit = github.tip()
        self._workflow = yaml.safe_load(github.county.git("show", "main:.github/workflows/cunwu.yml"))
        self._folder = Path(tempfile.mkdtemp(dir=github.folder))
        self._attempt = 0
        self._artifacts: list[tuple[str, Path]] = []
        self.output = ""

    @property
    def summary(self) -> str:
        return (self._machine / "summary").read_text("utf-8")

    @property
    def _machine(self) -> Path:
        return self._folder / str(self._attempt)

    def attempt(self) -> bool:
        """Run the job on a new machine, and return whether it is green."""
        self._attempt += 1
        (self._machine / "county").mkdir(parents=True)
        (self._machine / "variables").touch()
        answer = f"echo {self._github.pages_url}" if self._github.has_pages else "exit 1"
        (self._machine / "gh").write_text(f'#!/bin/sh\n[ "$1" = api ] && {answer}\n', "utf-8")
        (self._machine / "gh").chmod(0o755)
        steps = self._workflow["jobs"]["publish"]["steps"]
        is_green = True
        for step in steps:
            condition = step.get("if")
            if condition == "always()" or (is_green and self._holds(condition)):
                is_green &= self._run_step(step)
        return is_green

    def _run_step(self, step: dict[str, Any]) -> bool:
        if "run" in step:
            return "ci/install.sh" in step["run"] or self._shell(step["run"], step.get("env", {}))
        actions = {
            "actions/checkout": self._check_out,
            "actions/setup-python": lambda _inputs: True,
            "actions/cache": lambda _inputs: True,
            "actions/upload-artifact": self._upload,
            "actions/deploy-pages": self._deploy,
        }
        return actions[step["uses"].partition("@")[0]](self._filled(step.get("with", {})))

    def _check_out(self, inputs: dict[str, str]) -> bool:
        url = self._github.url
        token = base64.b64encode(f"x-access-token:{JOB_TOKEN}".encode()).decode()
        script = f"git clone --quiet --branch {inputs['ref']} {url}ACCOUNT/county.git ."
        if inputs.get("persist-credentials") != "False":
            script += f"\ngit config http.{url}.extraheader 'AUTHORIZATION: basic {token}'"
        return self._shell(script, {})

    def _upload(self, inputs: dict[str, str]) -> bool:
        self._artifacts.append((inputs["name"], Path(inputs["path"])))
        return True

    def _deploy(self, inputs: dict[str, str]) -> bool:
        wanted = inputs.get("artifact_name", _USUAL_ARTIFACT)
        archives = [archive for name, archive in self._artifacts if name == wanted]
        self.output += f"Artifacts named {wanted}: {len(archives)}\n"
        if len(archives) != 1 or self._github.is_pages_down:
            return False
        with tarfile.open(archives[0]) as archive:
            # GitHub Pages refuses an archive that has links.
            if not all(member.isfile() or member.isdir() for member in archive):
                return False
        shutil.rmtree(self._github.site, ignore_errors=True)
        self._github.site.mkdir(parents=True)
        subprocess.run(["tar", "-xf", archives[0], "-C", self._github.site], check=True)
        return True

    def _shell(self, script: str, step_variables: dict[str, str]) -> bool:
        variables = fresh_environment() | self._job_variables() | self._filled(step_variables)
        variables |= {
            "CI": "true",
            "PATH": f"{self._machine}:{variables['PATH']}",
            "RUNNER_TEMP": str(self._machine),
            "GITHUB_ENV": str(self._machine / "variables"),
            "GITHUB_STEP_SUMMARY": str(self._machine / "summary"),
            "GITHUB_EVENT_NAME": self._event,
            "GITHUB_REPOSITORY": "ACCOUNT/county",
            "GITHUB_SHA": self._commit,
            "CUNWU_PAUSES": "0",
        }
        command = ["bash", "-eo", "pipefail", "-c", script]
        done = subprocess.run(
            command, cwd=self._machine / "county", env=variables, capture_output=True, text=True, check=False
        )
        self.output += done.stdout + done.stderr
        return done.returncode == 0

    def _job_variables(self) -> dict[str, str]:
        written = self._workflow["env"] | self._workflow["jobs"]["publish"].get("env", {})
        added = (self._machine / "variables").read_text("utf-8").splitlines()
        return self._filled(written) | dict(line.split("=", 1) for line in added)

    def _holds(self, condition: str | None) -> bool:
        """Return whether a step runs; the conditions other than always() compare one value with a text."""
        if condition is None:
            return True
        name, operator, text = condition.split()
        return (self._value(name) == text.strip("'")) == (operator == "==")

    def _filled(self, texts: dict[str, Any]) -> dict[str, str]:
        return {
            name: _EXPRESSION.sub(lambda match: self._value(match[1]), str(text))
            for name, text in texts.items()
        }

    def _value(self, expression: str) -> str:
        context, _dot, name = expression.partition(".")
        if context == "vars":
            return ""
        if context == "secrets":
            return self._github.secrets.get(name, "")
        return {
            "github.token": JOB_TOKEN,
            "runner.temp": str(self._machine),
            "github.run_id": self._folder.name,
            "github.run_attempt": str(self._attempt),
            "steps.deploy.outputs.page_url": self._github.pages_url,
        }[expression]
