"""The parser state while a text's paragraphs and tables are assigned to fields.

A *block* is a paragraph, a table row or unreadable content. Its *disposition* is what the import did with it
(see document_account). ``part`` is the name of one of the document's lists.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from generator.core.config.strict_yaml.yaml_result import Lines
from generator.core.language import _, join_list
from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.importer.dispositions.source_lines import OPEN, UNDERSTOOD
from generator.read.documents.document_yaml import field_name
from generator.read.formats.office.text_blocks import Block, Paragraph


@dataclass(slots=True)
class DocumentReading:
    """The fields read so far, and what became of each block. Blocks are identified by their index."""

    item: DisclosureItem
    blocks: Sequence[Block]
    fields: dict[str, str] = field(default_factory=dict)
    consumed_by: dict[int, list[str]] = field(default_factory=dict)  # the fields that hold a whole block
    notes: list[str] = field(default_factory=list)
    # Each field with the value that it got from a block, even from a few words of the block.
    values_by_block: dict[int, list[tuple[str, str]]] = field(default_factory=dict)
    # The disposition and the reason of the blocks that no field consumed.
    dispositions: dict[int, tuple[str, str]] = field(default_factory=dict)
    lengths: dict[str, int] = field(default_factory=dict)  # the number of rows added to each list
    row_blocks: Lines = field(default_factory=dict)  # the block that each of those rows came from
    village: Village | None = None
    headers: set[int] = field(default_factory=set)  # the blocks that are the header of a list

    def put(self, index: int, name: str, text: str) -> bool:
        """Fill a field with all of block ``index`` unless it has a value; return whether it was filled."""
        if not self.quote(index, name, text):
            return False
        self.consumed_by.setdefault(index, []).append(name)
        return True

    def quote(self, index: int, name: str, text: str) -> bool:
        """Fill a field with some words of a block, without consuming it; return whether it was filled."""
        if not text.strip() or self.fields.get(name):
            return False
        self.fields[name] = text
        self.note(index, name, text)
        return True

    def note(self, index: int, name: str, text: str) -> None:
        """Record that a field or a list got ``text`` from a block."""
        self.values_by_block.setdefault(index, []).append((name, text))

    def append(self, index: int, name: str, text: str) -> None:
        """Add a block to a field of several lines."""
        self.fields[name] = "\n".join(filter(None, (self.fields.get(name), text)))
        self.note(index, name, text)
        self.consumed_by.setdefault(index, []).append(name)

    def add_row(self, index: int, part: str, cells: Mapping[str, str]) -> None:
        """Add a row that comes from a block to a list."""
        number = self.lengths.get(part, 0)
        self.lengths[part] = number + 1
        self.row_blocks[part, number] = index
        for name, text in cells.items():
            self.fields[field_name(part, number, name)] = text
            self.note(index, part, text)
        self.consumed_by.setdefault(index, []).append(part)

    def note_header(self, index: int, lost_columns: Sequence[str]) -> None:
        """Record that a block is the header of a list, and ask about the columns that no field takes."""
        self.headers.add(index)
        doubt = _("The form has no field for the columns “{columns}”").format(columns=join_list(lost_columns))
        self.dispositions[index] = (OPEN, doubt) if lost_columns else (UNDERSTOOD, _("heading"))

    def paragraphs(self) -> Iterator[tuple[int, Paragraph]]:
        """Yield all lines of text."""
        yield from ((index, block) for index, block in enumerate(self.blocks) if isinstance(block, Paragraph))

    def unassigned_lines(self) -> Iterator[tuple[int, Paragraph]]:
        """Yield the lines that have no disposition yet."""
        for index, line in self.paragraphs():
            if index not in self.consumed_by and index not in self.dispositions:
                yield index, line
