"""Examples that are made by code: edits of a schema, odd bytes, links, pipes, and very large files.

Each maker spoils one thing in a sound county and returns the findings that it promises.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable
from pathlib import Path

from generator.core.values.receipt import Receipt
from generator.privacy.redact.clean_image import clean_image
from tests.support.counties import changed, written
from tests.support.flags.money_tables import contracts
from tests.support.receipts import kept, named_in_ledger, photograph

VILLAGE = "content/dong/xi"
LEDGER = f"{VILLAGE}/finance/2026-02.csv"
NOTICE = f"{VILLAGE}/notice/2026-02-20.yaml"


def a_pipe(root: Path) -> list[str]:
    """Put a pipe where a table belongs: reading it would never end."""
    (root / LEDGER).unlink()
    os.mkfifo(root / LEDGER)
    return [
        f"{LEDGER}:::file-unreadable",
        f"{VILLAGE}/publications.csv:8:期间:register-stray",
    ]


def a_link(root: Path) -> list[str]:
    """Put links where a table, a village and a whole item belong."""
    outside = root.parent / "outside"
    outside.mkdir()
    (root / LEDGER).rename(outside / "ledger.csv")
    (root / LEDGER).symlink_to(outside / "ledger.csv")
    (root / VILLAGE / "fishpond").symlink_to(outside)
    (root / "content/dong/he").mkdir()
    (root / "content/dong/he/village.yaml").symlink_to(root / VILLAGE / "village.yaml")
    (root / "content/nan").mkdir()
    (root / "content/nan/township.yaml").symlink_to(root / "content/dong/township.yaml")
    return [
        "content/dong/he/village.yaml:::file-link",
        f"{LEDGER}:::file-link",
        f"{VILLAGE}/fishpond:::file-link",
        f"{VILLAGE}/publications.csv:8:期间:register-stray",
        "content/nan/township.yaml:::file-link",
    ]


def other_encodings(root: Path) -> list[str]:
    """Add a line in GBK to a table in UTF-8."""
    table = root / LEDGER
    table.write_bytes(table.read_bytes() + "006,2026-02-21,,买纸,村集体,现金,办公费,,1.00,,\n".encode("gbk"))
    return [f"{LEDGER}:7::file-encoding"]


def _rules_as_markdown(root: Path, text: str) -> str:
    (root / VILLAGE / "village_rules/2026.yaml").unlink()
    record = f"{VILLAGE}/village_rules/2026.md"
    written(root, record, text)
    return record


def an_article_number_twice(root: Path) -> list[str]:
    """Write rules that have two second articles."""
    record = _rules_as_markdown(root, "一、扫路。\n二、拴狗。\n二、防火。\n")
    return [f"{record}:3::numbering-unclear"]


def an_open_comment(root: Path) -> list[str]:
    """Write rules with a comment that never ends."""
    record = _rules_as_markdown(root, "一、扫路。\n<!--\n二、拴狗。\n")
    return [f"{record}:2::comment-unclosed"]


def a_text_of_brackets(root: Path) -> list[str]:
    """Write rules with more markup than the reader accepts."""
    record = _rules_as_markdown(root, "[" * 50_001)
    return [f"{record}:1::markup-too-much"]


def null_bytes(root: Path) -> list[str]:
    """Put a null byte into the third line of a table."""
    path = root / LEDGER
    path.write_bytes(path.read_bytes().replace("上月结转,村集体,现金".encode(), b"\0"))
    return [f"{LEDGER}:3::file-nul"]


def too_many_bytes(root: Path) -> list[str]:
    """Make a table of 40 MB; most of it is a hole on disk."""
    with (root / LEDGER).open("r+b") as file:
        file.truncate(40 << 20)
    return [f"{LEDGER}:::file-too-large"]


def a_million_rows(root: Path) -> list[str]:
    """Make a table of 1,000,000 short rows."""
    header = (root / LEDGER).read_text(encoding="utf-8").split("\n")[0]
    written(root, LEDGER, header + "\n" + "1,,,,,,,,,,\n" * 1_000_000)
    return [f"{LEDGER}:100001::rows-too-many"]


def five_thousand_columns(root: Path) -> list[str]:
    """Make a table with far too many columns."""
    written(root, LEDGER, "日期,摘要,收入,支出" + ",备注" * 5_000 + "\n")
    return [f"{LEDGER}:1::columns-too-many"]


def a_huge_cell(root: Path) -> list[str]:
    """Paste more than the csv module's default limit into one cell, and a page of text into another."""
    changed(root, LEDGER, ("修三组路灯", "灯" * 140_000))
    changed(root, f"{VILLAGE}/finance/2026-01.csv", ("买办公用纸", "纸" * 5_001))
    changed(root, NOTICE, ("请提前备水", "水" * 5_001))
    return [
        # A cell above the size limit is refused before the headings are read.
        f"{LEDGER}:5::cell-too-long",
        f"{VILLAGE}/finance/2026-01.csv:5:摘要:cell-too-long",
        f"{NOTICE}:4:正文:cell-too-long",
    ]


