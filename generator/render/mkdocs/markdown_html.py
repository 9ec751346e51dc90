"""Converts the villagers' guide and a county's own pages from Markdown to HTML."""

from __future__ import annotations

from collections.abc import Callable, Collection
from xml.etree.ElementTree import Element

from markdown import Markdown
from markdown.extensions.toc import slugify_unicode
from markdown.treeprocessors import Treeprocessor

from generator.core.config.own_site.page_extensions import ALWAYS_ON
from generator.core.language import N_, NP_, _, translate_message
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import current_language
from generator.render.mkdocs.markdown_extensions import add_extensions

# The titles of Material's kinds of admonition.
_KIND_TITLES = {
    "note": NP_("tip", "Note"),
    "abstract": NP_("admonition", "Abstract"),
    "info": NP_("admonition", "Info"),
    "tip": NP_("admonition", "Tip"),
    "success": NP_("admonition", "Success"),
    "question": N_("Question"),
    "warning": NP_("admonition", "Warning"),
    "failure": NP_("admonition", "Failure"),
    "danger": NP_("admonition", "Danger"),
    "bug": NP_("admonition", "Bug"),
    "example": N_("Example"),
    "quote": NP_("admonition", "Quote"),
}


def page_html(
    text: str, address: Callable[[str], str], picture: Callable[[str], str], extensions: Collection[str] = ()
) -> str:
    """Return ``text`` as HTML, with each link's ``address`` and each ``picture``'s.

    ``extensions`` names the optional Markdown extensions that apply.
    """
    converter = Markdown(
        extensions=ALWAYS_ON,
        extension_configs={
            "toc": {"slugify": slugify_unicode, "permalink": False},
            "footnotes": {
                "BACKLINK_TEXT": _("Back to the text"),
                "BACKLINK_TITLE": "",
                "SUPERSCRIPT_TEXT": "[{}]",
            },
        },
        output_format="html",
    )
    add_extensions(converter, extensions)
    converter.treeprocessors.register(_Links(converter, address, picture), "links", 1)
    converter.treeprocessors.register(_Tables(converter), "table-labels", 0)
    converter.treeprocessors.register(_Admonitions(converter), "admonition-titles", 0)
    # A long command scrolls sideways; the keyboard can scroll only what takes the focus.
    return converter.convert(text).replace("<pre>", '<pre tabindex="0">')


class _Links(Treeprocessor):
    """Points links and pictures at their published addresses."""

    def __init__(self, md: Markdown, address: Callable[[str], str], picture: Callable[[str], str]) -> None:
        super().__init__(md)
        self._address = address
        self._picture = picture

    def run(self, root: Element) -> None:
        for link in root.iter("a"):
            link.set("href", self._address(link.get("href", "")))
        for picture in root.iter("img"):
            picture.set("src", self._picture(picture.get("src", "")))
        for paragraph in root.iter("p"):
            if paragraph.find(".//img") is not None:
                paragraph.set("tabindex", "0")


class _Admonitions(Treeprocessor):
    """Translates the title that Markdown makes of the kind of an admonition or folding note."""

    def run(self, root: Element) -> None:
        for box in root.iterfind(".//p[@class='admonition-title']/.."):
            _translate_title(box)
        for box in root.iterfind(".//details/summary/.."):
            _translate_title(box)


def _translate_title(box: Element) -> None:
    kinds = box.get("class", "").removeprefix("admonition").split()
    title = box[0]
    if not kinds or not kinds[0].isascii() or title.text != kinds[0].capitalize():
        return
    language = current_language()
    if kinds[0] in _KIND_TITLES:
        title.text = translate_message(_KIND_TITLES[kinds[0]])
    elif language is None or language.code != ENGLISH:
        # The name of any other kind has no translation, so it can head only an English page.
        title.text = translate_message(_KIND_TITLES["note"])


class _Tables(Treeprocessor):
    """Labels the cells of tables, so that a phone shows each row as a card."""

    def run(self, root: Element) -> None:
        for table in root.iter("table"):
            table.set("class", "rows")
            headings = ["".join(cell.itertext()) for cell in table.iter("th")]
            for row in table.iterfind("tbody/tr"):
                for column, cell in enumerate(row):
                    if column == 0:
                        cell.set("class", "lead")
                    else:
                        cell.set("data-label", headings[column])
