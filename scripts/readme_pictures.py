"""Regenerate the READMEs' pictures from the sample:  make && .venv/bin/python scripts/readme_pictures.py

Name a language, such as en, to regenerate only its picture.
"""

from __future__ import annotations

import base64
import html
import io
import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from PIL import Image
from playwright.sync_api import Browser, sync_playwright

from generator.core.system.loopback_server import serving_folder

ROOT = Path(__file__).resolve().parents[1]
MONTH = "finance/2026-09"
DESKTOP_WIDTH = 1240
PHONE_WIDTH = 380


class Edition(NamedTuple):
    """One README's picture: the home page on a desktop, a month on a phone, and the auditor's diff."""

    file: str
    address: str
    records: str
    captions: tuple[str, ...]


EDITIONS = {
    "zh-Hans": Edition(
        "screens.png",
        "qingshi/",
        "content/qingxi/qingshi",
        ("村的首页", "手机上一个月的账", "审计看到的改动"),
    ),
    "en": Edition(
        "screens.en.png",
        "en/willow/",
        "content/riverside/willow",
        ("A village's home page", "A month, on a phone", "The auditor's diff"),
    ),
}
STYLE = """<style>
body { display: grid; grid-template-columns: auto auto; gap: 8px 20px; width: max-content; margin: 0;
  padding: 8px 20px 20px; background: #e8ece9; font: bold 22px/2 sans-serif; }
div:last-child { grid-column: 1 / -1; }
img { display: block; height: 840px; border-radius: 16px; }
pre { max-width: 1600px; margin: 0; padding: 20px; border-radius: 16px; background: #17211c; color: #e8ece9;
  font: 20px/1.5 monospace; white-space: pre-wrap; }
</style>"""


def screen(browser: Browser, address: str, width: int) -> bytes:
    """Return a picture of a page's first screen."""
    page = browser.new_page(viewport={"width": width, "height": 840}, device_scale_factor=1.5)
    page.goto(address, wait_until="networkidle")
    return page.screenshot()


def diff(language: str) -> str:
    """Return the command that shows the month's last correction, and its output."""

    def run(*command: str) -> str:
        return subprocess.check_output(command, cwd=ROOT / "build/demo", text=True).strip()

    commit = run("git", "log", "-1", "--format=%h", "--", f"{EDITIONS[language].records}/{MONTH}.csv")
    command = ("diff", f"{commit}~", commit)
    output = run(sys.executable, "-m", "generator.cli", "--lang", language, *command)
    return f"$ cunwu {' '.join(command)}\n\n{output}"


def main() -> None:
    """Write one picture for each language into docs/."""
    chromium = os.environ.get("CHROMIUM") or shutil.which("chromium")
    with serving_folder(0, ROOT / "site") as site, sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=chromium, args=["--disable-background-networking"]
        )
        for language in sys.argv[1:] or EDITIONS:
            edition = EDITIONS[language]
            home = site + edition.address
            pictures = [screen(browser, home, DESKTOP_WIDTH), screen(browser, f"{home}{MONTH}/", PHONE_WIDTH)]
            encoded = (base64.b64encode(picture).decode() for picture in pictures)
            panels = [f'<img src="data:image/png;base64,{picture}">' for picture in encoded]
            panels.append(f"<pre>{html.escape(diff(language))}</pre>")
            page = browser.new_page(device_scale_factor=1.5)
            page.set_content(STYLE + "".join(map("<div>{}{}</div>".format, edition.captions, panels)))
            whole = Image.open(io.BytesIO(page.locator("body").screenshot())).convert("RGB")
            whole.quantize(128, Image.Quantize.FASTOCTREE).save(ROOT / "docs" / edition.file, optimize=True)


if __name__ == "__main__":
    main()
