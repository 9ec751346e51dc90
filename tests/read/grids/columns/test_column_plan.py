"""A heading that may be personal data is quoted in no message, whatever the language."""

from __future__ import annotations

from random import Random

from generator.core.config.translations import load_language
from generator.core.language import use_language
from tests.support.counties import ROOT
from tests.support.importer.sheets import LEDGER, sheet
from tests.support.privacy.generators import mobile


def test_a_heading_with_a_phone_number_is_not_quoted():
    number = mobile(Random(5))

    with use_language(load_language(ROOT, "en")):
        report = sheet(LEDGER, f"日期|摘要|收入|支出|问{number}", "10-12|付水泥款||1500|已问")
    findings = [cell_finding.finding for _file, cell_finding in report.all_findings()]

    assert "sheet-heading-left" in [finding.code for finding in findings]
    assert number not in repr([(finding.message, finding.hint) for finding in findings])
