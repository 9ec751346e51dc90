"""What iOS 12.2 or Chromium 70 lacks, as it would be spelt in a published style sheet or script."""

from __future__ import annotations

import re

NEWER_STYLE = re.compile(
    r":(?:has|is|where)\(|:not\((?=[^()]*[, >+~])|@(?:container|layer)|color-mix\(|subgrid|\d[dsl]vh"
    r"|(?<=[{;])(?:inset[a-z-]*|aspect-ratio|translate|rotate|scale|(?:margin|padding|border)-(?:inline|block)):"
    r"|justify-content:(?:start|end)"
)
NEWER_SCRIPT = re.compile(
    r"\?\.[a-zA-Z(\[]|\s(?:\?\?=?|\|\|=|&&=)\s|\(\?<[=!]|:(?:has|is|where)\("
    r"|(?<!clients)\.(?:at|allSettled|findLast|fromEntries|hasOwn|matchAll|replaceAll|replaceChildren|toSorted)\("
    r"|\b(?:BigInt|globalThis|structuredClone|ResizeObserver|roundRect|requestSubmit)\b"
)


def without_supports(css: str) -> str:
    """Return ``css`` without its @supports rules."""
    return re.sub(r"@supports[^{]*\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}", "", css)
