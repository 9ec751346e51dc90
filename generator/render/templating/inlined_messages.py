"""Marks the messages in a template's code, and replaces the marks with translations when the code is loaded.

A template is thus compiled once for all languages, and its pages look no message up.
"""

from __future__ import annotations

import re
from collections.abc import Callable, MutableMapping
from types import CodeType
from typing import Any, NamedTuple

import jinja2
from jinja2 import nodes

from generator.core.language import translate_message

# These are Unicode noncharacters, which occur in no text. The first begins a message that is printed as it
# is, and the second one that is filled in with the operator %.
_PLAIN = "\ufdd2"
_FORMATTED = "\ufdd3"
_END = "\ufdd4"
_MARKED = re.compile(f"([{_PLAIN}{_FORMATTED}])([^{_END}]*){_END}")
_PLACEHOLDER = re.compile(r"%%|%\(([A-Za-z_]+)\)s")


class InlinedMessage(NamedTuple):
    """A call of ``_``: the ``marked`` message, and the expression for each of its placeholders."""

    marked: str
    values: dict[str, nodes.Expr]


def inlined_message(call: nodes.Expr) -> InlinedMessage | None:
    """Return the message of a call of ``_``; None for any other expression.

    A malformed message gives None too, so that its call reports the error.
    """
    if not isinstance(call, nodes.Call) or call.dyn_args is not None or call.dyn_kwargs is not None:
        return None
    if not isinstance(call.node, nodes.Name) or call.node.name != "_" or len(call.args) != 1:
        return None
    (text,) = call.args
    if not isinstance(text, nodes.Const) or not isinstance(text.value, str):
        return None
    values = {keyword.key: keyword.value for keyword in call.kwargs}
    names = set(filter(None, _PLACEHOLDER.findall(text.value)))
    if names != values.keys() or "%" in _PLACEHOLDER.sub("", text.value):
        return None
    start = _FORMATTED if values else _PLAIN
    return InlinedMessage(f"{start}{text.value}{_END}", values)


class TranslatedTemplate(jinja2.Template):
    """A template whose marked messages are in the language that was current when it was loaded."""

    @classmethod
    def from_code(
        cls,
        environment: jinja2.Environment,
        code: CodeType,
        globals: MutableMapping[str, Any],
        uptodate: Callable[[], bool] | None = None,
    ) -> jinja2.Template:
        """Return the template of compiled ``code``, as Jinja does."""
        return super().from_code(environment, _translated(code), globals, uptodate)


def _translated(constant: Any) -> Any:
    """Return a constant of compiled code, which may itself be code, with its marked messages translated."""
    if isinstance(constant, str):
        return _MARKED.sub(_translation, constant) if _END in constant else constant
    if isinstance(constant, tuple):
        return tuple(map(_translated, constant))
    if isinstance(constant, CodeType):
        return constant.replace(co_consts=_translated(constant.co_consts))
    return constant


def _translation(match: re.Match[str]) -> str:
    start, message = match.groups()
    translation = translate_message(message)
    return translation if start == _FORMATTED else translation.replace("%%", "%")
