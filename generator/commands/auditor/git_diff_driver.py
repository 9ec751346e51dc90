"""The diff driver and the textconv filter that ``git diff`` runs for tables."""

from __future__ import annotations

import difflib
from collections.abc import Iterator
from pathlib import Path

from generator.commands.terminal import say, write
from generator.compare.changes.rows.file_diff import compare_versions, wrong_total
from generator.compare.changes.rows.redaction import redacted
from generator.compare.changes.rows.text_table import CompareProblem, parse_text_table
from generator.compare.diff.compare_snapshots import FileChangeKind, FileDiff
from generator.compare.diff.diff_text import file_heading, file_lines
from generator.core.config.county_config import CountyConfig
from generator.core.git.run_git import git_output
from generator.core.language import _, in_user_language
from generator.core.language.report_lines import one_line
from generator.publish.builder.config_cache import load_county
from generator.read.formats.decode_text import decode_or_none
from generator.read.mapping_versions import as_in_blobs
from generator.read.record_path import parse_record_path

_DEV_NULL = Path("/dev/null")


def print_table_diff(arguments: tuple[str, ...], root: Path) -> None:
    """Print a table's diff, given git's driver arguments: path, old file, id, mode, new file, id, mode …

    Where rows cannot be matched, lines are shown instead, after the reason.
    """
    if len(arguments) < 7:
        say(
            _("{path} has a conflict that is not yet resolved").format(path=arguments[0] if arguments else "")
        )
        return
    old = _content(arguments[1])
    new = _content(arguments[4])
    config, county = load_county(root)
    # For a renamed file, git adds the new path as an eighth argument.
    path = _display_path(arguments[7] if len(arguments) > 7 else arguments[0], config)
    subject = parse_record_path(path, config).holding(new or old)
    earlier, subject = as_in_blobs(subject, arguments[2], arguments[5])
    changes = compare_versions(old, new, subject, earlier=earlier) or wrong_total(old, new, subject)
    if old is None:
        kind = FileChangeKind.ADDED
    elif new is None:
        kind = FileChangeKind.REMOVED
    else:
        kind = FileChangeKind.CHANGED
    villages = {village.folder: village.name for village in county.villages}
    title = (villages.get(subject.village, "") + " " + subject.title).strip()
    former = _display_path(arguments[0], config) if len(arguments) > 7 else ""
    file = FileDiff(subject, title, kind, redacted(changes), former)
    with in_user_language():
        say(one_line(file_heading(file)))
        for line in list(file_lines(file)) or [
            _(
                "Only the formatting differs (encoding, line breaks, quotes, order of rows and columns); "
                "the records are the same"
            )
        ]:
            say(f"  {one_line(line)}")
    if changes.refusal is None:
        return
    for line in difflib.unified_diff(list(_lines(old)), list(_lines(new)), lineterm="", n=1):
        say(line)


def _display_path(path: str, config: CountyConfig) -> str:
    """Return the display path for a path that git gives relative to the repository's top."""
    repo_root = git_output(config.settings.content, "rev-parse", "--show-toplevel")
    return config.display_path(Path(repo_root) / path) if repo_root else path


def print_rows(file: Path) -> None:
    """Print a document's lines, or a line for each row of a table, with the column name before each cell."""
    for line in _lines(file.read_bytes(), is_table=file.suffix.lower() != ".yaml"):
        write(f"{line}\n".encode())  # git expects UTF-8, whatever the console has


def _lines(content: bytes | None, *, is_table: bool = True) -> Iterator[str]:
    """Yield the rows of a table as text, or the raw lines if the content is not a table."""
    if content is None:
        return
    text = decode_or_none(content) or content.decode("utf-8", "replace")
    table = parse_text_table(text) if is_table else None
    if table is None or isinstance(table, CompareProblem):
        yield from text.splitlines()
        return
    yield one_line("| ".join(table.columns))
    for row in table.rows():
        cells = zip(table.columns, row, strict=True)
        yield one_line(" | ".join(f"{name} {cell}" for name, cell in cells if cell))


def _content(name: str) -> bytes | None:
    path = Path(name)
    return None if path == _DEV_NULL else path.read_bytes()
