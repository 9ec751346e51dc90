"""cunwu check: findings for people, for programs and for code hosts, and the exit codes they can trust."""

from __future__ import annotations

import json
import shutil

import pytest

from tests.support.checks.planted import LEDGER, plant_error
from tests.support.cli import cunwu

pytestmark = pytest.mark.slow


def test_an_error_ends_with_one_and_names_file_row_column_and_remedy(small):
    plant_error(small)

    done = cunwu("check", "--root", small)

    assert done.returncode == 1
    assert LEDGER in done.stdout
    assert "第 3 行「收入」 错误：「三千」不是数字。请只写数字，例如 18000.00" in done.stdout


def test_json_has_every_key_of_every_finding(county):
    plant_error(county)

    done = cunwu("check", "--root", county, "--format", "json")

    findings = json.loads(done.stdout)
    keys = {"file", "line", "column", "code", "severity", "message", "hint"}
    assert {frozenset(finding) for finding in findings} == {frozenset(keys)}
    assert {finding["severity"] for finding in findings} == {"error", "warning"}
    assert ("cell-type", LEDGER, 3, "收入") in {
        (finding["code"], finding["file"], finding["line"], finding["column"]) for finding in findings
    }


def test_annotations_are_escaped_for_code_hosts(small):
    plant_error(small)

    done = cunwu("check", "--root", small, "--format", "github")

    assert f"::error file={LEDGER},line=3,title=收入 cell-type::" in done.stdout
    assert all(line.startswith("::") for line in done.stdout.splitlines())


def test_paths_narrow_what_is_reported(small):
    plant_error(small)

    elsewhere = cunwu("check", "content/qingxi/qingshi/subsidy", "--root", small, "--format", "json")
    there = cunwu("check", LEDGER, "--root", small, "--format", "json")

    assert LEDGER not in {finding["file"] for finding in json.loads(elsewhere.stdout)}
    assert {finding["file"] for finding in json.loads(there.stdout)} == {LEDGER}


def test_many_findings_of_one_kind_are_counted_and_never_dropped_in_silence(small):
    path = small / LEDGER
    rows = path.read_text(encoding="utf-8").split("\n")
    rows[2:] = [row.replace(".00,", ".0O,") for row in rows[2:]]
    path.write_text("\n".join(rows), encoding="utf-8", newline="")

    short = cunwu("check", LEDGER, "--root", small).stdout
    long = cunwu("check", LEDGER, "--root", small, "--all").stdout

    everything = long.count("[cell-type]")
    assert everything > 20
    assert short.count("[cell-type]") == 20 + 1  # the line that counts the rest has the code too
    assert f"同类的还有 {everything - 20} 处没有列出 [cell-type]" in short


def test_a_path_that_is_not_there_is_a_usage_error(small):
    done = cunwu("check", "content/nowhere", "--root", small)

    assert done.returncode == 2
    assert "找不到 content/nowhere" in done.stderr


def test_a_broken_setting_is_one_message_that_names_file_line_and_key(small):
    path = small / "site_config/county.yaml"
    path.write_text(
        path.read_text(encoding="utf-8").replace("disclosure_start", "disclosure_strat"), encoding="utf-8"
    )

    done = cunwu("check", "--root", small)

    assert done.returncode == 3
    assert len(done.stderr.strip().splitlines()) == 1
    assert "site_config/county.yaml" in done.stderr
    assert "Traceback" not in done.stderr


def test_check_reports_that_a_county_has_no_private_folder(small):
    shutil.rmtree(small / "content_private")

    done = cunwu("check", "--root", small)

    assert done.returncode == 0
    assert done.stderr == "这里没有名单的仓库，不查名单\n"
