"""Chooses the language of messages: the one that is stated, or else a default for where the user works.

Inside a county the default is Chinese, in every locale. Outside, and in a checkout of this program, it is
English unless the system is set to Chinese.

That default changes only text on the screen. It is not exported as CUNWU_LANG, and a command that writes a
file or a format other than text ignores it.
"""

from __future__ import annotations

import os
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import NamedTuple

from generator.core.config.staff_language import SETTINGS, is_checkout_sample, staff_language
from generator.core.language.languages import ASKED, ENGLISH, SOURCE, SOURCE_CODES
from generator.core.language.system_language import is_system_chinese
from generator.core.language.translate import terminal_language, user_reads

# Set for a command that something else has started. Hooks and pipeline scripts, which belong to a county,
# set it to BY_SCRIPT. A command sets it to its default language, since it runs programs in a fixed locale.
NESTED = "CUNWU_NESTED"
BY_SCRIPT = "1"


class LanguageChoice(NamedTuple):
    """The language that an option, a variable or a setting has ``stated`` (or ""), and the ``default``."""

    stated: str
    default: str = SOURCE

    @property
    def code(self) -> str:
        """Return the language of messages."""
        return self.stated or self.default

    def applied(self, root: Path) -> AbstractContextManager[None]:
        """Within the block, print in this language; raises HaltError if the county at ``root`` lacks it."""
        if self.code in SOURCE_CODES:
            return nullcontext()
        from generator.core.config.translations import load_user_language

        # A server's hooks run outside the county's folder, and state the county's language themselves.
        county_language = staff_language(root) if (root / SETTINGS).is_file() else self.stated
        language = load_user_language(root, self.code, county_language)
        return user_reads(language, is_from_locale=not self.stated)


def choice_in_county(root: Path, asked: str = "") -> LanguageChoice:
    """Return the language for work on the county at ``root``; ``asked`` is the value of --lang."""
    stated = asked or os.environ.get(ASKED) or staff_language(root)
    if is_checkout_sample(root):
        return LanguageChoice(stated, default_outside_counties())
    return LanguageChoice(stated)


def default_outside_counties() -> str:
    """Return the language for a user who has stated none, and who works on no county."""
    if inherited := os.environ.get(NESTED):
        return ENGLISH if inherited == ENGLISH else SOURCE
    return SOURCE if is_system_chinese() else ENGLISH


def in_user_edition(site: Path, page: str) -> str:
    """Return the address of ``page`` in the user's language, if the folder ``site`` has that edition."""
    language = terminal_language()
    translated = f"{language.code if language else SOURCE}/{page}"
    return translated if (site / translated).is_dir() else page
