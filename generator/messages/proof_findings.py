"""Wordings of findings about the proof of a sheet: rows in doubt, figures that do not hold, open cells."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

PROOFS: dict[str, Wording] = {
    "sheet-row-doubt": Wording(
        N_("这一行的 {amount} 是一笔记录，还是{what}？从表上分不出来"),
        N_(
            "是记录，请加 --row {cell}=记录；不是的，加 --row {cell}={answer}（也可以写合计、期初、期末、其中、不收）"
        ),
    ),
    "sheet-figure-unplaced": Wording(
        N_("这个数不在各行里，也不等于算出来的结余或合计，不知道是什么"),
        N_(
            "是上期的结余，请加 --row {cell}=期初；和这张表无关的，加 --row {cell}=不收；是本期的结余或合计的，请核对各行"
        ),
    ),
    "sheet-row-answer": Wording(
        N_("不知道「{cell}」说的是哪一格"),
        N_("请照提示写成「工作表:格子=是什么」，例如 --row Sheet1:C5=合计"),
    ),
    "sheet-cell-unplaced": Wording(
        N_("{cells} 有内容，既没有收进记录，也不知道是什么"),
        N_("要公开的，请写到有表头的列里；不要的，请删去"),
    ),
    "sheet-opening-differs": Wording(
        N_("{word}写的是 {stated}，各行是从 {counted} 算起的"), N_("请核对哪一个数是对的，把另一个改正")
    ),
    "sheet-households": Wording(
        N_("这里写的是 {stated} 户，表里有 {counted} 行"),
        N_("请核对是不是漏了行；一户写了几行的，请合成一行；这个户数说的不是这张表的，加 --row {cell}=不收"),
    ),
    "sheet-half": Wording(
        N_("这张表写着还有下一页，后面的没有放进来"), N_("请把各页一起放进来；确实只有这一页的，请删去这一行")
    ),
    "sheet-sides-open": Wording(
        N_("看不出借方是收入（村里的账），还是支出（银行的对账单）"),
        N_(
            "村里的账，请加 --map {debit}=收入 --map {credit}=支出；银行的对账单，加 --map {debit}=支出 --map {credit}=收入"
        ),
    ),
    "sheet-units-differ": Wording(
        N_("这里写的单位是{unit}，别的金额是按{other}读的"),
        N_(
            "请把单位写进每一列的表头，例如「金额（万元）」，删去别处写的单位；只有这一行是这个单位的，请换算"
        ),
    ),
    "sheet-unit-open": Wording(
        N_("别的列写着{unit}，「{column}」这一列没有写单位"),
        N_(
            "请在这一列的表头后面写明「（元）」或「（{unit}）」；全表都是{unit}的，在标题里写「单位：{unit}」"
        ),
    ),
    "sheet-entries": Wording(
        N_("这里写的是{side} {stated} 笔，表里有 {counted} 笔"), N_("请核对是不是漏了行，把不对的一处改正")
    ),
    "sheet-unit-applied": Wording(N_("表里的金额单位是{unit}，已换算成元"), N_("请核对"), "warning"),
    "sheet-names-masked": Wording(N_("已遮住，公开的写法是「{text}」"), N_("请核对"), "warning"),
    "sheet-given-differs": Wording(
        N_("{account}按表算出来是 {counted}，您给的数是 {given}，相差 {difference}"),
        N_("请核对是不是漏了一笔、写错了一笔；表和存折都没有错的（未达账项），用 --outstanding 写明原因"),
    ),
    "sheet-given-unplaced": Wording(
        N_("不知道您给的 {given} 是哪张表、哪个账户的"),
        N_("请写成 --against 银行=数目，几个名称用逗号隔开；可以核对的有：{choices}"),
    ),
}
