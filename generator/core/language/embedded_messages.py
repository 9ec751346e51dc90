"""Replaces the English messages in the source of a template or script with their Chinese text.

This happens before the source is compiled or published, and only to literals. The ``_`` that runs in a template
or browser therefore takes Chinese text, as counties' own templates expect, and never changes an English value.
"""

from __future__ import annotations

import re
from functools import lru_cache

from generator.core.language.shipped_catalogue import chinese_text, released_chinese_text

_LITERAL = r"""(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')"""
# A call of _, gettext, pgettext, ngettext or npgettext, up to the end of its last message.
_CALL = re.compile(
    rf"\b(?:_|(?P<is_counted>n)?(?P<has_context>p)?gettext)\((?P<space>\s*)"
    rf"(?(has_context)(?P<context>{_LITERAL})\s*,\s*)"
    rf"(?P<message>{_LITERAL})"
    rf"(?(is_counted)\s*,\s*{_LITERAL})"
    r"(?=\s*[,)])"
)
# Our templates declare their language, and so do copies of them. In a county's other templates, English text
# is the county's own, and must not be mistaken for one of our messages.
_DECLARATION = "{# messages: English"


def with_chinese_messages(template: str) -> str:
    """Return a template with Chinese messages, if it declares that its messages are in English."""
    if _DECLARATION not in template:
        return template
    return _CALL.sub(_chinese_call, template)


@lru_cache(maxsize=64)
def file_with_chinese_messages(content: bytes, suffix: str) -> bytes:
    """Return the content of a theme's file, with Chinese messages if it is a template or script."""
    source = content.decode(errors="surrogateescape")
    converted = _CALL.sub(_chinese_call, source) if suffix == ".js" else with_chinese_messages(source)
    return converted.encode(errors="surrogateescape")


def _chinese_call(call: re.Match[str]) -> str:
    message = _value_of(call["message"])
    context = _value_of(call["context"] or "")
    text = chinese_text(message, context)
    if text == message:
        # A county's copy of a released template may have a message whose English has since been reworded.
        text = released_chinese_text(message, context)
    if text == message:
        return call[0]
    literal = _literal_of(text, quote=call["message"][0])
    if call["is_counted"]:
        return f"ngettext({call['space']}{literal}, {literal}"
    return f"_({call['space']}{literal}"


def _value_of(literal: str) -> str:
    return re.sub(r"\\(.)", lambda escape: "\n" if escape[1] == "n" else escape[1], literal[1:-1])


def _literal_of(text: str, quote: str) -> str:
    escaped = text.replace("\\", "\\\\").replace("\n", "\\n").replace(quote, f"\\{quote}")
    return f"{quote}{escaped}{quote}"
