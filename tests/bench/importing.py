"""Time and memory of `cunwu import` on long files of each format: ``python -m tests.bench.importing``."""

from __future__ import annotations

import tempfile
from itertools import islice, product
from pathlib import Path
from random import Random

from tests.bench import ours
from tests.bench.measure import run_measured
from tests.support.chinese_sample import chinese_sample
from tests.support.importer.habits import PAYMENTS, RECEIPTS, SEPTEMBER
from tests.support.importer.making import xlsx

RUNS = 3


def long_ledger(count: int) -> bytes:
    """Return a month of ``count`` entries with an opening, balances and a total, and no categories."""
    chance, balance, sums = Random(count), SEPTEMBER, [0, 0]
    rows = [[None, None, "上月结余", None, None, float(balance)]]
    for number in range(count):
        side, amount = number % 2, chance.randint(10, 900)
        sums[side] += amount
        balance += -amount if side else amount
        summary = f"{chance.choice(PAYMENTS if side else RECEIPTS)}{number}"
        flows = [None, amount] if side else [amount, None]
        rows.append(
            [f"2026-10-{1 + 31 * number // count:02d}", f"记-{number + 1}", summary, *flows, float(balance)]
        )
    heading = ["日期", "凭证号", "摘要", "收入", "支出", "余额"]
    return xlsx([["石桥村村集体2026年10月银行存款日记账"], heading, *rows, [None, None, "合计", *sums]])


def yaml_ledger(count: int) -> bytes:
    """Return a month of ``count`` payments as a YAML list, with its balances."""
    lines = [f"期初余额: {SEPTEMBER}", "明细:"]
    for number in range(count):
        day = 1 + 31 * number // count
        lines.append(f"  - {{日期: 2026-10-{day:02d}, 摘要: 付电费{number}, 支出: 1}}")
    lines.append(f"期末余额: {SEPTEMBER - count}")
    return "\n".join(lines).encode()


def yaml_list(count: int) -> bytes:
    """Return a subsidy list of ``count`` names, each with its amount."""
    names = islice(product("张王李赵刘陈杨黄周吴", *["甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉"] * 2), count)
    return "".join(f"{''.join(name)}: 360\n" for name in names).encode()


def csv_rules(count: int) -> bytes:
    """Return village rules of ``count`` articles as a table."""
    articles = (f"{number},第{number}号地块不得堆放**垃圾**。\n" for number in range(1, count + 1))
    return "".join(("title,石桥村村规民约\nadopted,2026-10-08\nnumber,text\n", *articles)).encode()


# Each file's name, which states no period, its writer, its sizes, and the options that import it.
FORMATS = (
    ("账.xlsx", long_ledger, (3_000, 30_000), ()),
    ("账.yaml", yaml_ledger, (300, 3_000), ("--item", "finance")),
    ("名单.yaml", yaml_list, (300, 3_000), ("--item", "subsidy", "--period", "2026Q4", "--slug", "farmland")),
    ("村规.csv", csv_rules, (30, 300), ("--item", "village_rules")),
)


def main() -> None:
    """Print the best of three dry runs for each format and size, in the sample county."""
    options = ("--root", chinese_sample(), "--village", "shiqiao", "--dry-run", "--as-of", "2026-12-18")
    with tempfile.TemporaryDirectory() as scratch:
        for name, content_of, sizes, identity in FORMATS:
            path = Path(scratch, name)
            command = (ours.PROGRAM, "import", *options, *identity, path)
            for count in sizes:
                path.write_bytes(content_of(count))
                runs = [run_measured(command, path.with_suffix(".log")) for _run in range(RUNS)]
                seconds = min(run.seconds for run in runs)
                memory = min(run.rss_mb for run in runs)
                print(f"{count:6} rows  {seconds:5.2f} s  {memory:4.0f} MB  {name}")


if __name__ == "__main__":
    main()
