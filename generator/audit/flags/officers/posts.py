"""Decides which of the roster's bodies a post in the pay table belongs to."""

from __future__ import annotations

from generator.check.books.officers import SUPERVISION
from generator.read.formats.cells.plain_text import plain

# Do not reorder: the index of a body is part of the ids of stored flags.
BODIES = (("党组织", "村民委员会", "居民委员会"), ("村民小组", "居民小组"), (SUPERVISION,))
_SEATS = ("主任", "委员")
_COMMITTEES = ("村干部", "村组干部", "社区干部", "两委", "书记", "支委", "支书", "村长", "正职", "副职")
_LEADERS = ("组长", "组干部")
_SUPERVISORS = ("监督", "监委")
_NOT_LISTED = (
    "聘",
    "后备",
    "离任",
    "卸任",
    "离职",
    "退休",
    "原",
    "老",
    "驻村",
    "第一书记",
    "妇",
    "团支",
    "误工",
)
_KINDS_OF_PAY = ("绩效", "奖", "考核", "通讯", "交通", "保险", "差", "补发", "调")


def bodies_paid(post: str) -> tuple[int, ...]:
    """Return the indexes in BODIES of those who hold ``post``; none if no roster lists them."""
    text = plain(post)
    if any(word in text.partition("兼")[0] for word in _NOT_LISTED):
        return ()
    seats, committees, leaders, supervisors = (
        any(word in text for word in words) for words in (_SEATS, _COMMITTEES, _LEADERS, _SUPERVISORS)
    )
    paid_bodies = committees or (seats and not supervisors), leaders, supervisors
    return tuple(index for index, is_paid in enumerate(paid_bodies) if is_paid)


def kinds_of_pay(post: str) -> list[str]:
    """Return the words in ``post`` that mark an extra payment, such as a bonus, rather than basic pay."""
    return [word for word in _KINDS_OF_PAY if word in post]
