"""The Jinja extension that lets templates have their messages in English."""

from __future__ import annotations

from jinja2.ext import Extension

from generator.core.language.embedded_messages import with_chinese_messages


class EnglishMessages(Extension):
    """Gives each English message its Chinese text, which the template's ``_`` then translates."""

    def preprocess(self, source: str, name: str | None, filename: str | None = None) -> str:
        """Return the text of a template as it is to be compiled."""
        return with_chinese_messages(source)
