"""Removes the rules of Material's style sheet that our pages never use; a fifth of its size remains."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator
from functools import lru_cache

# A string, a comment, or one of { } ;. Strings and comments are matched so that their braces are skipped.
_TOKEN = re.compile(r'"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])*\'|/\*.*?\*/|[{};]', re.DOTALL)
_COMMENT = re.compile(r"/\*.*?\*/", re.DOTALL)
_NEGATION = re.compile(r":not\([^()]*\)")
_CLASS = re.compile(r"\.(-?[_a-zA-Z][\w-]*)")
_VARIABLE = re.compile(r"var\(\s*(--[\w-]+)")
# The definition of a variable, such as "--md-accent: red;". The group is its name.
_DEFINITION = re.compile(r"""(?<![^;\s])(--[\w-]+)\s*:(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^;])*;?""")
_CLASSES = re.compile(r'class="([^"]*)"')
_UNUSED_ATTRIBUTES = ("[dir=rtl]", "[data-md-scrolllock]", "[id=__comments]", '[src$="#')


# A build trims the same style sheet twice, and the web app does so for each preview.
@lru_cache(maxsize=8)
def trim(css: str, page: str, other_css: str = "") -> str:
    """Return the rules of ``css`` that can match ``page`` whatever its content, and the variables they use.

    Rules for plain elements stay; rules for classes stay when ``page`` has them. ``other_css`` is the
    rest of the page's style, which may use the variables too.
    """
    classes = frozenset(name for names in _CLASSES.findall(page) for name in names.split())
    trimmed = "".join(_matching_rules(css, classes))
    while True:
        wanted = frozenset(_VARIABLE.findall(trimmed + other_css))
        leaner = "".join(_without_variables(trimmed, wanted))
        if leaner == trimmed:
            return trimmed
        trimmed = leaner


def _matching_rules(css: str, classes: Container[str]) -> Iterator[str]:
    for prelude, body in _rules(css):
        if body is None:
            yield prelude
        elif prelude.startswith(("@media", "@supports")):
            if inner := "".join(_matching_rules(body, classes)):
                yield f"{prelude}{{{inner}}}"
        elif prelude.startswith("@"):
            if not prelude.startswith("@keyframes"):  # no animated element is left
                yield f"{prelude}{{{body}}}"
        elif selectors := [selector for selector in _selectors(prelude) if _can_match(selector, classes)]:
            yield f"{','.join(selectors)}{{{body}}}"


def _without_variables(css: str, wanted: Container[str]) -> Iterator[str]:
    for prelude, body in _rules(css):
        if body is None:
            yield prelude
        elif prelude.startswith(("@media", "@supports")):
            yield f"{prelude}{{{''.join(_without_variables(body, wanted))}}}"
        else:
            declarations = _DEFINITION.sub(lambda match: match[0] if match[1] in wanted else "", body)
            if kept := declarations.strip("; "):
                yield f"{prelude}{{{kept}}}"


def _can_match(selector: str, classes: Container[str]) -> bool:
    if any(attribute in selector for attribute in _UNUSED_ATTRIBUTES):
        return False
    return all(name in classes for name in _CLASS.findall(_NEGATION.sub("", selector)))


def _rules(css: str) -> Iterator[tuple[str, str | None]]:
    """Yield the prelude and the body of each rule; the body of a statement without braces is None."""
    depth = start = inside = 0
    for token in _TOKEN.finditer(css):
        match token[0]:
            case "{":
                depth += 1
                if depth == 1:
                    inside = token.end()
            case "}":
                depth -= 1
                if depth == 0:
                    yield _COMMENT.sub("", css[start : inside - 1]).strip(), css[inside : token.start()]
                    start = token.end()
            case ";" if depth == 0:
                yield _COMMENT.sub("", css[start : token.end()]).strip(), None
                start = token.end()


def _selectors(prelude: str) -> Iterator[str]:
    """Yield the selectors between commas, those within brackets left whole."""
    depth = 0
    start = 0
    for position, character in enumerate(prelude):
        depth += (character in "([") - (character in ")]")
        if character == "," and depth == 0:
            yield prelude[start:position]
            start = position + 1
    yield prelude[start:]
