"""The settings that the administrator changes at the desk; the server takes no others from it."""

from __future__ import annotations

from typing import Literal, NamedTuple

from generator._internal.messages import N_

Kind = Literal["text", "address", "phone", "amount", "item", "income", "expense"]


class Column(NamedTuple):
    """One box of a setting; it has a ``key`` and a ``label`` where a row has several."""

    kind: Kind = "text"
    key: str = ""
    label: str = ""
    is_required: bool = True


class Setting(NamedTuple):
    """One key of county.yaml as the form shows it. ``unset`` words what holds without a value."""

    key: str
    label: str
    help: str = ""
    columns: tuple[Column, ...] = (Column(),)
    is_list: bool = False
    unset: str = N_("没有")


def _amount(name: str, label: str) -> Setting:
    return Setting(f"thresholds.{name}", label, columns=(Column("amount"),), unset=N_("本县没有规定"))


def _words(side: Kind, label: str) -> Setting:
    columns = (Column("text", "word", N_("摘要里有")), Column(side, "category", N_("归到")))
    return Setting(f"{side}_words", label, columns=columns, is_list=True)


_ADDRESS = (Column("address"),)
_OFFICE = (
    Column("text", "title", N_("单位")),
    Column("phone", "phone", N_("电话")),
    Column("text", "hours", N_("接听时间"), is_required=False),
)
_ON_POSTERS = N_("二维码和张贴页用它。不填就用服务器的地址；已经印出去的不会跟着变。")
_OWED = N_("新勾的从开始公开的那一期催起，过了法定期限的会标为逾期。一项也不勾，就是全部。")
_NAMED = N_("列在这里的补贴，公示期里显示姓名。会透露病情或家境的，不要列。")
_UNSHOWN = N_("村里的表多出这些列时，不公开，也不再提醒。只列和数目无关的。")
PAGES = {
    "county": (
        Setting("county.name", N_("县的名称")),
        Setting("title", N_("网站的名称")),
        Setting("site_url", N_("网站的地址"), _ON_POSTERS, _ADDRESS),
        Setting("filing_numbers", N_("备案号"), is_list=True),
    ),
    "contacts": (
        Setting("contacts", N_("县里的办公电话"), N_("只写单位，不写个人。"), _OFFICE, is_list=True),
        Setting("asking.sms", N_("收短信的号码"), columns=(Column("phone"),)),
        Setting("asking.email", N_("收问题的邮箱"), columns=_ADDRESS),
    ),
    "items": (Setting("items", N_("各村要交的项目"), _OWED, (Column("item"),), True, N_("全部项目")),),
    "subsidies": (Setting("subsidies", N_("本县添的补贴"), _NAMED, is_list=True),),
    "words": (
        _words("income", N_("收入的用词")),
        _words("expense", N_("支出的用词")),
        Setting("unshown", N_("不上网站的列"), _UNSHOWN, is_list=True),
    ),
    "thresholds": (
        _amount("large_expense", N_("一笔支出超过多少元，要开会决定")),
        _amount("large_contract", N_("一年租金超过多少元，要开会决定")),
        _amount("project_decision", N_("工程预算超过多少元，要开会决定")),
        _amount("tender", N_("工程预算超过多少元，要招标或比选")),
        _amount("cash_limit", N_("手里的现金最多多少元")),
    ),
}
DESK_KEYS = tuple(setting.key for page in PAGES.values() for setting in page)
