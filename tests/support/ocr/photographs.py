"""Photographs for tests: receipts and printed ledgers as telephones take them, made when a test runs."""

from __future__ import annotations

import io
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from random import Random

from PIL import Image, ImageChops, ImageDraw, ImageEnhance, ImageFilter, ImageFont

from tests.support.privacy import generators

FONTS = "/usr/share/fonts/opentype/noto/Noto{}CJK-{}.ttc"
_SIMPLIFIED = 2
_DESK = (176, 164, 148)


@dataclass(frozen=True)
class Receipt:
    """A receipt, and the kinds of numbers that stand on it."""

    picture: Image.Image
    kinds: frozenset[str]


@cache
def font(size: int, family: str = "Sans", weight: str = "Regular") -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(FONTS.format(family, weight), size, index=_SIMPLIFIED)


def receipt(rng: Random, *, numbers: bool = True) -> Receipt:
    """Return a made-up receipt; without ``numbers`` all that looks like one is harmless."""
    name = f"{rng.choice(generators.FAMILY)}某"
    amount = rng.randrange(100, 900_000)
    lines = [
        f"日期：2026年{rng.randrange(1, 13)}月{rng.randrange(1, 29)}日    No.{generators.digits(rng, 8)}",
        f"交款单位：{rng.choice('青石白果大湾')}村股份经济合作社",
        f"事由：{rng.choice(('村内道路清扫工资', '水渠清淤人工费', '办公用品', '路灯维修材料款'))}",
        f"金额：￥{amount / 100:,.2f}   数量 {rng.randrange(1, 90)}",
        f"收款人：{name}",
        f"统一社会信用代码：{generators.credit_code(rng)}",
        f"发票代码 {generators.digits(rng, 12)}  校验码 {generators.digits(rng, 5)}",
    ]
    kinds: set[str] = set()
    if numbers:
        kinds = set(rng.sample(("citizen-id", "mobile", "bank-card"), rng.randrange(1, 4)))
        text = {
            "citizen-id": f"身份证号{rng.choice('： ')}{generators.citizen(rng)}",
            "mobile": f"{rng.choice(('联系电话：', '电话 ', '手机：'))}{generators.mobile(rng)}",
            "bank-card": f"开户行账号：{rng.choice((generators.card, generators.card16))(rng)}",
        }
        lines += [text[kind] for kind in sorted(kinds)]
    rng.shuffle(lines)
    page = Image.new("RGB", (1200, 1600), rng.choice(((252, 250, 244), (255, 255, 255), (250, 238, 226))))
    draw = ImageDraw.Draw(page)
    family = rng.choice(("Sans", "Serif"))
    draw.text((420, 70), "收 款 收 据", font=font(56, family, "Bold"), fill=(30, 30, 30))
    size = rng.choice((28, 32, 38))
    for number, line in enumerate(lines):
        draw.text((80, 220 + number * 118), line, font=font(size, family), fill=(35, 35, 50))
        draw.line((70, 220 + number * 118 + 76, 1130, 220 + number * 118 + 76), fill=(150, 150, 160))
    return Receipt(page, frozenset(kinds))


def photographed(page: Image.Image, rng: Random, *, turn: float = 5, stamped: bool = True) -> bytes:
    """Return the JPEG of a page as a hurried hand takes it: turned, blurred, badly lit, stamped over."""
    if stamped and rng.random() < 0.5:
        page = _stamped(page, rng)
    page = page.rotate(rng.uniform(-turn, turn), Image.Resampling.BICUBIC, expand=True, fillcolor=_DESK)
    if rng.random() < 0.5:
        page = page.filter(ImageFilter.GaussianBlur(rng.uniform(0.4, 1.4)))
    if rng.random() < 0.5:
        shade = Image.linear_gradient("L").rotate(rng.choice((0, 90, 180, 270))).resize(page.size)
        shade = shade.point(lambda grey: 255 - grey * 0.5)
        page = ImageChops.multiply(page, Image.merge("RGB", (shade, shade, shade)))
    if rng.random() < 0.3:
        page = ImageEnhance.Contrast(page).enhance(rng.uniform(0.5, 0.9))
    return jpeg(page, rng.randrange(40, 90))


