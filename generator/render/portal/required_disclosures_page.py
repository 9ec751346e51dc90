"""The page that maps the required disclosures of collective finance to items, and lists the accounts."""

from __future__ import annotations

from collections.abc import Container

from generator.core.config.catalogue.code_lists import CodeLists
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list, translate_term
from generator.core.values.site import Page
from generator.render.parts.links import MenuEntry
from generator.render.parts.page_language import is_english_page
from generator.render.renderer import Renderer

# No item can have this address: names of items have no hyphen.
CODES = "dictionary/finance-codes/"


def codes_link(codes: CodeLists) -> MenuEntry | None:
    """Return the link to the page, or None if the page would be empty."""
    if not codes.disclosures and not codes.accounts:
        return None
    return MenuEntry(
        _title(codes),
        _("Where each item is published, and the current and former names of the accounts"),
        CODES,
    )


def _title(codes: CodeLists) -> str:
    count = sum(1 for disclosure in codes.disclosures if disclosure.number)
    return _("{count} financial disclosure items and the chart of accounts").format(count=count)


def _group_number(group: str, position: int) -> str:
    """Return a group's number. The regulation numbers its groups with Chinese numerals."""
    return str(position) if is_english_page() and not group.isascii() else group


def codes_page(config: CountyConfig, renderer: Renderer, section: str, used: Container[str] = ()) -> Page:
    """Return the page, to be marked in the menu as part of ``section``.

    ``used`` are the items of which a village has a page.
    """
    codes = config.codes
    versions = config.catalogue.versions
    titles = {name: item_versions[-1].title for name, item_versions in versions.items()}
    titles[config.catalogue.register.name] = config.catalogue.register.title
    described = (*config.described_items(used), config.catalogue.register)
    urls = {item.name: f"dictionary/{item.name}/" for item in described}
    title = _title(codes)
    groups = []
    for position, (group, group_title) in enumerate(codes.disclosure_groups.items(), 1):
        heading = _("{number}. {title}").format(
            number=_group_number(group, position), title=translate_term(group_title)
        )
        rows = []
        for disclosure in codes.disclosures:
            if disclosure.group != group:
                continue
            item_links = [(translate_term(titles[item]), urls.get(item, "")) for item in disclosure.items]
            row = {
                "number": str(disclosure.number or ""),
                "title": translate_term(disclosure.title),
                "items": item_links,
                "categories": join_list(map(translate_term, disclosure.categories)),
            }
            rows.append(row)
        groups.append((heading, rows))
    accounts = []
    for group, group_title in codes.account_groups.items():
        members = [account for account in codes.accounts if account.group == group]
        accounts.append((translate_term(group_title), members))
    view = {
        "title": title,
        "disclosure_source": translate_term(codes.disclosure_source),
        "disclosures": groups,
        "account_source": translate_term(codes.account_source),
        "account_count": len(codes.accounts),
        "accounts": accounts,
        "retired": [
            (
                translate_term(old.name),
                join_list(map(translate_term, old.successors)),
                translate_term(old.note),
            )
            for old in codes.retired
        ],
    }
    content = renderer.content("codes.html.j2", CODES, view=view)
    return Page(CODES, title, _("Where to find each financial disclosure item"), content, section=section)
