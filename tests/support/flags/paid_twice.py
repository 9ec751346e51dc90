"""A county in which 青石村 paid one bill twice."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

from generator.audit.flags.read_flags import read_flags
from generator.core.config.county_config import load_config
from generator.core.values.flag import Flag
from generator.read.folders.find_files import walk_county
from tests.support.counties import written
from tests.support.sample import AS_OF, lean_sample

LEDGER = "content/qingxi/qingshi/finance/2026-10.csv"
LOG = "content_private/qingxi/qingshi/flags.csv"
RECEIPT = "f672bfe0ef4ad060e05c27b518e56a32707e298d87013b63de71044eccbce25d"
SUMMARY = "付挖机台班费"


def pay_twice(root: Path, amount: str = "4387.00") -> Path:
    """Return the sample at ``root`` with an October in which ``amount`` is paid twice on one receipt."""
    september = (root / LEDGER).with_name("2026-09.csv").read_text("utf-8").splitlines()
    opening = Decimal([row for row in september if ",村集体,银行," in row][-1].split(",")[9])
    rows = [
        "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注,票据",
        f"001,2026-10-01,,上月结转,村集体,银行,上月结转,,,{opening},,",
    ]
    rows += [
        f"00{n + 1},2026-10-1{n},记-00{n},{SUMMARY},村集体,银行,维修养护,,{amount},"
        f"{opening - n * Decimal(amount)},,收据 sha256:{RECEIPT}"
        for n in (1, 2)
    ]
    return written(root, LEDGER, "\n".join(rows) + "\n")


def small_county(root: Path) -> Path:
    """Return two villages with ledgers alone, of which 青石村 has paid twice."""
    return pay_twice(lean_sample(root, "finance", villages=("qingxi/qingshi", "baiyun/shiqiao")))


def planted_flag(root: Path) -> Flag:
    """Return the first flag about that October."""
    config = load_config(root)
    flag_report = read_flags(config, walk_county(config), AS_OF, slugs=["qingshi"])
    return next(flag for flag, _status in flag_report.flags() if flag.rows[0].file == LEDGER)
