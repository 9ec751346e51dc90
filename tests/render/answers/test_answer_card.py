"""The card that shows a computed answer."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.village_answers import item_answers
from generator.render.renderer import Renderer

DAY = date(2026, 9, 30)
LINES = (
    AnswerLine("<信用社>", "100,000 元", Decimal(100_000)),
    AnswerLine("建筑队", "37,850 元", Decimal(37_850)),
)
DEBT = Answer(
    "debts", "owed", ("欠多少？",), "村里欠 137,850 元。", "到9月30日", DAY, DAY, "债务表", "a/debts/",
    heading="村里一共欠", value=Decimal(137_850), unit="元", lines=LINES,
)  # fmt: skip


def card(theme: Path, answer: Answer, *, lead: bool = True) -> str:
    (theme / "card.html.j2").write_text("{{ parts.answer(answer, link, lead=lead) }}", "utf-8")
    return Renderer(theme).content("card.html.j2", "a/", answer=answer, lead=lead)


@pytest.mark.parametrize("values", [(0, 0), (5, -3), (5, None)])
def test_lines_that_cannot_be_compared_have_no_bars(tmp_path: Path, values: tuple[int | None, ...]):
    lines = tuple(AnswerLine("甲", "", None if value is None else Decimal(value)) for value in values)

    assert "<rect" not in card(tmp_path, DEBT._replace(lines=lines))


def test_the_first_sentence_carries_the_big_figure(books):
    for item, figure in (("contracts", "107,800 元"), ("projects", "235,800 元"), ("assets", "748,480 元")):
        assert figure in item_answers(books["qingshi"], item)[0].sentence
