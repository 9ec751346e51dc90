"""Tells from an attachment's caption whether it is an invoice or a receipt."""

from __future__ import annotations

from generator._internal.system.lazy_regex import lazy_regex

_BILL = lazy_regex("(?<![支传])票|收据|缴[款费][书单]|完税")
_HANDWRITTEN = lazy_regex("[收领]条")
_LACKING = lazy_regex(
    r"白条|自[制开写填]的?(?:收据|票)|(?:无|没有?|未|不能|开不[出了]|缺)(?:法|开具?|取得|提供|正[式规])*(?:发?票|收据)"
    r"|(?:票据?|收据)(?:[遗丢]失|[待后]补|未[到开])"
)
_OTHER_PAPER = lazy_regex(
    "合同|协议|纪要|决议|通知|方案|验收|照片|回单|清单|审批|申请|[说证]明|[送发]货单|[出入]库单|报价|[欠借便]条|截图"
)


def names_bill(caption: str) -> bool:
    """Return whether ``caption`` says that the file is an invoice or a printed receipt."""
    return bool(_BILL.search(caption)) and not _LACKING.search(caption)


def may_be_bill(caption: str) -> bool:
    """Return False if ``caption`` names only another kind of paper, or says that there is no bill."""
    is_other = _OTHER_PAPER.search(caption) and not (_BILL.search(caption) or _HANDWRITTEN.search(caption))
    return not (is_other or _LACKING.search(caption))
