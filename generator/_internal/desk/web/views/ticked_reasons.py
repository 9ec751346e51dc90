"""The ready-made reasons for returning a submission, which are stored in Chinese."""

from __future__ import annotations

from enum import Enum

from generator._internal.messages import N_, _, join_texts, translate_term


class TickedReason(Enum):
    """What a reviewer can ask of the clerk without typing."""

    EXPLAIN = N_("请核对，把情况写明")
    ADD_RECEIPT = N_("请补上票据")
    WRONG_ENTRY = N_("有一笔不对，或者漏了一笔")
    PASSBOOK_DIFFERS = N_("和我看到的存折对不上")
    WRONG_PERSON = N_("名单上多了人，或者漏了人")
    WRONG_AMOUNT = N_("有人的数目不对")
    UNTRUE = N_("有的地方和实际不符")
    UNCLEAR = N_("写得不清楚，村民看不懂")
    NOT_NIL = N_("这一期有要公开的内容")
    BAD_RECEIPT = N_("票据看不清，或者上面有个人号码")

    @property
    def text(self) -> str:
        """Return the reason as a message."""
        return _(self.value)


def translatable_reason(stored: str) -> str:
    """Return a stored reason in which the ticked parts are lazy messages. Typed parts stay as they are."""
    ticked = {reason.text: reason.text for reason in TickedReason}
    parts = []
    for part in stored.split(_("；")):
        row, colon, request = part.rpartition(_("："))
        if request not in ticked:
            parts.append(part)
        elif colon:
            key = join_texts(" ", map(translate_term, row.split(" ")))
            parts.append(_("{row}：{request}").format(row=key, request=ticked[request]))
        else:
            parts.append(ticked[request])
    return _("；").join(parts)
