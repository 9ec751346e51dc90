"""Wordings of findings about cells that show something else than they store, and about answers."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

CELL_MEANINGS: dict[str, Wording] = {
    "sheet-amount-absent": Wording(
        N_("这一行没有收入，也没有支出"), N_("请补上金额；不是一笔收支的，请删去这一行")
    ),
    "sheet-amount-both": Wording(N_("这一行既有收入，又有支出"), N_("请分成两行，一行只写一笔")),
    "sheet-answers-forgotten": Wording(
        N_("这次的回答只用于这一次，没有记住：摘要里可能有姓名，本县又没有不公开的文件夹"),
        N_("要记住的，请管理员在 county.yaml 写明 private_content"),
        "warning",
    ),
}
