"""Regenerates the catalogues in generator/locale from the source (``make catalogue``).

``zh_Hans/cunwu.po`` gets an entry for each English message, and its Chinese texts are written by hand.
``cunwu.pot`` lists those texts for translators, and ``schemas.pot`` the terms of schemas, law and settings.
A message of ``released.po`` stays in the catalogues when the source no longer has its Chinese text.
The traditional characters are derived from the simplified ones.
"""

from __future__ import annotations

import ast
import io
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import BinaryIO

from babel.messages.catalog import Catalog, Message
from babel.messages.extract import extract_from_dir
from babel.messages.pofile import read_po, write_po

ROOT = Path(__file__).parents[1]
LOCALE = ROOT / "generator/locale"
POT = LOCALE / "cunwu.pot"
TERMS_POT = LOCALE / "schemas.pot"
TRADITIONAL = LOCALE / "zh_Hant"
READING = ROOT / "generator/render/portal/villagers_guide/zh-Hans.md"
CHINESE = LOCALE / "zh_Hans/cunwu.po"
RELEASED = LOCALE / "released.po"
# The functions that take English messages, with their arguments in Babel's notation.
MARKS = {
    "_": (1,),
    "N_": (1,),
    "pgettext": ((1, "c"), 2),
    "NP_": ((1, "c"), 2),
    "ngettext": (1, 2),
    "NN_": (1, 2),
    "npgettext": ((1, "c"), 2, 3),
}
STORED_WORD = "stored_word"
# Parsing is slow, and half of the modules have no message.
_CALL_OF_A_MARK = re.compile(rb"\b(?:%b)\(" % "|".join((*MARKS, STORED_WORD)).encode())
_CHINESE_HEADER = r"""# The Chinese text of each message. Counties' catalogues use these texts as keys.
msgid ""
msgstr ""
"Content-Type: text/plain; charset=utf-8\n"
"Plural-Forms: nplurals=1; plural=0;\n"

"""


def in_python(fileobj: BinaryIO, *_arguments, **_options) -> Iterator[tuple]:
    """Yield the messages of a module, those inside f-strings too, which Babel's own reader passes over.

    A stored word is yielded as the comment of its message. Raises ValueError if a message is not a literal.
    """
    source = fileobj.read()
    if not _CALL_OF_A_MARK.search(source):
        return
    for node in ast.walk(ast.parse(source)):
        if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Name):
            continue
        name = node.func.id
        if name == STORED_WORD:
            word, english = map(ast.literal_eval, node.args)
            contexts = [ast.literal_eval(keyword.value) for keyword in node.keywords]
            yield node.lineno, "NP_" if contexts else "N_", (*contexts, english), [word]
        elif name in MARKS:
            texts = node.args[: len(MARKS[name])]
            if not all(isinstance(text, ast.Constant) for text in texts):
                raise ValueError(f"{ast.unparse(node)}: pass a literal, or use translate_message")
            yield node.lineno, name, tuple(text.value for text in texts), []


_METHODS = [
    ("**.py", in_python),
    ("**.j2", "jinja2.ext:babel_extract"),
    ("render/mkdocs/theme/**.html", "jinja2.ext:babel_extract"),
    ("render/mkdocs/theme/assets/**.js", "javascript"),
]
_OPTIONS = {"**.j2": {"trimmed": "true", "silent": "false"}}
# Where the library takes 里, inside, for a neighbourhood.
_INSIDE = re.compile(r"(?<![鄰公])里")
# Characters within placeholders and tags are no words.
_KEPT = re.compile(r"(\{[^{}]*\}|%\(\w+\)s|<[^<>]*>|[A-Za-z][A-Za-z0-9_./:-]*)")


def extract_catalogue() -> bytes:
    """Return the template of all messages; without dates and line numbers it changes only with words."""
    return _written(_messages())


def extract_chinese() -> bytes:
    """Return the Chinese catalogue with today's messages; a new message has an empty translation."""
    catalogue = _empty("zh_Hans")
    for entry in sorted(source_messages(), key=lambda entry: entry.context or ""):
        text = chinese_of(entry)
        catalogue.add(entry.id, (text,) if entry.pluralizable else text, context=entry.context)
    return _CHINESE_HEADER.encode() + _written(catalogue)


@cache
def message_uses() -> list[tuple]:
    """Return the file, line, message, comments and context of each call that has a message."""
    messages = extract_from_dir(
        ROOT / "generator", _METHODS, _OPTIONS, keywords=MARKS, directory_filter=lambda _path: True
    )
    return list(messages)


@cache
def source_messages() -> list[Message]:
    """Return the English messages of the source, with the files that use them."""
    catalogue = _empty()
    for file, _line, message, words, context in message_uses():
        catalogue.add(message, locations=[(f"generator/{file}", 0)], auto_comments=words, context=context)
    _add_retired_messages(catalogue)
    return [entry for entry in catalogue if entry.id]


