"""The ready-made reasons for returning a submission, which are stored in Chinese."""

from __future__ import annotations

from enum import Enum

from generator.core.language import N_, _, join_texts, translate_message, translate_term


class TickedReason(Enum):
    """What a reviewer can ask of the clerk without typing."""

    EXPLAIN = N_("Please check this, and explain it")
    ADD_RECEIPT = N_("Please add the receipt")
    WRONG_ENTRY = N_("An entry is wrong or missing")
    PASSBOOK_DIFFERS = N_("It differs from the passbook that I saw")
    WRONG_PERSON = N_("Somebody should not be on the list, or is missing")
    WRONG_AMOUNT = N_("Somebody's amount is wrong")
    UNTRUE = N_("Something does not match the facts")
    UNCLEAR = N_("It is unclear, and villagers will not understand it")
    NOT_NIL = N_("There is something to disclose for this period")
    BAD_RECEIPT = N_("A receipt is illegible, or shows a personal number")

    @property
    def text(self) -> str:
        """Return the reason as a message."""
        return translate_message(self.value)


def translatable_reason(stored: str) -> str:
    """Return a stored reason in which the ticked parts are lazy messages. Typed parts stay as they are."""
    ticked = {reason.text: reason.text for reason in TickedReason}
    parts = []
    for part in stored.split(_("; ")):
        row, colon, request = part.rpartition(_(": "))
        if request not in ticked:
            parts.append(part)
        elif colon:
            key = join_texts(" ", map(translate_term, row.split(" ")))
            parts.append(_("{row}: {request}").format(row=key, request=ticked[request]))
        else:
            parts.append(ticked[request])
    return _("; ").join(parts)
