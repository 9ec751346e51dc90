"""A real county that publishes only subsidies, as its clerk works in it."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable
from datetime import date
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.counties import lean
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_whole_county
from tests.support.subsidy_year.truth import STANDARDS, VILLAGES

# Only a demonstration may say which day it is.
_SETTINGS = """county: {{name: 示范县, code: "999900000000"}}
title: 示范县村务公开
demo: "true"
as_of: "{day}"
register: optional
sign_off: optional
disclosure_start: "2026-01-01"
private_content: ../county-private/content
categories: {{welfare: 补贴, affairs: 其他}}
"""


def make_county(folder: Path, villages: Iterable[str] = VILLAGES) -> None:
    """Write the county and its private repository, with the county's rates and no list."""
    init_whole_county(folder / "county", *QINGXI)
    county = SubsidyCounty(folder)
    for repository in (county.public, county.private):
        repository.git("config", "core.hooksPath", os.devnull)
    for number, slug in enumerate(villages, 1):
        county.run("new-village", "qingxi", slug, VILLAGES[slug], f"99990120{number}000")
    lean(county.root)
    county.public.git("checkout", "schemas/subsidy*.yaml", "schemas/welfare_list.yaml")
    county.public.write("content/_county/subsidy_standard/2026.csv", STANDARDS)
    county.set_day(date(2026, 1, 1))


class SubsidyCounty:
    """The clerk's clones in ``folder``."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.root = folder / "county"
        self.public = Repo(self.root)
        self.private = Repo(folder / "county-private")

    def run(self, *words: str | Path) -> str:
        done = cunwu(*words, cwd=self.root)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def set_day(self, day: date) -> None:
        self.public.write("site_config/county.yaml", _SETTINGS.format(day=day))
        self.public.commit()

    def hand_in(self, export: str, *options: str) -> None:
        """Import a township's export with one command, and commit once."""
        file = self.folder / "export.csv"
        file.write_text(export, encoding="utf-8")
        self.run("import", "--display", file, *options)
        self.public.commit("交表\n\n更正原因: 按银行回单核对")

    def expire(self) -> None:
        self.run("privacy", "expire")
        self.private.commit()

    def flags(self) -> list[dict]:
        return json.loads(self.run("flags", "--format", "json", "--workers", "1"))
