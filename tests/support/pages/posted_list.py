"""A list of names and the period in which it is posted."""

from __future__ import annotations

NAMES = ("谭某卯", "欧阳某乙", "冉丙")
LIST = "编号,组,户主,数量,单位,标准,金额,备注\n" + "".join(
    f"{number:03},一组,{name},3.00,月,50.00,150.00,含 5 月\n" for number, name in enumerate(NAMES, start=1)
)
POSTED = "补贴发放,2026Q3--elderly,1,公开,民政专干,村务监督委员会,2026-10-12,2026-10-14,2026-10-29,公开栏,"
URL = "subsidy/2026Q3--elderly/"
