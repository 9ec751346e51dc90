"""Loads the code lists: the disclosures that the 2011 rule requires, and the 2024 chart of accounts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import NamedTuple

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.config_reader import Section
from generator.core.config.rule_files import RuleFiles
from generator.core.language import _, join_list

_DISCLOSURES = "schemas/codes/disclosure_items_2011.yaml"
_ACCOUNTS = "schemas/codes/accounts_2024.yaml"
_ROUND_BRACKETS = str.maketrans("（）", "()")


class RequiredDisclosure(NamedTuple):
    """One matter that collective finance must disclose."""

    group: str
    number: int  # counts within the group; 0 in a group without numbers
    title: str
    items: tuple[str, ...]  # the disclosure items that cover the matter
    categories: tuple[str, ...]  # the categories under which the ledger books it


class ListedAccount(NamedTuple):
    """One account: its code, name, class and former names."""

    code: str
    name: str
    group: str
    formerly: tuple[str, ...]


class RetiredAccount(NamedTuple):
    """An abolished account that was split into several; a bookkeeper must choose among them."""

    name: str
    successors: tuple[str, ...]
    note: str


@dataclass(frozen=True, slots=True)
class CodeLists:
    """Both code lists; ``lines`` are the rows of a balance sheet that put several accounts together."""

    disclosures: tuple[RequiredDisclosure, ...] = ()
    disclosure_groups: Mapping[str, str] = field(default_factory=dict)
    disclosure_source: str = ""
    accounts: tuple[ListedAccount, ...] = ()
    account_groups: Mapping[str, str] = field(default_factory=dict)
    account_source: str = ""
    retired: tuple[RetiredAccount, ...] = ()
    lines: tuple[str, ...] = ()

    def disclosed_by(self, item: str) -> tuple[RequiredDisclosure, ...]:
        """Return the required matters that the item called ``item`` covers."""
        return tuple(disclosure for disclosure in self.disclosures if item in disclosure.items)


NO_CODES = CodeLists()


def _key(name: str) -> str:
    """Return a name as it is compared: clerks write brackets of both widths."""
    return name.strip().translate(_ROUND_BRACKETS)


def load_codes(root: Path, catalogue: Catalogue) -> CodeLists:
    """Return the lists in ``schemas/codes``; a county without these files has none of them."""
    files = RuleFiles(root)
    codes = NO_CODES
    if files.has(_DISCLOSURES):
        codes = _with_disclosures(files.section(_DISCLOSURES), catalogue)
    if files.has(_ACCOUNTS):
        codes = _with_accounts(codes, files.section(_ACCOUNTS))
    return codes


def _with_disclosures(section: Section, catalogue: Catalogue) -> CodeLists:
    source = section.text("source")
    groups = _groups(section)
    disclosures: dict[tuple[str, int, str], RequiredDisclosure] = {}
    for entry in section.sections("entries"):
        disclosure = RequiredDisclosure(
            group=entry.choice("class", tuple(groups)),
            number=entry.integer("number", 0),
            title=entry.text("title"),
            items=entry.texts("items"),
            categories=entry.texts("categories"),
        )
        entry.close()
        _require_known(disclosure, entry, catalogue)
        key = (disclosure.group, disclosure.number, "" if disclosure.number else disclosure.title)
        if key in disclosures:
            entry.fail(_("“{name}” appears twice").format(name=disclosure.title), "title")
        disclosures[key] = disclosure
    section.close()
    return CodeLists(
        disclosures=tuple(disclosures.values()), disclosure_groups=groups, disclosure_source=source
    )


def _groups(section: Section) -> dict[str, str]:
    classes = section.section("classes")
    return {name: classes.text(name) for name in classes.names()}


def _require_known(disclosure: RequiredDisclosure, entry: Section, catalogue: Catalogue) -> None:
    """Raise SetupError for an unknown item, or a category that none of the items has."""
    item_names = {*catalogue.versions, catalogue.register.name}
    missing = [item for item in disclosure.items if item not in item_names]
    if missing or not disclosure.items:
        entry.fail(_("There is no disclosure item “{item}”").format(item=join_list(missing)), "items")
    booked = {word for item in disclosure.items for word in _categories(item, catalogue)}
    for category in disclosure.categories:
        if category not in booked:
            entry.fail(
                _("None of these disclosure items has the category “{category}”").format(category=category),
                "categories",
            )


def _categories(item: str, catalogue: Catalogue) -> tuple[str, ...]:
    if item not in catalogue.versions:
        return ()
    schema = catalogue.versions[item][-1].schema
    name = schema.name_of("category")
    return tuple(schema.field_named(name).constraints.get("enum", ())) if name is not None else ()


def _with_accounts(codes: CodeLists, section: Section) -> CodeLists:
    source = section.text("source")
    groups = _groups(section)
    names: set[str] = set()
    accounts = _accounts(section, groups, names)
    retired = tuple(_retired(section, accounts, names))
    lines = tuple(_lines(section, accounts, names))
    section.close()
    return replace(
        codes,
        accounts=tuple(accounts.values()),
        account_groups=groups,
        account_source=source,
        retired=retired,
        lines=lines,
    )


def _accounts(section: Section, groups: Mapping[str, str], names: set[str]) -> dict[str, ListedAccount]:
    """Return the accounts by code."""
    accounts: dict[str, ListedAccount] = {}
    for entry in section.sections("accounts"):
        account = ListedAccount(
            code=entry.text("code"),
            name=entry.text("name"),
            group=entry.choice("class", tuple(groups)),
            formerly=entry.texts("formerly"),
        )
        entry.close()
        if account.code in accounts:
            entry.fail(_("“{name}” appears twice").format(name=account.code), "code")
        _claim(names, entry, account.name, *account.formerly)
        accounts[account.code] = account
    return accounts


def _retired(
    section: Section, accounts: Mapping[str, ListedAccount], names: set[str]
) -> Iterator[RetiredAccount]:
    for entry in section.sections("retired"):
        successors = _names_at(entry, "goes_to", accounts)
        retired = RetiredAccount(entry.text("name"), successors, entry.text("note"))
        entry.close()
        _claim(names, entry, retired.name)
        yield retired


def _lines(section: Section, accounts: Mapping[str, ListedAccount], names: set[str]) -> Iterator[str]:
    for entry in section.sections("lines"):
        name = entry.text("name")
        _names_at(entry, "of", accounts)  # raises SetupError for an unknown account
        entry.close()
        _claim(names, entry, name)
        yield name


def _claim(names: set[str], entry: Section, *claimed: str) -> None:
    """Add names to ``names``; raises SetupError if one, current or former, is already taken."""
    for name in claimed:
        if _key(name) in names:
            entry.fail(_("“{name}” appears twice").format(name=name), "name")
        names.add(_key(name))


def _names_at(entry: Section, key: str, accounts: Mapping[str, ListedAccount]) -> tuple[str, ...]:
    codes = entry.texts(key)
    unknown = [code for code in codes if code not in accounts]
    if unknown or not codes:
        entry.fail(_("There is no account “{code}”").format(code=join_list(unknown)), key)
    return tuple(accounts[code].name for code in codes)
