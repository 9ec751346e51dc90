"""Languages of a county: its own catalogues, what they fall back to, and what is wrong with them."""

from __future__ import annotations

import pickle
import subprocess
import sys
from pathlib import Path

import pytest

from generator.core.config.translations import load_language, load_languages, placeholder_problem
from generator.core.language import _, for_user, ngettext, translate_term, use_language
from generator.core.language.translate import lazy_messages, translate_again, user_reads
from generator.core.system import parallel_map
from generator.core.values.finding import SetupError
from generator.core.values.period import Period

HEAD = 'msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=utf-8\\n"\n'


def write(root: Path, text: str, code: str = "ii") -> None:
    folder = root / "site_config" / "locale"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{code}.po").write_text(HEAD + text, encoding="utf-8")


def test_a_county_of_one_language_reads_no_catalogue(tmp_path: Path):
    assert load_languages(tmp_path, ()) == () == load_languages(tmp_path, ("zh-Hans",))


def test_the_command_line_starts_without_the_library_of_catalogues():
    program = "import sys, generator.cli, generator.core.config.county_config; print('babel' in sys.modules)"
    output = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)

    assert output.stdout == "False\n"


def test_a_word_that_is_missing_falls_back_to_the_main_language(tmp_path: Path):
    write(tmp_path, '\nmsgid "首页"\nmsgstr "ꀋ"\n')
    _source, custom = load_languages(tmp_path, ("zh-Hans", "ii"))
    _english, over_english = load_languages(tmp_path, ("en", "ii"))

    with use_language(custom):
        assert (_("Home"), _("Disclosure calendar")) == ("ꀋ", "公开日历")
    with use_language(over_english):
        assert (_("Home"), _("Disclosure calendar")) == ("ꀋ", "Disclosure calendar")


def test_a_county_has_the_last_word_on_the_package_s_own_translation(tmp_path: Path):
    write(tmp_path, '\nmsgid "首页"\nmsgstr "Start"\n\nmsgctxt "schemas"\nmsgid "金额"\nmsgstr "Sum"\n', "en")

    with use_language(load_language(tmp_path, "en")):
        assert (_("Home"), translate_term("金额"), _("Search")) == ("Start", "Sum", "Search")


def test_each_language_is_called_by_its_own_name_and_knows_its_direction(tmp_path: Path):
    for code in ("ug", "bo", "qaa"):
        write(tmp_path, '"X-Native-Name: 土话\\n"\n' if code == "qaa" else "", code)
    languages = [load_language(tmp_path, code) for code in ("en", "zh-Hant", "ug", "bo", "qaa")]

    assert [(language.name, language.is_rtl) for language in languages] == [
        ("English", False),
        ("繁體", False),
        ("ئۇيغۇرچە", True),
        ("བོད་སྐད་", False),
        ("土话", False),
    ]


def test_a_language_counts_in_its_own_forms(tmp_path: Path):
    rule = "(n%10==1 && n%100!=11 ? 0 : n%10>=2 && n%10<=4 && (n%100<10 || n%100>=20) ? 1 : 2)"
    rule = f'"Plural-Forms: nplurals=3; plural={rule};\\n"\n'
    write(
        tmp_path,
        rule
        + '\nmsgid "{count} 条"\nmsgid_plural "{count} 条"\n'
        + "".join(f'msgstr[{n}] "{{count}} {word}"\n' for n, word in enumerate("abc")),
    )

    with use_language(load_language(tmp_path, "ii")):
        endings = {
            n: ngettext("{count} entry", "{count} entries", n).format(count=n)[-1]
            for n in (1, 2, 5, 11, 21, 112, 1002, 1011, 1_000_021)
        }

    assert endings == {
        1: "a",
        2: "b",
        5: "c",
        11: "c",
        21: "a",
        112: "c",
        1002: "b",
        1011: "c",
        1_000_021: "a",
    }


