"""Draw the sample county's receipts and photographs of works:  python scripts/demo_pictures.py

All are made up, and say so. Writes site_config/demo_receipts/ anew, and names each picture in the column 票据
of its row. Needs Debian's fonts-noto-cjk.
"""

from __future__ import annotations

import csv
import hashlib
import io
import random
import shutil
from collections.abc import Callable
from decimal import Decimal
from pathlib import Path

from PIL import Image, ImageDraw, ImageFilter, ImageFont

from generator.core.values.receipt import stored_name

FOLDER = Path(__file__).resolve().parents[1] / "site_config" / "demo_receipts"
VILLAGE = FOLDER.parents[1] / "content" / "qingxi" / "qingshi"
# The third face of this collection has the mainland's forms.
FONT = "/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc"
FACE = 2
MARK = "演示数据"
WIDTH = 800
HEIGHT = 600
# Drawn larger and made smaller, so that edges are smooth.
SCALE = 2
Draw = ImageDraw.ImageDraw
Point = tuple[float, float]


def shape(draw: Draw, colour: str, *points: Point) -> None:
    """Draw a filled shape in the coordinates of the finished picture."""
    draw.polygon([(x * SCALE, y * SCALE) for x, y in points], fill=colour)


def disc(draw: Draw, colour: str, x: float, y: float, wide: float, high: float) -> None:
    """Draw a filled ellipse around a point."""
    draw.ellipse(
        [(x - wide) * SCALE, (y - high) * SCALE, (x + wide) * SCALE, (y + high) * SCALE], fill=colour
    )


def hills(draw: Draw, sky: str) -> None:
    """Draw sky, hills, a field and trees."""
    shape(draw, sky, (0, 0), (800, 0), (800, 600), (0, 600))
    shape(draw, "#8fb3a5", (0, 250), (160, 130), (330, 230), (520, 100), (800, 240), (800, 400), (0, 400))
    shape(draw, "#5f8f6b", (0, 300), (240, 220), (480, 290), (800, 230), (800, 420), (0, 420))
    shape(draw, "#7da357", (0, 330), (800, 310), (800, 600), (0, 600))
    for x, y in ((70, 315), (120, 322), (660, 305), (725, 312), (765, 304)):
        shape(draw, "#5a4632", (x - 4, y), (x + 4, y), (x + 4, y + 45), (x - 4, y + 45))
        disc(draw, "#3f6b3f", x, y - 18, 26, 34)


def road(draw: Draw, colour: str, until: float = 300) -> None:
    """Draw a road that runs from the viewer up to the height ``until``."""
    part = (until - 300) / 300
    left = 370 - part * 250
    right = 420 + part * 260
    shape(draw, colour, (120, 600), (680, 600), (right, until), (left, until))


def mud(draw: Draw) -> None:
    """Draw the road as it was: ruts and puddles."""
    hills(draw, "#c9d3d6")
    road(draw, "#8a6a48")
    for x, y, wide in ((330, 540, 60), (470, 500, 46), (380, 440, 34), (430, 390, 22), (395, 350, 14)):
        disc(draw, "#6f5236", x, y, wide * 1.2, wide * 0.34)
        disc(draw, "#9fb0b3", x, y + 2, wide, wide * 0.24)


def concrete(draw: Draw) -> None:
    """Draw the road half laid, with boards at its sides and a roller."""
    hills(draw, "#bcd9ea")
    road(draw, "#8a6a48")
    shape(draw, "#c8c8c2", (300, 380), (490, 380), (680, 600), (120, 600))
    shape(draw, "#c28a4a", (112, 600), (126, 600), (303, 380), (296, 380))
    shape(draw, "#c28a4a", (674, 600), (688, 600), (494, 380), (487, 380))
    shape(draw, "#e0a020", (345, 300), (445, 300), (445, 345), (345, 345))
    shape(draw, "#35536b", (360, 255), (420, 255), (425, 300), (355, 300))
    disc(draw, "#3b3b3b", 365, 356, 26, 26)
    disc(draw, "#3b3b3b", 425, 356, 26, 26)
    disc(draw, "#9a9a9a", 365, 356, 12, 12)
    disc(draw, "#9a9a9a", 425, 356, 12, 12)


