"""Watches what a page draws into the group's picture, and what it says aloud."""

from __future__ import annotations

import base64
import io
from dataclasses import dataclass

import zxingcpp
from PIL import Image
from playwright.sync_api import Page

WATCH_PEN = """
    window.drawn = [];
    const fillText = CanvasRenderingContext2D.prototype.fillText;
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y, most) {
        const width = this.measureText(text).width, left = this.textAlign === "right" ? x - width : x;
        if (text) drawn.push([text, +/(\\d+)px/.exec(this.font)[1], left, left + width, y]);
        fillText.call(this, text, x, y, most);
    };
"""
# This browser has no voice. With ``window.slow`` a sentence never ends.
VOICE = """
    window.spoken = [];
    speechSynthesis.speak = words => {
        if (!words.text) return;
        spoken.push(words.text);
        setTimeout(() => { words.onstart(); if (!window.slow) words.onend(); });
    };
"""


@dataclass(frozen=True)
class Picture:
    """A picture, and each text on it as (text, size, left, right, baseline)."""

    image: Image.Image
    texts: list[tuple[str, int, float, float, float]]

    @classmethod
    def of(cls, page: Page, url: str) -> Picture:
        """Return the picture at a data URL, which ``page`` has just drawn."""
        content = base64.b64decode(url.removeprefix("data:image/png;base64,"))
        return cls(Image.open(io.BytesIO(content)), page.evaluate("drawn.splice(0)"))

    @property
    def words(self) -> str:
        """Return all texts without blanks, so that a line break matters to no search."""
        return "".join(text for text, *_place in self.texts).replace(" ", "")

    @property
    def address(self) -> str:
        """Return what its QR code says after a chat has halved and compressed the picture."""
        sent = io.BytesIO()
        self.image.convert("RGB").resize((500, 889)).save(sent, "JPEG", quality=60)
        (code,) = zxingcpp.read_barcodes(Image.open(sent))
        return str(code.text)

    @property
    def misfits(self) -> list[str]:
        """Return the texts that are under 28 px, leave the picture or lie on another."""
        return [
            text
            for n, (text, size, left, right, line) in enumerate(self.texts)
            if size < 28
            or not (0 <= left < right <= 750 and size * 0.8 <= line <= self.image.height - 4)
            or any(
                left < other_right - 1 and other_left < right - 1 and line - size * 0.75 < other < line + 1
                for m, (_text, _size, other_left, other_right, other) in enumerate(self.texts)
                if m != n
            )
        ]


def shared(page: Page) -> tuple[Picture, str]:
    """Press 发到群里; return the picture and the text."""
    page.get_by_role("button", name="发到群里").first.click()
    url = page.get_by_role("dialog").locator("img").get_attribute("src") or ""
    return Picture.of(page, url), page.locator(".cw-panel__text").inner_text()


def heard(page: Page, button: str = "听这页") -> list[str]:
    """Press a button that reads aloud, and return what is said."""
    page.get_by_role("button", name=button).click()
    page.wait_for_function("spoken.length && !document.querySelector('[data-speaking]')")
    return list(page.evaluate("spoken.splice(0)"))
