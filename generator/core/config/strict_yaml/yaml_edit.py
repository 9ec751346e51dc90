"""Changes values in a YAML file that people also edit; its comments and all other lines stay."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from difflib import SequenceMatcher
from typing import Any

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_reader import read_spans
from generator.core.config.strict_yaml.yaml_result import Span, YamlPath
from generator.core.language import _
from generator.core.values.finding import SetupError

# Text that needs no quotation marks. Other programs would read 001 as a number, and null as nothing.
_PLAIN = r"(?!0[0-9]|(?i:null)$)-?\w(?:[\w./ ()（）-]*[\w)）])?"


def values_in(content: bytes | None) -> dict[str, Any]:
    """Return the mapping in a file; an empty one if it has none."""
    document = read_yaml((content or b"").decode("utf-8-sig", "replace"))
    return document.value if isinstance(document.value, dict) and not document.problems else {}


def with_values(content: bytes, values: Mapping[str, object]) -> bytes:
    """Return a file with ``values`` at keys such as ``county.name``; None removes one. Raises SetupError."""
    before = values_in(content)
    text = content.decode("utf-8-sig", "replace")
    wanted = _merged(before, values)
    if before:
        editor = _Editor(text)
        editor.change((), before, wanted)
        text = editor.text
    changed = text.encode("utf-8-sig" if content.startswith(b"\xef\xbb\xbf") else "utf-8")
    if values_in(changed) != wanted:
        raise SetupError(
            _(
                "This file is written in an unusual way and cannot be changed automatically; "
                "a technician must edit it"
            )
        )
    return changed


def with_entries(text: str, key: str | None, edits: Mapping[int, Mapping[str, str]]) -> str:
    """Return a list, alone or under ``key``, with other cells in the entries at the indexes of ``edits``.

    An empty cell removes its key. The caller must read the result, because an unusual layout can make it
    invalid.
    """
    if not edits:
        return text
    document = read_yaml(text).value
    entries = document if key is None else document[key]
    editor = _Editor(text)
    for index in sorted(edits, reverse=True):
        editor.change_cells((index,) if key is None else (key, index), entries[index], edits[index])
    return editor.text


def with_cells(text: str, cells: Mapping[str, str], path: YamlPath = ()) -> str:
    """Return a text with other ``cells`` in the mapping at ``path``, as ``with_entries`` does for a list."""
    if not cells:
        return text
    mapping = read_yaml(text).value
    for key in path:
        mapping = mapping[key]
    editor = _Editor(text)
    editor.change_cells(path, mapping, cells)
    return editor.text


def entry_text(cells: Mapping[str, str], line_start: str | None) -> str:
    """Return a list's entry with each key on a new line after ``line_start``, or else within braces."""
    pairs = [_cell_text(key, cell) for key, cell in cells.items()]
    return "{" + ", ".join(pairs) + "}" if line_start is None else line_start.join(pairs)


def differs_only_in(before: bytes | None, after: bytes | None, keys: Iterable[str]) -> bool:
    """Return whether ``after`` has no new comment, and other values than ``before`` only at ``keys``."""
    left_out = dict.fromkeys(keys)
    old = _merged(values_in(before), left_out)
    new = _merged(values_in(after), left_out)
    if not (before and after and old and old == new):
        return False
    _spans, comments = read_spans(after.decode("utf-8-sig", "replace"))
    return all(comment.encode() in before for comment in comments.values())


def _merged(mapping: Mapping[str, Any], values: Mapping[str, object]) -> dict[str, Any]:
    merged = dict(mapping)
    for name, value in values.items():
        key, _dot, rest = name.partition(".")
        inner = merged[key] if isinstance(merged.get(key), dict) else {}
        merged[key] = (_merged(inner, {rest: value}) or None) if rest else value
    return {key: value for key, value in merged.items() if value is not None}


def _cell_text(key: str, cell: str) -> str:
    return f"{_scalar(key)}: {_scalar(cell)}"


def _scalar(text: str) -> str:
    return text if re.fullmatch(_PLAIN, text) else _inline(text)


def _inline(value: object) -> str:
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {_inline(inner)}" for key, inner in value.items()) + "}"
    return json.dumps(value, ensure_ascii=False)


def _entry(key: object, value: object, indent: str) -> str:
    if isinstance(value, dict):
        return f"{key}:" + "".join(f"\n{indent}  {name}: {_inline(inner)}" for name, inner in value.items())
    if isinstance(value, list) and value and isinstance(value[0], dict):
        return f"{key}:" + "".join(f"\n{_item(element, indent + '  ')}" for element in value)
    return f"{key}: {_inline(value)}"


