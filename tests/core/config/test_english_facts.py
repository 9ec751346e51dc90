"""A message names columns and choices in English alone, if the county's files are English too."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_user_language
from generator.core.language import WORDING, _
from generator.core.language.translate import for_user, user_reads
from generator.core.values.finding import Finding, Place
from tests.support.cli import chinese_in


def english_reader(tmp_path, county_language):
    return user_reads(load_user_language(tmp_path, "en", county_language))


@pytest.mark.parametrize(
    ("county_language", "columns"),
    [("en", "date, voucher_number"), ("", "日期 (Date), 凭证号 (Voucher number)")],
)
def test_columns_are_named_as_the_county_s_files_spell_them(tmp_path, county_language, columns):
    with english_reader(tmp_path, county_language):
        finding = Finding.of("repeated", Place("a.csv"), columns=_(", ").join(["日期", "凭证号"]), line=4)

        assert f"the same {columns} as" in for_user(finding.message)


def test_a_quoted_cell_is_left_as_it_was_typed(tmp_path):
    with english_reader(tmp_path, "en"):
        message = _("--set expects COLUMN=VALUE, but got “{text}”").format(text="支出")

        assert for_user(message).endswith("“支出”")


def test_units_of_money_are_english(tmp_path):
    code = "sheet-units-differ"
    _place, facts = WORDING[code].example_case()

    with english_reader(tmp_path, "en"):
        finding = Finding.of(code, Place("a.csv"), **facts)

        assert chinese_in(for_user(finding.message + finding.hint)) == []