def shoulder(draw: Draw) -> None:
    """Draw the finished road whose edge is still missing on one side."""
    hills(draw, "#a9d3ee")
    road(draw, "#cfcfc9")
    for y, wide in ((560, 9), (490, 7), (435, 6), (390, 4), (355, 3)):
        shape(
            draw,
            "#b2b2ac",
            (396 - wide * 30, y),
            (396 + wide * 30, y),
            (396 + wide * 30, y + 2),
            (396, y + 2),
        )
    shape(draw, "#8b8f8a", (60, 600), (120, 600), (370, 300), (362, 300))
    shape(draw, "#9c7448", (680, 600), (760, 600), (430, 300), (420, 300))
    for x, y in ((700, 560), (640, 500), (585, 440), (530, 385)):
        shape(draw, "#d03a2a", (x, y), (x + 16, y), (x + 10, y - 34), (x + 6, y - 34))


def tank(draw: Draw) -> None:
    """Draw a round tank of water with a ladder."""
    hills(draw, "#b7dcf0")
    shape(draw, "#b9bab4", (220, 300), (580, 300), (580, 500), (220, 500))
    disc(draw, "#b9bab4", 400, 500, 180, 40)
    disc(draw, "#d9dad5", 400, 300, 180, 42)
    disc(draw, "#5fa7c7", 400, 302, 158, 33)
    for x in (505, 535):
        shape(draw, "#4b5a60", (x, 290), (x + 5, 290), (x + 5, 520), (x, 520))
    for y in range(320, 510, 28):
        shape(draw, "#4b5a60", (505, y), (540, y), (540, y + 5), (505, y + 5))


def ramp(draw: Draw) -> None:
    """Draw the ramp at the door of an office."""
    shape(draw, "#cfe3ea", (0, 0), (800, 0), (800, 600), (0, 600))
    shape(draw, "#efe8d8", (180, 90), (800, 90), (800, 430), (180, 430))
    shape(draw, "#8a3f2f", (150, 60), (800, 60), (800, 100), (150, 100))
    shape(draw, "#47697a", (520, 200), (660, 200), (660, 430), (520, 430))
    shape(draw, "#93b6c4", (250, 190), (420, 190), (420, 310), (250, 310))
    shape(draw, "#a8aaa4", (0, 430), (800, 430), (800, 600), (0, 600))
    shape(draw, "#d6d7d1", (60, 560), (500, 430), (700, 430), (700, 500), (260, 600), (60, 600))
    for x, y in ((120, 545), (250, 506), (380, 468), (500, 432)):
        shape(draw, "#5b6a70", (x, y - 90), (x + 7, y - 90), (x + 7, y), (x, y))
    shape(draw, "#5b6a70", (118, 455), (507, 340), (507, 348), (118, 463))


PICTURES: tuple[tuple[str, str, Callable[[Draw], None]], ...] = (
    ("2026-02", "开工前的路", mud),
    ("2026-02", "七月浇路面", concrete),
    ("2026-02", "九月，右边路肩还没做", shoulder),
    ("2025-04", "建成的蓄水池", tank),
    ("2026-04", "服务站门口的坡道", ramp),
)


def drawn(scene: Callable[[Draw], None]) -> bytes:
    """Return a scene as a small JPEG, with a little grain as photographs have."""
    picture = Image.new("RGB", (WIDTH * SCALE, HEIGHT * SCALE))
    scene(ImageDraw.Draw(picture))
    picture = picture.resize((WIDTH, HEIGHT), Image.Resampling.LANCZOS).filter(ImageFilter.GaussianBlur(0.6))
    chance = random.Random(7)  # noqa: S311 (the same grain each time)
    grain = Image.frombytes("L", (100, 75), bytes(chance.randrange(96, 160) for _ in range(7500)))
    grain = grain.resize((WIDTH, HEIGHT), Image.Resampling.BICUBIC)
    picture = Image.blend(picture, Image.merge("RGB", (grain,) * 3), 0.06)
    draw = ImageDraw.Draw(picture)
    draw.rectangle((16, 16, 176, 68), fill="white")
    write(draw, (96, 41), MARK, 34, "#b3261e", "mm")
    return packed(picture, 62)


