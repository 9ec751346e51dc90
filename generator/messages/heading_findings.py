"""Wordings of findings about the columns of clerks' sheets: unknown headings and missing columns."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

HEADINGS: dict[str, Wording] = {
    "sheet-header-absent": Wording(
        N_("找不到「{item}」的表头"), N_("表头的列名可以是：{columns}；叫法不同的，用 --map 表头=列名 写明")
    ),
    "sheet-heading-unknown": Wording(
        N_("不知道「{heading}」这一列放到哪里"),
        N_(
            "请用 --map {typed}=列名 写明，不公开的写 --map {typed}=（等号后面不写）；会记住，下月不用再写。本表的列是：{columns}"
        ),
    ),
    "sheet-heading-twice": Wording(
        N_("有两列都像是「{column}」：{headings}"),
        N_("请用 --map 表头={column} 写明要哪一列；会记住，下月不用再写"),
    ),
    "sheet-accounts-mixed": Wording(
        N_("「{account}」和另一个账户并排写在一张表里"),
        N_(
            "请分成两个工作表，一个的标题写现金日记账，一个写银行存款日记账，各写自己的收入、支出和余额；放在一个文件里，合成一期"
        ),
    ),
    "sheet-subsidies-mixed": Wording(
        N_("两种以上的补贴并排写在一张名单里"),
        N_("每种补贴是一张单独的名单：请分成几个工作表，标题各写补贴的名称，这一列的表头写「金额」"),
    ),
    "sheet-column-missing": Wording(
        N_("缺少「{column}」这一列"),
        N_(
            "请在表里补上；表里叫法不同的，用 --map 表头={column} 写明；全表都一样的，用 --set {column}=内容 写明"
        ),
    ),
    "sheet-unit": Wording(
        N_("「{heading}」的单位是{unit}，「{column}」这一列应当用{expected}"), N_("请换算以后再导入")
    ),
    "sheet-personal-column": Wording(
        N_("这一列是{kind}，属于个人信息，没有读入"),
        N_("不必处理；以后公开的表里请不要放这一列"),
        "warning",
    ),
    "sheet-opening": Wording(
        N_("结转的一行没有写{columns}，按本期第一天的结转填了"), N_("请核对；以后可以在表里写上"), "warning"
    ),
    "sheet-renumbered": Wording(
        N_("有的行没有「{column}」，按表里的先后全部重新编了号"), N_("请核对；以后可以在表里写全"), "warning"
    ),
    "sheet-numbers-open": Wording(
        N_("有的行没有「{column}」，接着编了号"), N_("请核对；以后可以在表里写全"), "warning"
    ),
    "sheet-numbered": Wording(
        N_("表里没有「{column}」，按表里的先后编了号"), N_("请核对；以后可以在表里写上"), "warning"
    ),
    "sheet-column-filled": Wording(
        N_("表里没有「{column}」，按{source}填了「{value}」"),
        N_("请核对；不对的，在这一列里改"),
        "warning",
    ),
    "sheet-categories": Wording(
        N_("表里没有「{column}」，{count} 行按摘要填了"), N_("请核对；不对的，在这一列里改"), "warning"
    ),
    "sheet-categories-blank": Wording(
        N_("有 {count} 行没有写「{column}」，按摘要填了"), N_("请核对；以后可以在表里写全"), "warning"
    ),
    "sheet-category-unsure": Wording(
        N_("从摘要看不出是哪一类，先填了「{value}」"),
        N_("请核对；用 --map {column}:这一行的摘要=哪一类 写明，会记住，下月不再问"),
        "warning",
    ),
    "sheet-balance-reckoned": Wording(
        N_("表里没有写的「{column}」，从上期余额起逐笔算出来了"), N_("请与存折、现金核对"), "warning"
    ),
    "sheet-amount-reckoned": Wording(
        N_("表里没有写的「{column}」，从同一行的其他数算出来了"), N_("请核对"), "warning"
    ),
    "sheet-opening-unknown": Wording(
        N_("表里没有「{column}」，也不知道上期还剩多少"),
        N_("请在第一笔上面加一行：摘要写「上月结转」，金额写在收入一栏；没有余额的写 0"),
    ),
    "sheet-group-continued": Wording(
        N_("有 {count} 行没有写「{column}」，按上面的填了"), N_("请核对；以后可以在表里写全"), "warning"
    ),
    "sheet-newest-first": Wording(
        N_("表里新的一笔在上面，已按先后倒过来"), N_("请核对；以后可以把旧的写在上面"), "warning"
    ),
    "sheet-bank-sides": Wording(
        N_("这是银行的借贷，按{reason}看，贷方是收入，借方是支出，已对调"), N_("请核对收入和支出"), "warning"
    ),
    "sheet-heading-likely": Wording(
        N_("「{heading}」当作「{column}」"), N_("请核对；不是的，请改表头"), "warning"
    ),
    "sheet-heading-left": Wording(
        N_("「{heading}」这一列网页上没有地方放，没有收"), N_("请核对；要公开的，写进备注"), "warning"
    ),
    "sheet-nothing": Wording(
        N_("表里写明{period}没有发生"), N_("会登记为「本期无」，不用再交表；写错了的，请补上各行"), "warning"
    ),
    "sheet-joined": Wording(
        N_("{period}的几张表互为补充，合成了一期"), N_("请核对；不是同一期的，请分开交"), "warning"
    ),
}
