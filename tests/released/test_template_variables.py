"""Custom templates can still read every variable and field that 359aa3a77 gave them."""

from __future__ import annotations

import pytest

from tests.released.template_variables import Variable, missing_lines, template_contexts
from tests.support.git.released_counties import RELEASED


@pytest.fixture(scope="module")
def contexts(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Variable]:
    return template_contexts(tmp_path_factory.mktemp("sample"))


def test_every_listed_variable_and_field_can_still_be_read(contexts: dict[str, Variable]):
    listed = (RELEASED / "template_variables-7.txt").read_text("utf-8").splitlines()

    assert listed
    assert list(missing_lines(listed, contexts)) == []


@pytest.mark.parametrize(
    "line",
    [
        "never_was.html.j2 view",
        "layouts/ledger.html.j2 never_was",
        "layouts/ledger.html.j2 view.never_was",
        "layouts/ledger.html.j2 view.payments.never_was",
        "main.html config.extra.never_was",
    ],
)
def test_a_template_variable_or_field_that_does_not_exist_is_missed(contexts: dict[str, Variable], line: str):
    assert list(missing_lines([line], contexts)) == [line]
