"""Registers, tenders and meetings under the sample's schemas, from the few cells that a test is about."""

from __future__ import annotations

import json
from collections.abc import Mapping
from decimal import Decimal

from tests.support.counties import sample_config

Cells = Mapping[str, object]


def table(name: str, *rows: Cells, **usual: object) -> dict[str, str]:
    """Return the file ``name`` (projects/2026). Its first row stands on line 2, and rows are numbered."""
    schema = sample_config().catalogue.versions[name.partition("/")[0]][-1].schema
    key, columns = schema.primary_key[0], [field.name for field in schema.fields]
    filled = [
        {key: f"{at:03}" if key == "编号" else f"2020-{at:02}", "主体": "村集体", **usual, **row}
        for at, row in enumerate(rows, 1)
    ]
    lines = [columns, *([str(row.get(column, "")) for column in columns] for row in filled)]
    return {f"{name}.csv": "".join(",".join(line) + "\n" for line in lines)}


def document(name: str, cells: Cells) -> dict[str, str]:
    """Return the document ``name``; a list of mappings is one of its parts."""
    lines = []
    for column, cell in cells.items():
        if isinstance(cell, list):
            rows = ({key: str(value) for key, value in row.items()} for row in cell)
            lines += [f"{column}:", *(f"  - {json.dumps(row, ensure_ascii=False)}" for row in rows)]
        else:
            lines.append(f'{column}: "{cell}"')
    return {f"{name}.yaml": "\n".join(lines) + "\n"}


def meeting(day: str, topic: str, resolution: str, yes: int = 36, members: int = 42) -> dict[str, str]:
    """Return a meeting at which ``yes`` of 39 voted for ``resolution``."""
    vote = {"会议": "村民代表会议", "日期": day, "应到": members, "实到": 39, "同意": yes}
    vote |= {"反对": 38 - yes, "弃权": 1}
    head = {"议题": topic, "类别": "其他", "会议日": day, "公布日": day, "主持": "主任", "决议": resolution}
    return document(f"meeting/{day}", {**head, "表决": [vote]})


def tender(*offers: str, day: str = "2026-06-03", **cells: object) -> dict[str, str]:
    """Return a tender for 三组道路硬化. An offer is 单位,报价,是否合格 and perhaps 原因; the first wins."""
    rows = [
        dict(
            zip(("单位", "报价", "是否合格", "原因"), offer.split(","), strict=False),
            结果="未中选" if at else "中选",
        )
        for at, offer in enumerate(offers or ("川水建筑队,126000,合格", "河口施工队,129000,合格"))
    ]
    head = {
        "项目": "三组道路硬化",
        "主体": "村集体",
        "方式": "公开比选",
        "控制价": 132000,
        "报价家数": len(rows),
    }
    head |= dict.fromkeys(("公告日", "报名截止", "开标日", "结果公示日"), day)
    head |= {
        "中选单位": rows[0]["单位"],
        "中选价": rows[0]["报价"],
        "评选办法": "价低者得",
        "到场监督": "三人",
    }
    return document(f"tenders/{day}", {**head, **cells, "报价": rows})


def subsidies(stem: str, *rows: str, rate: str = "110", unit: str = "亩") -> dict[str, str]:
    """Return a list of subsidies. A row is 组,户主,数量 and perhaps 标准 and 备注."""
    cells = []
    for row in rows:
        group, name, quantity, stated_amount, remark = (*row.split(","), "", "")[:5]
        amount = f"{Decimal(quantity) * Decimal(stated_amount or rate):.2f}"
        cells.append(
            {
                "组": group,
                "户主": name,
                "数量": quantity,
                "标准": stated_amount or rate,
                "金额": amount,
                "备注": remark,
            }
        )
    return table(f"subsidy/{stem}", *cells, 单位=unit)
