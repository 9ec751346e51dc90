"""Exports all of a county's messages and terms as a .po file for one language."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from dataclasses import dataclass

from generator.check.arithmetic.balances import PeriodBalance
from generator.core.config.catalogue.chart import CHART, SUB_ACCOUNTS
from generator.core.config.county_config import CountyConfig, written_rules
from generator.core.config.translations import (
    COUNTY,
    MESSAGES,
    TERM_CONTEXT,
    TERMS,
    checked_translations,
    custom_header,
    name_and_direction,
    read_catalogue,
    shipped_translations,
)
from generator.core.language import _
from generator.core.language.shipped_catalogue import LOCALE
from generator.core.values.item import DisclosureItem, TableSchema

# Messages from these modules appear on no page, so they come last in the file.
_OFF_PAGE = (
    *(
        f"generator/{folder}/"
        for folder in ("commands", "desk", "importer/reports", "publish/push", "publish/sync")
    ),
    "generator/cli.py",
)
_Forms = tuple[str, ...]
_CHINESE = re.compile(r"[\u3400-\u9fff]")


@dataclass(frozen=True, slots=True)
class TranslationEntry:
    """One message: its context ("" or that of terms), its forms in the language, where it comes from."""

    message: str
    context: str
    forms: _Forms
    places: tuple[str, ...]
    is_counted: bool = False


@dataclass(frozen=True, slots=True)
class TranslationStatus:
    """The state of a translation: its entries, the untranslated messages, and the obsolete ones."""

    language: str
    path: str
    entries: tuple[TranslationEntry, ...]
    missing: tuple[str, ...]
    unknown: tuple[str, ...]
    header: tuple[tuple[str, str], ...]

    @property
    def known(self) -> int:
        """Return how many messages are translated."""
        return len(self.entries) - len(self.missing)


def state_of(config: CountyConfig, language: str) -> TranslationStatus:
    """Return the state of the translation into ``language``; raises SetupError for a broken file."""
    path = f"{COUNTY}/{language}.po"
    county, header = _county_translations(config, path)
    package = _shipped_translations(language)
    entries = []
    for message, context, locations, is_counted in _messages(config):
        forms = (
            county.get((message, context)) or county.get((message, "")) or package.get((message, context), ())
        )
        entries.append(TranslationEntry(message, context, forms, locations, is_counted or len(forms) > 1))
    current = {entry.message for entry in entries}
    missing = tuple(entry.message for entry in entries if not entry.forms)
    unknown = tuple(dict.fromkeys(message for message, _context in county if message not in current))
    return TranslationStatus(language, path, tuple(entries), missing, unknown, header)


def po_text(state: TranslationStatus) -> str:
    """Return the .po file of a language, with empty translations for missing messages."""
    from babel.messages.catalog import Catalog
    from babel.messages.pofile import write_po

    catalogue = Catalog(charset="utf-8", fuzzy=False)
    catalogue.mime_headers = list(state.header)  # sets the number of plural forms
    for entry in state.entries:
        positions = [(location, 0) for location in entry.places]
        identity = (entry.message, entry.message) if entry.is_counted else entry.message
        translation: _Forms | str = entry.forms
        if not entry.is_counted:
            translation = entry.forms[0] if entry.forms else ""
        catalogue.add(identity, translation or None, locations=positions, context=entry.context or None)
    buffer = io.BytesIO()
    write_po(buffer, catalogue, omit_header=True, width=0, include_lineno=False)
    lines = "".join(f'"{name}: {value}\\n"\n' for name, value in state.header)
    title = _(
        "Write each translation into msgstr; copy braces, %(…)s and tags as they are. "
        "Untranslated messages are shown in the main language."
    )
    return f'# {title}\nmsgid ""\nmsgstr ""\n{lines}\n{buffer.getvalue().decode()}'


def _messages(config: CountyConfig) -> list[tuple[str, str, tuple[str, ...], bool]]:
    """Return every message with its context and sources: pages first, then terms, then commands."""
    template = read_catalogue(LOCALE / f"{MESSAGES}.pot", f"{MESSAGES}.pot")
    messages = []
    for entry in template:
        if entry.id:
            is_counted = isinstance(entry.id, tuple | list)
            message = str(entry.id[0] if is_counted else entry.id)
            messages.append(
                (message, "", tuple(str(location) for location, _line in entry.locations), is_counted)
            )
    pages = [row for row in messages if not all(location.startswith(_OFF_PAGE) for location in row[2])]
    off_page = [row for row in messages if all(location.startswith(_OFF_PAGE) for location in row[2])]
    terms = [(text, TERM_CONTEXT, (file,), False) for text, file in terms_of(config).items()]
    return [*pages, *terms, *off_page]


def _county_translations(
    config: CountyConfig, path: str
) -> tuple[dict[tuple[str, str], _Forms], tuple[tuple[str, str], ...]]:
    """Return the translations and the header of the county's own .po file."""
    language = path.rpartition("/")[2].removesuffix(".po")
    file = config.root / path
    if not file.is_file():
        return {}, _header(language)
    catalogue = read_catalogue(file, path)
    translations: dict[tuple[str, str], _Forms] = {}
    for entry, message, forms in checked_translations(catalogue, path):
        translations[message, entry.context or ""] = forms
    names = {name.lower(): name for name in ("X-Native-Name", "X-Direction")}
    extra = {names[name]: value for name, value in custom_header(file).items() if name in names}
    rule = f"nplurals={catalogue.num_plurals}; plural={catalogue.plural_expr};"
    return translations, tuple((dict(_header(language)) | {"Plural-Forms": rule} | extra).items())


