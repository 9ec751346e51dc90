"""Chooses the advice that goes with a leak."""

from __future__ import annotations

from generator.core.language import _, translate_message
from generator.core.language.findings.privacy_findings import (
    IF_STORED,
    IN_FILE_NAME,
    IN_MESSAGE,
    IN_PICTURE,
    KINDS,
    is_in_picture,
)
from generator.privacy.leaks import COMMIT_MESSAGE, FILENAME, Leak


def advice_for(leak: Leak) -> str:
    """Return what to write instead, and how to purge text that is only masked because it is stored."""
    place = (leak.where or "").rpartition(";")[2]
    if leak.advice:
        advice = leak.advice
    elif leak.is_error and is_in_picture(leak.where):
        advice = IN_PICTURE
    elif leak.is_maskable and place == FILENAME:
        advice = IN_FILE_NAME
    elif leak.is_maskable and place == COMMIT_MESSAGE:
        advice = IN_MESSAGE
    else:
        advice = KINDS[leak.kind].hint
    if leak.is_error or not leak.is_maskable:
        return translate_message(advice)
    return translate_message(advice) + _(". ") + translate_message(IF_STORED)
