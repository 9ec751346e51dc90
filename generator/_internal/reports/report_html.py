"""Formats findings as one self-contained HTML page without scripts, for phone and print."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from generator._internal.reports.finding_text import severity_word, where_of
from generator._internal.system.lazy_regex import lazy_regex

# Characters that XML forbids, among them the lone surrogates of file names that are not UTF-8.
_UNPRINTABLE = lazy_regex(r"[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_STYLE = """
:root { color-scheme: light; }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 1rem; max-width: 50rem; color: #1c1c1c; background: #fff;
  font: 18px/1.7 "Microsoft YaHei", "PingFang SC", "Noto Sans CJK SC", sans-serif; overflow-wrap: anywhere; }
h1 { font-size: 1.5rem; line-height: 1.35; margin: 0 0 .4rem; }
h2 { font-size: 1.1rem; margin: 1.6rem 0 .4rem; padding-top: .6rem; border-top: 2px solid #999; }
ol, ul { list-style: none; margin: 0; padding: 0; }
li { margin: .6rem 0; padding: .6rem .8rem; border: 1px solid #bbb; border-left: .4rem solid #8a6100; }
li.error { border-left-color: #a4161a; }
p { margin: 0; }
b { white-space: nowrap; color: #6b4b00; }
li.error b { color: #a4161a; }
small { color: #555; }
@media print {
  @page { size: A4; margin: 15mm; }
  body { font-size: 11pt; max-width: none; padding: 0; }
  li { break-inside: avoid; }
  h2 { break-after: avoid; }
}
"""


def html_report(findings: Collection[Mapping[str, Any]], title: str, summary: str) -> str:
    """Return a page that lists ``findings`` file by file, each with what to write instead."""
    page, body = begin_page(title, [summary], _STYLE)
    file, listed = None, body
    for finding in findings:
        if finding["file"] != file:
            file = finding["file"]
            say(body, str(file), "h2")
            listed = SubElement(body, "ul")
        entry = SubElement(listed, "li", {"class": str(finding["severity"])})
        word = say(SubElement(entry, "p"), severity_word(finding), "b")
        word.tail = printable_text(f" {where_of(finding)}".rstrip() + f" {finding['message']}")
        say(entry, finding["hint"])
        say(SubElement(entry, "p"), finding["code"], "small")
    return page_text(page)


def begin_page(title: str, summary: Iterable[str], style: str) -> tuple[Element, Element]:
    """Return a page that loads nothing, and its body, which has a heading and the lines of ``summary``."""
    page = Element("html", lang="zh-CN")
    head = SubElement(page, "head")
    SubElement(head, "meta", charset="utf-8")
    SubElement(head, "meta", name="viewport", content="width=device-width, initial-scale=1")
    SubElement(head, "meta", name="robots", content="noindex")
    say(head, title, "title")
    SubElement(head, "style").text = style
    body = SubElement(page, "body")
    say(body, title, "h1")
    for line in summary:
        say(body, line)
    return page, body


def say(parent: Element, text: str, tag: str = "p") -> Element:
    """Append an element that holds ``text``."""
    element = SubElement(parent, tag)
    element.text = printable_text(text)
    return element


def page_text(page: Element) -> str:
    """Return a finished page as HTML."""
    indent(page, "")
    return "<!doctype html>\n" + tostring(page, encoding="unicode", method="html") + "\n"


def printable_text(text: str) -> str:
    """Return text that XML and every viewer can hold."""
    return _UNPRINTABLE.sub("\ufffd", text)
