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
from tests.support.publish.hooked_server import HookedServer

pytestmark = pytest.mark.slow

# The variables that decide which work a run does.
DECIDING = ("CUNWU_STAGED", "CUNWU_PAGES", "CUNWU_AUDIT_SITE")


def variables_of(workflow: str) -> dict[str, str]:
    """Return what the publishing job of a shipped workflow sets."""
    text = (PACKAGE_FOLDER / "admin/county/files" / workflow).read_text(encoding="utf-8")
    lines = [line.strip() for line in text.splitlines() if line.strip().startswith(DECIDING)]
    return {"CI": "true", **yaml.safe_load("\n".join(lines))}


def test_a_run_on_github_skips_what_its_workflow_discards_and_scans_every_file(tmp_path: Path):
    county = HookedServer(tmp_path)
    county.make()
    with_compiled_templates(county.root)

    with (
        patch.dict(os.environ, variables_of("github.yml")),
        patch.object(CountyAudit, "flags", autospec=True, side_effect=CountyAudit.flags) as flags,
        patch.object(scan_folder, "scan_output", side_effect=scan_folder.scan_output) as scan,
    ):
        done = cunwu("deploy", county.www, cwd=county.root)

    assert done.returncode == 0, done.stdout + done.stderr
    site = county.www / "current"
    assert not flags.called
    assert not (county.root / "site-audit/index.html").exists()
    assert not any((site / "assets").rglob("*.gz"))
    scanned = {path for call in scan.call_args_list for path in call.kwargs["only"]}
    manifest = manifest_in(site)
    published = {*manifest.files, *(path for part in manifest.parts for path in names_in(site / part))}
    assert published - scanned == set()
