"""The icons of a ledger's categories and of projects."""

from __future__ import annotations

_CATEGORIES_BY_ICON = {
    "bell": ("会议学习",),
    "bolt": ("水电费",),
    "book": ("期初", "上月结转", "上年结转"),
    "broom": ("环境卫生",),
    "care": ("社会捐赠", "公益事业", "单位捐赠", "居民捐赠", "困难帮扶"),
    "chart": ("投资收益", "收益返还"),
    "coin": ("利息", "分红"),
    "field": ("发包收入",),
    "fix": ("维修养护",),
    "gift": ("福利慰问",),
    "gov": ("财政补助", "财政配比", "税费"),
    "leaf": ("经营收入",),
    "paper": ("办公费", "管理费"),
    "people": ("干部报酬",),
    "road": ("工程建设",),
    "shop": ("租赁收入",),
    "slip": ("借入款", "归还借款", "借出款", "收回借款", "押金", "代收代付", "存款投资"),
    "work": ("误工补贴",),
}
_ICONS = {category: icon for icon, categories in _CATEGORIES_BY_ICON.items() for category in categories}
# Characters in a project's name that suggest lighting or power, water, a ramp, or a road or bridge.
_PROJECT_ICONS = (
    (("灯", "电"), "bolt"),
    (("水", "渠", "塘", "堤", "饮"), "drop"),
    (("坡道",), "ramp"),
    (("路", "桥"), "road"),
)


def icon_of(category: str) -> str:
    """Return the name of a category's icon; any other entry gets a banknote."""
    return _ICONS.get(category, "cash")


def project_icon(name: str) -> str:
    """Return the icon that a project's name suggests."""
    return next((icon for words, icon in _PROJECT_ICONS if any(word in name for word in words)), "work")
