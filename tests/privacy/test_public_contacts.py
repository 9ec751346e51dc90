"""The addresses of offices and of authors pass, and stored ones are masked in custom pages."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.privacy.county_context import offices_at
from generator.privacy.detectors.masking import masked_text
from generator.privacy.extractors.extract import read_file
from generator.privacy.redact.mask_pages import PageMasker
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.scan_message import scan_message
from tests.support.counties import county_at, lean, written

ADDRESS = "peter.vance@example.com"
ALLOWED = "allow:\n  - {file: docs/about.md, kind: contact, reason: Office, role: Clerk, until: 2026-10-31}\n"


@pytest.mark.parametrize(
    ("line", "kinds"),
    [
        (f"Signed-off-by: Peter Vance <{ADDRESS}>", []),
        (f"Co-authored-by: Peter Vance <{ADDRESS}>", []),
        (f"# Author:    Peter Vance <{ADDRESS}>", []),
        (f"Correction-Reason: asked for by <{ADDRESS}>", ["contact"]),
        (f"Reported-by: Peter Vance <{ADDRESS}>, +44 7700 900123", ["contact"]),
    ],
)
def test_only_an_author_s_address_passes_in_a_message(line: str, kinds: list[str]):
    assert [leak.kind for leak in scan_message(f"October\n\n{line}\n")] == kinds


@pytest.mark.parametrize(
    ("name", "kinds"),
    [("site_config/allowed_signers", []), (".github/CODEOWNERS", []), ("site_config/notes", ["contact"])],
)
def test_an_address_passes_only_in_the_files_that_list_authors(name: str, kinds: list[str]):
    leaks = LeakScanner().scan(name, read_file(name, f"{ADDRESS} admin\n".encode()), is_content=False)

    assert [leak.kind for leak in leaks] == kinds


def test_the_address_for_questions_and_an_office_s_foreign_number_are_not_masked(tmp_path: Path):
    written(tmp_path, "site_config/county.yaml", "asking: {email: ask@example.org}\n")
    written(tmp_path, "content/east/township.yaml", "contacts: [{title: Office, phone: +44 1632 960123}]\n")
    text = f"Write to Ask@example.org or call 01632 960123, not {ADDRESS}"

    assert masked_text(text, offices_at(tmp_path, "east/willow")) == text.replace(ADDRESS, "(withheld)")


@pytest.mark.parametrize(("day", "shown"), [(date(2026, 10, 31), ADDRESS), (date(2026, 11, 1), "(withheld)")])
def test_a_custom_page_shows_an_address_only_while_it_is_allowed(tmp_path: Path, day: date, shown: str):
    root = lean(county_at(tmp_path / "county"))
    written(root, "site_config/privacy_allow.yaml", ALLOWED)

    masked = PageMasker(load_config(root), day).masked(root / "docs/about.md", f"Write to {ADDRESS}.\n")

    assert masked == f"Write to {shown}.\n"
