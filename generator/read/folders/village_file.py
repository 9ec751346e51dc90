"""Reads village.yaml and township.yaml into a Village and a Township, or a finding."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import TypeVar

from generator.core.config.config_reader import Section, decode_text, load_section, section_of
from generator.core.config.county_config import CountyConfig
from generator.core.config.settings import contacts_of
from generator.core.language import _
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.village import Township, Village
from generator.read.formats.cells.damaged_text import FORMULA, has_unseen

_CODE_DIGITS = 12
_Parsed = TypeVar("_Parsed")


def read_village(
    folder: Path, config: CountyConfig, township: str, content: bytes | None = None
) -> Village | Finding:
    """Return the village that the village.yaml in ``folder`` describes, or a finding if that fails.

    If ``content`` is given, it is parsed instead of the file on disk.
    """
    path = folder / "village.yaml"
    if content is None and path.is_symlink():
        return Finding.of("file-link", Place(config.display_path(path)))
    if content is None and not path.is_file():
        return Finding.of("folder-not-village", Place(config.display_path(folder)), file=path.name)
    try:
        section = _section(path, config, content)
        village = Village(
            slug=section.text("slug"),
            name=_name(section),
            code=_code(section, "code"),
            kind=section.choice("kind", ("village", "community")),
            township=township,
            folder=f"{township}/{folder.name}",
            contacts=contacts_of(section),
            bodies=_split_texts(section, "bodies"),
            former_names=section.texts("former_names"),
            former_codes=_split_texts(section, "former_codes"),
            valid_from=section.day("valid_from"),
            added_on=section.day("added_on"),
            valid_to=section.day("valid_to"),
            successors=_split_texts(section, "successors"),
            households=section.integer("households", 0) or None,
        )
        section.close()
    except SetupError as error:
        return _finding(error)
    return village


def read_township(folder: Path, config: CountyConfig, content: bytes | None = None) -> Township | Finding:
    """Return the township that the township.yaml in ``folder`` describes, or a finding if that fails.

    If ``content`` is given, it is parsed instead of the file on disk.
    """
    path = folder / "township.yaml"
    if content is None and path.is_symlink():
        return Finding.of("file-link", Place(config.display_path(path)))
    if content is None and not path.is_file():
        return Finding.of("folder-not-village", Place(config.display_path(folder)), file=path.name)
    try:
        section = _section(path, config, content)
        township = Township(folder.name, _name(section), _code(section, "code"), contacts_of(section))
        section.close()
    except SetupError as error:
        return _finding(error)
    return township


def identifiers_in(content: bytes | None) -> set[str]:
    """Return the codes and the slug in a village.yaml or township.yaml; none if it is unreadable.

    Two versions of such a file describe the same place if they share one of these.
    """
    try:
        section = section_of(*decode_text("", content or b""))
        return {section.text("code"), section.text("slug", ""), *_split_texts(section, "former_codes")} - {""}
    except SetupError:
        return set()


def last_readable(
    path: Path, read: Callable[[bytes], _Parsed | Finding | None], as_of: str = "HEAD"
) -> _Parsed | None:
    """Return the newest version of ``path`` up to the commit ``as_of`` that ``read`` can parse, or None.

    A typo in one file must not take a whole village or township off the site.
    """
    # Imported late: only a county with a broken file needs git here.
    from generator.core.git.cat_file import BlobReader
    from generator.core.git.run_git import git_lines

    commits = git_lines(path.parent, "rev-list", as_of, "--", path.name)
    with BlobReader(path.parent) as reader:
        for commit in commits:
            content = reader.read(f"{commit}:./{path.name}")
            parsed = None if content is None else read(content)
            if parsed is not None and not isinstance(parsed, Finding):
                return parsed
    return None


def _section(path: Path, config: CountyConfig, content: bytes | None) -> Section:
    if content is None:
        return load_section(path, config.root)
    return section_of(*decode_text(config.display_path(path), content))


def _split_texts(section: Section, key: str) -> tuple[str, ...]:
    """Return the names or codes at ``key``, also splitting at Chinese commas, which no name contains."""
    return tuple(part.strip() for text in section.texts(key) for part in re.split("[，、]", text))


def _name(section: Section) -> str:
    name = section.text("name")
    if FORMULA.match(name) or has_unseen(name):
        section.fail(_("must not begin with =, + or a similar sign, or contain invisible characters"), "name")
    return name


def _code(section: Section, key: str) -> str:
    code = section.text(key)
    if len(code) != _CODE_DIGITS or not code.isascii() or not code.isdigit():
        section.fail(_("Should be 12 digits, in quotation marks"), key)
    return code


def _finding(error: SetupError) -> Finding:
    return Finding.of("village-file", Place(error.file, error.line, error.key or None), problem=error.problem)


def neighbour_findings(villages: Sequence[Village], config: CountyConfig) -> Iterator[Finding]:
    """Yield a finding if two villages had the same code at the same time, or a successor is unknown."""
    owners: dict[str, Village] = {}
    slugs = {village.slug for village in villages}
    for village in villages:
        if village.kind not in ("village", "community"):
            continue
        other = owners.setdefault(village.code, village)
        if other is not village and _coexisted(other, village):
            place = _place(village, config, "code")
            yield Finding.of("code-duplicate", place, number=village.code, other=other.name)
        for successor in village.successors:
            if successor not in slugs or successor == village.slug:
                yield Finding.of("successor-unknown", _place(village, config, "successors"), slug=successor)


def _coexisted(first: Village, second: Village) -> bool:
    """Return whether the two villages ever existed at the same time."""
    for village, other in ((first, second), (second, first)):
        if village.valid_from and other.valid_to and village.valid_from > other.valid_to:
            return False
    return True


def _place(village: Village, config: CountyConfig, key: str) -> Place:
    path = config.settings.content / village.folder / "village.yaml"
    return Place(config.display_path(path), None, key)
