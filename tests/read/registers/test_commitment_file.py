"""A list commitment reads the same with and without the YAML parser."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from generator.core.values.list_commitment import ListCommitment
from generator.read.registers.commitment_file import commitment_text, read_commitment

pytestmark = pytest.mark.slow

GROUPS = {"一组": Decimal("10.50"), "二组": Decimal("-2")}
COMMITMENT = ListCommitment(
    12, {"金额": Decimal("8.50")}, "ab" * 32, standard={"亩": Decimal(1)}, groups=GROUPS
)
TEXT = commitment_text(COMMITMENT)


def test_a_file_with_any_one_character_changed_reads_as_yaml_reads_it():
    for index in range(len(TEXT)):
        for char in ("", "一", "0", '"', " ", "\n"):
            content = f"{TEXT[:index]}{char}{TEXT[index + 1 :]}".encode()

            # A blank first line means nothing to YAML, and is not the form that the program writes.
            assert read_commitment(content, "a") == read_commitment(b"\n" + content, "a"), content.decode()


def test_the_kinds_of_warning_are_read_back_and_any_other_word_is_refused():
    text = commitment_text(replace(COMMITMENT, warnings=("repeated",)))

    assert read_commitment(text.encode(), "a.sealed.yaml").warnings == ("repeated",)
    assert read_commitment(text.replace("repeated", "Alma").encode(), "a.sealed.yaml").code == "seal-form"
