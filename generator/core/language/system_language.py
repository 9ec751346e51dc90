"""Finds out whether the system is set to Chinese."""

from __future__ import annotations

import os
import sys

# In the order of Python's gettext: the first one that is set decides.
_VARIABLES = ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
# The low ten bits of a Windows language ID are the language without its region.
_PRIMARY_LANGUAGE = 0x3FF
_WINDOWS_CHINESE = 0x04


def locale_name() -> str:
    """Return the locale of messages without its encoding, such as "zh_CN", or "C" if none is set."""
    for variable in _VARIABLES:
        if value := os.environ.get(variable):
            return value.partition(".")[0]
    return "C"


def is_system_chinese() -> bool:
    """Return whether the locale is Chinese. Windows has a display language instead."""
    if sys.platform == "win32":
        import ctypes

        return is_chinese_language_id(ctypes.windll.kernel32.GetUserDefaultUILanguage())
    return locale_name().startswith("zh")


def is_chinese_language_id(language_id: int) -> bool:
    """Return whether a Windows language ID is that of Chinese, in any region."""
    return language_id & _PRIMARY_LANGUAGE == _WINDOWS_CHINESE
