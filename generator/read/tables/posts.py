"""Recognises the post that a result or a caption of an election names."""

from __future__ import annotations

from generator.read.formats.cells.normalise_label import folded

ELECTED = "当选"
_ENDINGS = ("主任", "委员", "成员", "长", "理事", "监事", "代表", "书记", "主席", "会计")
_VILLAGE_WIDE = ("主任", "委员", "成员", "理事", "监事", "理事长", "监事长")
_CHAIRS = ("chair", "chairman", "chairwoman", "chairperson")
# The keys are folded. "Director" is absent because it may also mean one of several members of a board.
_ENGLISH_POSTS = {
    **dict.fromkeys((*_CHAIRS, "villagehead", "villagechief"), "主任"),
    **{rank + chair: "副主任" for rank in ("deputy", "vice") for chair in _CHAIRS},
    "member": "委员",
}


def standard_post(post: str) -> str:
    """Return the statutory post that ``post`` names in English, or else ``post`` itself."""
    return _ENGLISH_POSTS.get(folded(post), post) if post.isascii() else post


def is_post(text: str) -> bool:
    """Return whether ``text`` looks like the name of a post, such as 副主任 (deputy director)."""
    return text.isalpha() and text.endswith(_ENDINGS)


def is_bare_post(text: str) -> bool:
    """Return whether ``text`` is a post without any word that qualifies it, such as 候补 (alternate)."""
    return text.removeprefix("副").removeprefix("妇女") in (*_ENDINGS, *_VILLAGE_WIDE, "组长")


def has_one_seat(post: str) -> bool:
    """Return whether ``post`` is that of a chair, in either language. A body has only one."""
    post = standard_post(post)
    return post.endswith("主任") and is_village_wide(post) and "副" not in post and "、" not in post


def is_village_wide(post: str) -> bool:
    """Return whether the whole village votes on ``post``. Each group may hold its own poll for any other."""
    return leading_post(post).endswith(_VILLAGE_WIDE) and "组" not in post


def elected_post(result: str) -> str:
    """Return the post in a result such as 当选主任 (elected director), or "" for any other text."""
    post = result.removeprefix(ELECTED).strip("为 ：:（）()")
    # Brackets may also hold a post that the winner had before, or holds elsewhere.
    is_won = is_bare_post(post) if result.endswith(("）", ")")) else is_post(post)
    return post if result.startswith(ELECTED) and is_won else ""


def leading_post(text: str) -> str:
    """Return a text up to the last post that it mentions, such as 主任 for 主任候选人; "" without a post."""
    ends = (text.rfind(ending) + len(ending) for ending in _ENDINGS if ending in text)
    # 委员会 (committee) and 理事会 (board) are bodies, not posts.
    return text[: max((end for end in ends if not text.startswith("会", end)), default=0)]


def post_of_winner(sought: str, won: str) -> str:
    """Return the post of a candidate who ran for ``sought`` and won ``won``; "" if they conflict."""
    post = leading_post(sought)
    # Two spellings are one post if they end alike, and both or neither is a deputy's (副).
    if post[-2:] == won[-2:] and ("副" in post) == ("副" in won):
        # Keep the spelling that the other candidates share.
        return sought
    # Those who run for membership of a body may get any of its posts.
    return won if not post or post.endswith(("成员", "委员", "理事", "监事")) else ""
