"""Decides which value the text of a section heading names: a category, an account, an owner or a village."""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.book_names import name_in_titles, own_name
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.grids.answers import Answers
from generator.read.grids.columns.debt_columns import DEBT_CATEGORIES

# A village is not a field of a table, so this stands in for the field's name. No field has an empty name.
VILLAGE = ""
# The words around a value in a heading. Without them, 1、现金日记账 is 现金 (cash), and 农村低保对象 is 低保.
_AFFIXES = lazy_regex(
    r"^[0-9]{1,2}[、.]|^(?:农村|城市|城镇)|(?:类|部分|情况|明细|日记账|账户?|对象|人员|名单|户|资产|[小合]计)*:?$"
)
_VILLAGE_ENDINGS = ("村", "社区")
# The roles of the fields that a heading may set. An entity is the owner of the money, such as one group.
_LEDGER_ROLES = ("account", "entity")
_OTHER_ROLES = ("category", "entity")


def named_by(words: str, schema: TableSchema, answers: Answers, *, is_ledger: bool) -> tuple[str | None, str]:
    """Return the name of the field (or VILLAGE) and the value that a section heading names.

    The result is (None, "") if ``words`` name nothing, or fit several fields. ``answers`` hold the spellings
    that the clerk has explained, and the directory of the county's villages.
    """
    roles = _LEDGER_ROLES if is_ledger else _OTHER_ROLES
    bare_words = _AFFIXES.sub("", words)
    fitting = []
    for field in schema.fields:
        if field.role not in roles:
            continue
        for text in (words, bare_words):
            value = _value_of(text, field, answers)
            if value is not None:
                fitting.append((field.name, value))
                break
    if len(fitting) == 1:
        return fitting[0]
    if not is_ledger and _is_village(bare_words, answers):
        return VILLAGE, bare_words
    return None, ""


def _value_of(text: str, field: Field, answers: Answers) -> str | None:
    """Return the value of ``field`` that ``text`` names, or None."""
    allowed = field.constraints.get("enum", ())
    word = text if text in allowed else answers.spellings.get((field.name, text))
    if not word and field.role == "account":
        word = listed_word(text, field)
    # A ledger's columns of accounts and owners accept any name, so a name such as 专户 or 一组 is kept.
    may_be_particular_name = field.names_books and (word or field.role == "account")
    if may_be_particular_name and own_name(text, field) and name_in_titles(field.role, [text]) == text:
        return text
    value = word or DEBT_CATEGORIES.get(text, "")
    return value if value in allowed else None


def _is_village(text: str, answers: Answers) -> bool:
    directory = answers.directory
    if directory is None or not text.endswith(_VILLAGE_ENDINGS):
        return False
    return bool(directory.villages_called(text) or directory.is_like_village(text))
