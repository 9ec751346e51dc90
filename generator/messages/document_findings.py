"""Wordings of findings about documents that are read from Word files, texts and statements."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

DOCUMENTS: dict[str, Wording] = {
    "document-unread": Wording(N_("{reason}"), N_("Word 和 WPS 文字请另存为 docx 再导入")),
    "document-item-unknown": Wording(
        N_("看不出这份文字是什么"), N_("请用 --item 写明，例如 --item 通知公告")
    ),
    "document-no-table": Wording(N_("「{item}」是一张表，这份文字里没有表"), N_("请核对文件和 --item")),
    "document-field-unknown": Wording(
        N_("「{item}」里没有「{name}」这一格"), N_("单子里的格子写成「表决.1.应到」；可以填的有：{names}")
    ),
    "document-line-open": Wording(
        N_("原文第 {number} 段还没有着落：{text}"),
        N_("要公开的，用 --keep {number} 照原样收下，或用 --set 填进格子；不收的，加 --leave-out {number}"),
    ),
    "document-line-doubt": Wording(
        N_("原文第 {number} 段：{why}"),
        N_("请核对原件，改好再导入；确实不用收的，加 --leave-out {number}；照原样公开的，加 --keep {number}"),
    ),
    "document-line-unknown": Wording(
        N_("原文第 {number} 段不用选收不收：它已有着落，或者没有这一段"), N_("请照错误里写的段号写")
    ),
    "document-list-absent": Wording(
        N_("这个数要和「{part}」各行相加的数核对，原文里没有读到这张单子"),
        N_("请这样补上：{options}；第二行把 1 换成 2。不分开列的，只写一行总数，例如「全村」"),
    ),
    "document-inferred": Wording(N_("{what}"), N_("不对的，用 --set 改"), "warning"),
    "document-differs": Wording(
        N_("{path} 已经有了，内容不同，没有写"),
        N_("是更正的，加 --replace，并在公开登记簿写明「更正」；是同一天的另一份，用 --slug 起个名"),
    ),
}
