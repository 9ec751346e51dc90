"""Gives the rows of Markdown tables one form, ``| a | b |``.

The library's rule for tables is not used: it takes an article directly below a table for a row, and it drops
the cells of a row that is wider than the header.
"""

from __future__ import annotations


def is_ruler(line: str) -> bool:
    """Return whether a line is the one of dashes that separates a table's header from its rows."""
    return "|" in line and "-" in line and not line.strip("|-: ")


def with_outer_pipes(block: str) -> str:
    """Return a block in which each table row begins with a pipe, and no cell contains one."""
    if "|" not in block:
        return block
    lines = block.split("\n")
    is_in_table = False
    for index, (line, below) in enumerate(zip(lines, [*lines[1:], ""], strict=True)):
        is_in_table = "|" in line and (is_in_table or is_ruler(below))
        if is_in_table:
            row = line.strip().replace("\\|", "｜")
            lines[index] = row if row.startswith("|") else f"| {row.removesuffix('|')} |"
    return "\n".join(lines)
