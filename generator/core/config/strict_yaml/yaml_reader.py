"""Reads any YAML with PyYAML's parser, and reports what our strict subset forbids."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from typing import Any

import yaml

from generator.core.config.strict_yaml.yaml_causes import Spot, causes_in, seen_part
from generator.core.config.strict_yaml.yaml_result import Lines, Span, YamlPath, YamlProblem, YamlText
from generator.core.language import N_

_STANDARD_TAGS = frozenset(
    f"tag:yaml.org,2002:{name}"
    for name in ("str", "int", "float", "bool", "null", "timestamp", "seq", "map", "merge", "value")
)
_NODES = (yaml.ScalarEvent, yaml.MappingStartEvent, yaml.SequenceStartEvent)
_ENDS = (yaml.MappingEndEvent, yaml.SequenceEndEvent)
_NULLS = ("null", "Null", "NULL")
_DEPTH_LIMIT = 12
_Loader: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
# YAML counts these as ends of lines too; an editor does not.
_OTHER_BREAKS = re.compile("[\x85\u2028\u2029]")
# A # before a digit, which may be meant as a number sign and not as a comment.
_NUMBERED = re.compile("\\s*#[0-9０-９]")
_FIGURES = re.compile("[-0-9.,:/]+")
_DASHED = re.compile("[-－—–−•·●▪]+(?![0-9])")


def read_any(text: str, known: Container[str] | None = None) -> YamlText:
    """Return the one document in ``text``, as ``read_yaml`` does."""
    problems: list[YamlProblem] = []
    doubts: list[YamlProblem] = []
    lines: Lines = {(): 1}
    text = _OTHER_BREAKS.sub(" ", text)
    try:
        events = iter(_node_events(text, problems, doubts))
    except yaml.YAMLError as error:
        # The scanner reads ahead, so PyYAML 6.0.5 can reach its own depth limit before we reach ours.
        if (
            isinstance(error, yaml.MarkedYAMLError)
            and error.problem_mark
            and "nesting depth" in str(error.problem)
        ):
            return YamlText(None, lines, (YamlProblem("yaml-syntax", error.problem_mark.line + 1),))
        return YamlText(None, lines, tuple(causes_in(text, _first_break, known)))
    if problems:
        return YamlText(None, lines, tuple(problems))
    root = next(events, None)
    if isinstance(root, yaml.ScalarEvent) and not root.style and ("：" in root.value or ":" in root.value):
        # If every key has a wrong colon, the whole document parses as one long scalar.
        return YamlText(None, lines, tuple(causes_in(text, _first_break, known)))
    nulls: set[YamlPath] = set()
    value = _construct(root, events, (), lines, problems, nulls) if root is not None else None
    return YamlText(value, lines, tuple(problems), tuple(doubts), nulls=frozenset(nulls))


def read_foreign(content: bytes) -> object:
    """Return the document in another program's file, or None if it is not valid YAML.

    Every scalar is text, and the limits of our strict subset do not apply.
    """
    try:
        return yaml.load(content, Loader=yaml.BaseLoader)  # noqa: S506 (this loader builds no objects)
    except (yaml.YAMLError, RecursionError):
        return None


def read_spans(text: str) -> tuple[dict[YamlPath, Span], dict[int, str]]:
    """Return the span of each value in a valid document, and the comments by their offsets."""
    spans = {}
    bare = list(text)

    def note(node: Any, path: YamlPath, start: int) -> int:
        first, last = node.start_mark.index, node.end_mark.index
        if isinstance(node, yaml.ScalarNode):
            bare[first:last] = " " * (last - first)
            ends = []
        elif isinstance(node, yaml.MappingNode):
            ends = [note(inner, (*path, key.value), key.start_mark.index) for key, inner in node.value]
        else:
            ends = [
                note(inner, (*path, index), inner.start_mark.index) for index, inner in enumerate(node.value)
            ]
        # The parser's end of a block is the start of the next value, which would include its comments.
        is_block = bool(ends) and not node.flow_style
        spans[path] = Span(start, ends[-1] if is_block else len(text[:last].rstrip()), is_block)
        return spans[path].end

    note(yaml.compose(text, Loader=_Loader), (), 0)
    return spans, {match.start(): match[0] for match in re.finditer("#[^\r\n]*", "".join(bare))}


def _first_break(text: str) -> Spot | None:
    """Return where parsing fails, or None if ``text`` is a complete mapping or list."""
    try:
        events = iter(yaml.parse(text, Loader=_Loader))
        for event in events:
            if isinstance(event, yaml.ScalarEvent):
                return _spot(event.start_mark)
            if isinstance(event, yaml.CollectionStartEvent):
                break
        for _event in events:
            pass
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None) or getattr(error, "context_mark", None)
        if mark is not None:
            return _spot(mark)
        # A character that YAML forbids has a position instead of a mark: in bytes, as libyaml counts.
        before = text.encode("utf-8")[: getattr(error, "position", 0)]
        return before.count(b"\n"), 0
    return None


def _spot(mark: Any) -> Spot:
    return int(mark.line), int(mark.column)


def _node_events(text: str, problems: list[YamlProblem], doubts: list[YamlProblem]) -> list[Any]:
    """Return the parser's events for scalars, lists and mappings; raises YAMLError.

    Forbidden constructs are added to ``problems``, and those that the author may have meant differently
    to ``doubts``.
    """
    events: list[Any] = []
    documents = depth = 0
    lines = text.split("\n")
    # Lines inside a multi-line scalar, where # starts no comment.
    scalar_lines: set[int] = set()
    commented = {number for number, line in enumerate(lines) if "#" in line}
    for event in iter(_Loader(text).get_event, None):
        kind = type(event)
        if kind in _ENDS:
            depth -= 1
            events.append(event)
        elif kind is yaml.DocumentStartEvent:
            documents += 1
            if documents == 2:
                problems.append(YamlProblem("yaml-documents", _line(event)))
        elif kind is yaml.AliasEvent:
            problems.append(YamlProblem("yaml-anchor", _line(event)))
        elif kind in _NODES:
            events.append(event)
            if event.anchor:
                problems.append(YamlProblem("yaml-anchor", _line(event)))
            if kind is not yaml.ScalarEvent:
                depth += 1
                if depth == _DEPTH_LIMIT:
                    problems.append(YamlProblem("yaml-syntax", _line(event)))
                    # Stop here: the parser's time grows with the square of the depth.
                    return events
            elif (last := event.end_mark.line) in commented or last != event.start_mark.line:
                doubts.extend(_doubts(event, lines, scalar_lines))
            if event.tag and event.tag not in _STANDARD_TAGS:
                problems.append(YamlProblem("yaml-anchor", _line(event)))
    # Comments rarely begin with a digit, but values such as 「#2 水泵」 do.
    doubts.extend(
        YamlProblem("yaml-comment", number + 1, {"text": lines[number].strip()})
        for number in sorted(commented - scalar_lines)
        if _NUMBERED.match(lines[number])
    )
    return events


def _doubts(event: yaml.ScalarEvent, lines: Sequence[str], scalar_lines: set[int]) -> Iterator[YamlProblem]:
    """Yield a doubt if a comment may have swallowed the end of a scalar, or if its lines are folded."""
    first, _column = _spot(event.start_mark)
    last, end = _spot(event.end_mark)
    rest = lines[last][end:] if event.style not in ("|", ">") and last < len(lines) else ""
    comment = rest.strip()
    # After a date or an amount, # always starts a comment; after quotes too, unless a digit follows.
    # So it does where it is set off as comments usually are, by two spaces before it and one after it.
    is_set_off = rest.startswith("  ") and comment.startswith("# ")
    is_doubtful = _NUMBERED.match(comment) if event.style else comment.startswith("#") and not is_set_off
    if is_doubtful and not _FIGURES.fullmatch(event.value):
        yield YamlProblem("yaml-comment", last + 1, {"text": comment})
    if first == last:
        return
    scalar_lines.update(range(first + 1, last + (end > 0)))
    if event.style == "|":
        return
    written = [line for line in lines[first : last + (end > 0)] if line.strip()]
    if event.style == ">":
        written = written[1:]
    joined = len(written) - sum(1 for line in event.value.split("\n") if line.strip())
    if joined > 0 and not any(line.endswith("\\") for line in written):
        yield YamlProblem("yaml-folded", first + 1, {"count": str(joined + 1)})


def _line(event: Any) -> int:
    line: int = event.start_mark.line
    return line + 1


def _construct(
    start: Any,
    events: Iterator[Any],
    path: YamlPath,
    lines: Lines,
    problems: list[YamlProblem],
    nulls: set[YamlPath],
) -> Any:
    """Return the value that begins with the event ``start``, consuming the rest of it from ``events``."""
    if type(start) is yaml.ScalarEvent:
        if start.value in _NULLS and not start.style and not start.tag:
            nulls.add(path)
        return "" if start.value == "~" and not start.style else start.value
    if type(start) is yaml.SequenceStartEvent:
        items: list[Any] = []
        while type(event := next(events)) is not yaml.SequenceEndEvent:
            child = (*path, len(items))
            lines[child] = event.start_mark.line + 1
            items.append(_construct(event, events, child, lines, problems, nulls))
        return items
    mapping: dict[str, Any] = {}
    while type(event := next(events)) is not yaml.MappingEndEvent:
        key = _key(event, problems)
        if key is None or key in mapping:
            if key is not None:
                problems.append(YamlProblem("yaml-duplicate-key", _line(event), {"key": key}))
            # Skip the refused key and its value.
            _construct(event, events, (), {}, [], set())
            _construct(next(events), events, (), {}, [], set())
            continue
        child = (*path, key)
        lines[child] = event.start_mark.line + 1
        mapping[key] = _construct(next(events), events, child, lines, problems, nulls)
    return mapping


def _key(event: Any, problems: list[YamlProblem]) -> str | None:
    """Return the text of a key, or None for a list, a mapping or a merge key; adds to ``problems``."""
    if type(event) is not yaml.ScalarEvent:
        is_refused = True
    elif event.tag:
        is_refused = event.tag.endswith(":merge")
    else:
        is_refused = event.value == "<<" and not event.style
    if is_refused:
        problems.append(YamlProblem("yaml-anchor", _line(event)))
        return None
    key: str = event.value
    if event.style or key.isalnum():
        return key
    if key[:1].isspace():
        problems.append(
            YamlProblem(
                "yaml-indent", _line(event), {"what": N_("contains full-width or other unusual spaces")}
            )
        )
    elif _DASHED.match(key):
        problems.append(YamlProblem("yaml-dash", _line(event)))
    # Invisible characters are not part of a key.
    return seen_part(key).strip()
