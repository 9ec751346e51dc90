"""A result is computed once for its subject, and is forgotten with the village."""

from __future__ import annotations

import weakref

from generator.core.language.languages import Language
from generator.core.language.translate import LazyText, lazy_messages, translate_message, use_language
from generator.core.values.per_village import forget_village, per_village, per_village_and_language


class Subject:
    """Equals every other subject, as two tables may that differ only in fields that are not compared."""

    __hash__ = None

    def __eq__(self, other: object) -> bool:
        return True


@per_village
def listed(_subject: Subject, *options: object) -> list[object]:
    return list(options)


def test_the_same_subject_with_equal_arguments_shares_one_result():
    subject = Subject()

    assert listed(subject, {"by": "account"}) is listed(subject, {"by": "account"})


def test_other_arguments_give_their_own_result():
    subject = Subject()

    assert [listed(subject, "a"), listed(subject, "b"), listed(subject)] == [["a"], ["b"], []]


def test_an_equal_subject_is_not_taken_for_the_same():
    assert listed(Subject()) is not listed(Subject())


def test_no_subject_outlives_its_village():
    subject = Subject()
    watched = weakref.ref(subject)
    listed(subject)
    del subject

    forget_village()

    assert watched() is None


def test_a_process_that_never_ends_a_village_lets_go_of_old_subjects():
    subject = Subject()
    watched = weakref.ref(subject)
    listed(subject)
    del subject

    for _count in range(300):
        listed(Subject())

    assert watched() is None


@per_village_and_language
def worded(_subject: Subject) -> list[str]:
    return [translate_message("首页")]


def test_a_worded_result_is_shared_only_within_its_language():
    subject = Subject()
    chinese = worded(subject)

    with use_language(Language("en", "English", {"首页": "Home"}, {})):
        assert worded(subject) == ["Home"]
    assert worded(subject) is chinese


def test_a_lazy_message_is_not_answered_with_the_equal_plain_text():
    subject = Subject()
    worded(subject)

    with lazy_messages():
        assert isinstance(worded(subject)[0], LazyText)
