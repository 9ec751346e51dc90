"""The Markdown extensions of a county's custom pages, none of which can add a script."""

from __future__ import annotations

from html.parser import HTMLParser
from pathlib import Path

import pytest

from generator.core.config.own_site.page_extensions import OPTIONAL
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.render.mkdocs.markdown_html import page_html

EXAMPLES = {
    "abbr": ("The FAQ\n\n*[FAQ]: Questions", '<abbr title="Questions">FAQ</abbr>'),
    "attr_list": ("[Write](a/){ .md-button }", '<a class="md-button" href="a/">Write</a>'),
    "def_list": ("Ledger\n:   A list", "<dd>A list</dd>"),
    "md_in_html": ("<div markdown>\n**Open**\n</div>", "<strong>Open</strong>"),
    "pymdownx.details": ('??? note "Hours"\n    Monday', "<summary>Hours</summary>"),
    "pymdownx.superfences": (
        '!!! note\n    ```sh title="a"\n    a < b\n    ```',
        "<code>a &lt; b\n</code></pre>",
    ),
    "pymdownx.tabbed": ('=== "Clerks"\n    Commit', '">Clerks</label>'),
    "pymdownx.tasklist": ("- [x] Done", 'type="checkbox"'),
}


def html_of(text: str, *extensions: str) -> str:
    return page_html(text, str, str, extensions)


def attributes_in(html: str) -> dict[str, str | None]:
    attributes: dict[str, str | None] = {}

    class Parser(HTMLParser):
        def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
            attributes.update(attrs)

    Parser().feed(html)
    return attributes


@pytest.mark.parametrize("name", OPTIONAL)
def test_an_optional_extension_applies_only_if_it_is_listed(name: str):
    text, expected = EXAMPLES[name]

    assert expected in html_of(text, name)
    assert expected in html_of(text, *OPTIONAL)
    assert expected not in html_of(text)


@pytest.mark.parametrize("mark", ["!!!", "???"])
@pytest.mark.parametrize(
    ("opening", "english", "chinese"),
    [
        ("note", "Note", "提示"),
        ("warning", "Warning", "警告"),
        ("danger", "Danger", "危险"),
        ("tip", "Tip", "小窍门"),
        ("example", "Example", "例子"),
        ("important", "Important", "提示"),
        ('warning "Closed"', "Closed", "Closed"),
    ],
)
def test_a_note_without_a_title_is_headed_by_its_kind_in_the_page_s_language(
    tmp_path: Path, mark: str, opening: str, english: str, chinese: str
):
    text = f"{mark} {opening}\n    Monday"

    with use_language(load_language(tmp_path, "en")):
        assert f">{english}</" in html_of(text, "pymdownx.details")
    assert f">{chinese}</" in html_of(text, "pymdownx.details")


def test_an_attribute_list_keeps_only_attributes_that_run_and_load_nothing():
    text = (
        '![Map](map.png){ width=300 onerror="go()" ONLOAD=go src=b.png srcset=c.png style="top:0" data-x=1 }'
    )

    attributes = attributes_in(html_of(text, "attr_list"))

    assert attributes == {"alt": "Map", "src": "map.png", "width": "300", "tabindex": "0"}


@pytest.mark.parametrize("extensions", [("attr_list",), OPTIONAL])
@pytest.mark.parametrize(
    "text",
    [
        '# Title { onclick="go()" }',
        '``` { .sh onclick="go()" }\ncode\n```',
        "``` { .sh id='a\" onclick=\"go()' }\ncode\n```",
        '[a](b){ title=\'<b x="" onclick="go()">\' }',
        "[a](b){ title='\" onclick=\"go()' }",
        '!!! note" onclick="go()\n    Text',
        'A\n\n*[A]: " onclick="go()',
    ],
)
def test_markdown_cannot_add_an_event_handler(text: str, extensions: tuple[str, ...]):
    assert "onclick" not in attributes_in(html_of(text, *extensions))


@pytest.mark.parametrize(
    "text",
    [
        "[a](javascript:go())",
        "[a](JavaScript:go())",
        "[a](java&#115;cript:go())",
        "[a](java&#9;script&colon;go())",
        "[a](data:text/html,go)",
        "[a][1]\n\n[1]: javascript:go()",
        '*a*{ href="javascript:go()" }',
    ],
)
def test_a_link_to_a_script_is_not_a_link(text: str):
    assert "href" not in attributes_in(html_of(text, *OPTIONAL))


@pytest.mark.parametrize(
    "link", ["tel:12345", "mailto:a@example.invalid", "https://example.org/?a=1&b=2", "#top"]
)
def test_other_links_are_unchanged(link: str):
    assert attributes_in(html_of(f"[a]({link})", *OPTIONAL)) == {"href": link}
