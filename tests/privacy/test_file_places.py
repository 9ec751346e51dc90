"""A table enters the public repository only if it is read as public."""

from __future__ import annotations

import pytest

from tests.support.admission import VILLAGE, kinds

LEDGER = "date,description,income,expense\n2026-10-08,Rent,800,\n"
NAV = "plugins: [cunwu]\nnav:\n  - Fees: fees.md\n"


@pytest.mark.parametrize(
    "path",
    [
        "2026-10.csv",
        "inbox/export.XLSX",
        ".backup/2026-10.tsv",
        "site_config/notice.docx",
        "docs/fees.csv",
        "content/2026-10.csv",
        f"{VILLAGE}/2026-10.csv",
        f"{VILLAGE}/photo.jpg",
        f"{VILLAGE}/README.csv",
        f"{VILLAGE}/finanse/2026-10.csv",
        f"{VILLAGE}/debts/ledger.csv",
        f"{VILLAGE}/finance/2026-10.xlsx",
        f"{VILLAGE}/finance/2026-10.txt",
        f"{VILLAGE}/finance/2026-10.parties.csv",
        f"{VILLAGE}/finance/.2026-10.csv",
        f"{VILLAGE}/finance/old/2026-10.csv",
    ],
)
def test_a_file_that_nothing_reads_is_refused_without_being_called_a_list(path: str):
    assert kinds(path, LEDGER) == ["unread-file"]


@pytest.mark.parametrize(
    "path",
    [
        f"{VILLAGE}/finance/2026-10.csv",
        f"{VILLAGE}/finance/ledger.csv",
        f"{VILLAGE}/finance/October 2026 cash.CSV",
        f"{VILLAGE}/publications.csv",
        f"{VILLAGE}/words.csv",
        f"{VILLAGE}/README",
        f"{VILLAGE}/finance/notes.md",
        f"{VILLAGE}/finance/.gitkeep",
        f"{VILLAGE}/village_rules/2026.txt",
        "content/_county/finance/2026-10.csv",
        "content/qingxi/_township/finance/2026-10.csv",
        "content/qingxi/township.yaml",
        "notes.txt",
    ],
)
def test_records_notes_and_our_own_files_are_accepted(path: str):
    assert kinds(path, LEDGER) == []


def test_a_record_with_errors_is_accepted():
    assert kinds(f"{VILLAGE}/finance/2026-10.csv", 'date,what,"sum\nyesterday,Rent,8OO\n') == []


@pytest.mark.parametrize(
    ("settings", "page", "expected"),
    [
        (NAV, "See [the fees](files/fees.csv).", []),
        (NAV, "No link.", ["unread-file"]),
        ("plugins: [cunwu]\n", "See [the fees](files/fees.csv).", ["unread-file"]),
        ("nav: [", "See [the fees](files/fees.csv).", ["unread-file"]),
    ],
)
def test_a_download_is_accepted_only_if_a_published_page_links_to_it(settings: str, page: str, expected):
    files = {"mkdocs.yml": settings, "docs/fees.md": page}

    assert kinds("docs/files/fees.csv", "service,fee\nWater,2\n", files) == expected


def test_a_download_that_lists_people_is_refused():
    files = {"mkdocs.yml": NAV, "docs/fees.md": "[Fees](fees.csv)"}

    assert kinds("docs/fees.csv", "who,fee\nEdith Crowther,20\nHarold Pym,35\n", files) == ["person-list"]
