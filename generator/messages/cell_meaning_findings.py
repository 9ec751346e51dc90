"""Wordings of findings about cells that show something else than they store, and about answers."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

CELL_MEANINGS: dict[str, Wording] = {
    "sheet-red-negative": Wording(
        N_("这个数是红字，按冲销读成了负数"), N_("请核对；不是冲销的，请改成黑字"), "warning"
    ),
    "sheet-red-figure": Wording(
        N_("这个数是红字，看不准是不是冲销，按正数读了"),
        N_("是冲销或退款的，请写成负数，例如 -200.00；只是为了醒目的，不用改"),
        "warning",
    ),
    "sheet-reversal-positive": Wording(
        N_("这一行写的是冲销，金额却是正数，按正数读了"),
        N_("冲销请写在原来的一栏，写成负数，例如 -200.00"),
        "warning",
    ),
    "sheet-month-unsure": Wording(
        N_("表格软件会去掉末尾的 0，看不出这是 1 月还是 10 月"), N_("请写成 {year}年1月 或 {year}年10月")
    ),
    "sheet-exponent": Wording(
        N_("「{value}」是科学记数法，后面几位可能已经丢了"),
        N_("请照原件写出完整的数；或把原表的这一列设为「数值」格式，再存一次"),
    ),
    "sheet-cell-picture": Wording(
        N_("有 {count} 格里嵌着图片（从这一格起），图片没有导入"),
        N_("是票据的，请在填报台「附票据」，或用 cunwu attach 附上"),
        "warning",
    ),
    "sheet-amount-absent": Wording(
        N_("这一行没有收入，也没有支出"),
        N_("请补上金额；是上月留下的余额的，摘要请写「上月结转」；都不是的，请删去这一行"),
    ),
    "sheet-amount-both": Wording(N_("这一行既有收入，又有支出"), N_("请分成两行，一行只写一笔")),
    "sheet-answers-forgotten": Wording(
        N_("这次的回答只用于这一次，没有记住：摘要里可能有姓名，本县又没有不公开的文件夹"),
        N_("要记住的，请管理员在 county.yaml 写明 private_content"),
        "warning",
    ),
}
