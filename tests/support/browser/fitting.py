"""Fitting: whether all that a page says can be read on the screen that it is read on."""

from __future__ import annotations

from playwright.sync_api import Page

_LAY_OUT_ALL = """document.querySelectorAll("#bill tr").forEach(row => {
  row.style.contentVisibility = "visible";
})"""
_MISFITS = """() => {
  const found = [], root = document.documentElement, article = document.querySelector("article");
  if (root.scrollWidth > root.clientWidth) found.push(`page ${root.scrollWidth} > ${root.clientWidth}`);
  if (article.scrollWidth > article.clientWidth) {
    found.push(`article ${article.scrollWidth} > ${article.clientWidth}`);
  }
  // The county's landscape is meant to be wider than its box. The checks above show that it fits the screen.
  const landscapes = document.querySelectorAll("svg.land");
  landscapes.forEach(one => { one.style.display = "none"; });
  const isClipped = one => one && (getComputedStyle(one).clipPath !== "none" || isClipped(one.parentElement));
  for (const part of document.querySelectorAll("article *, .cw-bar *, .cw-tabs *, .cw-demo")) {
    const box = part.getBoundingClientRect(), name = `${part.tagName}.${part.className}`;
    if (!box.width || part.closest("svg, thead, [hidden]") || !part.textContent.trim()) continue;
    if (isClipped(part)) continue; // for screen readers
    if (box.left < -1 || box.right > root.clientWidth + 1) found.push(`${name} leaves the screen`);
    if (getComputedStyle(part).display !== "inline" && part.scrollWidth > part.clientWidth + 1) {
      found.push(`${name} is cut: ${part.scrollWidth} > ${part.clientWidth}`);
    }
  }
  landscapes.forEach(one => { one.style.display = ""; });
  return [...new Set(found)];
}"""
_BROKEN = """() => {
  const found = [], article = document.querySelector("article");
  const texts = document.createTreeWalker(article, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode, parent = text.parentElement;
    if (parent.closest("code, thead, [hidden], [data-copied], .proof, .ask")) continue;
    for (const figure of text.data.matchAll(/-?[0-9]{1,3}(,[0-9]{3})*[.][0-9]{2}/g)) {
      const range = document.createRange();
      range.setStart(text, figure.index);
      range.setEnd(text, figure.index + figure[0].length);
      const lines = new Set([...range.getClientRects()].map(box => Math.round(box.top)));
      if (lines.size > 1) found.push(figure[0]);
    }
  }
  return found;
}"""


def lay_out_all_rows(page: Page) -> None:
    """Lay out a month's rows that are far from the screen, whose boxes are otherwise estimated or stale."""
    page.evaluate(_LAY_OUT_ALL)


def misfits(page: Page) -> list[str]:
    """Return what leaves the screen, is cut off, or makes the page scroll sideways."""
    lay_out_all_rows(page)
    return list(page.evaluate(_MISFITS))


def broken_figures(page: Page) -> list[str]:
    """Return the amounts that a line ends in the middle of."""
    lay_out_all_rows(page)
    return list(page.evaluate(_BROKEN))
