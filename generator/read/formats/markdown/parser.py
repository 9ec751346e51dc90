"""Configures the Markdown parser."""

from __future__ import annotations

import re
from functools import cache

from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock, blockquote, paragraph, reference
from markdown_it.rules_inline import StateInline, image, link

INLINE_SIGN = re.compile(r"[*_`\[\]<&\\]|!\[")
# A scheme, a path or a file's name. Other text in brackets is the author's, as in [2024](12号).
_ADDRESS = re.compile(r"^[A-Za-z#/.]|\.[a-z]{2,4}$")
# The outline of a link, with at most one further level of brackets in its words or its address.
_LINK = re.compile(
    r"""(?x) !? \[ (?: \\. | [^\[\]] | \[ [^\[\]]*+ \] )*+ \]
    (?: (?!\() | \( (?: [^()] | \( [^()]*+ \) )*+ \) )"""
)
_DEEPEST = 16
# A definition's address is repeated at each use, so its length multiplies the size of the text.
_LONGEST_DEFINITION = 300


class _Parser(MarkdownIt):
    """A parser that leaves addresses as they are written. Its callers decide which become links."""

    def validateLink(self, url: str) -> bool:
        return bool(_ADDRESS.search(url))

    def normalizeLink(self, url: str) -> str:
        return url

    def normalizeLinkText(self, link: str) -> str:
        return link


@cache
def markdown_parser() -> MarkdownIt:
    """Return a parser whose ``parse`` reads only blocks. ``styled_lines`` reads the text of each block."""
    # Chinese paragraphs are often indented, so indentation does not start a block of code.
    parser = _Parser().disable(["inline", "text_join", "code", "html_block", "newline", "image"])
    parser.block.ruler.before("fence", "deep_text", _deep_text)
    parser.block.ruler.at("reference", _short_definition)
    parser.block.ruler.at("blockquote", _quotation, {"alt": ["paragraph", "reference", "blockquote", "list"]})
    parser.inline.ruler.at("text", _plain_text)
    parser.inline.ruler.at("link", _closed_link)
    return parser


def _closed_link(state: StateInline, silent: bool) -> bool:
    """Read a link or a picture. The library alone would scan unclosed brackets dozens of times."""
    if not _LINK.match(state.src, state.pos, state.posMax):
        return False
    return link(state, silent) or image(state, silent)


def _deep_text(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """Read deeply nested blocks as plain text, because the library discards those that are 20 deep."""
    return state.level >= _DEEPEST and paragraph(state, start, end, silent)


def _quotation(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """Read the lines that begin with ">". The library would scan to the next empty line for each of them."""
    if silent:
        return blockquote(state, start, end, silent)
    stop = start
    while stop < end and state.src.startswith(">", state.bMarks[stop] + state.tShift[stop]):
        stop += 1
    return blockquote(state, start, stop, silent)


def _short_definition(state: StateBlock, start: int, end: int, silent: bool) -> bool:
    """Read a link's definition if it is on one short line. The library would search all further lines."""
    if state.eMarks[start] - state.bMarks[start] > _LONGEST_DEFINITION:
        return False
    last_line = state.lineMax
    state.lineMax = start + 1
    is_definition = reference(state, start, end, silent)
    state.lineMax = last_line
    return is_definition


def _plain_text(state: StateInline, silent: bool) -> bool:
    """Take the text up to the next sign. The library's own rule also stops at signs that no rule uses."""
    sign = INLINE_SIGN.search(state.src, state.pos, state.posMax)
    end = sign.start() if sign else state.posMax
    if end == state.pos:
        return False
    if not silent:
        state.push("text", "", 0).content = state.src[state.pos : end]
    state.pos = end
    return True
