"""Runs all of a county's GitHub workflows with act, which chooses the workflows and jobs for an event.

GitHub's own actions and ``gh`` are stand-ins, because they need GitHub.
"""

from __future__ import annotations

import json
import re
import subprocess
import tempfile
from pathlib import Path

from generator.admin.county.template_files import template_text
from tests.support.gitea import PROGRAMS
from tests.support.github.computer import fresh_environment
from tests.support.github.host import JOB_TOKEN, GitHub

# GitHub has disabled the nightly workflow, if the repository has one.
_GH = """#!/bin/sh
case "$*" in
    *.html_url) echo {pages_url} ;;
    *.state) [ -f {checkout}/.github/workflows/"${{2##*/}}" ] && echo disabled_inactivity ;;
    *) echo "gh $*" ;;
esac
"""


def run_with_act(github: GitHub, event: str, program: str, *, api: str, code: int = 0) -> str:
    """Run the jobs that ``event`` starts, which must end with ``code``, and return their output.

    ``program`` is the command that runs cunwu, and ``api`` the address of the stand-in for issues. A push
    brings the last commit of the main branch.
    """
    folder = Path(tempfile.mkdtemp(dir=github.folder))
    checkout = folder / "county"
    github.county.git("clone", "--quiet", github.county.root, checkout)
    before = github.county.git("rev-parse", "main~").strip()
    payload = {"ref": "refs/heads/main", "before": before, "after": github.tip()}
    (folder / "event.json").write_text(
        json.dumps(payload | {"repository": {"default_branch": "main"}}), "utf-8"
    )
    (folder / "gh").write_text(_GH.format(pages_url=github.pages_url, checkout=checkout), "utf-8")
    (folder / "gh").chmod(0o755)
    secrets = github.secrets | {"GITHUB_TOKEN": JOB_TOKEN}
    command = [
        *(str(PROGRAMS / "act"), event, f"--eventpath={folder}/event.json", "--no-skip-checkout"),
        *("--no-cache-server", "--action-offline-mode", "--container-daemon-socket=-"),
        "--platform=ubuntu-latest=-self-hosted",
        f"--env=GITHUB_API_URL={api}",
        "--env=GITHUB_REPOSITORY=ACCOUNT/county",
        *(f"--secret={name}={text}" for name, text in secrets.items()),
        *(f"--local-repository={name}={path}" for name, path in _write_actions(github, folder).items()),
    ]
    variables = fresh_environment()
    variables |= {
        "ACT_DISABLE_VERSION_CHECK": "1",
        "CUNWU": program,
        "CUNWU_PAUSES": "0",
        "DOCKER_HOST": f"unix://{folder}/none",
        "HOME": str(folder),
        "PATH": f"{folder}:{variables['PATH']}",
    }
    done = subprocess.run(command, cwd=checkout, env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == code, done.stdout + done.stderr
    return done.stdout


def _write_actions(github: GitHub, folder: Path) -> dict[str, Path]:
    """Write a stand-in for each action that the shipped workflow uses; return their folders by reference."""
    site = github.site
    scripts = {
        "checkout": f"git clone --quiet {github.county.root} .",
        "setup-python": "true",
        "cache": "true",
        "upload-artifact": f'[ ! -e public ] || cp "$RUNNER_TEMP/artifact.tar" {folder}',
        "deploy-pages": f"rm -rf {site} && mkdir -p {site} && tar -xf {folder}/artifact.tar -C {site}",
    }
    folders = {}
    for reference, name in set(re.findall(r"uses: (actions/(\S+)@\S+)", template_text("github.yml"))):
        action = {
            "outputs": {"page_url": {"value": github.pages_url}},
            "runs": {"using": "composite", "steps": [{"shell": "bash", "run": scripts[name]}]},
        }
        folders[reference] = folder / "actions" / name
        folders[reference].mkdir(parents=True)
        (folders[reference] / "action.yml").write_text(json.dumps(action), "utf-8")
    return folders
