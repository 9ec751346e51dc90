"""No text that reaches a reader still has a field of its template, such as ``{amount}``."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from generator.desk.pages.board.group_message import group_message
from generator.publish.builder.posters.render_posters import open_posters
from tests.support.sample import AS_OF

FIELD = re.compile(r"\{[a-z_]+(?:[:!][^{}\s]*)?\}|%\([a-z_]+\)[sd]")
# Scripts and data attributes carry templates that the browser fills in.
NOT_FOR_READERS = re.compile(r"""<(script|style)\b.*?</\1>| data-[\w-]+=("[^"]*"|'[^']*')""", re.DOTALL)


def texts_of(root: Path) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, the source and the text of each page, and of a poster and message for each item."""
    for folder in ("site", "site-audit"):
        for page in (root / folder).rglob("*.html"):
            yield folder, str(page), page.read_text("utf-8")
    posters = open_posters(root, "qingshi", AS_OF)
    for *_earlier, resource in posters.village_data.items.values():
        yield "poster", resource.path, posters.html_of(resource)
        message = group_message(posters.village_data, resource, "https://cunwu.example/")
        yield "message", resource.path, message.text
        yield "picture", resource.path, message.points
        yield "loudspeaker", resource.path, message.loudspeaker


def test_no_page_poster_or_message_of_the_sample_has_an_unfilled_field(sample: Path):
    kinds = set()
    unfilled = []
    for kind, source, text in texts_of(sample):
        if text:
            kinds.add(kind)
        unfilled += [(kind, source, field) for field in FIELD.findall(NOT_FOR_READERS.sub("", text))]

    assert kinds == {"site", "site-audit", "poster", "message", "picture", "loudspeaker"}
    assert unfilled == []
