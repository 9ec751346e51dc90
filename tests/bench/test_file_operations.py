"""What an unchanged village costs a pipeline, counted in files because seconds depend on the machine."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.publish.builder.village_output import manifest_at
from tests.bench.county import write_county
from tests.bench.roads import CACHED, Pipeline, run
from tests.bench.tables import village_files

# Runs cunwu, and appends each path that Python opens to the file that the first argument names.
_TRACING = """
import runpy, sys
trace = open(sys.argv.pop(1), "a", buffering=1)
sys.addaudithook(lambda event, arguments: event == "open" and print(arguments[0], file=trace))
runpy.run_module("generator.cli", run_name="__main__")
"""


@pytest.mark.soak
def test_an_unchanged_village_costs_at_most_320_files_cached_or_opened(tmp_path: Path) -> None:
    county = write_county(tmp_path / "county", 2)
    slug = village_files(county)[0].parent.name
    trace = tmp_path / "opened"
    pipeline = Pipeline(county, tmp_path / "pipeline")
    run(*pipeline.prepare())
    pipeline.correct()
    pipeline.program = (pipeline.program[0], "-c", _TRACING, str(trace))

    run(*pipeline.prepare())

    pipeline.require_published()
    manifest = manifest_at(pipeline.target / "current" / slug / "manifest.json")
    cached = [str(file) for name in CACHED for file in (pipeline.work / name).rglob("*") if file.is_file()]
    opened = trace.read_text("utf-8").splitlines()
    count = sum(f"/{slug}" in path or manifest.root in path for path in cached + opened)
    print(f"{count} file operations for {len(manifest.files)} files")
    assert 150 < len(manifest.files) < count <= 320
