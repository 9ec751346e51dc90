"""Replaces hints that mention command-line options with hints for the web app."""

from __future__ import annotations

from collections.abc import Mapping

from generator._internal.importer.excel_output.annotated_workbook import sheet_hint
from generator._internal.messages import N_
from generator._internal.model.finding import Finding

# By finding code. {rest} is what the command-line hint lists after its last colon.
_HINTS: Mapping[str, str] = {
    "sheet-hidden": N_("要读的，请在表格软件里取消隐藏，再放进来一次"),
    "sheet-item-unknown": N_("请在「这张表是」里选公开项目；从列名看，像是：{rest}"),
    "sheet-item-several": N_("请在「这张表是」里选是哪一项"),
    "sheet-item-document": N_("请回到首页，把这张表单独放进来一次，会变成一张网页表单"),
    "sheet-village-unknown": N_("请核对村名；本县有的村，在「这张表是」里选"),
    "sheet-village-absent": N_("请在「这张表是」里选村"),
    "sheet-village-several": N_("请在「这张表是」里选村"),
    "sheet-period-absent": N_("请在「这张表是」里写期间，例如 2026-03、2026Q1 或 2026"),
    "sheet-period-other": N_("请在「这张表是」里写期间，例如 {example}"),
    "sheet-period-conflict": N_("请改正标题，或在「这张表是」里写是哪一期"),
    "sheet-by-dates": N_("请核对；整张表是一期的，在「这张表是」里写期间"),
    "sheet-header-absent": N_("请核对表头的叫法；这一项的列名是：{rest}"),
    "sheet-heading-unknown": N_("请在「对上列名」里选它是哪一列，或选不收；会记住，下月不用再选"),
    **dict.fromkeys(
        ("sheet-transfer-open", "sheet-transfer-split"),
        N_("是的，把这一格改成「内部转账」；不是的，写明它是哪一类"),
    ),
    "sheet-category-unsure": N_("请在这一格里改，或在「对上列名」里确认；会记住，下月不再问"),
    "sheet-heading-twice": N_("请在「对上列名」里选各是哪一列"),
    "sheet-column-matters": N_("请在「对上列名」里选它是哪一列；核对过、可以不收的，选不收"),
    "sheet-amount-meaning": N_("请在「对上列名」里选它是哪一列；表里缺这个数的，加一列再放进来"),
    "sheet-state": N_("钱没有收付的，请删去这一行，合计跟着改；确实收付了的，点一下它是记录，或改正这一格"),
    "sheet-summary-state": N_(
        "钱没有收付的，请删去这一行，合计跟着改；确实收付了的，点一下它是记录，或改正这一格"
    ),
    "sheet-paid-differs": N_("请把金额改成实际发的数，合计跟着改；金额没有错的，点一下它是记录"),
    "sheet-below-note": N_("不是的，请删去这些行再放进来；是的，点一下它是记录"),
    "sheet-not-household": N_(
        "请一户写一行再放进来：同一户的几行合成一行，金额相加，几户合写的分开；确实各是一户的，点一下它是记录"
    ),
    "sheet-month-differs": N_(
        "请给它写上入账那一天的日期，各月的合计才和表上一样；就按日期分月的，点一下它是记录"
    ),
    "sheet-opening-earlier": N_("请把这一行改成「上月结转」，写上月底的余额；确实就是的，点一下「上期结余」"),
    "sheet-note-meaning": N_("请把各行写成本期实际的数，不算数的行和这句删去；不用改的，点一下「不收」"),
    "sheet-total-name": N_("请在每一段上面写小标题，没有收付的删去；各行读得没有错的，点一下「合计」"),
    "sheet-row-ended": N_("已经没有了的，请删去这一行，合计跟着改；还在的，点一下它是记录"),
    "sheet-remark-meaning": N_("请照表头改这一行的数，合计跟着改；数没有错的，点一下它是记录"),
    "sheet-party-is-village": N_("请写和村里有往来的那一方；确实就是的，点一下它是记录"),
    "sheet-debt-side": N_(
        "请改正这一格：别人欠村里的是「应收款」或「其他债权」，其余是村里欠别人的；没有错的，点一下它是记录"
    ),
    "sheet-side-unknown": N_("全是收入或全是支出的，在「对上列名」里选；两样都有的，请把支出写成负数"),
    "sheet-debit-unknown": N_(
        "请在「对上列名」里选：村里自己记的账，「借」是收入；银行打出来的流水，「借」是支出"
    ),
    "sheet-column-missing": N_("请在「对上列名」里选哪个表头就是它；全表都一样的，在那里填一次"),
    "sheet-table-above": N_(
        "一个工作表里有两种表的，请把另一种移到别的工作表；表头叫法不同的，在「对上列名」里选"
    ),
    "sheet-span-shorter": N_("按月发的，请把各月合成一张，金额相加，标题写这一期"),
    "sheet-rows-lost": N_("是补交一部分的，请把这一期的几张表一起放进来，会合成一份"),
    "sheet-words-unknown": N_("是的，请删去这几个字；不是的，请不要交"),
    "sheet-words-unread": N_("是的，按「是，照收」，或删去这几个字；不是的，请不要交"),
    "sheet-scheme-conflict": N_("请把这一处改成这种补贴的名字；是另一种的，请单独交"),
    "sheet-parties-differ": N_("请核对是哪一个对"),
    "sheet-twice": N_("请只留一张；两张都要的，在「这张表是」里给其中一张写上份名"),
    "sheet-receipts-alike": N_("请在「附票据」里对照着看；不是这一笔的，在那里拿掉"),
    "sheet-receipts-moved": N_("请在「附票据」里对照着看；不是这一笔的，在那里拿掉"),
    "sheet-receipts-gone": N_("请核对是否漏了这一行；改了编号的，在「附票据」里附到新的一行"),
    "receipt-form": N_("票据请在「附票据」里附，不要手写；写乱了的按「还原」"),
    "attach-unlooked": N_("请把每张图放大看一遍，没有这些号码的，在「我已看过」前打勾再附"),
    "attach-row": N_("请回到「附票据」，从列出的行里选；同一个编号有两行的，先在「整理」里改好"),
    "attach-broken-table": N_("请先在「整理」里把标红的改好，再附票据"),
    "attach-detached": N_("可能已经拿掉了，请刷新这一页看看"),
    "sheet-row-doubt": N_("请点一下，它是什么"),
    "sheet-figure-unplaced": N_("请点一下，它是什么；是本期的结余或合计的，还要核对各行"),
    "sheet-households": N_("请核对是不是漏了行；这个户数说的不是这张表的，点「不收」"),
    "sheet-row-answer": N_("请在「您答过的」里撤回这一条，再答一次"),
    "sheet-sides-open": N_("请点一下，这张表是哪一种；会记住，下月不用再选"),
    "sheet-given-differs": N_("请核对是不是漏了一笔、写错了一笔；两边都没有错的（未达账项），写明原因"),
    "sheet-given-unplaced": N_("请在这张表的数目下面再填一次"),
    "sheet-cell-picture": N_("是票据的，请在「附票据」里附上"),
    "sheet-later-differs": N_("请先核对这张表有没有漏记、多记；没有错的，提交时后面各期跟着改"),
    "sheet-too-many-rows": N_("请分成几份，在「这张表是」里各写一个份名；或告诉县里，把编号的位数放宽"),
    "sheet-receipts-unread": N_("这一处不用改表，请告诉县里"),
    **dict.fromkeys(
        ("private-health", "private-welfare", "private-minor"),
        N_("请把姓名写成「某某」；认错了或确需公开的，请告诉县里"),
    ),
    **dict.fromkeys(
        (
            "item-must-be-private",
            "private-person-list",
            "holidays-unknown",
            "list-missing",
            "seal-form",
            "seal-missing",
            "seal-stale",
        ),
        N_("这一处不用改表，请告诉县里"),
    ),
    **dict.fromkeys(
        ("header-absent", "header-duplicate", "header-missing", "header-unknown", "row-unread"),
        N_("请把原来的表在这里重新交一次"),
    ),
    "publication-missing": N_("请补上审核和张贴的日期"),
    "sheet-scheme-unknown": N_(
        "几种混在一起的，请分开交；是登记过的一种，请照那个名字写；是新的一种，请告诉县里"
    ),
    "header-personal": N_("请把这一整列从表里删掉，再放一次；以前交过的，请告诉县里"),
    "receipt-missing": N_("请在「附票据」里拿掉这一张，重新附上"),
    "attach-no-column": N_("请附在整期上；要附在某一行的，请告诉县里"),
    "document-item-unknown": N_("请选它是哪一项"),
    "document-no-table": N_("请核对文件和所选的公开项目"),
    **dict.fromkeys(
        ("document-line-open", "document-line-doubt"),
        N_("请核对原件：要公开的，填进格子或照原样收下；不收的，选不收"),
    ),
    "document-inferred": N_("不对的，请改"),
    "document-differs": N_("请核对；确实要换的，交表时写明为什么更正"),
    "sheet-differs": N_("请核对列出的不同"),
    **dict.fromkeys(
        ("picture-faint", "picture-unproved"),
        N_("请对照照片上的字：不对的当场改；都对的，打勾，按「对照过了」"),
    ),
}


def hint_of(finding: Finding) -> str:
    """Return what to do about a finding, in terms of the page that the clerk looks at."""
    return sheet_hint(finding, _HINTS)
