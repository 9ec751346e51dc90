"""Run as a program: builds a county in one process, and writes each village's calls to a JSON file."""

from __future__ import annotations

import json
import runpy
import sys
from pathlib import Path

from generator.publish.builder.jobs import Result, VillageJob
from generator.publish.builder.village_builder import VillageBuilder
from tests.support.calls import calls_of


def _main(county: str, output: str) -> None:
    attempt = VillageBuilder.attempt
    calls: dict[str, int] = {}

    def counted(builder: VillageBuilder, job: VillageJob) -> Result:
        results: list[Result] = []
        calls[job.village.slug] = calls_of(lambda: results.append(attempt(builder, job)))
        Path(output).write_text(json.dumps(calls), encoding="utf-8")
        return results[0]

    VillageBuilder.attempt = counted  # type: ignore[method-assign,assignment]
    sys.argv[1:] = ["build", "--root", county, "--workers", "1"]
    runpy.run_module("generator.cli", run_name="__main__")


if __name__ == "__main__":
    _main(*sys.argv[1:])
