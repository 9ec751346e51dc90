"""Searching a site in the browser."""

from __future__ import annotations

from playwright.sync_api import Locator, Page

DONE = """() => {
  const said = document.querySelector("[data-search-count]").textContent;
  return said !== "" && !/正在|还在/.test(said);
}"""


def ask(page: Page, query: str) -> Locator:
    """Type ``query`` and wait until all was looked through; return the list of what is found."""
    page.get_by_role("searchbox").fill(query)
    page.wait_for_function(DONE)
    return page.locator("[data-search-hits] li")


def titles(hits: Locator) -> list[str]:
    return hits.locator("a > :first-child").evaluate_all(
        "all => all.map(each => each.firstChild.nodeType === 3"
        " && !each.querySelector('mark') ? each.firstChild.data : [...each.childNodes].filter(node =>"
        " node.nodeName !== 'SMALL').map(node => node.textContent).join(''))"
    )
