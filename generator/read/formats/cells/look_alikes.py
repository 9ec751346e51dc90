"""Replaces the radicals and variants that look like an ordinary Chinese character."""

from __future__ import annotations

import re
import unicodedata

_LOOK_ALIKE = re.compile("[\u2e80-\u2fd5\uf900-\ufad9]")
# Radicals for which Unicode names no character, or a traditional one.
_RADICALS = dict(
    zip(
        "\u2e9f\u2ea0\u2ec1\u2ec4\u2ec5\u2ec6\u2ec9\u2ecb\u2ed1\u2ed3\u2ed4\u2ed8\u2ed9\u2eda\u2edb\u2edc\u2edd"
        "\u2ee2\u2ee3\u2ee4\u2ee5\u2ee6\u2ee7\u2ee8\u2ee9\u2eec\u2eee\u2ef0\u2ef3\u2f3e\u2fad\u2fc8",
        "母民虎西见角贝车長长门青韦页风飞食马骨鬼鱼鸟卤麦黄齐齿龙龟户青黄",
        strict=True,
    )
)


def without_look_alikes(text: str) -> str:
    """Return ``text`` with the character 一 for the radical that looks the same, and so on."""
    return _LOOK_ALIKE.sub(_character, text)


def _character(match: re.Match[str]) -> str:
    return _RADICALS.get(match[0]) or unicodedata.normalize("NFKC", match[0])
