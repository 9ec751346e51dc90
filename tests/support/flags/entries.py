"""Books from a few entries with their parties, and what a red flag says of them."""

from __future__ import annotations

from generator.core.values.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties
from tests.support.flags.registers import meeting


def booked(root, files, *entries):
    """Return books whose entries are each 日期,摘要,类别,收入,支出,对方."""
    cells = [entry.split(",") for entry in entries]
    private = parties(*(f"{c[0]},{c[1]},{c[3] or c[4]},{c[5]},," for c in cells))
    return books_of(root, files | ledger(*(",".join(c[:5]) for c in cells), start="2025-12"), private=private)


def paid(*rows, start="2026-01", end="2026-06"):
    """Return ledgers. A row is 月-日,摘要,类别,amount (+ for income), then as in ``ledger``."""
    entries = []
    for row in rows:
        day, summary, category, amount, *more = row.split(",")
        sides = f"{amount[1:]}," if amount[0] == "+" else f",{amount}"
        entries.append(",".join((f"2026-{day}", summary, category, sides, *more)))
    return ledger(*entries, start=start, end=end)


def receipt(digit, caption="发票"):
    """Return the cell that names one receipt."""
    return f"{caption} sha256:{digit * 64}"


def cash(until):
    """Return a March with 12,100 元 in cash from the 3rd to the day ``until``."""
    return {
        "finance/2026-03.csv": "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
        "001,2026-03-01,,期初,村集体,现金,期初,,,100,\n"
        "002,2026-03-03,,收承包费,村集体,现金,发包收入,12000,,12100,\n"
        f"003,2026-03-{until:02},,发敬老金,村集体,现金,福利慰问,,12000,100,\n"
    }


def outcomes(red_flag, root, files):
    """Return the flags and gaps in ``files`` with their amounts: "flag 1200, gap 300"."""
    private = {name: text for name, text in files.items() if ".parties" in name}
    books = books_of(root, {name: files[name] for name in files if name not in private}, private=private)
    flags = (flag for flag in red_flag.find(books) if isinstance(flag, Flag) or flag.gap)
    return ", ".join(f"{'flag' if isinstance(flag, Flag) else 'gap'} {flag.amount:.0f}" for flag in flags)


def decided(day, *decisions):
    """Return a meeting on street lamps that passed. A decision is 结果,关联,金额."""
    [(name, text)] = meeting(day, "安装路灯", "见决定。").items()
    lines = (
        '  - {{事项: 安装路灯, 结果: {}, 关联: "{}", 金额: "{}"}}\n'.format(*decision.split(","))
        for decision in decisions
    )
    return {name: text + "决定:\n" + "".join(lines)}
