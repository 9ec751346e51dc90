"""A draft with every field filled.

``full_draft-4.json``, ``full_draft-5.json`` and ``full_draft-7.json`` are what ``UploadStore`` wrote for it
in ca2d3983, 0f269dcc and 359aa3a77. 1522c920f wrote the same bytes as 0f269dcc.
"""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal

from generator.core.values.receipt import Receipt
from generator.desk.stores.uploads import ImportSummary, TableHints, Upload
from generator.importer.receipts.receipt_changes import ReceiptChange
from generator.importer.staging.verdict import GivenFigure
from generator.read.formats.invoices.invoice import Invoice

_INVOICE = Invoice("001", date(2026, 10, 9), Decimal("-1200.50"), None, "村", "店", ("total",), True)
DRAFT = Upload(
    key="0123456789abcdef",
    begun=datetime.fromisoformat("2026-11-22T09:30:00+08:00"),
    files={"账.csv": "0.bin"},
    version=7,
    hints=TableHints("xi"),
    sheets={("账.csv", "账"): TableHints("xi", "finance", "2026-10", "2")},
    edits={("账.csv", "账", "H4"): "None"},
    columns={"票子": "凭证号"},
    values={("类别", "修补"): "维修养护"},
    constants={"主体": "村集体"},
    seen={"a.csv": ""},
    given_up=("b.csv",),
    receipts=(
        ReceiptChange(
            "a.csv",
            ("003",),
            ("修水渠",),
            Receipt("发票", "a" * 64),
            True,
            ("账", "5"),
            (_INVOICE, Invoice("002")),
        ),
    ),
    form={"role": "报账员"},
    document={"标题": "通知"},
    has_compared=True,
    left_out=(2, 3),
    rows={("账.csv", "账", "9"): "合计"},
    figures={("村集体", "银行"): GivenFigure(Decimal("0.00"), ("村集体", "银行"), "在途"), (): None},
    is_taken_up=True,
    masks_names=True,
    places=("dong/xi",),
    found=ImportSummary(("a.csv",), "差 18 元", True),
    links={("账.csv", "账", "项目 1"): False},
)
