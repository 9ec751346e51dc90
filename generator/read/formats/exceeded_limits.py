"""Recognises a large record that the reader refuses for a size limit, without knowing its schema."""

from __future__ import annotations

from generator.core.values.size_limits import LIMIT_CODES, LIMITS, TABLE_LIMIT, size_limit
from generator.read.formats.cells.text_file import TextProblem, delimiter_of, split_rows
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.markdown.limit import has_more_marks
from generator.read.formats.yaml_table import YamlTable, read_yaml_table

# A file of up to this many bytes is quick to scan, whatever it holds.
_SMALL = 100_000


def exceeds_limits(name: str, content: bytes) -> bool:
    """Return whether a record cannot be published because of its size, and would be slow to scan."""
    if len(content) <= _SMALL:
        return False
    if len(content) > size_limit(name, TABLE_LIMIT):
        return True
    text = decode_or_none(content) or ""
    suffix = name.rpartition(".")[2].lower()
    if suffix in ("md", "txt"):
        return has_more_marks(text, LIMITS.prose_marks)
    if suffix in ("yaml", "yml"):
        problems = read_yaml_table(text)
        return not isinstance(problems, YamlTable) and problems[0].code in LIMIT_CODES
    if suffix == "csv":
        try:
            split_rows(text, delimiter_of(text), name)
        except TextProblem as problem:
            return problem.code in LIMIT_CODES
    return False
