"""A record in another encoding than UTF-8 is read, or refused if its encoding is in doubt."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from generator.check.check_village import check_village
from generator.core.values.resource import Package
from generator.importer.documents.reading.text_source import SourceError, read_source
from generator.importer.workbooks.open_file import open_workbook
from generator.read.formats.text_encodings import is_foreign
from generator.read.package_reader import PackageReader
from generator.render.readings.record_readings import Readings
from tests.support.counties import county_at, lean, sample_config
from tests.support.importer.documents import errors, imported
from tests.support.importer.habits import SEPTEMBER
from tests.support.importer.outcomes import put
from tests.support.readers.committing import committed, errors_of

TIED = "Children’s day"


def ledger(description: str, encoding: str) -> bytes:
    rows = f"2026-10-01,Opening balance,{SEPTEMBER},\n2026-10-11,{description},,43.35\n"
    return f"date,description,income,expense\n{rows}".encode(encoding)


def test_a_new_record_with_a_tie_is_refused_at_its_line():
    assert errors_of(committed(ledger(TIED, "gbk"))) == [(3, "file-encoding")]


def test_a_new_record_with_a_line_in_utf8_is_refused_at_its_garbled_cell():
    content = ledger("修水渠的水泥和沙子", "gbk") + f"2026-10-12,{TIED},,5\n".encode()
    record = committed(content)

    checked = check_village(Package(record.village, (record,), (), ()), sample_config(), date(2026, 11, 5))

    assert errors_of(checked.package.resources[0]) == [(4, "cell-characters-lost")]


@pytest.mark.parametrize(
    ("languages", "expected"),
    [((), ["gb18030"]), (("zh-Hans", "en"), ["gb18030", "cp1252"]), (("zh-Hant",), ["gb18030", "cp950"])],
)
def test_a_county_expects_the_encodings_of_its_languages(languages, expected):
    settings = replace(sample_config().settings, language="", languages=languages)

    assert [name for name in ("gb18030", "cp950", "cp1252") if not is_foreign(name, settings)] == expected


def test_a_chinese_county_refuses_a_new_table_in_windows_1252():
    content = ledger("Café supplies", "cp1252")

    assert errors_of(committed(content)) == [(3, "file-encoding")]
    assert [entry.finding.code for _file, entry in put(("a.csv", content)).findings] == ["file-encoding"]


def test_a_chinese_county_refuses_a_document_in_windows_1252(tmp_path):
    county = lean(county_at(tmp_path / "county"))

    _code, report = imported(county, "Rules\n1. Keep the café clean.\n".encode("cp1252"), name="rules.txt")

    assert [code for code, _cell in errors(report)] == ["file-encoding"]


def test_an_old_version_with_a_tie_keeps_its_reading():
    current = committed(ledger("Fair", "utf-8"))

    old = PackageReader(sample_config()).read_version(current, ledger(TIED, "gbk"))

    assert old.table.column("摘要")[-1] == TIED


@pytest.mark.parametrize(
    ("name", "content"),
    [("a.csv", ledger(TIED, "gbk")), ("a.yaml", f"- description: {TIED}\n".encode("gbk"))],
    ids=["csv", "yaml"],
)
def test_an_imported_table_with_a_tie_is_refused(name, content):
    assert [entry.finding.code for entry in open_workbook(content, name)[1]] == ["file-encoding"]


def test_an_imported_document_with_a_tie_is_refused():
    with pytest.raises(SourceError, match="UTF-8"):
        read_source("rules.txt", f"Rules\n1. Attend the {TIED}.\n".encode("gbk"))


@pytest.mark.parametrize(("encoding", "is_named"), [("cp1252", True), ("utf-8", False)])
def test_the_reading_names_windows_1252_and_quotes_a_word(encoding, is_named):
    record = replace(committed(ledger("Café supplies", "utf-8")), encoding=encoding)
    checked = check_village(Package(record.village, (record,), (), ()), sample_config(), date(2026, 11, 5))

    (reading,) = Readings([record.path], sample_config()).of_village(checked)

    assert ("Windows-1252" in reading.encoding_note) is is_named
    assert ("Café" in reading.encoding_note) is is_named