def _header(language: str) -> tuple[tuple[str, str], ...]:
    from babel.core import UnknownLocaleError
    from babel.messages.plurals import get_plural

    try:
        rule = str(get_plural(language.replace("-", "_")))
    except (UnknownLocaleError, ValueError):
        rule = "nplurals=2; plural=(n != 1);"
    name, is_rtl = name_and_direction(language, {})
    return (
        ("Language", language),
        ("Content-Type", "text/plain; charset=utf-8"),
        ("Plural-Forms", rule),
        ("X-Native-Name", name),
        ("X-Direction", "rtl" if is_rtl else "ltr"),
    )


def _shipped_translations(language: str) -> dict[tuple[str, str], _Forms]:
    translations: dict[tuple[str, str], _Forms] = {}
    for name, context in ((MESSAGES, ""), (TERMS, TERM_CONTEXT)):
        _head, shipped = shipped_translations(language, name)
        for message, forms in shipped.items():
            translations[message, context] = forms
    return translations


def terms_of(config: CountyConfig) -> dict[str, str]:
    """Return each Chinese term of the configuration with the first file that uses it, in order."""
    terms: dict[str, str] = {}
    for text, file in (
        *_of_settings(config),
        *_of_items(config),
        *_of_statutes(config),
        *_of_codes(config),
    ):
        if _CHINESE.search(text):
            terms.setdefault(text, file)
    return terms


def _of_settings(config: CountyConfig) -> Iterator[tuple[str, str]]:
    settings = config.settings
    file = "site_config/county.yaml"
    texts = [settings.title, settings.county_name, *settings.categories.values(), settings.asking.basis]
    texts += [text for contact in settings.contacts for text in (contact.title, contact.hours)]
    yield from ((text, file) for text in texts)


def _of_items(config: CountyConfig) -> Iterator[tuple[str, str]]:
    items = [item for versions in config.catalogue.versions.values() for item in versions]
    for item in (*items, config.catalogue.register):
        yield from ((text, item.source) for text in _of_item(item))


def _of_item(item: DisclosureItem) -> Iterator[str]:
    yield from (item.title, item.description, item.question, *item.schemes.values())
    yield from (reminder.text for reminder in item.reminders)
    yield from (text for rule in item.answers for text in rule.terms)
    if item.things is not None:
        yield from item.things.steps.values()
    yield from (guide.asked[0] for guide in item.guides)
    if item.entitlement is not None:
        yield item.entitlement.title
    yield from _of_schema(item.schema)
    for name, part_schema in item.parts.items():
        yield from (name, part_schema.title)
        yield from _of_schema(part_schema)
    for options in item.written_checks.values():
        bases = (rule.get("basis") for rule in written_rules(options))
        yield from (basis for basis in bases if isinstance(basis, str))
    # A money table may label income and expense differently from its column names.
    if balance := item.check(PeriodBalance):
        yield from filter(None, (balance.income, balance.expense))


def _of_schema(schema: TableSchema) -> Iterator[str]:
    yield schema.title
    for field in schema.fields:
        yield from (
            field.name,
            field.unit,
            field.description,
            field.default,
            *field.constraints.get("enum", ()),
        )


def _of_statutes(config: CountyConfig) -> Iterator[tuple[str, str]]:
    for article in config.law.articles.values():
        yield from (
            (text, "schemas/law") for text in (article.act, article.short, article.title, article.summary)
        )
    yield from ((institution.title, "schemas/law") for institution in config.institutions)


def _of_codes(config: CountyConfig) -> Iterator[tuple[str, str]]:
    codes = config.codes
    file = "schemas/codes"
    texts = [codes.disclosure_source, codes.account_source]
    texts += [*codes.disclosure_groups.values(), *codes.account_groups.values()]
    texts += [text for entry in codes.disclosures for text in (entry.title, *entry.categories)]
    texts += [text for account in codes.accounts for text in (account.name, *account.formerly)]
    texts += [text for old in codes.retired for text in (old.name, old.note, *old.successors)]
    texts += [text for name, account in CHART.items() for text in (name, *account.other_names)]
    texts += SUB_ACCOUNTS
    yield from ((text, file) for text in texts)
