"""A first publication computes red flags and compresses assets only where somebody can use them."""

from __future__ import annotations

import os
from pathlib import Path
from unittest.mock import patch

import pytest
import yaml

from generator import PACKAGE_FOLDER
from generator.audit.build_step.county_audit import CountyAudit
from generator.privacy.scan import scan_folder
from generator.publish.releases.stage_release import manifest_in, names_in
from tests.support.build.compiled import with_compiled_templates
from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.publish.hooked_server import HookedServer

pytestmark = pytest.mark.slow

# The variables that decide which work a run does.
DECIDING = ("CUNWU_STAGED", "CUNWU_PAGES", "CUNWU_AUDIT_SITE")


def make(folder: Path) -> None:
    HookedServer(folder).make()


def variables_of(workflow: str) -> dict[str, str]:
    """Return what the publishing job of a shipped workflow sets."""
    text = (PACKAGE_FOLDER / "admin/county/files" / workflow).read_text(encoding="utf-8")
    lines = [line.strip() for line in text.splitlines() if line.strip().startswith(DECIDING)]
    return {"CI": "true", **yaml.safe_load("\n".join(lines))}


@pytest.mark.parametrize(
    ("variables", "has_flags", "has_copies"),
    [
        pytest.param(variables_of("github.yml"), False, False, id="GitHub"),
        pytest.param(variables_of("gitlab.yml"), False, True, id="GitLab", marks=pytest.mark.soak),
        pytest.param(variables_of("gitea.yml"), False, True, id="Gitea", marks=pytest.mark.soak),
        pytest.param({"CI": "true"}, True, True, id="another pipeline", marks=pytest.mark.soak),
        pytest.param({}, True, True, id="by hand", marks=pytest.mark.soak),
    ],
)
def test_a_run_skips_what_its_workflow_discards_and_scans_every_file(
    tmp_path_factory: pytest.TempPathFactory, variables: dict[str, str], has_flags: bool, has_copies: bool
):
    county = HookedServer(as_first_made(tmp_path_factory, make))
    with_compiled_templates(county.root)

    with (
        patch.dict(os.environ, variables),
        patch.object(CountyAudit, "flags", autospec=True, side_effect=CountyAudit.flags) as flags,
        patch.object(scan_folder, "scan_output", side_effect=scan_folder.scan_output) as scan,
    ):
        done = cunwu("deploy", county.www, cwd=county.root)

    assert done.returncode == 0, done.stdout + done.stderr
    site = county.www / "current"
    assert flags.called is has_flags
    assert (county.root / "site-audit/index.html").exists() is has_flags
    assert any((site / "assets").rglob("*.gz")) is has_copies
    scanned = {path for call in scan.call_args_list for path in call.kwargs["only"]}
    manifest = manifest_in(site)
    published = {*manifest.files, *(path for part in manifest.parts for path in names_in(site / part))}
    assert published - scanned == set()
