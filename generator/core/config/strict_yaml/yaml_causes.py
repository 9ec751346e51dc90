"""Finds the typing mistakes that make a text invalid YAML, by trying repairs line by line."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Container, Iterator, Sequence

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.language import N_
from generator.core.system.lazy_regex import lazy_regex

Spot = tuple[int, int]
"""A zero-based line and column."""

CHINESE_COLON = N_("is followed by a full-width colon")
_SIZE_LIMIT = 100_000
_TRIES = 400
_LINES_BACK = 4
_INDENT = lazy_regex(r"[^\S\n]*")
# A list item whose hyphen lacks its space, or that begins with another dash or a bullet.
_DASH = lazy_regex(r"(\s*)(?:-(?![-0-9\s])|[－—–−•·●▪]+\s*)(?=\S)")
# A key with a wrong colon, as in "name：x" or "name:x". The groups are indent, key, colon and value.
_KEY = lazy_regex(
    r"(\s*(?:- +)*)([^\s:：#\"'\[\]{}-][^:：\[\]{}]{0,60}?)\s*(：\s*|:[^\S ]\s*|:(?=[^\s:]))(.*)"
)
# Any line with a value. The groups are all that precedes the value, the key, and the value.
_VALUE = lazy_regex(r"(\s*(?:- +)*(?:([^\s:#\"'\[{-][^:]{0,60}?): +)?)(\S(?:.*\S)?)\s*")
# The lookbehind avoids retrying inside a run of blanks, which may be thousands long.
_COMMA = lazy_regex(r"(?<!\s)\s*，\s*")
_COLON = lazy_regex(r"(?<!\s)\s*：\s*")
_BLOCK = lazy_regex(r"[|>][-+0-9]{0,2}\s*(?:#.*)?$")
_COMPLETE_SCALAR = lazy_regex(r"\"(?:[^\"\\]|\\.)*\"|'(?:[^']|'')*'|[|>][-+0-9]{0,2}")
_CLOSING_BRACKETS = {"[": "]", "{": "}"}
_SPECIAL = "[]{}&*!|>%@`,?\"'#-"


def causes_in(
    text: str, first_break: Callable[[str], Spot | None], known: Container[str] | None = None
) -> list[YamlProblem]:
    """Return the mistakes that make ``text`` invalid YAML, each with its line.

    A mistake counts if repairing it lets the parser get further; ``first_break`` returns where the parser
    stops. ``known`` are the allowed keys, None for any.
    """
    lines = text.rstrip("\n").split("\n")
    tries_left = iter(range(_TRIES if len(text) <= _SIZE_LIMIT else 0))

    def reach() -> Spot | None:
        return first_break("\n".join(lines) + "\n")

    causes: list[YamlProblem] = []
    error_position = reach()
    while error_position is not None:
        new_causes = _next_cause(lines, error_position, reach, known, tries_left)
        if new_causes is None:
            causes.append(YamlProblem("yaml-syntax", min(error_position[0], len(lines) - 1) + 1))
            break
        causes += new_causes
        error_position = reach()
    return sorted(causes, key=lambda cause: cause.line)


def _next_cause(
    lines: list[str],
    error_position: Spot,
    reach: Callable[[], Spot | None],
    keys: Container[str] | None,
    tries_left: Iterator[int],
) -> list[YamlProblem] | None:
    """Repair the line that makes parsing stop at ``error_position``, and return its mistakes, or None."""
    last = min(error_position[0], len(lines) - 1)
    candidates = [number for number in range(last, max(-1, last - _LINES_BACK), -1) if lines[number].strip()]
    # A quote that is never closed breaks the text far below.
    candidates += [
        number
        for number in range(last, -1, -1)
        if number not in candidates and _has_open_quote(lines[number])
    ][:1]
    for repair in _repairs(keys):
        for number in candidates:
            before = lines[number]
            causes = []
            for code, details, repaired in repair(lines, number):
                if next(tries_left, None) is None:
                    lines[number] = before
                    return None
                causes.append(YamlProblem(code, number + 1, details))
                lines[number] = repaired
                new_position = reach()
                if new_position is None or new_position[0] > error_position[0]:
                    return causes
                # After a repair to an earlier line, getting further within the same line counts too.
                if number < error_position[0] and new_position > error_position:
                    return causes
                if code == "yaml-indent":
                    causes.pop()
            lines[number] = before
    return None


# A finding's code, its facts, and the repaired line.
_Step = tuple[str, dict[str, str], str]
_Repair = Callable[[Sequence[str], int], Iterator[_Step]]


def _repairs(keys: Container[str] | None) -> Iterator[_Repair]:
    """Yield the ways of repairing a line, the most certain first."""
    yield lambda lines, number: _punctuation(lines[number], keys)
    yield lambda lines, number: _hanging_dash(lines[number])
    yield _odd_indents
    yield _first_indent
    yield lambda lines, number: _indents(lines, number) if _is_in_block(lines, number) else iter(())
    if keys is not None:
        yield lambda lines, number: _punctuation(lines[number], None)
    yield _indents


def _punctuation(line: str, keys: Container[str] | None) -> Iterator[_Step]:
    """Yield ``line`` after each successive repair of its punctuation."""
    if line.strip() in ("...", "---"):
        yield "yaml-documents", {}, ""
        return
    visible = seen_part(line)
    if visible != line:
        invisible = next(char for char in line if not seen_part(char))
        line = visible
        yield "cell-unseen", {"character": f"U+{ord(invisible):04X}"}, line
    dash = _DASH.match(line)
    if dash is not None:
        line = f"{dash[1]}- {line[dash.end() :]}"
        yield "yaml-dash", {}, line
    key = _KEY.fullmatch(line)
    if key is not None and (keys is None or key[2] in keys):
        what = CHINESE_COLON if key[3][0] == "：" else N_("has no plain space after its colon")
        line = f"{key[1]}{key[2]}: {key[4]}"
        yield "yaml-colon", {"key": key[2], "what": what}, line
    value = _VALUE.fullmatch(line)
    if value is None or _COMPLETE_SCALAR.fullmatch(value[3]):
        return
    if value[3][0] in "[{" and re.search("[，：]", value[3]):
        line = value[1] + _COLON.sub(": ", _COMMA.sub(", ", value[3]))
        yield "yaml-comma", {}, line
    opening = value[3][0]
    closing = _CLOSING_BRACKETS.get(opening)
    if closing and value[3].count(opening) > value[3].count(closing):
        # Quotes would satisfy the parser too, but would turn the list or mapping into one text.
        yield "yaml-syntax", {}, line + closing
        return
    what = _needs_quotes(value[3])
    if what:
        inner = value[3].strip("\"'").replace("'", "''")
        yield "yaml-quotes", {"what": what}, f"{value[1]}'{inner}'"
    elif " #" in value[3]:
        # A comment cuts off a value that continues on the next line.
        what = N_("The text has a space before #; everything after it would be treated as a comment")
        yield "yaml-quotes", {"what": what}, line.replace(" #", "#")


def seen_part(text: str) -> str:
    """Return ``text`` without control and format characters, except tabs."""
    if text.isprintable():
        return text
    return "".join(char for char in text if char == "\t" or unicodedata.category(char) not in ("Cc", "Cf"))


def _needs_quotes(value: str) -> str:
    """Return why a value needs quotes, or "" if it does not."""
    if value[0] in "\"'":
        return N_("The quotation marks are not paired, or do not enclose the whole text")
    if value[0] in _SPECIAL:
        return N_("The text begins with a character that has a special meaning here")
    return N_("The text contains another colon followed by a space") if re.search(r":(?:\s|$)", value) else ""


def _hanging_dash(line: str) -> Iterator[_Step]:
    """Yield the line with its dash repaired and its text still aligned with the lines below."""
    dash = _DASH.match(line)
    if dash is not None and dash[1]:
        yield "yaml-dash", {}, f"{dash[1][1:]}- {line[dash.end() :]}"


def _first_indent(lines: Sequence[str], number: int) -> Iterator[_Step]:
    """Yield the first line without its indent, which makes all other lines look outdented."""
    if lines[number][:1] == " " and not any(map(str.strip, lines[:number])):
        yield "yaml-indent", {"what": N_("is superfluous")}, lines[number].lstrip(" ")


def _odd_indents(lines: Sequence[str], number: int) -> Iterator[_Step]:
    """Yield repairs of a line that is indented with characters other than spaces."""
    if _indent(lines[number]).strip(" "):
        yield from _indents(lines, number)


def _indents(lines: Sequence[str], number: int) -> Iterator[_Step]:
    """Yield the line indented like each of its neighbours, and one level deeper."""
    line = lines[number]
    indent = _indent(lines[number])
    above = [other for other in lines[:number] if other.strip()]
    below = [other for other in lines[number + 1 :] if other.strip()]
    neighbours = above[-1:] + below[:1]
    widths = [len(_indent(other)) for other in neighbours]
    odd = indent.strip(" ")
    if "\t" in indent:
        what = N_("contains tabs")
    elif odd:
        what = N_("contains full-width or other unusual spaces")
    else:
        what = N_("is not aligned with the lines around it")
    for width in dict.fromkeys([*widths, *(width + 2 for width in widths)]):
        if odd or width != len(indent):
            yield "yaml-indent", {"what": what}, " " * width + line[len(indent) :]


def _is_in_block(lines: Sequence[str], number: int) -> bool:
    """Return whether the lines above ``number`` belong to a block scalar (| or >)."""
    least = None
    for line in reversed(lines[:number]):
        if line.strip():
            width = len(_indent(line))
            if least is None or width < least:
                if _BLOCK.search(line) or width == 0:
                    return _BLOCK.search(line) is not None
                least = width
    return False


def _has_open_quote(line: str) -> bool:
    """Return whether the value of a line begins with a quote that does not end there."""
    value = _VALUE.fullmatch(line)
    return value is not None and value[3][0] in "\"'" and _COMPLETE_SCALAR.fullmatch(value[3]) is None


def _indent(line: str) -> str:
    match = _INDENT.match(line)
    return match[0] if match else ""
