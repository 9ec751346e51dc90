"""The publishing step of the GitHub and GitLab workflows, with a bucket set as the guide says."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from generator.admin.county.template_files import template_text
from generator.core.values.publication_log import NAME as LOG
from tests.support.git.repositories import Repo
from tests.support.publish.buckets import Store, release_files
from tests.support.publish.fronts import start_website
from tests.support.publish.hooked_server import COUNTY, LISTED, HookedServer

pytestmark = pytest.mark.slow

SECRETS = {"AWS_ACCESS_KEY_ID": "made-up-id", "AWS_SECRET_ACCESS_KEY": "made-up-secret"}


class Pipeline(HookedServer):
    """A county on a code host, whose runner starts from a new clone."""

    def __init__(self, folder: Path, host: str, bucket: Store, site_url: str) -> None:
        super().__init__(folder)
        self.host = host
        self.settings = {"CUNWU_BUCKET": f"s3://{bucket.name}", "CUNWU_ENDPOINT": bucket.service}
        self.www = self.work / "build/www"
        self.make_small()
        self.append(COUNTY, f"site_url: {site_url}\n")
        Repo(self.store, bare=True)
        self.git("remote", "add", "origin", str(self.store))

    def push_and_run(self) -> subprocess.CompletedProcess[str]:
        self.commit()
        self.git("push", "--quiet", "origin", "main")
        self.git("clone", "--quiet", "--no-local", str(self.store), str(self.work))
        self.send_lists()
        script, variables = self._publishing_step()
        done = subprocess.run(
            ["bash", "-eo", "pipefail", "-c", script],
            cwd=self.work,
            env=variables | self._runner_variables(),
            capture_output=True,
            text=True,
            check=False,
        )
        self.git("pull", "--quiet", "origin", "main")
        assert not [secret for secret in SECRETS.values() if secret in done.stdout + done.stderr]
        return done

    def _publishing_step(self) -> tuple[str, dict[str, str]]:
        workflow = yaml.safe_load(template_text(f"{self.host}.yml"))
        if self.host == "gitlab":
            job = workflow[workflow["存储桶"]["extends"]] | workflow["存储桶"]
            return "\n".join(job["script"]), job["variables"] | self.settings | SECRETS
        job = workflow["jobs"]["publish"]
        (step,) = [step for step in job["steps"] if "ci/publish.sh" in step.get("run", "")]
        contexts = {"vars": self.settings | {"CUNWU_TARGET": str(self.www)}, "secrets": SECRETS}
        return step["run"], {
            name: re.sub(r"\$\{\{ (\w+)\.(\w+).*", lambda match: contexts[match[1]].get(match[2], ""), text)
            for name, text in (job["env"] | step["env"]).items()
        }

    def _runner_variables(self) -> dict[str, str]:
        return {
            "AWS_EC2_METADATA_DISABLED": "true",
            "CI": "true",
            "CI_DEFAULT_BRANCH": "main",
            "CI_PROJECT_DIR": str(self.work),
            "CUNWU": str(Path(sys.executable).with_name("cunwu")),
            "CUNWU_PAUSES": "0",
            "GITHUB_EVENT_NAME": "push",
            "HOME": str(self.folder),
            "PATH": os.environ["PATH"],
            "REPOSITORY": "county",
            "RUNNER_TEMP": str(self.work / "build"),
        }


@pytest.fixture
def site_url(store: Store) -> Iterator[str]:
    """Make ``store`` a public website, and yield its address."""
    store.make_public()
    website = start_website(store.service)
    yield f"{website.address}/{store.name}/"
    website.end()


@pytest.mark.parametrize("host", ["github", "gitlab"])
def test_the_bucket_equals_the_release_that_was_logged(
    tmp_path: Path, store: Store, site_url: str, host: str
):
    county = Pipeline(tmp_path, host, store, site_url)

    done = county.push_and_run()

    assert done.returncode == 0, done.stdout + done.stderr
    site = store.site()
    assert site == release_files(county.www)
    assert site[LOG] == (county.root / LOG).read_bytes()
    assert LISTED[0] in store.text("qingshi/subsidy/2026Q2--elderly/index.html")
