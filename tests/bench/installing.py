"""A pipeline's first step: ci/install.sh fills a new environment, here from wheels that are on disk."""

from __future__ import annotations

import os
import shlex
import shutil
import sys
from pathlib import Path

from tests.bench.measure import RunFailed
from tests.bench.names import ROOT
from tests.bench.roads import isolated, run

_WHEELS = ROOT / "build/wheels"
_COUNTY = ("--code", "999900", "--name", "Demo", "--township", "Qingxi=999901000000", "--host", "github")
# pip compiles modules as it installs them, and uv leaves that to their first import, so both steps count.
_IMPORTS = """
import generator.publish.builder.village_builder
import generator.publish.builder.portal.portal_renderer
import generator.commands.server.deploy
import generator.privacy.scan.scan_folder
import mkdocs.commands.build
"""


def prepare_install(folder: Path, python: str = sys.executable) -> list[str]:
    """Return the command that installs and imports the version of cunwu that ``python`` runs."""
    if not _WHEELS.is_dir():
        raise RunFailed("build/wheels is missing: sh scripts/setup.sh bench")
    run(sys.executable, "-m", "venv", folder / "venv")
    run(python, "-P", "-m", "generator.cli", "init", folder / "county", *_COUNTY)
    # Another commit runs on this checkout's libraries, and only their wheels are on disk.
    for lock, name in {"installer.lock": "installer.txt", "run.lock": "requirements.txt"}.items():
        shutil.copyfile(ROOT / "requirements" / lock, folder / "county/ci" / name)
    script = f"""
        cd {shlex.quote(str(folder / "county"))}
        sh ci/install.sh ../venv/bin/pip
        ../venv/bin/python -c {shlex.quote(_IMPORTS)}
    """
    settings = (f"PIP_CONFIG_FILE={os.devnull}", "PIP_NO_INDEX=1", f"PIP_FIND_LINKS={_WHEELS.as_uri()}")
    return isolated(*settings, "sh", "-ec", script)
