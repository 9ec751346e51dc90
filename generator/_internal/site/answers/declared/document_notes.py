"""Passes on what a document remarks in its own words, since that may change what its figure means."""

from __future__ import annotations

import re

from generator._internal.messages import N_, _
from generator._internal.model.resource import Resource
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remarks.caveats import is_bare
from generator._internal.site.village_data import VillageData

POINTER = N_("（有说明）")
_FIELDS = ("说明", "备注")
# With the words around it, a quotation still fits a picture.
_QUOTED_LETTERS = 50
_FIGURE_OR_MONEY = re.compile(
    r"[\d元钱费款税扣抵欠半折倍]|[一二两三四五六七八九十百千万][股份成块人口户亩]|[实少多补停缓不]发|[另再]加|补[贴助]|[现奖资股]金"
)


def note_remark(village_data: VillageData, resource: Resource, said: str = "") -> str:
    """Return the sentence that quotes a document's remark or points to it; "" if ``said`` has its words."""
    if not (text := _unsaid(village_data, resource, said)):
        return ""
    quote = _quoted(resource, text)
    return _("{text}。").format(text=quote) if quote else _("另有说明，请看原文。")


def with_note(village_data: VillageData, resource: Resource, line: str) -> str:
    """Return a short line with its document's remark; it quotes only a figure, or words on money."""
    if not (text := _unsaid(village_data, resource, line)):
        return line
    if _FIGURE_OR_MONEY.search(text) and (quote := _quoted(resource, text)):
        return _("{text}（{qualifiers}）").format(text=line, qualifiers=quote)
    return line + _(POINTER)


def _unsaid(village_data: VillageData, resource: Resource, said: str) -> str:
    table = village_data.tables.get(resource.path)
    if table is None or not resource.item.is_document:
        return ""
    cells = (" ".join(cell.split()).rstrip("。") for name in _FIELDS for cell in table.texts.get(name, ()))
    said = " ".join(said.split())
    return _("；").join(text for text in cells if not is_bare(text, False) and text not in said)


def _quoted(resource: Resource, text: str) -> str:
    if len(text) > _QUOTED_LETTERS or resource.item.is_private or names_somebody(text):
        return ""
    return _("说明里写着「{note}」").format(note=text)