@pytest.mark.parametrize(
    ("text", "line", "key"),
    [
        ('\nmsgid "共 {count} 项"\nmsgstr "all"\n', 5, "共 {count} 项"),
        ('\nmsgid "共 {count} 项"\nmsgstr "{count} {more}"\n', 5, "共 {count} 项"),
        ('\nmsgid "问 %(column)s"\nmsgstr "%(colum)s"\n', 5, "问 %(column)s"),
        ('\nmsgid "粗 <b>字</b>"\nmsgstr "bold"\n', 5, "粗 <b>字</b>"),
        ('\nmsgid "首页"\nmsgstr[3] "x"\nmsgid_plural "y"\n', None, ""),
        ('\nmsgid "首页"\nmsgstr "x"\nfoo\n', None, ""),
    ],
)
def test_a_translation_that_cannot_be_filled_in_names_file_and_message(
    tmp_path: Path, text: str, line: int | None, key: str
):
    write(tmp_path, text)

    with pytest.raises(SetupError) as caught:
        load_language(tmp_path, "ii")

    assert caught.value.file == "site_config/locale/ii.po"
    assert caught.value.key == key
    if line is not None:
        assert caught.value.line == line


def test_a_language_that_nobody_translated_is_refused_with_the_way_to_begin(tmp_path: Path):
    with pytest.raises(SetupError, match="cunwu words bo") as caught:
        load_languages(tmp_path, ("zh-Hans", "bo"))

    assert (caught.value.file, caught.value.key) == ("site_config/county.yaml", "languages")


def test_a_doubtful_translation_is_not_used(tmp_path: Path):
    write(tmp_path, '\n#, fuzzy\nmsgid "首页"\nmsgstr "?"\n')

    with use_language(load_language(tmp_path, "ii")):
        assert _("Home") == "首页"


def test_large_numbers_and_months_may_be_worded_another_way():
    assert placeholder_problem("{number} 万{unit}", "{full} {unit}") == ""
    assert placeholder_problem("{year}年{month}月", "{month_name} {year}") == ""
    assert placeholder_problem("{count} 条", "{full}") != ""


def test_the_language_is_what_it_was_after_the_block_and_after_a_failure(tmp_path: Path):
    english = load_language(tmp_path, "en")
    with pytest.raises(RuntimeError), use_language(english):
        with use_language(None):
            assert _("Home") == "首页"
        assert _("Home") == "Home"
        raise RuntimeError

    assert _("Home") == "首页"


def test_a_message_can_be_worded_again_in_another_language(tmp_path: Path):
    with lazy_messages():
        asked = _("{least} {unit}以上").format(least=3, unit=_("人"))
        several = _("，").join([asked, _("达到 {share}").format(share=_("过半数"))])

    assert several == "3 人以上，达到 过半数"
    with use_language(load_language(tmp_path, "en")):
        assert translate_again(several) == "at least 3 people, at least more than half"


def test_a_cached_text_of_one_language_never_appears_in_another(tmp_path: Path):
    period = Period.parse("2026-03")
    write(tmp_path, '\nmsgid "{year}年{month}月"\nmsgstr "{month}/{year}"\n')

    assert period.title == "2026年3月"
    with use_language(load_language(tmp_path, "en")):
        assert period.title == "March 2026"
    with use_language(load_language(tmp_path, "ii")):
        assert period.title == "3/2026"
    with lazy_messages():
        remembered = period.title
    assert period.title == "2026年3月"
    with use_language(load_language(tmp_path, "en")):
        assert translate_again(remembered) == "March 2026"


def test_a_text_stays_chinese_until_it_is_printed_and_pickles_only_what_it_shows(tmp_path: Path):
    with user_reads(load_language(tmp_path, "en")):
        text = "  " + ngettext("{count} row changed", "{count} rows changed", 2).format(
            count=2, hidden="13812345678"
        )
        pickled = pickle.dumps(text)

        assert text == f"{text}" == "  改动 2 行"
        assert for_user(pickle.loads(pickled)) == "  2 rows changed"
        assert b"13812345678" not in pickled


def test_a_spawned_worker_s_texts_are_printed_in_the_user_s_language(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(parallel_map, "_MANY", 0)
    with user_reads(load_language(tmp_path, "en")):
        assert list(map(for_user, parallel_map.parallel_map(_, ["错误"] * 5, workers=2))) == ["Error"] * 5
