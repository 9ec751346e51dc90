"""The scan of a county's wheel leaves out only what equals the running program."""

from __future__ import annotations

import base64
import hashlib

from generator.core.system.program_files import file_content, program_files
from generator.privacy.extractors.own_wheel import without_program_files

NAME = "generator/cli.py"
RECORD = "cunwu-1.dist-info/RECORD"
CONTENT = file_content(program_files()[NAME])
DIGEST = base64.urlsafe_b64encode(hashlib.sha256(CONTENT).digest()).rstrip(b"=").decode()
LINE = f'"{NAME}",sha256={DIGEST},{len(CONTENT)}'


def test_an_unchanged_file_and_its_line_of_the_record_are_left_out():
    members = [(NAME, CONTENT), (RECORD, f"{LINE}\n{LINE},more\n".encode())]

    assert list(without_program_files(members)) == [(RECORD, f"\n{LINE},more\n".encode())]


def test_a_changed_file_and_its_line_of_the_record_are_scanned():
    members = [(NAME, CONTENT + b"#"), ("other.py", CONTENT), (RECORD, f"{LINE}\n".encode())]

    assert list(without_program_files(members)) == members
