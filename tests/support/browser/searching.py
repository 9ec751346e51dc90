"""Searching a site in the browser."""

from __future__ import annotations

from typing import NamedTuple

from playwright.sync_api import Locator, Page

DONE = """() => {
  const said = document.querySelector("[data-search-count]").textContent;
  return said !== "" && !/正在|还在|Loading|still searching/.test(said);
}"""

RESULTS = """questions => questions.map(question => {
  const input = document.querySelector("#search-text");
  input.value = question;
  input.dispatchEvent(new Event("input"));
  return [...document.querySelectorAll("[data-answer], [data-search-hits] > li")].map(result => [
    result.querySelector(".btns a, :scope > a").href,
    result.querySelector("[data-question], a > span").textContent,
    result.querySelector("[data-sentence], :scope > a > span + span")?.textContent ?? "",
    result.textContent,
  ]);
})"""


class Result(NamedTuple):
    """A card or an item of the list. ``text`` is its statement or line, and ``whole`` all that it shows."""

    url: str
    title: str
    text: str
    whole: str


def results_of(page: Page, questions: list[str]) -> dict[str, list[Result]]:
    """Return what a search page whose index is loaded shows for each question."""
    shown = page.evaluate(RESULTS, questions)
    return {
        question: [Result(*result) for result in results]
        for question, results in zip(questions, shown, strict=True)
    }


def ask(page: Page, query: str) -> Locator:
    """Type ``query`` and wait until all was looked through; return the list of what is found."""
    page.get_by_role("searchbox").fill(query)
    page.wait_for_function(DONE)
    return page.locator("[data-search-hits] li")


def ask_for_all(page: Page, query: str) -> Locator:
    """Return what ``ask`` does, and the further results that one tap shows."""
    hits = ask(page, query)
    page.evaluate("document.querySelector('[data-search-more]:not([hidden]) button')?.click()")
    return hits


def titles(hits: Locator) -> list[str]:
    return hits.locator("a > :first-child").evaluate_all(
        "all => all.map(each => each.firstChild.nodeType === 3"
        " && !each.querySelector('mark') ? each.firstChild.data : [...each.childNodes].filter(node =>"
        " node.nodeName !== 'SMALL').map(node => node.textContent).join(''))"
    )
