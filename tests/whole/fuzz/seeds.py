"""Sound inputs that fuzzing starts from, made as the importer's tests make theirs."""

from __future__ import annotations

import re
from datetime import date, time
from typing import Any

from openpyxl.comments import Comment
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Alignment, Font, PatternFill

from tests.support.importer.making import ENTRIES, HEADING, TITLE, xlsx
from tests.support.importer.making_ods import ods
from tests.support.importer.word_files import ARTICLES, PICTURE, numbered, run, table, word_file
from tests.whole.fuzz.targets import joined, members_of

FORMATS = (
    '_ ¥* #,##0.00_ ;_ ¥* -#,##0.00_ ;_ ¥* "-"??_ ;_ @_ ',
    r'[>=10000]0\.0,"万元";0"元"',
    '0!.0,"万元"',
    "#,##0.00_);[Red](#,##0.00)",
    '[DBNum2][$-804]General"元整"',
    "[DBNum1]0.0#%",
    "# ??/??",
    "0.00E+00",
    'm"月"d"日"',
    "[h]:mm:ss",
    "-1,234.50元",
    "贰佰叁拾肆",
)
_ODS_CELLS = (
    'office:value-type="date" office:date-value="2026-03-05"><text:p>3月5日</text:p>',
    'table:formula="of:=ROUND(SUM([.A1:.B2]);2)" office:value-type="float" office:value="0">'
    "<text:p>0</text:p>",
    'table:number-columns-spanned="2" table:number-rows-spanned="2"><text:p>修<text:s text:c="2"/>'
    '<text:span text:style-name="struck">渠</text:span><text:tab/></text:p>',
    'table:number-columns-repeated="2" table:style-name="red" office:value-type="currency" office:value="-5">'
    "<text:p>5.00</text:p>",
    'office:value-type="boolean" office:boolean-value="true">'
    "<office:annotation><text:p>注</text:p></office:annotation>",
)
_ODS_MORE = (
    '<number:number-style style:name="n"><style:text-properties fo:color="#ff0000"/>'
    '<style:map style:condition="value()&gt;=0" style:apply-style-name="n"/></number:number-style>'
    '<style:style style:name="red" style:family="table-cell" style:parent-style-name="white" '
    'style:data-style-name="n"><style:paragraph-properties fo:margin-left="1cm"/></style:style>'
    '<table:table-column table:number-columns-repeated="2" table:visibility="collapse"/>'
    '<table:table-row table:number-rows-repeated="2" table:visibility="filter">'
    + "".join(f"<table:table-cell {cell}</table:table-cell>" for cell in _ODS_CELLS)
    + "<table:covered-table-cell/></table:table-row><table:filter/>"
    '<calcext:conditional-format calcext:target-range-address="Sheet1.A1:Sheet1.B2">'
    '<calcext:condition calcext:apply-style-name="struck"/></calcext:conditional-format>'
)
_WORD_BLOCKS = (
    '<w:p><w:pPr><w:pStyle w:val="a"/></w:pPr><w:r><w:footnoteReference w:id="1"/><w:br/>'
    f'<w:sym w:char="F0FC"/></w:r><w:del>{run("删")}</w:del></w:p>',
    "<w:p>" + run("白", '<w:color w:val="FFFFFF"/>') + run("划", "<w:strike/>") + "</w:p>",
    f"<w:p><w:r><w:pict><w:txbxContent><w:p>{run('框')}</w:p></w:txbxContent></w:pict></w:r></w:p>",
    '<w:tbl><w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr><w:tc><w:tcPr><w:gridSpan w:val="2"/></w:tcPr>'
    f"{table('甲|乙')}</w:tc></w:tr></w:tbl>",
)


def _with_the_mouse(workbook: Any) -> None:
    sheet = workbook.active
    for column, code in enumerate(FORMATS[:10], 1):
        sheet.cell(3, column, -1234.5).number_format = code
    sheet["A1"].font, sheet["A1"].alignment = Font(strike=True, color="FFFF0000"), Alignment(indent=1)
    sheet["B1"].fill, sheet["B1"].comment = PatternFill("solid", "FFFFFF00"), Comment("注", "会计")
    sheet.row_dimensions[2].hidden = sheet.column_dimensions["C"].hidden = True
    sheet.conditional_formatting.add("A1:B2", FormulaRule(["A1>0"], font=Font(strike=True)))


def _workbooks() -> list[dict[str, bytes]]:
    rows = [
        ["修渠", 1, date(2026, 3, 5), time(8, 30), True, "#REF!"],
        ["=IF(B1>0,ROUND(SUM(A3:B3)/3,2),-B1%)", "=附表!A1*2"],
    ]
    rich = xlsx(rows, merges=["D2:E2"], more={"附表": [[5]]}, after=_with_the_mouse)
    books = [members_of(book) for book in (xlsx([TITLE, HEADING, *ENTRIES]), rich)]
    # The theme is never read, and the properties hold the time of day.
    return [
        {
            name: re.sub(rb"<v ?/>|<v></v>", b"<v>0</v>", content).replace(
                b"<f>", b'<f t="shared" ref="A2:B2" si="0">', 1
            )
            for name, content in book.items()
            if "theme" not in name and "core" not in name
        }
        for book in books
    ]


def _documents() -> list[bytes]:
    parts = {
        "numbering": ARTICLES,
        "styles": '<w:style w:styleId="a"><w:basedOn w:val="b"/>'
        '<w:rPr><w:vanish w:val="0"/></w:rPr></w:style>',
        "footnotes": f'<w:footnote w:id="1"><w:p>{run("注")}</w:p></w:footnote>',
        "header1": f"<w:p>{run('青石村')}</w:p>",
    }
    return [
        word_file("通知", table("项目|金额", "修渠|120", "^|30")),
        word_file(numbered("总则"), numbered("分则", 1), PICTURE, *_WORD_BLOCKS, **parts),
    ]


def seeds_of(target: str) -> list[bytes]:
    if target == "formats":
        return [code.encode() for code in FORMATS]
    if target == "xlsx":
        return [joined(book) for book in _workbooks()]
    if target == "docx":
        return [joined(members_of(document)) for document in _documents()]
    sheets = (
        ods([TITLE, HEADING, *ENTRIES], marks={2: "struck"}),
        ods([[(0.3, "30%"), (5, None)]], more=_ODS_MORE),
    )
    return [joined(members_of(sheet)) for sheet in sheets]