def _add_retired_messages(catalogue: Catalog) -> None:
    """Add the messages that only released templates have, so that counties' copies are still translated."""
    texts = {chinese_of(entry) for entry in catalogue if entry.id}
    location = (RELEASED.relative_to(ROOT).as_posix(), 0)
    for entry in read_shipped_translation(RELEASED):
        if not entry.id or _first_form(entry) in texts:
            continue
        if catalogue.get(entry.id, entry.context) is None:
            catalogue.add(entry.id, locations=[location], context=entry.context)


def chinese_of(entry: Message) -> str:
    """Return the Chinese text of a message of the source, or "" if nobody has written it yet."""
    if entry.auto_comments:
        (stored_word,) = entry.auto_comments
        return stored_word
    known = read_shipped_translation(CHINESE).get(entry.id, entry.context)
    if known is None:
        known = read_shipped_translation(RELEASED).get(entry.id, entry.context)
    if known is None:
        return ""
    return _first_form(known)


def _first_form(translated: Message) -> str:
    return translated.string[0] if translated.pluralizable else translated.string


@cache
def _messages() -> Catalog:
    catalogue = _empty()
    for entry in source_messages():
        if text := chinese_of(entry):
            catalogue.add((text, text) if entry.pluralizable else text, locations=entry.locations)
    return catalogue


@cache
def _terms() -> Catalog:
    from generator.admin.county.po_export import terms_of
    from generator.core.config.county_config import load_config

    catalogue = _empty()
    for text, file in terms_of(load_config(ROOT)).items():
        catalogue.add(text, locations=[(file, 0)])
    return catalogue


def extract_terms() -> bytes:
    """Return the template of what schemas, law and settings say."""
    return _written(_terms())


def draw_traditional(messages: Catalog, terms: Catalog) -> dict[str, bytes]:
    """Return the catalogues in traditional characters by their file name."""
    return {f"{name}.po": _drawn(source) for name, source in (("cunwu", messages), ("schemas", terms))}


def _drawn(source: Catalog) -> bytes:
    catalogue = _empty("zh_Hant")
    for entry in source:
        if entry.id:
            # Chinese has one form for every number.
            singular = entry.id[0] if isinstance(entry.id, tuple) else entry.id
            drawn = (traditional(singular),) if isinstance(entry.id, tuple) else traditional(singular)
            catalogue.add(entry.id, drawn)
    head = (
        'msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=utf-8\\n"\n'
        '"Plural-Forms: nplurals=1; plural=0;\\n"\n"X-Native-Name: 繁體\\n"\n"X-Direction: ltr\\n"\n\n'
    )
    title = "Traditional characters, drawn from the simplified ones (make catalogue): do not edit."
    return f"# {title}\n{head}".encode() + _written(catalogue)


def draw_reading() -> bytes:
    """Return the villagers' guide in traditional characters."""
    return traditional(READING.read_text(encoding="utf-8")).encode()


@cache
def _converter():
    import opencc

    return opencc.OpenCC("s2hk")


def traditional(text: str) -> str:
    """Return ``text`` in traditional characters, word by word; placeholders and Latin stay as they are.

    The forms of characters are those of schools and newspapers (群, 為), where OpenCC's own standard has
    rare ones (羣, 爲); no word is replaced by another, for the words are those of the law.
    """
    pieces = _KEPT.split(text)
    drawn = "".join(piece if place % 2 else _converter().convert(piece) for place, piece in enumerate(pieces))
    return _INSIDE.sub("裏", drawn)


def _empty(locale: str | None = None) -> Catalog:
    return Catalog(locale, project="cunwu", charset="utf-8", fuzzy=False)


def _written(catalogue: Catalog) -> bytes:
    buffer = io.BytesIO()
    write_po(buffer, catalogue, omit_header=True, sort_output=True, width=0, include_lineno=False)
    return buffer.getvalue()


@cache
def read_shipped_translation(path: Path) -> Catalog:
    """Return one of the package's catalogues as Babel reads it; callers share the result."""
    return read_translation(path)


def read_translation(path: Path) -> Catalog:
    """Return a catalogue that is kept by hand."""
    with path.open("rb") as file:
        return read_po(file)


if __name__ == "__main__":
    LOCALE.mkdir(exist_ok=True)
    TRADITIONAL.mkdir(exist_ok=True)
    CHINESE.write_bytes(extract_chinese())
    POT.write_bytes(extract_catalogue())
    TERMS_POT.write_bytes(extract_terms())
    for name, content in draw_traditional(_messages(), _terms()).items():
        (TRADITIONAL / name).write_bytes(content)
    READING.with_name("zh-Hant.md").write_bytes(draw_reading())
    for path, content in ((POT, extract_catalogue()), (TERMS_POT, extract_terms())):
        print(f"{path.relative_to(ROOT)}: {content.count(b'msgid ')} messages")
    for entry in source_messages():
        if not chinese_of(entry):
            print(f"Translate this in {CHINESE.relative_to(ROOT)}, and run the command again: {entry.id}")