def unseen_characters(root: Path) -> list[str]:
    """Paste what nobody sees: a zero-width space, a turn of the reading direction, an escaped null byte."""
    changed(root, LEDGER, ("修三组路灯", "修三组\u200b路灯"), ("慰问老人", "慰问\u202e老人"))
    changed(root, NOTICE, ("标题: 三组蓄水池清淤停水通知", '标题: "停水\\0通知"'))
    return [
        f"{LEDGER}:5:摘要:cell-unseen",
        f"{LEDGER}:6:摘要:cell-unseen",
        f"{NOTICE}:1:标题:cell-unseen",
    ]


def a_tampered_receipt(root: Path) -> list[str]:
    """Change one bit of a stored receipt, and put a file of another kind where one belongs."""
    changed(root, "site_config/county.yaml", ('demo: "true"\n', 'demo: "true"\nreceipts: receipts\n'))
    picture, other = clean_image(photograph()), b"no picture at all"
    digests = [hashlib.sha256(content).hexdigest() for content in (picture, other)]
    named_in_ledger(root, 4, *(Receipt("电费发票", digest) for digest in digests))
    kept(root, digests[0], picture[:-3] + bytes([picture[-3] ^ 1]) + picture[-2:])
    kept(root, digests[1], other)
    return [f"{LEDGER}:5:票据:receipt-changed"] * 2


def _parties(root: Path, text: str) -> str:
    name = "content_private/dong/xi/finance/2026-02.parties.csv"
    written(root, name, text)
    return name


def a_line_without_its_row(root: Path) -> list[str]:
    """Name payees beside a payment that the ledger does not have, and beside an unreadable day and amount."""
    name = _parties(
        root, "日期,金额,收款人\n2026-02-03,1.23,甲店\n03/02/2026,1.23,甲店\n2026-02-03,#N/A,甲店\n"
    )
    return [f"{name}:{line}::parties-unfit" for line in (2, 3, 4)]


def parties_without_headings(root: Path) -> list[str]:
    """Name a payee under no heading."""
    return [_parties(root, "2026-02-03,1.23,甲店\n") + ":::parties-unreadable"]


def a_link_without_its_day(root: Path) -> list[str]:
    """State a link of an entry whose day cannot be read."""
    ledger = Path(_parties(root, "日期,金额,对方\n")).parent
    lines = "序号,日期,金额,关联,决议,填写人,填写日\n2,那天,1.23,合同 2024-03,,报账员,2026-03-01\n"
    (root / ledger.with_name("links.csv")).write_text(lines, "utf-8")
    return [f"{ledger.parent.as_posix()}/links.csv:2::links-unread"]


def marks_that_cannot_be_read(root: Path) -> list[str]:
    """Record a month that a spreadsheet has respelt, one without its day, and a sound one."""
    lines = ("Jan-26,村集体,2026-02-05,0a1b,", "2026-02,村集体,,0a1b,", "2026-03,村集体,2026/4/5,0a1b,")
    name = f"{VILLAGE}/reconciled.csv"
    written(root, name, "\n".join(("期间,主体,对账日期,校验值,以后入账", *lines)))
    return [f"{name}:2:期间:mark-unreadable", f"{name}:3:对账日期:mark-unreadable"]


