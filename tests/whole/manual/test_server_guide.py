"""The two versions of the server guide agree. ``scripts/debian_trial.py`` follows it on a real server."""

from __future__ import annotations

import re

from tests.support.manual.blocks import blocks_of

SERVER, OWN = "# 服务器，root", "# 自己的电脑"


def test_every_command_of_the_page_says_where_it_is_typed():
    firsts = [block.first for block in blocks_of("zh/guides/server") if block.language == "sh"]
    places = (SERVER, OWN, "# 任何一台有源代码的电脑")

    assert [first for first in firsts if not first.startswith(places)] == []


def commands_and_options(page: str) -> list[list[str]]:
    """Return the subcommands of cunwu and git, and the long options, in each block of a page."""
    scripts = [re.sub("#.*", "", block.text) for block in blocks_of(page) if block.language == "sh"]
    # Only the English guide creates an English county.
    return [re.findall(r"(?:cunwu|git) [a-z-]+|--(?!english)[a-z-]+", script) for script in scripts]


def test_the_english_guide_has_the_commands_of_the_chinese_one():
    assert commands_and_options("guides/server") == commands_and_options("zh/guides/server")