def write(draw: Draw, place: Point, text: str, size: int, colour: str = "#222", anchor: str = "lm") -> None:
    """Write one line of text."""
    draw.text(place, text, fill=colour, font=ImageFont.truetype(FONT, size, FACE), anchor=anchor)


def packed(picture: Image.Image, quality: int) -> bytes:
    """Return a picture as a JPEG."""
    stream = io.BytesIO()
    picture.save(stream, "JPEG", quality=quality, optimize=True, progressive=True)
    return stream.getvalue()


# Month and voucher of a payment, what its receipt is called, and who got the money.
PAYMENTS = (
    ("2025-12", "记-002", "工程款收据", "川水建筑队"),
    ("2026-04", "记-023", "工程款收据", "清溪水电安装社"),
    ("2026-06", "记-002", "工程款收据", "清溪水电安装社"),
    ("2026-07", "记-012", "抢险材料收据", "清溪砂石场"),
    ("2026-07", "记-015", "工程款收据", "川水建筑队"),
    ("2026-09", "记-017", "报酬发放单", "村干部 5 人"),
    ("2026-09", "记-021", "工程款收据", "川水建筑队"),
    ("2026-09", "记-028", "慰问品收据", "清溪副食店"),
    ("2026-09", "记-034", "工资发放单", "保洁员 3 人"),
)


def slip(title: str, payee: str, row: dict[str, str]) -> bytes:
    """Return the receipt of a ledger's row, with the row's own day, words and amount."""
    picture = Image.new("RGB", (560, 380), "#fbf8ee")
    draw = ImageDraw.Draw(picture)
    write(draw, (280, 38), title, 32, anchor="mm")
    lines = (
        ("日期", row["日期"]),
        ("付款", f"青石{row['主体']}"),
        ("收款", payee),
        ("事由", row["摘要"].partition("（")[0]),
        ("金额", f"{Decimal(row['支出']):,} 元"),
    )
    for number, (label, text) in enumerate(lines):
        top = 72 + 48 * number
        draw.rectangle((24, top, 536, top + 48), outline="#8a8577")
        write(draw, (40, top + 23), label, 24, "#666")
        write(draw, (120, top + 23), text, 26)
    write(draw, (280, 345), f"{MARK}，不是真实票据", 28, "#b3261e", "mm")
    return packed(picture, 35)


def stored(caption: str, content: bytes) -> str:
    """Store a picture, and return what names it in a table."""
    digest = hashlib.sha256(content).hexdigest()
    path = FOLDER / stored_name(digest, "jpg")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)
    return f"{caption} sha256:{digest}"


def attach(table: str, pictures_of: Callable[[dict[str, str]], list[str]]) -> None:
    """Fill the column 票据 of one of the village's tables."""
    path = VILLAGE / table
    rows = list(csv.DictReader(path.read_text("utf-8").splitlines()))
    rows = [row | {"票据": "；".join(pictures_of(row))} for row in rows]
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)


def photographs(row: dict[str, str]) -> list[str]:
    """Store the photographs of a work."""
    return [stored(caption, drawn(scene)) for work, caption, scene in PICTURES if work == row["项目号"]]


def receipts(row: dict[str, str]) -> list[str]:
    """Store the receipts of a payment."""
    return [
        stored(title, slip(title, payee, row))
        for month, voucher, title, payee in PAYMENTS
        if (month, voucher) == (row["日期"][:7], row["凭证号"])
    ]


def main() -> None:
    """Write all pictures, and name them in their tables."""
    shutil.rmtree(FOLDER, ignore_errors=True)
    attach("projects/2026.csv", photographs)
    for month in sorted({payment[0] for payment in PAYMENTS}):
        attach(f"finance/{month}.csv", receipts)


if __name__ == "__main__":
    main()
