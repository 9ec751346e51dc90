"""Describes, for clerks, what to write in a column."""

from __future__ import annotations

import re
from collections.abc import Iterator

from generator.core.language import N_, _, join_list, translate_message, translate_term
from generator.core.language.translate import current_language
from generator.core.values.english_examples import english_example
from generator.core.values.item import Field, TableSchema
from generator.core.values.names import Names, names_in
from generator.core.values.receipt import ROLE

# The beginnings of a blank form's comments, which a clerk may leave in the filled form.
REQUIRED = N_("Required")
ALLOWED = N_("Only {allowed} allowed")
EXAMPLE = N_("For example {example}")
# The same in English. Files keep these comments, so they must not change with the translations.
_ENGLISH_REQUIRED = "required"
_ENGLISH_ALLOWED = "one of: "
_ENGLISH_EXAMPLE = "for example: "
# These two words decide how a file is read, so they are never translated.
_OPTIONAL = "可不填"
_ENGLISH_OPTIONAL = "optional"
_UNFILLED_OPTION = re.compile(rf'^ *\w+: ""  # (?:{_OPTIONAL}|{_ENGLISH_OPTIONAL}).*', re.MULTILINE)


def form_comment(field: Field, names: Names, *, may_lack: bool = False) -> str:
    """Return the comment that a blank form with ``names`` has beside a field, or "".

    ``may_lack`` says that a file may omit the field, although it may not leave the field blank.
    """
    if names.is_english:
        return _english_comment(field, names, may_lack)
    notes = []
    if field.is_required:
        notes.append(_OPTIONAL if may_lack else translate_message(REQUIRED))
    if field.takes_any_word:
        notes.append(translate_message(EXAMPLE).format(example=join_list(field.constraints["enum"])))
    elif "enum" in field.constraints:
        notes.append(translate_message(ALLOWED).format(allowed=join_list(field.constraints["enum"])))
    elif field.example:
        notes.append(translate_message(EXAMPLE).format(example=field.example))
    return f"# {'，'.join(notes)}" if notes else ""


def _english_comment(field: Field, names: Names, may_lack: bool) -> str:
    notes = []
    if field.is_required:
        notes.append(_ENGLISH_OPTIONAL if may_lack else _ENGLISH_REQUIRED)
    choices = " | ".join(names.cell(field.name, word) for word in field.constraints.get("enum", ()))
    if choices:
        notes.append((_ENGLISH_EXAMPLE if field.takes_any_word else _ENGLISH_ALLOWED) + choices)
    elif example := english_example(names.cell(field.name, field.example)):
        notes.append(_ENGLISH_EXAMPLE + example)
    return f"# {'; '.join(notes)}" if notes else ""


def is_form_comment(text: str) -> bool:
    """Return whether a comment comes from a blank form."""
    starts = [translate_message(word).partition("{")[0] for word in (REQUIRED, ALLOWED, EXAMPLE)]
    starts += [_ENGLISH_REQUIRED, _ENGLISH_ALLOWED, _ENGLISH_EXAMPLE]
    starts += [f"{_OPTIONAL}，", f"{_ENGLISH_OPTIONAL};"]
    return text.startswith(tuple(f"# {start}" for start in starts))


def without_unfilled_options(text: str) -> str:
    """Return a filled form without the optional fields that were left blank. Line numbers stay the same."""
    return _UNFILLED_OPTION.sub("", text)


def kind_of(field: Field) -> str:
    """Return the name of a column's data type, with its unit."""
    kinds = {
        "string": _("text"),
        "number": _("a number"),
        "integer": _("a whole number"),
        "date": _("a date (2026-03-05)"),
        "boolean": _("yes or no"),
    }
    unit = _(", in {unit}").format(unit=translate_term(field.unit)) if field.unit else ""
    return kinds[field.type] + unit


def rules_of(field: Field, schema: TableSchema) -> Iterator[str]:
    """Yield the rules that the cells of a column keep to."""
    constraints = field.constraints
    if field.is_required:
        yield _("Required")
    if field.is_optional:
        yield _("this column may be left out")
    if field.role == ROLE:
        yield _("attach with cunwu attach, do not write by hand")
    if constraints.get("unique") or schema.primary_key == (field.name,):
        yield _("no repeats")
    if field.takes_any_word:
        yield _("Any term that the village uses; common ones are: {words}").format(
            words=join_list(map(_shown_choice, constraints["enum"]))
        )
    elif "enum" in constraints:
        yield _("Only these are allowed: {allowed}").format(
            allowed=join_list(map(_shown_choice, constraints["enum"]))
        )
    if "minimum" in constraints:
        yield _("not less than {minimum}").format(minimum=constraints["minimum"])
    if "maximum" in constraints:
        yield _("not more than {maximum}").format(maximum=constraints["maximum"])
    if "maxLength" in constraints:
        yield _("at most {limit} characters").format(limit=constraints["maxLength"])
    if field.finest is not None:
        yield _("smallest unit {step}").format(step=field.step)


def _shown_choice(word: str) -> str:
    """Return a choice as the reader must write it in a file, or else its translation."""
    language = current_language()
    name = names_in(language.code if language else "").choice(word)
    return translate_term(word) if name == word else name
