"""Prints a demonstration's lines in Chinese and in English, because its visitor has chosen no language."""

from __future__ import annotations

from pathlib import Path

from generator._internal.commands.terminal import say
from generator._internal.config.translations import load_language
from generator._internal.messages.languages import ENGLISH
from generator._internal.messages.translate import in_current_language, use_language


def say_in_both_languages(text: str) -> None:
    """Print a message that was made under ``lazy_messages``, and then its English text."""
    with use_language(load_language(Path.cwd(), ENGLISH)):
        english = in_current_language(text)
    say(str(text))
    if english != text:
        say(english)
