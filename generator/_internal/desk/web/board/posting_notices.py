"""Says what days of posting will do, before they are signed."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from generator._internal.desk.web.app_context import AppContext
from generator._internal.desk.web.board.published_view import PublishedTable
from generator._internal.desk.web.review.list_names import display_of, names_text
from generator._internal.messages import _
from generator._internal.model.frozen import frozen


@frozen
class PostingNotices:
    """What looks wrong about the days, and what they do to the names of lists."""

    doubts: tuple[str, ...] = ()
    names: tuple[str, ...] = ()

    @property
    def digest(self) -> str:
        """Return what a form carries to show that the signer has seen these very notices."""
        return hashlib.sha256("".join((*self.doubts, *self.names)).encode()).hexdigest()[:16]


def posting_notices(
    context: AppContext, tables: Sequence[PublishedTable], fields: Mapping[str, str]
) -> PostingNotices:
    """Return the notices on giving the newest register line of each table the days in a form's ``fields``."""
    try:
        first = date.fromisoformat(fields.get("posted_from", ""))
        last = date.fromisoformat(fields["posted_to"]) if fields.get("posted_to") else None
    except ValueError:
        return PostingNotices()
    snapshot = context.snapshot()
    today, doubts, names = context.day(snapshot), [], []
    for table in tables:
        record, newest = table.record, table.record.line
        if newest is None:
            continue
        if newest.reviewed_on and first < newest.reviewed_on:
            text = _("从 {first} 起张贴，比这一份通过的日子（{day}）还早。请核对是不是写错了。")
            doubts.append(text.format(first=first, day=newest.reviewed_on))
        if record.is_nil or not record.item.is_private:
            continue
        register = context.package_of(table.location.village).publications
        lines = [
            replace(line, posted_from=first, posted_to=last) if line.attempt == newest.attempt else line
            for line in register
            if (line.item, line.stem) == (record.item.name, record.stem)
        ]
        if text := names_text(record.item, table.location.slug, lines, today):
            names.append(_("签字以后，{title}：{names}").format(title=table.location.title, names=text))
            display = display_of(lines, today)
            if record.is_on_display and (display is None or (display.posted_from or today) > today):
                doubts.append(_("名单正在网上公示。照这个日子，签字以后马上不再显示。"))
            elif last is not None and last < today:
                doubts.append(
                    _("到 {last} 为止，已经过去了：照这个日子，名单不会在网上公示。").format(last=last)
                )
    return PostingNotices(tuple(dict.fromkeys(doubts)), tuple(names))
