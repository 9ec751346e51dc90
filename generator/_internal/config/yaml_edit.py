"""Changes values in a YAML file that people also edit; its comments and all other lines stay."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Any

from generator._internal.config.yaml_document import read_yaml
from generator._internal.config.yaml_result import Span, YamlPath
from generator._internal.messages import _
from generator._internal.model.finding import SetupError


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


def with_entries(text: str, key: str | None, edits: Mapping[int, Sequence[Mapping[str, str]]]) -> str:
    """Return a list, alone or under ``key``, in which ``edits`` replace the entries at their indexes.

    The caller must read the result, because an unusual layout can make it invalid.
    """
    if not edits:
        return text
    document = read_yaml(text).value
    entries = document if key is None else document[key]
    editor = _Editor(text)
    for index in sorted(edits, reverse=True):
        path = (index,) if key is None else (key, index)
        editor.replace_entry(path, entries[index], [dict(entry) for entry in edits[index]])
    return editor.text


def list_text(entries: Sequence[Mapping[str, str]], key: str | None = None) -> str:
    """Return a YAML file that is a list of ``entries``, alone or under ``key``."""
    if key is not None:
        return _entry(key, [dict(entry) for entry in entries], "") + "\n"
    return "".join(_item(dict(entry), "") + "\n" for entry in entries) or "[]\n"


def differs_only_in(before: bytes | None, after: bytes | None, keys: Iterable[str]) -> bool:
    """Return whether ``after`` has no new comment, and other values than ``before`` only at ``keys``."""
    left_out = dict.fromkeys(keys)
    old, new = (_merged(values_in(content), left_out) for content in (before, after))
    if not (before and after and old and old == new):
        return False
    return all(one.encode() in before for one in _spans_of(after.decode("utf-8-sig", "replace"))[1].values())


def _spans_of(text: str) -> tuple[dict[YamlPath, Span], dict[int, str]]:
    # Every push would otherwise load PyYAML.
    from generator._internal.config.yaml_reader import read_spans

    return read_spans(text)


def _merged(mapping: Mapping[str, Any], values: Mapping[str, object]) -> dict[str, Any]:
    merged = dict(mapping)
    for name, value in values.items():
        key, _dot, rest = name.partition(".")
        inner = merged[key] if isinstance(merged.get(key), dict) else {}
        merged[key] = (_merged(inner, {rest: value}) or None) if rest else value
    return {key: value for key, value in merged.items() if value is not None}


def _inline(value: object) -> str:
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {_inline(inner)}" for key, inner in value.items()) + "}"
    return json.dumps(value, ensure_ascii=False)


def _entry(key: object, value: object, indent: str) -> str:
    if isinstance(value, dict):
        return f"{key}:" + "".join(f"\n{indent}  {name}: {_inline(inner)}" for name, inner in value.items())
    if isinstance(value, list) and value and isinstance(value[0], dict):
        return f"{key}:" + "".join(f"\n{_item(one, indent + '  ')}" for one in value)
    return f"{key}: {_inline(value)}"


def _item(value: object, indent: str) -> str:
    if isinstance(value, dict):
        return f"{indent}- " + f"\n{indent}  ".join(f"{key}: {_inline(one)}" for key, one in value.items())
    return f"{indent}- {_inline(value)}"


class _Editor:
    """Rewrites a text from its end to its start, so that the places which were read once stay right."""

    def __init__(self, text: str) -> None:
        self._break = "\r\n" if "\r\n" in text else "\n"
        self.text = text if text.endswith("\n") else text + self._break
        self._spans, self._comments = _spans_of(self.text)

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

    def replace_entry(self, path: YamlPath, old: dict[str, Any], new: Sequence[dict[str, str]]) -> None:
        """Put the entries ``new`` in the place of the entry ``old`` of a list, in the style of that entry."""
        span = self._spans.get(path)
        if span is None or any((*path, key) not in self._spans for key in old):
            return
        if not new:
            self._remove(path)
            return
        indent = self._indent(path)
        first, *added = new
        if span.is_block:
            self._add_after(span.end, [_item(entry, indent) for entry in added])
        else:
            self._add_after(span.end, [f"{indent}- {_inline(entry)}" for entry in added])
        self._change_cells(path, old, first)

    def _change_cells(self, path: YamlPath, old: dict[str, Any], new: dict[str, str]) -> None:
        start, end, is_block = self._spans[path]
        column = start - self.text.rfind("\n", 0, start) - 1
        separator = "\n" + " " * column if is_block else ", "
        if not new.keys() >= old.keys():
            comments = "".join(f"{comment}{separator}" for comment in self._comments_in(start, end))
            cells = separator.join(_entry(key, cell, "") for key, cell in new.items())
            self._put(start, end, comments + cells if is_block else _inline(new))
            return
        added = [_entry(key, cell, "") for key, cell in new.items() if key not in old]
        if is_block:
            self._add_after(end, [" " * column + cell for cell in added])
        else:
            last_end = self._spans[(*path, next(reversed(old)))].end
            self._put(last_end, last_end, "".join(separator + cell for cell in added))
        for key in reversed(old):
            if new[key] != old[key]:
                cell_start, cell_end, _is_block = self._spans[(*path, key)]
                self._put(cell_start, cell_end, _entry(key, new[key], ""))

    def _change_items(self, path: YamlPath, old: list[Any], new: list[Any]) -> None:
        indent = self._indent((*path, 0))
        ours, theirs = ([json.dumps(one, sort_keys=True) for one in items] for items in (old, new))
        for kind, first, last, begin, stop in reversed(SequenceMatcher(None, ours, theirs).get_opcodes()):
            if kind != "equal":
                place = self._spans[(*path, last - 1)].end if last else self._spans[path].start
                self._add_after(place, [_item(one, indent) for one in new[begin:stop]])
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
