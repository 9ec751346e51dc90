"""Loads gettext catalogues: those that ship with the package, and a county's in site_config/locale.

"Messages" are the program's own sentences. "Terms" are the words of schemas and settings, such as the names
of columns. Both are looked up by their simplified Chinese text, the ``SOURCE`` language.
"""

from __future__ import annotations

import gettext
import re
import string
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.language import N_, _, join_list
from generator.core.language.languages import ASKED, ENGLISH, EXTRA_FACTS, SOURCE, Language
from generator.core.language.shipped_catalogue import CHINESE_CATALOGUE, LOCALE, read_shipped
from generator.core.language.translate import LazyText, for_user, reader_reads
from generator.core.values.finding import HaltError, SetupError

if TYPE_CHECKING:
    from babel.messages.catalog import Catalog, Message

MESSAGES = "cunwu"
TERMS = "schemas"
COUNTY = "site_config/locale"
# In a county's file, entries with this context translate only terms of schemas and settings.
TERM_CONTEXT = "schemas"
# The title that ``cunwu init`` gives a county's site.
USUAL_TITLE = N_("{county} Village and Community Disclosure")
_PLURAL_TABLE_SIZE = 400
# The lang attribute of pages in simplified Chinese.
_CHINA = "zh-CN"
_PAGE_LANGUAGE = re.compile(rb'<html lang="([A-Za-z-]+)"')
_X_HEADER = re.compile(r'^"(X-[A-Za-z-]+): (.*?)\\n"$', re.MULTILINE)
_PLURAL_RULE = re.compile(r" plural=([^;]+);")
_NAMED = re.compile(r"%\((\w+)\)s")
_BARE_PERCENT = re.compile(r"%(?!\(\w+\)s)")
_TAG = re.compile(r"</?[a-zA-Z][^>]*>")
# Placeholders that a translation may leave out, since the text before the message has already named them.
_OPTIONAL_FACTS = {N_("{date} has passed, and no outcome is recorded yet"): frozenset({"column"})}
# A ledger's columns have all the money that moved. Pages keep "income" and "spending" for classified money.
_ENGLISH_PAGE_TERMS = {"收入": "Money in", "支出": "Money out"}
# The word for the classified sum of such a column, by its term and its English heading.
ENGLISH_SUM_NAMES = {
    ("收入", "Money in"): "Income",
    ("支出", "Money out"): "Spending",
    ("支出", "Expense"): "Spending",
}


def load_languages(root: Path, codes: Sequence[str]) -> tuple[Language, ...]:
    """Return the languages called ``codes``, the county's main one first; none for a county of one language.

    What a language lacks is filled in from the main one, and that from simplified Chinese. Raises
    SetupError naming file and line or message where a catalogue is broken.
    """
    languages: list[Language] = []
    for code in codes:
        language = source_language() if code == SOURCE else load_language(root, code)
        if code == ENGLISH:
            language = _with_page_terms(language)
        if languages:
            main = languages[0]
            language = replace(
                language,
                messages={**main.messages, **language.messages},
                terms={**main.terms, **language.terms},
            )
        languages.append(language)
    if len(codes) == 1 and codes[0] == SOURCE:
        return ()
    return tuple(languages)


def _with_page_terms(english: Language) -> Language:
    """Return English with the terms that pages use. A county's custom translation of a term is kept."""
    shipped, _header = _shipped_language(ENGLISH)
    terms = dict(english.terms)
    for term, on_pages in _ENGLISH_PAGE_TERMS.items():
        if terms.get(term) == shipped.terms.get(term):
            terms[term] = on_pages
    return replace(english, terms=terms)


def with_usual_title(language: Language, county: str) -> Language:
    """Return ``language`` with a translation of the usual title for ``county``, unless it has one."""
    if USUAL_TITLE not in language.messages:
        return language
    translation = language.messages[USUAL_TITLE].format(county=language.terms.get(county, county))
    return replace(language, terms={USUAL_TITLE.format(county=county): translation, **language.terms})


def load_language(root: Path, code: str) -> Language:
    """Return the language ``code`` as far as it is translated; raises SetupError if it has no file."""
    paths = [path for path in _paths(root, code) if path.is_file()]
    if not paths:
        problem = _(
            "There is no translation into “{code}”: "
            "first write {file} with cunwu words {code}, translate it, then add it to languages"
        )
        raise SetupError(
            problem.format(code=code, file=f"{COUNTY}/{code}.po"),
            file="site_config/county.yaml",
            key="languages",
        )
    return _read(code, root, tuple((path, path.stat().st_mtime_ns, path.stat().st_size) for path in paths))


