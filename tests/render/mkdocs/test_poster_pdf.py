"""Poster PDFs: real WeasyPrint, read back with pypdf."""

from __future__ import annotations

import io
import sys

import pypdf
import pytest

from generator.core.values.finding import SetupError
from generator.render.mkdocs.poster_pdf import pdf_of

FONT = '"Noto Sans CJK SC", sans-serif'


def document(body: str) -> str:
    return f'<html lang="zh-CN"><title>公开</title><style>body {{ font-family: {FONT} }}</style>{body}</html>'


@pytest.mark.usefixtures("system_tools")
def test_nothing_is_fetched(tmp_path):
    picture = tmp_path / "secret.svg"
    picture.write_text('<svg xmlns="http://www.w3.org/2000/svg"><text>密</text></svg>', encoding="utf-8")
    pdf = pdf_of(document(f'<p>公开</p><img src="{picture.as_uri()}" alt="无">'))

    text = pypdf.PdfReader(io.BytesIO(pdf.content)).pages[0].extract_text()
    assert "密" not in text
    assert "公开" in text


def test_a_machine_without_the_library_gets_advice_on_what_to_install(monkeypatch):
    monkeypatch.setitem(sys.modules, "weasyprint", None)

    with pytest.raises(SetupError, match=r"pip install .*poster"):
        pdf_of(document("<p>公开</p>"))
