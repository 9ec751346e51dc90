"""Finds the files that mkdocs.yml names, those that they name in turn, and those of the domain.

A file "of the domain" is one that others ask for by name, such as robots.txt, CNAME or a proof of
ownership.
"""

from __future__ import annotations

import os
import posixpath
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from urllib.parse import unquote

from generator.core.values.manifest import NAME as MANIFEST

PORTAL_FILES = ("index.html", "404.html", "sw.js", "feed.xml", MANIFEST)
WELL_KNOWN = ".well-known"
_LONGEST_PROOF = 1024
# Links of Markdown and of style sheets start from their file, those of HTML from the page's address.
_LINK = re.compile(
    r"""(?:\]\(|^ {0,3}\[(?!\^)[^]\n]+\]:|url\(|@import(?=\s*["'])|(?P<html>\b(?:src|href)=))\s*"""
    r"""(?P<target><[^>\n]+>|"[^"\n]+"|'[^'\n]+'|(?:[^()"'\n]|\([^()\n]*\))+)""",
    re.MULTILINE,
)
# A link that names no file relative to the page: it has a scheme, begins with /, # or ?, or is empty.
_ELSEWHERE = re.compile(r"[a-zA-Z][\w+.-]*:|[/#?]|$")


def file_in(folders: Iterable[Path], name: str) -> Path | None:
    """Return the file ``name`` of the first of ``folders`` that has it."""
    # "../" in a name, or a symbolic link in its path, could publish any file on the build machine.
    if name.startswith("/") or ".." in name.split("/"):
        return None
    for folder in folders:
        path = folder / name
        if os.path.isfile(path) and path.resolve().is_relative_to(folder.resolve()):  # noqa: PTH113
            return path
    return None


def is_for_domain(name: str, path: Path) -> bool:
    """Return whether hosts and crawlers ask for this file by its name, so that no page links to it."""
    if name in ("CNAME", "robots.txt") or name.startswith(f"{WELL_KNOWN}/"):
        return path.suffix != ".md"
    if "/" in name or name in PORTAL_FILES or path.suffix not in (".txt", ".html", ".xml"):
        return False
    # Services name their proofs of domain ownership differently, but all are short ASCII files.
    return path.stat().st_size <= _LONGEST_PROOF and name.isascii() and path.read_bytes().isascii()


def linked_name(source: str, link: str) -> str | None:
    """Return the name of the file that ``link`` in the file ``source`` means; None for any other link."""
    if _ELSEWHERE.match(link):
        return None
    name = posixpath.normpath(posixpath.join(posixpath.dirname(source), unquote(re.split("[#?]", link)[0])))
    return name if posixpath.splitext(name)[1] and not name.startswith(".") else None


def page_url(name: str) -> str:
    """Return the address that MkDocs gives the Markdown file ``name``."""
    return re.sub(r"(^|/)(index|README)/$", r"\1", f"{name.removesuffix('.md')}/")


def follow_links(folders: Sequence[Path], names: Iterable[str]) -> dict[str, dict[str, Path | None]]:
    """Return for each file that is reached from ``names`` the files that it names; None if one is missing."""
    links: dict[str, dict[str, Path | None]] = {}
    pending = list(names)
    for name in pending:
        path = file_in(folders, name)
        if name in links or path is None or path.suffix not in (".md", ".css") or not page_url(name):
            continue
        targets = (
            linked_name(page_url(name) if match["html"] else name, match["target"].strip("<>\"' \r"))
            for match in _LINK.finditer(path.read_text("utf-8", "replace"))
        )
        links[name] = {target: file_in(folders, target) for target in targets if target}
        pending += links[name]
    return links
