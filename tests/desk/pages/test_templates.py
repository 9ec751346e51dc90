"""The desk's templates are written to be read."""

from __future__ import annotations

import re

from generator.core.language.embedded_messages import with_chinese_messages
from tests.support.sample import ROOT

TEMPLATES = ROOT / "generator/desk/templates"
FAULTS = {
    "a long line": r"^.{121}",
    "an address without url_for": r"""(?:href|action|src)=["']/|["']/[\w/]+["'] *~""",
    "jargon": "当作|照收|公开周期|主体",
}


def test_templates_have_short_lines_plain_words_and_no_spelled_addresses():
    paths = sorted(TEMPLATES.rglob("*.j2"))

    # The jargon is Chinese, and an English message stays on one line however long it is.
    faults = [
        f"{path.name}:{number}: {fault}"
        for path in paths
        for number, line in enumerate(with_chinese_messages(path.read_text("utf-8")).splitlines(), 1)
        for fault, pattern in FAULTS.items()
        if re.search(pattern, line)
    ]

    assert paths
    assert faults == []
