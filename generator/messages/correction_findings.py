"""Wordings of findings about how an imported table fits among those that the county has already."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

CONSEQUENCES: dict[str, Wording] = {
    "sheet-later-follows": Wording(
        N_("换上这张表，已有的「{title}」也跟着改：{change}"),
        N_("只改结余和合计，逐笔的收支不动，不用另交；请和账本核对改后的数"),
        "warning",
    ),
    "sheet-later-differs": Wording(
        N_("这张表和已有的「{title}」接不上，没有写；要接上，那一期得改：{change}"),
        N_("请先核对这张表有没有漏记、多记；这张表没有错的，加 --replace，这些就跟着改：{all}"),
    ),
    "sheet-later-wrong": Wording(
        N_("换上这张表，已有的「{title}」就不对了，结余跟着改也不行：{problem}"),
        N_("请先核对这张表；那一期也记错了的，把两期改好的表一起放进来"),
    ),
    "sheet-too-many-rows": Wording(
        N_("这张表有 {rows} 行，本县的「{column}」最多编到 {limit}，没有写"),
        N_("请管理员运行 cunwu upgrade，或把 {source} 里这一列的位数放宽；也可以分成几份，各写一个份名"),
    ),
    "sheet-other-wrong": Wording(
        N_("换上这张表，已有的「{title}」就对不上了：{problem}"),
        N_("那一张也要更正；更正以前，它的页面会写「待更正」"),
        "warning",
    ),
}