def load_user_language(root: Path, code: str, county_language: str) -> Language:
    """Return the language that a user asks for in a county; raises HaltError if there is none."""
    if not any(path.is_file() for path in _paths(root, code)):
        # In English, since whoever asks for a language may read no Chinese.
        raise HaltError(f"No such language: {code} (--lang, {ASKED}: en, {SOURCE}, zh-Hant)")
    language = load_language(root, code)
    if code == county_language == ENGLISH:
        from generator.core.config.english_facts import english_fact

        return replace(language, name_fact=english_fact)
    return language


def in_english(text: str) -> str:
    """Return a lazy message in the package's English, whatever the user reads; other text is unchanged."""
    if not isinstance(text, LazyText):
        return text
    with reader_reads(load_language(LOCALE, ENGLISH)):
        return for_user(text)


def language_of_page(root: Path, page: bytes) -> Language | None:
    """Return the language of a published page, None for simplified Chinese and for one that is not known."""
    match = _PAGE_LANGUAGE.search(page)
    code = match[1].decode() if match is not None else _CHINA
    try:
        return load_language(root, code) if code not in (_CHINA, SOURCE) else None
    except SetupError:
        return None


def catalogue_folder(code: str) -> Path:
    """Return where the package keeps its own catalogues of the language ``code``."""
    return LOCALE / code.replace("-", "_")


def read_catalogue(path: Path, file_name: str) -> Catalog:
    """Return the .po file at ``path``, which messages call ``file_name``; raises SetupError."""
    from babel.messages.pofile import PoFileError, read_po

    try:
        with path.open("rb") as file:
            catalogue = read_po(file, abort_invalid=True)
    except PoFileError as error:
        line = getattr(error, "lineno", None)
        raise SetupError(
            _("Not a valid .po file: {why}").format(why=error), file=file_name, line=line
        ) from error
    except (OSError, ValueError) as error:
        raise SetupError(_("Cannot be read; save it as text in UTF-8"), file=file_name) from error
    return catalogue


def custom_header(path: Path) -> dict[str, str]:
    """Return a catalogue's X-… headers, which Babel ignores, by their lower-case names."""
    return _x_headers(path.read_text(encoding="utf-8").partition("\n\n")[0])


def _x_headers(header: str) -> dict[str, str]:
    return {name.lower(): value for name, value in _X_HEADER.findall(header)}


def translated(catalogue: Catalog) -> Iterator[tuple[Message, str, tuple[str, ...]]]:
    """Yield each translated entry with its message and its forms, skipping fuzzy ones."""
    for entry in catalogue:
        message = entry.id[0] if isinstance(entry.id, tuple | list) else entry.id
        forms = tuple(entry.string) if isinstance(entry.string, tuple | list) else (str(entry.string or ""),)
        if message and all(forms) and not entry.fuzzy:
            yield entry, str(message), tuple(str(form) for form in forms)


def checked_translations(catalogue: Catalog, file: str) -> Iterator[tuple[Message, str, tuple[str, ...]]]:
    """Yield what ``translated`` does; raises SetupError for a form with wrong placeholders."""
    for entry, message, forms in translated(catalogue):
        for form in forms:
            if problem := placeholder_problem(message, form):
                raise SetupError(problem, file=file, line=entry.lineno, key=message)
        yield entry, message, forms


def name_and_direction(code: str, header: Mapping[str, str]) -> tuple[str, bool]:
    """Return the native name of the language ``code``, and whether it is written right to left.

    The header of a catalogue may say so (X-Native-Name, X-Direction), for a language that CLDR lacks.
    """
    name = header.get("x-native-name", "")
    direction = header.get("x-direction", "")
    if name and direction:
        return name, direction == "rtl"
    from babel.core import Locale, UnknownLocaleError

    try:
        locale = Locale.parse(code, sep="-")
    except (UnknownLocaleError, ValueError):
        return name or code, direction == "rtl"
    native = name or locale.get_display_name(locale) or code
    return native, (direction or locale.text_direction) == "rtl"


def source_language() -> Language:
    """Return simplified Chinese as one of the languages of a site."""
    return Language(SOURCE, N_("简体"), {}, {})


def _paths(root: Path, code: str) -> tuple[Path, ...]:
    """Return the possible catalogues of ``code``; later ones override earlier ones."""
    shipped = catalogue_folder(code)
    return (shipped / f"{MESSAGES}.po", shipped / f"{TERMS}.po", root / COUNTY / f"{code}.po")


