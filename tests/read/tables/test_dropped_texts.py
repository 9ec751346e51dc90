"""A broken file that lacks a text of the shown version may be taking a name out."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from generator.core.config.county_config import load_config
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.tables.dropped_texts import drops_a_text
from tests.support.counties import county_at

LEDGER = f"""日期,凭证号,摘要,类别,收入,支出,备注,票据
2026-02-01,,上月结转,上月结转,10000,,,
2026-02-05,记-001,付冉启槐运费,其他支出,,320,住3号楼502,收据 sha256:{"ab" * 32}
2026-02-06,记-002,付冉启槐运费,其他支出,,410,,
2026-02-07,记-003,办公费,办公费,,50,,
"""
NOTICE = "# 问过牟秀芸\n标题: 停水通知\n正文: 明天停水，请找谭德岚领水。\n"
Drops = Callable[[str, str, bytes], bool]


@pytest.fixture(scope="module")
def drops(tmp_path_factory: pytest.TempPathFactory) -> Drops:
    config = load_config(county_at(tmp_path_factory.mktemp("county")))
    reader = PackageReader(config)
    package = reader.read_package(
        next(village for village in walk_county(config).villages if village.slug == "xi")
    )
    return lambda item, old, new: drops_a_text(
        reader.read_version(package.of_item(item)[-1], old.encode()), new
    )


def test_a_slip_drops_nothing_however_it_is_saved(drops: Drops):
    assert not drops("finance", LEDGER, LEDGER.replace("320", "32O", 1).replace(",", ",").encode("utf-8"))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("冉启槐", "冉某"),
        ("冉启槐", "冉**"),
        ("冉启槐", ""),
        ("502", "***"),
        ("ab" * 32, "cd" * 32),
        (LEDGER, ""),
    ],
)
def test_one_masked_text_or_other_receipt_is_dropped(drops: Drops, old: str, new: str):
    assert drops("finance", LEDGER, LEDGER.replace(old, new, 1).encode())


@pytest.mark.parametrize("name", ["牟秀芸", "谭德岚"])
def test_a_document_drops_a_name_from_its_text_or_comment(drops: Drops, name: str):
    assert drops("notice", NOTICE, NOTICE.replace(name, "某某").encode())


def test_a_document_with_broken_syntax_drops_nothing(drops: Drops):
    assert not drops("notice", NOTICE, NOTICE.replace("正文: 明天", "正文：明\n天").encode())
