"""The scan of finished pages stops personal data that the scan of the source files cannot see."""

from __future__ import annotations

from pathlib import Path

from tests.support.cli import cunwu
from tests.support.importer.making import mobile

PAGE = "xi/finance/2026-02/index.html"
# The template holds the number backwards, so the number itself first appears in the rendered page.
TEMPLATE = """{% extends "layouts/ledger.html.j2" %}
{% block body %}{{ super() }}<p>{{ "BACKWARDS" | reverse }}</p>{% endblock %}
"""


def test_a_page_with_a_private_phone_number_is_not_published(published: Path):
    root = published / "county"
    earlier = (root / "site" / PAGE).read_bytes()
    template = root / "site_config/theme/items/finance.html.j2"
    template.parent.mkdir(parents=True, exist_ok=True)
    template.write_text(TEMPLATE.replace("BACKWARDS", mobile()[::-1]), "utf-8")

    done = cunwu("build", "--root", root, "--workers", "1")

    output = done.stdout + done.stderr
    assert done.returncode == 1, output
    assert PAGE in output
    assert mobile() not in output
    assert (root / "site" / PAGE).read_bytes() == earlier