def a_rent_that_differs(root: Path) -> list[str]:
    """Cite a contract in the ledger, and state another sum for it in the table of contracts."""
    table = f"{VILLAGE}/contracts/2026.csv"
    changed(root, LEDGER, ("收三组林地租金", "收三组林地租金（合同 2026-01）"))
    written(root, table, contracts("2026-01,三组林地,三组种植户,2000.00"))
    return [
        f"{table}:2:已收:ledger-differs",
        f"{table}:::publication-missing",
        f"{LEDGER}:4:收入:ledger-differs",
    ]


def rent_under_a_word_for_loans(root: Path) -> list[str]:
    """Book rent under a custom category that words.csv maps to loans."""
    written(root, f"{VILLAGE}/words.csv", "项目,列,写法,算作\nfinance,类别,往来,借入款\n")
    changed(root, LEDGER, (",租赁收入,", ",往来,"))
    return [f"{LEDGER}:4:类别:category-unstated"]


def counter_accounts_without_categories(root: Path) -> list[str]:
    """Commit an export whose counter accounts are only codes."""
    rows = [line.split(",") for line in (root / LEDGER).read_text("utf-8").splitlines()]
    column = rows[0].index("类别")
    for number, row in enumerate(rows):
        row[column] = "501" if number else "对方科目"
    written(root, LEDGER, "".join(",".join(row) + "\n" for row in rows))
    return [f"{LEDGER}:1:对方科目:counter-account-unused"]


def an_income_statement_as_a_ledger(root: Path) -> list[str]:
    """Save the statutory income statement among the ledgers."""
    file = f"{VILLAGE}/finance/2026-03.csv"
    written(
        root, file, "收益及收益分配表\n项目,行次,本年金额\n经营收入,1,900\n减：管理费用,2,120\n净收益,3,780\n"
    )
    return [f"{file}:::file-income-statement", f"{file}:::publication-missing"]


def a_transfer_under_an_own_word(root: Path) -> list[str]:
    """Book a transfer and a loan under the village's words; only the first changes the sums."""
    changed(root, LEDGER, (",租赁收入,", ",提现,"), (",维修养护,", ",贷款,"))
    return [f"{LEDGER}:4:类别:word-doubt"]


def words_that_say_nothing(root: Path) -> list[str]:
    """Follow a sound line by an unknown standard word, a standard word redefined, and an opening."""
    file = "content/dong/xi/words.csv"
    pairs = ("环卫费,环境卫生", "环卫费,卫生", "维修养护,押金", "老底,上月结转")
    (root / file).write_text("项目,列,写法,算作\n" + "".join(f"finance,类别,{pair}\n" for pair in pairs))
    return [f"{file}:{line}::words-unread" for line in (3, 4, 5)]


MAKERS: dict[str, Callable[[Path], list[str]]] = {
    "file-unreadable": a_pipe,
    "file-link": a_link,
    "numbering-unclear": an_article_number_twice,
    "markup-too-much": a_text_of_brackets,
    "comment-unclosed": an_open_comment,
    "parties-unfit": a_line_without_its_row,
    "parties-unreadable": parties_without_headings,
    "links-unread": a_link_without_its_day,
    "mark-unreadable": marks_that_cannot_be_read,
    "ledger-differs": a_rent_that_differs,
    "word-doubt": a_transfer_under_an_own_word,
    "words-unread": words_that_say_nothing,
    "category-unstated": rent_under_a_word_for_loans,
    "counter-account-unused": counter_accounts_without_categories,
    "file-income-statement": an_income_statement_as_a_ledger,
    "file-encoding": other_encodings,
    "file-nul": null_bytes,
    "file-too-large": too_many_bytes,
    "columns-too-many": five_thousand_columns,
    "rows-too-many": a_million_rows,
    "cell-too-long": a_huge_cell,
    "cell-unseen": unseen_characters,
    "receipt-changed": a_tampered_receipt,
}
