"""Scans a commit message. Every commit waits for this module to load, so it imports no reader of files."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from pathlib import Path

from generator.core.names.find_names import find_names
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Severity
from generator.privacy.detectors.normalise import plain_text
from generator.privacy.extractors.wrapped_text import read_wrapped
from generator.privacy.leaks import COMMIT_MESSAGE, LISTED_NAME, Leak
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.stored_names import always_new
from generator.privacy.scan.tally import Tally
from generator.read.formats.text_piece import Piece

# A line such as "Signed-off-by: Name <address>" names an author, who may also receive a subsidy.
_AUTHOR_LINE = lazy_regex(r"(?im)^(?:[a-z-]+-by:|# ).*<\S*>$")
# The address in such a line, or in one that git writes into the draft of a message or into a squashed one.
_AUTHOR_ADDRESS = lazy_regex(
    r"(?im)^(?P<start>[ \t]*+(?:[a-z-]+-by|(?:# )?(?:author|committer|作者|提交者)) ?[:：][^@\n]*+)@"
)
# Two capitalised words. A message's first word is capitalised anyway.
_LATIN_NAME = lazy_regex(r"(?a)(?!\A)\b(?=([A-Z][a-z]+ [A-Z][A-Za-z]+))")


def scan_message(text: str, *, tally: Tally | None = None, county: Path | None = None) -> list[Leak]:
    """Return the leaks in the message of a commit that is about to be made.

    With the folder of a ``county``, the name of a person on its lists is a leak too.
    """
    pieces = list(message_pieces(text, COMMIT_MESSAGE))
    leaks = LeakScanner().scan("", pieces, is_content=False, is_new=always_new)
    if leaks and county is not None:
        from generator.privacy.county_context import offices_at

        leaks = LeakScanner(offices_at(county)).scan("", pieces, is_content=False, is_new=always_new)
    if county is not None and names_listed_person([text], county):
        leaks.append(Leak("", LISTED_NAME, Severity.ERROR, where=COMMIT_MESSAGE))
    if tally is not None:
        tally.count(leaks)
    return leaks


def message_pieces(text: str, where: str) -> Iterator[Piece]:
    """Yield the text of a commit message, in which the addresses of its authors are not personal data."""
    return read_wrapped(_AUTHOR_ADDRESS.sub(r"\g<start> ", text), where)


def names_listed_person(messages: Iterable[str], county: Path, changed: Collection[str] = ()) -> bool:
    """Return whether messages name a person on a county's lists, of which their commits ``changed`` some.

    No list is opened unless one was changed, or something in a message looks like a name.
    """
    texts = [_AUTHOR_LINE.sub("", message) for message in messages]
    lines = {plain_text(line) for text in texts for line in text.splitlines()}
    likely = {line[start:end].replace(" ", "") for line in lines for start, end in find_names(line)}
    likely |= {name for text in texts for name in _LATIN_NAME.findall(text)}
    if not likely and not changed:
        return False
    from generator.privacy.scan.listed_persons import ListedPersons

    return ListedPersons(county).are_named("\n".join(texts), likely, changed)
