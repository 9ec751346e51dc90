"""Submissions that change a village's phone numbers, the only part of village.yaml that clerks may edit."""

from __future__ import annotations

import re
from collections.abc import Sequence

from generator.core.config.config_reader import decode_text, section_of
from generator.core.config.settings import contacts_of, written_contacts
from generator.core.config.strict_yaml.yaml_edit import differs_only_in, with_values
from generator.core.git.repository import GitRefusedError
from generator.core.language import N_, _
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.village import Contact
from generator.privacy.detectors.check_digits import is_landline

STEM = "village"
FILE = "village.yaml"
# The item of a submission that changes phone numbers. It has no columns, and no line in the register.
CONTACTS = DisclosureItem(
    name="contacts",
    title=N_("Phone numbers"),
    description="",
    schema=TableSchema(()),
    parts={},
    category="",
    question="",
    layout="document",
    cadence="standing",
    applies_to=(),
    basis={},
    written_checks={},
    is_document=True,
)
# Service numbers of the forms 12345, 95xxx or 96xxx (also with six digits), and 400 or 800 numbers.
_HOTLINE = re.compile(r"12[0-9]{3}|9[56][0-9]{3,4}|[48]00[0-9]{7}")


def is_contacts_path(display_path: str) -> bool:
    """Return whether a path in a submission stands for a village's phone numbers."""
    return display_path.endswith(f"/{FILE}")


def is_office_number(phone: str) -> bool:
    """Return whether a number is a landline or a hotline; only the county can declare a mobile public."""
    digits = re.sub(r"[-() ]", "", phone)
    return digits.isascii() and digits.isdigit() and bool(is_landline(digits) or _HOTLINE.fullmatch(digits))


def contacts_in(content: bytes | None) -> tuple[Contact, ...] | None:
    """Return the offices in a village's file; None if it cannot be read."""
    try:
        return None if content is None else contacts_of(section_of(*decode_text(FILE, content)))
    except SetupError:
        return None


def with_contacts(content: bytes, offices: Sequence[Contact]) -> bytes:
    """Return a village's file with these offices; every other line stays as it is."""
    return with_values(content, {"contacts": written_contacts(offices)})


def require_only_contacts(before: bytes | None, after: bytes) -> None:
    """Raise GitRefusedError unless ``after`` is a village's file ``before`` with other offices."""
    if contacts_in(after) is None or not differs_only_in(before, after, ["contacts"]):
        raise GitRefusedError(
            _(
                "Nothing about the village but its phone numbers can be changed here, "
                "so this was not accepted. Please tell the county."
            )
        )
