"""The catalogues that come with the package: complete, current, and fit to be filled in."""

from __future__ import annotations

import ast
import re

import pytest
from babel.messages.catalog import Catalog

from generator.core.config.translations import (
    load_language,
    placeholder_problem,
    shipped_translations,
    translated,
)
from generator.core.language.shipped_catalogue import read_shipped
from tests.catalogue import (
    LOCALE,
    MARKS,
    POT,
    ROOT,
    TERMS_POT,
    TRADITIONAL,
    draw_traditional,
    extract_terms,
    read_shipped_translation,
    traditional,
)

_HAN = re.compile(r"[\u3400-\u9fff\u3000-\u303f\uff00-\uffef]")
_WORDS = re.compile(r"[\u3400-\u9fff]+")
_BRACED = re.compile(r"\{[^}]*\}+")
# Characters that are simplified for one word and traditional in another, and where they are right.
_BOTH = set("里准游")
_RIGHT = ("鄰里", "公里", "批准", "准入", "獲准", "准備案", "游離", "核准", "准予")
_SHOWN_AS_THEY_ARE = {"简体", "中文"}
DOMAINS = ("cunwu", "schemas")


def entries(catalogue: Catalog) -> dict[str, tuple[str, ...]]:
    """Return the forms of each message."""
    messages = {}
    for entry in catalogue:
        if entry.id:
            message = entry.id[0] if isinstance(entry.id, tuple) else entry.id
            messages[message] = (
                tuple(entry.string) if isinstance(entry.string, tuple | list) else (entry.string or "",)
            )
    return messages


def template(domain: str) -> set[str]:
    return set(entries(read_shipped_translation(POT if domain == "cunwu" else TERMS_POT)))


@pytest.mark.parametrize(
    "name", sorted(path.relative_to(LOCALE).as_posix() for path in LOCALE.glob("*/*.po"))
)
def test_the_quick_reader_of_shipped_catalogues_agrees_with_babel(name: str):
    expected = []
    for entry, message, forms in translated(read_shipped_translation(LOCALE / name)):
        plural = entry.id[1] if entry.pluralizable else ""
        expected.append((entry.context or "", message, plural, *forms))

    _header, entries = read_shipped(LOCALE / name)

    assert entries == expected


def test_the_words_of_schemas_law_and_settings_are_current():
    assert TERMS_POT.read_bytes() == extract_terms(), "run: make catalogue"


def test_the_traditional_characters_are_drawn_from_the_simplified_ones():
    for name, content in draw_traditional(
        read_shipped_translation(POT), read_shipped_translation(TERMS_POT)
    ).items():
        assert (TRADITIONAL / name).read_bytes() == content, "run: make catalogue"


@pytest.mark.parametrize("domain", DOMAINS)
def test_no_simplified_character_is_left_in_the_traditional_words(domain: str):
    left: dict[str, set[str]] = {}
    for forms in entries(read_shipped_translation(TRADITIONAL / f"{domain}.po")).values():
        for word in (word for form in forms for word in _WORDS.findall(_BRACED.sub("", form))):
            if any(traditional(mark) != mark for mark in word):
                left.setdefault("".join(m for m in word if traditional(m) != m), set()).add(word)

    assert {mark for mark in left if set(mark) - _BOTH} == set()
    assert {word for words in left.values() for word in words if not any(w in word for w in _RIGHT)} == set()


@pytest.mark.parametrize("domain", DOMAINS)
@pytest.mark.parametrize("language", ["en", "zh_Hant"])
def test_every_message_is_translated_and_can_be_filled_in(language: str, domain: str):
    translations = shipped_translations(language, domain)[1]

    assert template(domain) - {message for message, forms in translations.items() if all(forms)} == set()
    assert set(translations) - template(domain) == set(), "these messages are gone"
    broken = {
        m: placeholder_problem(m, form)
        for m, forms in translations.items()
        for form in forms
        if placeholder_problem(m, form)
    }
    assert broken == {}


@pytest.mark.parametrize("domain", DOMAINS)
def test_english_has_chinese_only_in_its_placeholders(domain: str):
    translations = shipped_translations("en", domain)[1]
    loose = [
        form
        for message, forms in translations.items()
        for form in forms
        if message not in _SHOWN_AS_THEY_ARE and _HAN.search(_BRACED.sub("", form))
    ]

    assert loose == []


def test_english_counts_one_thing_and_several():
    translations = shipped_translations("en", "cunwu")[1]

    assert translations["{count} 条"] == ("{count} entry", "{count} entries")


def import_time_calls(source: str, marks: tuple[str, ...]) -> list[int]:
    """Return the lines on which ``source`` calls one of ``marks`` while it is imported."""
    lines: list[int] = []

    def look(node: ast.AST) -> None:
        for child in ast.iter_child_nodes(node):
            if isinstance(child, ast.FunctionDef | ast.AsyncFunctionDef):
                for early in (*child.decorator_list, *child.args.defaults, *child.args.kw_defaults):
                    if early is not None:
                        note(early)
            elif not isinstance(child, ast.Lambda):
                note(child)

    def note(node: ast.AST) -> None:
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in marks:
            lines.append(node.lineno)
        look(node)

    look(ast.parse(source))
    return lines


@pytest.mark.slow
def test_no_message_is_translated_at_import():
    marks = tuple(
        mark
        for mark in (*MARKS, "translate_message", "translate_counted", "said", "retold", "month_name")
        if mark not in ("N_", "NN_", "NP_")
    )
    offenders = {
        path.relative_to(ROOT).as_posix(): lines
        for path in sorted((ROOT / "generator").rglob("*.py"))
        if (lines := import_time_calls(path.read_text(encoding="utf-8"), marks))
    }

    assert offenders == {}, "mark these with N_ and call translate_message where they are used"


@pytest.mark.parametrize(
    "source",
    [
        'WORD = _("村")',
        'class A:\n    word = _("村")',
        'def f(x=_("村")): ...',
        '@option(help=_("村"))\ndef f(): ...',
    ],
)
def test_the_rule_notices_a_message_translated_at_import(source: str):
    assert import_time_calls(source, ("_",)) != []


def test_the_rule_passes_a_message_translated_in_a_function():
    assert import_time_calls('def f():\n    return _("村")\nG = lambda: _("村")', ("_",)) == []


def test_a_county_s_translation_of_the_date_with_blanks_still_holds(tmp_path):
    path = tmp_path / "site_config/locale/de.po"
    path.parent.mkdir(parents=True)
    path.write_text('msgid "{month} 月 {day} 日"\nmsgstr "{day}. {month_name}"\n', encoding="utf-8")

    assert load_language(tmp_path, "de").say("{month}月{day}日") == "{day}. {month_name}"
