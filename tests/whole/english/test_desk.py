"""No screen, download or commit of an English county's desk has Chinese in it."""

from __future__ import annotations

import pytest

from tests.support.sweep.desk_screens import DeskRecorder, Screen
from tests.support.sweep.desk_walk import DeskWalk

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def recorder(tmp_path_factory) -> DeskRecorder:
    recorder = DeskRecorder()
    DeskWalk(tmp_path_factory.mktemp("desk"), recorder).walk()
    return recorder


def test_the_walk_opens_every_route(recorder):
    unopened = {route: statuses for route, statuses in recorder.statuses.items() if not statuses & {200, 302}}

    # Without the OCR models, no draft has a piece of a photograph.
    assert unopened == {"pictures.piece": {404}}


def test_nobody_reads_any_chinese(recorder):
    assert [f"{where}: {text}" for text, where in recorder.leaks.items()] == []


def test_a_screen_has_what_people_see_and_not_what_forms_send_back():
    html = (
        '<a href="/language/zh-Hans">中文</a><script>"码"</script><input type="hidden" value="藏">'
        '<option value="值">一</option><input value="二" placeholder="三">'
        '<datalist><option value="四"></datalist>'
    )

    assert sorted("".join(Screen(html).texts)) == sorted("一二三四")
