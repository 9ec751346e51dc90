"""A real county in which the village's facts are committed and published with git and cunwu."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from unittest.mock import patch

from generator.read.folders.stored_files import book_path, record_stem
from tests.support.cli import cunwu
from tests.support.edits.facts import Village, carrying_village, first_village
from tests.support.edits.files import FOLDER, RECEIPT, RECEIPT_HASH, private_files, public_files
from tests.support.git.repositories import Repo

# The tag of the first publication, in both repositories.
PUBLISHED = "published"
# Only a demonstration may say which day it is.
SETTINGS = """county: {name: Demo County, code: "999900000000"}
title: Demo County
demo: "true"
as_of: "2025-12-10"
register: optional
sign_off: optional
disclosure_start: "2025-09-01"
private_content: ../county-private/content
receipts: receipts
items: [finance]
categories: {finance: 财务, welfare: 补贴救助, election: 选举与班子, rules: 村规民约, projects: 工程与建设,
  assets: 资产资源, services: 办事与服务, supervision: 监督评议, community: 邻里互助, affairs: 通知与登记}
languages: [zh-Hans, en]
language: en
"""
_REGISTER_HEADINGS = (
    "item,period,times,type,prepared_by,reviewed_by,review_date,posted_from,posted_until,place,note\n"
)
_POSTING = "1,Disclosure,Clerk,Supervision committee,2025-12-01,2025-12-01,2025-12-31,Notice board,"


def make_edited_county(folder: Path) -> None:
    """Write an English county, and publish the first state of its one village."""
    _start(EditedCounty(folder), first_village())


def make_carrying_county(folder: Path) -> None:
    """Write and publish a county whose village states its balances, and repeats them in statements."""
    _start(CarryingCounty(folder), carrying_village())


def make_county_without_log(folder: Path) -> None:
    """Write a county like ``make_carrying_county`` that has only posted its records."""
    # No commit counts as older than the county's first.
    with patch.dict(os.environ, GIT_COMMITTER_DATE="2025-11-30T10:00+08:00"):
        _start(CountyWithoutLog(folder), carrying_village())


def make_fees_county(folder: Path) -> None:
    """Write and publish a county whose only record is the village's water fees."""
    _start(FeesCounty(folder), first_village())


def _start(county: EditedCounty, village: Village) -> None:
    folder = county.folder
    names = ("--code", "999900", "--name", "Demo County", "--township", "Qingxi=999901000000")
    assert cunwu("init", folder / "county", "--english", *names, cwd=folder).returncode == 0
    for repository in (county.public, county.private):
        repository.git("config", "core.hooksPath", os.devnull)
    county.run("new-village", "qingxi", "qingshi", "Qingshi", "999901201000")
    county.public.write(f"receipts/{RECEIPT_HASH[:2]}/{RECEIPT_HASH}.jpg", RECEIPT)
    county.stage(None, village)
    county.commit("")
    county.publish()
    for repository in (county.public, county.private):
        repository.git("tag", PUBLISHED)


class EditedCounty:
    """The clerk's two repositories in ``folder``, and the ``site`` that is served from them."""

    has_log = True
    settings = SETTINGS
    # The folder of the village's English pages within the site.
    pages = "en/qingshi"

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.site = folder / "www/current"
        self.public = Repo(folder / "county")
        self.private = Repo(folder / "county-private")

    def run(self, *words: str | Path, codes: tuple[int, ...] = (0,), with_errors: bool = False) -> str:
        """Run a verb, and return its output."""
        done = cunwu(*words, cwd=self.public.root)
        assert done.returncode in codes, done.stdout + done.stderr
        return done.stdout + done.stderr if with_errors else done.stdout

    def stage(self, before: Village | None, after: Village) -> None:
        """Replace the files of ``before`` with those of ``after``, and stage them."""
        _replace_files(self.public, public_files(before) if before else {}, public_files(after))
        if before is None or before.large_expense != after.large_expense:
            threshold = f'thresholds: {{large_expense: "{after.large_expense}"}}\n'
            self.public.write("site_config/county.yaml", self.settings + threshold)
        old_lists = private_files(before) if before else {}
        new_lists = private_files(after)
        if old_lists != new_lists:
            _replace_files(self.private, old_lists, new_lists)
            self._drop_commitments([Path(path).stem for path in old_lists if path not in new_lists])
            self.run("privacy", "seal")
            self.private.commit("Lists")
        self.public.git("add", "--all")

    def commit(self, reason: str) -> None:
        self.public.commit(_message(reason))

    def publish(self) -> None:
        """Build, which fails if an edit has made a record invalid, and publish."""
        self.run("build", "--workers", "1")
        self.run("publish", self.site.parent)
        self.public.commit("Publish")

    def _drop_commitments(self, stems: list[str]) -> None:
        for stem in stems:
            (self.public.root / FOLDER / f"subsidy/{stem}.sealed.yaml").unlink()


class CarryingCounty(EditedCounty):
    """A county with pages in English only, which halves the time of a build."""

    settings = SETTINGS.replace("[zh-Hans, en]", "[en]")
    pages = "qingshi"


class FeesCounty(CarryingCounty):
    """A county for tests of a custom schema, which need none of the village's other records."""

    def stage(self, before: Village | None, after: Village) -> None:
        _replace_files(self.public, _fee_files(before) if before else {}, _fee_files(after))
        self.public.write("site_config/county.yaml", self.settings)
        self.private.commit("Lists")
        self.public.git("add", "--all")


class CountyWithoutLog(CarryingCounty):
    """A county that builds its site and never publishes it. Its clerk registers each file as posted."""

    has_log = False

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.site = folder / "county/site"

    def stage(self, before: Village | None, after: Village) -> None:
        super().stage(before, after)
        register = self.public.root / FOLDER / "publications.csv"
        text = register.read_text("utf-8") if before else _REGISTER_HEADINGS
        for path in public_files(after):
            item = path.split("/")[-2]
            if path.startswith(FOLDER) and (stem := record_stem(book_path(path))):
                row = f"{item.replace('subsidy', 'subsidy_totals')},{stem},{_POSTING}\n"
                text += "" if row in text else row
        register.write_text(text, "utf-8")
        self.public.git("add", "--all")

    def commit(self, reason: str) -> None:
        day = "2025-12-05" if reason else "2025-12-01"
        self.public.commit_at(f"{day}T10:00+08:00", _message(reason))

    def publish(self) -> None:
        self.run("build", "--workers", "1")


def _fee_files(village: Village) -> dict[str, str]:
    return {path: text for path, text in public_files(village).items() if "/water" in path}


def _message(reason: str) -> str:
    return f"Records\n\nCorrection-Reason: {reason}" if reason else "Records"


def _replace_files(repository: Repo, old: Mapping[str, str], new: Mapping[str, str]) -> None:
    for path in old.keys() - new.keys():
        (repository.root / path).unlink()
    for path, text in new.items():
        if old.get(path) != text:
            repository.write(path, text)
