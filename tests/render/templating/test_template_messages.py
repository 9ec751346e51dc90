"""Templates may have their messages in English or in Chinese, and a value is never taken for a message."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.language.embedded_messages import with_chinese_messages
from generator.core.language.shipped_catalogue import CHINESE_CATALOGUE, RELEASED_CATALOGUE, read_shipped
from generator.publish.builder.county_appearance import read_county_appearance
from generator.render.renderer import Renderer
from generator.render.templating.built_in_templates import TEMPLATES


@pytest.mark.parametrize(
    ("expression", "chinese", "english"),
    [
        ('_("Home")', "首页", "Home"),
        ('_("首页")', "首页", "Home"),
        ("_(cell)", "Home", "Home"),
        ('_("Our own words")', "Our own words", "Our own words"),
        ('pgettext("a question", "Close")', "办结", "Close"),
        ('npgettext("in a ledger", "%(count)s entry", "%(count)s entries", 2, count=2)', "2 笔", "2 entries"),
        ('ngettext("%(count)s 笔", "%(count)s 笔", 1, count=1)', "1 笔", "1 entry"),
    ],
)
def test_a_custom_template_follows_the_language_of_its_page(
    tmp_path: Path, expression: str, chinese: str, english: str
):
    (tmp_path / "own.html.j2").write_text("{# messages: English -#}\n{{ " + expression + " }}", "utf-8")
    renderer = Renderer(tmp_path)

    assert renderer.content("own.html.j2", "", cell="Home") == chinese
    with use_language(load_language(tmp_path, "en")):
        assert renderer.content("own.html.j2", "", cell="Home") == english


def test_the_values_of_a_message_are_escaped_unless_they_are_html(tmp_path: Path):
    message = "<p>%(name)s%(end)s %(count)02d%%</p>"
    source = '{{ _("' + message + '", name=cell, end="<br>" | safe, count=7) }}'
    (tmp_path / "own.html.j2").write_text(source, "utf-8")

    assert Renderer(tmp_path).content("own.html.j2", "", cell="<Li>") == "<p>&lt;Li&gt;<br> 07%</p>"


def test_english_text_in_a_template_without_the_declaration_stays_as_written(tmp_path: Path):
    (tmp_path / "own.html.j2").write_text('{{ _("Home") }}', "utf-8")

    assert Renderer(tmp_path).content("own.html.j2", "") == "Home"


def test_a_copy_of_a_template_with_chinese_messages_is_not_an_override(tmp_path: Path):
    (tmp_path / "mkdocs.yml").write_text("site_name: Demo\ntheme: {name: material}\n", "utf-8")
    copy = tmp_path / "site_config/theme/_parts.html.j2"
    copy.parent.mkdir(parents=True)
    copy.write_text(with_chinese_messages((TEMPLATES / copy.name).read_text("utf-8")), "utf-8")

    assert read_county_appearance(tmp_path).templates == ()


def test_every_message_of_a_released_template_is_still_translated():
    _header, released = read_shipped(RELEASED_CATALOGUE)
    _header, current = read_shipped(CHINESE_CATALOGUE)
    translated = {text for _context, _message, _plural, text in current}

    lost = []
    for context, message, _plural, _text in released:
        literals = ", ".join(json.dumps(part, ensure_ascii=False) for part in (context, message))
        template = with_chinese_messages(f"{{# messages: English -#}}pgettext({literals})")
        text = json.loads(template[template.index('"') : -1]) if "pgettext" not in template else message
        if text not in translated:
            lost.append(message)

    assert released
    assert lost == []
