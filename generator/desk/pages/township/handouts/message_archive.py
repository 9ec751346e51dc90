"""Packs the texts and pictures for the villages' group chats into one ZIP file.

The browser draws the pictures with the public pages' own script, and sends them back to be packed.
"""

from __future__ import annotations

import hashlib
import io
import re
import zipfile
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from itertools import groupby

from generator.core.language import _, for_user
from generator.desk.pages.board.group_message import GroupMessage, group_message
from generator.desk.pages.board.public_links import villagers_link
from generator.desk.pages.township.handouts.month_handouts import Handout
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError

_UNSAFE_IN_FILE_NAMES = re.compile(r'[\x00-\x1f\\/:*?"<>|.]')


def handout_messages(
    context: AppContext, handouts: Iterable[Handout]
) -> Iterator[tuple[Handout, GroupMessage]]:
    """Yield each handout with its message, loading one village at a time."""
    for village, village_handouts in groupby(handouts, key=lambda handout: handout.village):
        data = context.page_data(village)
        for handout in village_handouts:
            if (resource := handout.resource_in(data)) is not None:
                address = villagers_link(data.config.settings, handout.page)
                yield handout, group_message(data, resource, address)


def picture_name(message: GroupMessage) -> str:
    """Return a digest of what the picture shows, so that no text is packed with an outdated picture."""
    return hashlib.sha256(message.points.encode()).hexdigest()


def message_archive(
    messages: Iterable[tuple[Handout, GroupMessage]], pictures: Mapping[str, bytes], day: date
) -> bytes:
    """Return a ZIP file with a folder for each village; raises BadFormError if a picture is out of date.

    A browser without JavaScript sends no pictures, and gets only the texts.
    """
    content = io.BytesIO()
    used = Counter[str]()
    with zipfile.ZipFile(content, "w") as archive:
        for handout, message in messages:
            names = map(for_user, (handout.place, handout.title))
            path = "/".join(_UNSAFE_IN_FILE_NAMES.sub("_", name) for name in names)
            used[path] += 1
            if used[path] > 1:
                path += f" ({used[path]})"
            for suffix, file in _files(message, pictures):
                archive.writestr(zipfile.ZipInfo(path + suffix, day.timetuple()[:6]), file)
    return content.getvalue()


def _files(message: GroupMessage, pictures: Mapping[str, bytes]) -> Iterator[tuple[str, bytes]]:
    # Older versions of Notepad need the byte order mark and Windows line endings.
    yield ".txt", message.text.replace("\n", "\r\n").encode("utf-8-sig")
    if not pictures:
        return
    picture = pictures.get(picture_name(message))
    if picture is None:
        raise BadFormError(
            _("A table has just been published or corrected. Go back to the home page and download again.")
        )
    yield ".png", picture
