"""A language: the translations of the program's messages and of the configuration's terms."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

# Simplified Chinese: the language of stored text, and the one that counties translate from.
SOURCE = "zh-Hans"
ENGLISH = "en"
# The variable in which a user states the language of messages. A language from the locale is never put there.
ASKED = "CUNWU_LANG"
# The values of that variable which mean simplified Chinese.
SOURCE_CODES = ("", "zh", "zh-CN", SOURCE)
# Extra placeholders that a translation may use, since languages write numbers and months differently.
EXTRA_FACTS: Mapping[str, frozenset[str]] = {
    "{number} 万{unit}": frozenset({"full"}),
    "{number} 亿{unit}": frozenset({"full"}),
    "{number} 万元": frozenset({"full"}),
    "{number} 亿元": frozenset({"full"}),
    "{number} 万亿{unit}": frozenset({"full"}),
    "{number} 万亿元": frozenset({"full"}),
    "{month}月{day}日": frozenset({"month_name"}),
    "第{numeral}条": frozenset({"number"}),
    "{place} {month} 月的事": frozenset({"month_name"}),
    "今天 {month} 月 {day} 日": frozenset({"month_name"}),
    "今天算作{year}年{month}月{day}日": frozenset({"month_name"}),
    "{month} 月的账": frozenset({"month_name"}),
    "{month}月": frozenset({"month_name"}),
    "{year}年{month}月{day}日": frozenset({"month_name"}),
    "{year}年{month}月": frozenset({"month_name"}),
    "{first}至{last}月": frozenset({"first_name", "last_name"}),
    "{year}年{first}月": frozenset({"first_name"}),
    "{year}年{first}至{last}月": frozenset({"first_name", "last_name"}),
    "{year}年第{quarter}季度": frozenset({"number"}),
    "{word} {count}": frozenset({"number"}),
    "{post}{names}": frozenset({"post_name"}),
    "公示已结束（{start}至{end}）。": frozenset({"end_with_year"}),
}


@dataclass(frozen=True, slots=True)
class Language:
    """One language, with missing translations filled in from the county's main language."""

    # A BCP 47 tag, and the language's native name.
    code: str
    name: str
    # The translations of the program's messages, and of the terms in schemas and settings.
    messages: Mapping[str, str] = field(repr=False)
    terms: Mapping[str, str] = field(repr=False)
    # The plural forms of each message that has several.
    plurals: Mapping[str, tuple[str, ...]] = field(default_factory=dict, repr=False)
    # The index of the plural form for each number from 0 to 399. Above that, it repeats modulo 200.
    plural_of: tuple[int, ...] = field(default=(0,), repr=False)
    is_rtl: bool = False
    # The spellings of place names for a reader of the desk.
    places: Mapping[str, str] = field(default_factory=dict, repr=False)
    # Takes a message's placeholder and its value, and returns the value as the county's files spell it.
    # This is set only if the county keeps its files in this language.
    name_fact: Callable[[str, str], str] | None = field(default=None, repr=False)

    def say(self, message: str) -> str:
        """Return ``message`` in this language, or unchanged if it has no translation."""
        return self.messages.get(message) or self.messages.get(message.replace(" ", ""), message)

    def counted(self, message: str, number: int) -> str:
        """Return ``message`` in the form for ``number`` things."""
        forms = self.plurals.get(message)
        return self.say(message) if forms is None else self.form_for(forms, number)

    def form_for(self, forms: Sequence[str], number: int) -> str:
        """Return the one of the plural ``forms`` that suits ``number`` things."""
        return forms[min(self._form(abs(int(number))), len(forms) - 1)]

    def _form(self, number: int) -> int:
        if len(self.plural_of) == 1:
            return self.plural_of[0]
        # CLDR's plural rules depend only on the last two digits, except for small numbers.
        index = number if number < len(self.plural_of) else number % 200 + len(self.plural_of) - 200
        return self.plural_of[max(0, index)]