def _item(value: object, indent: str) -> str:
    if isinstance(value, dict):
        return f"{indent}- " + f"\n{indent}  ".join(
            f"{key}: {_inline(inner)}" for key, inner in value.items()
        )
    return f"{indent}- {_inline(value)}"


class _Editor:
    """Rewrites a text from its end to its start, so that the offsets of earlier values stay valid."""

    def __init__(self, text: str) -> None:
        self._break = "\r\n" if "\r\n" in text else "\n"
        self.text = text if text.endswith("\n") else text + self._break
        self._spans, self._comments = read_spans(self.text)

    def change(self, path: YamlPath, old: Any, new: Any) -> None:
        """Turn the value ``old`` at ``path`` into ``new``."""
        start, end, is_block = self._spans[path]
        if old == new:
            return
        if new is None:
            self._remove(path)
        elif isinstance(old, dict) and (is_block or old.keys() == new.keys()):
            indent = self._indent((*path, next(iter(old))))
            self._add_after(end, [indent + _entry(key, new[key], indent) for key in new if key not in old])
            for key in reversed(old):
                self.change((*path, key), old[key], new.get(key))
        elif is_block and new:
            self._change_items(path, old, new)
        elif path:
            indent = self._indent(path)
            comments = "".join(f"{comment}\n{indent}" for comment in self._comments_in(start, end))
            self._put(start, end, comments + _entry(path[-1], new, indent))

    def change_cells(self, path: YamlPath, entry: Mapping[str, Any], cells: Mapping[str, str]) -> None:
        """Give the ``entry`` at ``path`` other ``cells``, in its own style. An empty cell removes its key."""
        if any((*path, key) not in self._spans for key in entry):
            return
        start, end, is_block = self._spans[path]
        spans = [self._spans[(*path, key)] for key in entry]
        added = [_cell_text(key, cell) for key, cell in cells.items() if cell and key not in entry]
        if is_block:
            indent = " " * (start - self.text.rfind("\n", 0, start) - 1)
            self._add_after(end, [indent + cell for cell in added])
        else:
            self._put(spans[-1].end, spans[-1].end, "".join(f", {cell}" for cell in added))
        for position, key in reversed(list(enumerate(entry))):
            span = spans[position]
            if key not in cells or cells[key] == entry[key]:
                continue
            # The first key stays, because its line may begin a list's entry.
            if cells[key] or not position:
                self._put_value(span, key, cells[key])
            elif is_block:
                self._remove((*path, key))
            else:
                self._put(spans[position - 1].end, span.end, "")

    def _put_value(self, span: Span, key: str, cell: str) -> None:
        """Replace the value in ``span``. The key keeps its spelling, and a quoted value stays quoted."""
        written = self.text[span.start : span.end]
        head = re.match(rf"""["']?{re.escape(key)}["']?\s*:""", written)
        value = _inline(cell) if written.endswith('"') else _scalar(cell)
        if written.endswith("'") and cell.isprintable():
            value = "'" + cell.replace("'", "''") + "'"
        self._put(span.start, span.end, f"{head[0] if head else _scalar(key) + ':'} {value}")

    def _change_items(self, path: YamlPath, old: list[Any], new: list[Any]) -> None:
        indent = self._indent((*path, 0))
        old_texts = [json.dumps(element, sort_keys=True) for element in old]
        new_texts = [json.dumps(element, sort_keys=True) for element in new]
        edits = SequenceMatcher(None, old_texts, new_texts).get_opcodes()
        for kind, first, last, begin, stop in reversed(edits):
            if kind != "equal":
                place = self._spans[(*path, last - 1)].end if last else self._spans[path].start
                self._add_after(place, [_item(element, indent) for element in new[begin:stop]])
                for index in reversed(range(first, last)):
                    self._remove((*path, index))

    def _remove(self, path: YamlPath) -> None:
        span = self._spans[path]
        indent = self._indent(path)
        start = self.text.rfind("\n", 0, span.start) + 1
        end = self.text.index("\n", span.end) + 1
        self._put(start, end, "".join(f"{indent}{comment}\n" for comment in self._comments_in(start, end)))

    def _add_after(self, place: int, lines: Iterable[str]) -> None:
        end = self.text.index("\n", place) + 1
        self._put(end, end, "".join(f"{line}\n" for line in lines))

    def _indent(self, path: YamlPath) -> str:
        return re.split("[^ ]", self.text[: self._spans[path].start].rpartition("\n")[2])[0]

    def _comments_in(self, start: int, end: int) -> list[str]:
        return [comment for place, comment in self._comments.items() if start <= place < end]

    def _put(self, start: int, end: int, text: str) -> None:
        self.text = self.text[:start] + text.replace("\n", self._break) + self.text[end:]
