"""A failed night on GitHub opens one issue, which stays open until a night succeeds."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator

import pytest
import yaml

from generator.admin.county.template_files import template_text
from generator.core.language.languages import SOURCE
from tests.support.github.host import JOB_TOKEN
from tests.support.github.issues import BOT, Issues, running_issues

RUN = "https://github.invalid/ACCOUNT/county/actions/runs/7"


@pytest.fixture
def issues() -> Iterator[Issues]:
    with running_issues() as issues:
        yield issues


def report(issues: Issues, result: str, language: str = SOURCE) -> None:
    """Run the job that follows a publishing job with this ``result``."""
    (step,) = yaml.safe_load(template_text("github-nightly.yml", language))["jobs"]["report"]["steps"]
    variables = step["env"] | {"RESULT": result, "TOKEN": JOB_TOKEN, "OWNER": "ACCOUNT", "RUN": RUN}
    variables |= {"GITHUB_API_URL": issues.url, "GITHUB_REPOSITORY": "ACCOUNT/county"}
    subprocess.run([sys.executable, "-c", step["run"]], env=variables, check=True)


@pytest.mark.slow
def test_failed_nights_share_one_issue_until_a_night_succeeds(issues: Issues):
    states = []
    for result in ("success", "failure", "cancelled", "success", "failure"):
        report(issues, result)
        states.append([issue["state"] for issue in issues.all])

    assert states == [[], ["open"], ["open"], ["closed"], ["closed", "open"]]


@pytest.mark.slow
def test_other_issues_neither_replace_the_report_nor_are_closed(issues: Issues):
    issues.add("clerk", "Copy", "<!-- cunwu-nightly -->")
    issues.add(BOT, "Another workflow's", None)

    report(issues, "failure")
    report(issues, "success")

    assert [issue["state"] for issue in issues.all] == ["open", "open", "closed"]
