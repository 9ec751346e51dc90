"""Prints a demonstration's lines in Chinese and in English, because its visitor has chosen no language."""

from __future__ import annotations

from generator._internal.commands.terminal import say
from generator._internal.config.translations import in_english


def say_in_both_languages(text: str) -> None:
    """Print a message that was made under ``lazy_messages``, and then its English text."""
    english = in_english(text)
    say(str(text))
    if english != text:
        say(english)
