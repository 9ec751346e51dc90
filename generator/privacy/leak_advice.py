"""Chooses the advice that goes with a leak."""

from __future__ import annotations

import shlex
from pathlib import PurePosixPath

from generator.core.config.folder_names import item_of_folder
from generator.core.language import _, translate_message, with_hint
from generator.core.language.findings.privacy_findings import (
    IF_STORED,
    IN_FILE_NAME,
    IN_MESSAGE,
    IN_PICTURE,
    KINDS,
    is_in_picture,
)
from generator.privacy.leaks import COMMIT_MESSAGE, FILENAME, PARTY_COLUMN, PERSON_LIST, UNREAD_FILE, Leak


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
    if leak.kind in (PERSON_LIST, PARTY_COLUMN, UNREAD_FILE):
        return _with_command(translate_message(advice), PurePosixPath(leak.file))
    if leak.is_error or not leak.is_maskable:
        return translate_message(advice)
    return translate_message(advice) + _(". ") + translate_message(IF_STORED)


def _with_command(advice: str, path: PurePosixPath) -> str:
    """Return ``advice`` with the whole command that imports the file at ``path``, if the advice has one."""
    if "{file}" not in advice and "{command}" not in advice:
        return advice
    # Every commit loads this module, and only a refused file needs the readers.
    from generator.read.folders.stored_files import record_stem

    words = ["cunwu", "import", f"../{path.name}", "--village", path.parent.parent.name]
    words += ["--item", item_of_folder(path.parent.name)]
    advice = advice.format(file=shlex.quote(str(path)), command=shlex.join(words))
    if record_stem(path.name):
        return advice
    return with_hint(advice, _("Unless the file states its period, add that too, as in --period 2026-10"))