def tilt_of(page: Image.Image, rng: Random, turn: float = 5) -> float:
    """Return the degrees by which ``photographed`` turns a page, given an ``rng`` in the same state."""
    if rng.random() < 0.5:
        _stamped(page, rng)
    return rng.uniform(-turn, turn)


def jpeg(page: Image.Image, quality: int = 85) -> bytes:
    stream = io.BytesIO()
    page.save(stream, "JPEG", quality=quality)
    return stream.getvalue()


def _stamped(page: Image.Image, rng: Random) -> Image.Image:
    """Return a page with an office's round red stamp on it, through which the print can be seen."""
    stamp = Image.new("RGB", page.size, "white")
    draw = ImageDraw.Draw(stamp)
    x, y = rng.randrange(300, page.width - 300), rng.randrange(page.height // 4, page.height * 3 // 4)
    red = (232, 120, 120)
    draw.ellipse((x - 170, y - 170, x + 170, y + 170), outline=red, width=9)
    draw.text((x - 130, y - 30), "财务专用章", font=font(50, "Serif", "Bold"), fill=red)
    return ImageChops.multiply(page, stamp)


def printed(
    rows: Sequence[Sequence[str]],
    widths: Sequence[int],
    *,
    titles: Sequence[str] = (),
    below: Sequence[str] = (),
    height: int = 44,
    size: int = 24,
    lined: bool = True,
) -> Image.Image:
    """Return a printed sheet: titles in the middle, a table whose numbers stand on the right, a foot."""
    width = sum(widths) + 160
    page = Image.new("RGB", (width, 120 + height * (len(rows) + len(below)) + 70 * len(titles)), "white")
    draw = ImageDraw.Draw(page)
    top = 40
    for number, title in enumerate(titles):
        letters = font(size + (14 if number == 0 else 0))
        draw.text((width / 2, top + 20), title, font=letters, fill="black", anchor="mm")
        top += 70 if number == 0 else 50
    for row in rows:
        left = 80
        for text, wide in zip(row, widths, strict=True):
            if lined:
                draw.rectangle((left, top, left + wide, top + height), outline=(60, 60, 60), width=2)
            is_amount = (
                bool(text) and text.replace(",", "").replace(".", "").lstrip("-").isdigit() and "." in text
            )
            place = (left + wide - 10, "rm") if is_amount else (left + 10, "lm")
            draw.text((place[0], top + height / 2), text, font=font(size), fill=(15, 15, 15), anchor=place[1])
            left += wide
        top += height
    for text in below:
        draw.text((90, top + height / 2), text, font=font(size), fill=(15, 15, 15), anchor="lm")
        top += height
    return page


HEADING = ("日期", "凭证号", "摘要", "类别", "收入", "支出", "结余")
WIDTHS = (160, 130, 380, 150, 170, 170, 190)
_SPENT = (("村内道路清扫工资", "维修养护"), ("购办公用品", "办公费"), ("水渠清淤人工费", "维修养护"))
_EARNED = (("收鱼塘承包费", "发包收入"), ("收门面房租金", "发包收入"), ("存款利息", "利息"))


def ledger_rows(
    rng: Random, count: int, opening: int = 61_290_318, month: str = "2026-10"
) -> list[list[str]]:
    """Return a month of entries with their running balance, the balance brought forward first."""
    balance = opening
    rows = [[f"{month}-01", "", "上月结转", "上月结转", "", "", f"{balance / 100:,.2f}"]]
    for number in range(1, count):
        amount = rng.choice((rng.randrange(100, 9_000) * 100, rng.randrange(1_000, 2_000_000)))
        earns = rng.random() < 0.3
        words, kind = rng.choice(_EARNED if earns else _SPENT)
        balance += amount if earns else -amount
        text = f"{amount / 100:,.2f}"
        day = 1 + number * 27 // count
        sides = (text, "") if earns else ("", text)
        rows.append([f"{month}-{day:02}", f"记-{number:03}", words, kind, *sides, f"{balance / 100:,.2f}"])
    return rows


def ledger_page(rows: Sequence[Sequence[str]], title: str = "青石村2026年10月财务收支公开表") -> Image.Image:
    return printed([HEADING, *rows], WIDTHS, titles=(title,), below=("制表：报账员    审核：村务监督委员会",))