@lru_cache(maxsize=32)
def _read(code: str, root: Path, _file_stats: tuple[tuple[Path, int, int], ...]) -> Language:
    """Merge the catalogues into a language; their times and sizes are part of the cache key."""
    shipped, header = _shipped_language(code)
    file_name = f"{COUNTY}/{code}.po"
    path = root / file_name
    if not path.is_file():
        return shipped
    messages = dict(shipped.messages)
    terms = dict(shipped.terms)
    plurals = dict(shipped.plurals)
    catalogue = read_catalogue(path, file_name)
    plural_of = _plural_table(catalogue.plural_expr, file_name)
    for entry, message, forms in checked_translations(catalogue, file_name):
        if entry.context != TERM_CONTEXT:
            messages[message] = forms[0]
            # A county's translation still applies if only the spaces in a message have changed.
            messages.setdefault(message.replace(" ", ""), forms[0])
        if len(forms) > 1 or message in plurals:
            plurals[message] = forms
        terms[message] = forms[-1]
    name, is_rtl = name_and_direction(code, header | custom_header(path))
    return Language(
        code=code,
        name=name,
        messages=messages,
        terms=terms,
        plurals=plurals,
        plural_of=plural_of,
        is_rtl=is_rtl,
    )


@lru_cache(maxsize=8)
def _shipped_language(code: str) -> tuple[Language, dict[str, str]]:
    """Return the package's translations into a language, which may be none, and their X-… headers."""
    messages_header, messages = shipped_translations(code, MESSAGES)
    terms_header, terms = shipped_translations(code, TERMS)
    plurals = {message: forms for message, forms in messages.items() if len(forms) > 1}
    plurals |= {term: forms for term, forms in terms.items() if len(forms) > 1 or term in plurals}
    header = f"{messages_header}\n{terms_header}"
    rule = _PLURAL_RULE.search(header)
    name, is_rtl = name_and_direction(code, _x_headers(header))
    language = Language(
        code=code,
        name=name,
        messages={message: forms[0] for message, forms in messages.items()},
        terms={term: forms[-1] for term, forms in terms.items()},
        plurals=plurals,
        plural_of=_plural_table(rule[1] if rule else "0", code),
        is_rtl=is_rtl,
    )
    return language, _x_headers(header)


def shipped_translations(code: str, domain: str) -> tuple[str, dict[str, tuple[str, ...]]]:
    """Return the header of one of the package's catalogues, and the translated forms of each Chinese text."""
    if code == ENGLISH and domain == MESSAGES:
        return "", _english_messages()
    path = catalogue_folder(code) / f"{domain}.po"
    if path == CHINESE_CATALOGUE or not path.is_file():
        return "", {}
    header, entries = read_shipped(path)
    return header, {message: tuple(forms) for _context, message, _plural, *forms in entries}


def _english_messages() -> dict[str, tuple[str, ...]]:
    """Return the English forms of each Chinese text, by reading the Chinese catalogue in reverse."""
    _header, entries = read_shipped(CHINESE_CATALOGUE)
    return {text: (message, plural) if plural else (message,) for _context, message, plural, text in entries}


def _plural_table(expression: str, file_name: str) -> tuple[int, ...]:
    try:
        rule = gettext.c2py(expression)
        return tuple(int(rule(number)) for number in range(_PLURAL_TABLE_SIZE))
    except (ValueError, ZeroDivisionError) as error:
        raise SetupError(
            _("The Plural-Forms in the header cannot be understood"), file=file_name, key="Plural-Forms"
        ) from error


def placeholder_problem(message: str, translation: str) -> str:
    """Return what is wrong with the placeholders of ``translation``, or ""."""
    wanted = _placeholders(message)
    present = _placeholders(translation)
    if wanted is None:  # the braces are not placeholders: the message is never formatted
        return ""
    if present is None:
        return _("The braces do not match")
    extra = EXTRA_FACTS.get(message) or EXTRA_FACTS.get(message.replace(" ", ""), frozenset())
    unknown = present - wanted - extra
    missing = set() if present & extra else wanted - present - _OPTIONAL_FACTS.get(message, frozenset())
    if unknown or missing:
        names = join_list(sorted(f"{{{name}}}" for name in unknown or missing))
        problem = (
            _("The translation has {names}, which the source message does not")
            if unknown
            else _("The translation lacks {names}")
        )
        return problem.format(names=names)
    if sorted(set(_NAMED.findall(message))) != sorted(set(_NAMED.findall(translation))):
        return _("The %(…)s placeholders in the translation differ from those in the source message")
    if len(_BARE_PERCENT.findall(message)) != len(_BARE_PERCENT.findall(translation)):
        return _("The percent signs in the translation differ from those in the source message")
    if sorted(_TAG.findall(message)) != sorted(_TAG.findall(translation)):
        return _("The HTML tags in the translation differ from those in the source message")
    return ""


def _placeholders(text: str) -> set[str] | None:
    try:
        return {
            name for _text, name, _form, _conversion in string.Formatter().parse(text) if name is not None
        }
    except ValueError:
        return None
