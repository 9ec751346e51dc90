"""Loads the optional Markdown extensions of custom pages, so that none can add a script to a page."""

from __future__ import annotations

import re
from collections.abc import Collection
from html import escape, unescape
from xml.etree.ElementTree import Element

from markdown import Markdown
from markdown.extensions.attr_list import AttrListTreeprocessor
from markdown.treeprocessors import Treeprocessor
from markdown.util import AMP_SUBSTITUTE, HTML_PLACEHOLDER_RE

# The attributes that an attribute list may set. None of them runs code or loads a file.
_ATTRIBUTES = frozenset(
    (
        "align",
        "alt",
        "aria-label",
        "class",
        "colspan",
        "dir",
        "download",
        "height",
        "id",
        "lang",
        "loading",
        "rel",
        "rowspan",
        "target",
        "title",
        "width",
    )
)
_SCRIPT_SCHEMES = ("javascript:", "vbscript:", "data:")
# Browsers skip spaces and control characters when they read the scheme of a link.
_SKIPPED = re.compile(r"[\x00-\x20]")


def add_extensions(converter: Markdown, names: Collection[str]) -> None:
    """Add the extensions ``names``, all of which are in the fixed list, to ``converter``."""
    if "attr_list" in names:
        # Only the tree processor is added. With the whole extension, a code block would accept any attribute.
        converter.treeprocessors.register(_AttributeLists(converter), "attr_list", 8)
    fence = {"name": "*", "class": "", "format": _code_block, "validator": _accept_options}
    converter.registerExtensions(
        [name for name in names if name != "attr_list"],
        {"pymdownx.superfences": {"custom_fences": [fence]}},
    )
    # The lowest priority runs last, when Markdown has restored the characters that were escaped.
    converter.treeprocessors.register(_ScriptLinks(converter), "script-links", -1)


class _AttributeLists(AttrListTreeprocessor):
    """Applies attribute lists such as ``{ .md-button }``, keeping only the allowed attributes."""

    def assign_attrs(self, elem: Element, attrs_string: str, *, strict: bool = False) -> str:
        before = dict(elem.attrib)
        remainder = super().assign_attrs(elem, attrs_string, strict=strict)
        allowed = {name: value for name, value in elem.attrib.items() if name in _ATTRIBUTES}
        elem.attrib = before | allowed
        return remainder


class _ScriptLinks(Treeprocessor):
    """Turns a link that would run a script into plain text, and keeps HTML in an attribute from ending it."""

    def run(self, root: Element) -> None:
        for element in root.iter():
            for name, value in element.attrib.items():
                # Markdown would insert its stashed HTML after it has escaped the attribute's quotes.
                element.set(name, HTML_PLACEHOLDER_RE.sub(self._stashed, value))
            if _runs_script(element.get("href", "")):
                del element.attrib["href"]

    def _stashed(self, placeholder: re.Match[str]) -> str:
        return str(self.md.htmlStash.rawHtmlBlocks[int(placeholder[1])])


def _runs_script(link: str) -> bool:
    decoded = unescape(link.replace(AMP_SUBSTITUTE, "&"))
    return _SKIPPED.sub("", decoded).lower().startswith(_SCRIPT_SCHEMES)


def _code_block(source: str, *_others: object, **_options: object) -> str:
    """Return a fenced block as plain code. Highlighting would load the lexer that the page names."""
    return f"<pre><code>{escape(source)}\n</code></pre>"


def _accept_options(*_others: object) -> bool:
    """Accept a fence whatever its options, such as ``title``; SuperFences would print the fence as text."""
    return True
