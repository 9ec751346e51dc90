"""The one matcher of words that change a meaning, and the files that list them."""

import pytest

from generator.read.formats.cells.meanings.matcher import FOLDER, MeaningWords

VOID = MeaningWords("void")
NAMES = sorted(path.stem for path in FOLDER.glob("*.yaml"))


def test_every_meaning_has_words_in_both_languages():
    for name in NAMES:
        sections = MeaningWords(name).sections

        assert [language for language, lists in sections.items() if lists.get("words")] == ["en", "zh"], name


def test_a_meaning_has_only_the_lists_that_the_matcher_reads():
    keys = {key for name in NAMES for lists in MeaningWords(name).sections.values() for key in lists}

    assert keys <= {"words", "alone", "except", "fillers"}


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Roof repair VOID", "VOID"),
        ("ｖｏｉｄ", "void"),
        ("entered-in-error", "entered-in-error"),
        ("修路款作 廢", "作废"),
        ("修路void", "void"),
        ("Sign to avoid the ditch", ""),
        ("Void fill for the road", ""),
        ("Void fill, cancelled", "cancelled"),
        ("", ""),
    ],
)
def test_words_are_found_whole_in_any_case_width_and_script(text, words):
    assert VOID.find(text) == words


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Roof repair (VOID)", "VOID"),
        ("Roof repair - this entry is cancelled", "cancelled"),
        ("修路，此笔已作废", "作废"),
        ("Refund for the cancelled concert", ""),
    ],
)
def test_a_clause_counts_only_if_it_says_nothing_else(text, words):
    assert VOID.find_clause(text) == words


@pytest.mark.parametrize(
    ("text", "words"), [("Cancelled roof repair", "Cancelled"), ("此笔作废重开", "作废"), ("Roof void", "")]
)
def test_only_fillers_may_precede_words_at_the_start(text, words):
    assert VOID.find_at_start(text) == words


def test_removing_words_keeps_an_exception():
    assert VOID.removed_from("void fill (void)") == "void fill ( )"


@pytest.mark.parametrize(("text", "words"), [("Rent (deleted)", "deleted"), ("Deleted files restored", "")])
def test_some_words_count_only_in_a_clause_of_their_own(text, words):
    assert (VOID.find_clause(text), VOID.find(text)) == (words, "")


@pytest.mark.parametrize(
    ("text", "words"), [("Roof repair VOID, sorry", "VOID"), ("作废修路款", "作废"), ("Old void stamp", "")]
)
def test_words_are_found_at_either_end_of_a_clause(text, words):
    assert VOID.find_at_edge(text) == words


def test_a_column_is_narrowed_to_the_texts_that_may_have_the_words():
    marked = {"Rent ＶＯＩＤ", "修路款作 廢", "Entered-in-error", "Rent (deleted)"}

    assert VOID.candidates({*marked, "Hall hire", "修路款"}) == marked


def test_a_text_is_divided_at_its_first_words():
    assert VOID.partition("Roof (VOID) twice") == ("Roof (", "VOID", ") twice")


def test_words_and_fillers_are_removed_only_from_the_start():
    assert VOID.without_start("This is void: roof of the hall") == "roof of the hall"
