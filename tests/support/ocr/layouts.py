"""Receipts that carry one personal number in each of the ways that forms and clerks write it."""

from __future__ import annotations

import io
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from random import Random
from urllib.parse import quote

import segno
import zxingcpp
from PIL import Image, ImageChops, ImageDraw, ImageFont, ImageOps
from pypdf import PdfReader, PdfWriter
from pypdf.generic import DecodedStreamObject

from generator.privacy.redact.receipt_format import Bar
from tests.support.ocr.photographs import font, tilt_of
from tests.support.privacy import generators
from tests.support.privacy.files import pdf

_INK, _RULES = (35, 35, 50), ((60, 60, 60), (130, 130, 140), (200, 70, 70), (60, 140, 90))
_LABELS = {
    "citizen-id": ("身份证号", "证件号码", "公民身份号码"),
    "mobile": ("联系电话", "手机", "电话"),
    "bank-card": ("卡号", "收款账号", "银行卡号"),
}
_GROUPS = {"citizen-id": (6, 8, 4), "mobile": (3, 4, 4), "bank-card": (4, 4, 4, 4, 3)}


@dataclass(frozen=True)
class Sheet:
    """A patch of paper; ``secret`` is white where a personal number is drawn on it."""

    picture: Image.Image
    secret: Image.Image

    @classmethod
    def blank(cls, width: float, height: float, colour: str | tuple[int, int, int] = "white") -> Sheet:
        size = (round(width), round(height))
        return cls(Image.new("RGB", size, colour), Image.new("L", size))

    def turned(self, degrees: float) -> Sheet:
        smooth = Image.Resampling.BICUBIC
        picture = self.picture.rotate(degrees, smooth, expand=True, fillcolor="white")
        return Sheet(picture, self.secret.rotate(degrees, smooth, expand=True))

    def put(self, patch: Sheet, x: int, y: int) -> None:
        area = (x, y, x + patch.picture.width, y + patch.picture.height)
        self.picture.paste(ImageChops.multiply(self.picture.crop(area), patch.picture), area)
        self.secret.paste(patch.secret, area)


@dataclass(frozen=True)
class Pen:
    """A number with its label, and the letters in which they are written."""

    rng: Random
    kind: str
    label: str
    number: str
    letters: ImageFont.FreeTypeFont

    @property
    def size(self) -> int:
        return int(self.letters.size)

    def write(
        self, sheet: Sheet, x: float, y: float, words: str, digits: str = "", anchor: str = "lm"
    ) -> float:
        """Write harmless ``words``, then secret ``digits``; return where they end."""
        draw = ImageDraw.Draw(sheet.picture)
        draw.text((x, y), words, font=self.letters, fill=_INK, anchor=anchor)
        x += self.letters.getlength(words)
        draw.text((x, y), digits, font=self.letters, fill=_INK, anchor=anchor)
        ImageDraw.Draw(sheet.secret).text((x, y), digits, font=self.letters, fill=255, anchor=anchor)
        return x + self.letters.getlength(digits)


def _line(pen: Pen, digits: str = "") -> Sheet:
    words, digits = f"{pen.label}：", digits or pen.number
    sheet = Sheet.blank(pen.letters.getlength(words + digits) + 10, pen.size * 1.6)
    pen.write(sheet, 4, pen.size * 0.8, words, digits)
    return sheet


def _grouped(pen: Pen) -> Sheet:
    sizes = pen.rng.choice((_GROUPS[pen.kind], _GROUPS[pen.kind], (4, 4, 4, 4, 4)))
    groups = [pen.number[sum(sizes[:at]) : sum(sizes[: at + 1])] for at in range(len(sizes))]
    return _line(pen, pen.rng.choice((" ", "-", "   ", "       ")).join(filter(None, groups)))


def _two_lines(pen: Pen) -> Sheet:
    cut, step = pen.rng.randrange(2, len(pen.number) - 1), pen.size * pen.rng.uniform(1.25, 1.9)
    sheet = Sheet.blank(1000, pen.size * 4)
    is_prose = pen.rng.random() < 0.5
    words = f"今领到清淤人工费，{pen.label}" if is_prose else f"{pen.label}："
    pen.write(sheet, 4, pen.size, words, pen.number[:cut])
    left = 4 if is_prose else 4 + pen.rng.choice((0, pen.letters.getlength(words)))
    end = pen.write(sheet, left, pen.size + step, "", pen.number[cut:])
    pen.write(sheet, end, pen.size + step, "，已当面点清，特此为据。" if is_prose else "")
    return sheet


def _narrow_cell(pen: Pen) -> Sheet:
    """Return a table in whose narrow column the number takes two or three lines."""
    per_line = pen.rng.randrange(len(pen.number) // 3 + 1, len(pen.number) - 1)
    pieces = [pen.number[at : at + per_line] for at in range(0, len(pen.number), per_line)]
    wide = max(pen.letters.getlength(pieces[0]), pen.letters.getlength(pen.label)) + 30
    edges, step = (2, 150, 150 + wide, 350 + wide), pen.size * 1.3
    rules = (2, pen.size * 2, pen.size * 2.8 + step * len(pieces))
    sheet = Sheet.blank(edges[-1] + 4, rules[-1] + 4)
    for column, (heading, text) in enumerate((("姓名", "田某"), (pen.label, ""), ("金额", "1200.00"))):
        for row, words in enumerate((heading, text)):
            cell = (edges[column], rules[row], edges[column + 1], rules[row + 1])
            ImageDraw.Draw(sheet.picture).rectangle(cell, outline=_RULES[0], width=2)
            pen.write(sheet, cell[0] + 14, (cell[1] + cell[3]) / 2, words)
    is_centred = pen.rng.random() < 0.5
    for row, piece in enumerate(pieces):
        left = (wide - pen.letters.getlength(piece)) / 2 if is_centred else 14
        pen.write(sheet, edges[1] + left, rules[1] + pen.size * 0.4 + step * (row + 0.5), "", piece)
    return sheet


def _boxes(pen: Pen) -> Sheet:
    """Return one digit to a box: a joined grid, single squares, a comb, or nothing but wide spaces."""
    style, rule = pen.rng.choice(("grid", "grid", "squares", "comb", "none")), pen.rng.choice(_RULES)
    pitch = min(pen.size * pen.rng.uniform(1.05, 1.7), 1000 / (len(pen.number) + 1))
    high, left = pen.size * pen.rng.uniform(1.3, 1.8), pen.letters.getlength(pen.label) + 24
    is_below = left + pitch * (len(pen.number) + 1) > 1040
    left, top = (4, pen.size * 1.7) if is_below else (left, 4)
    sheet = Sheet.blank(1050, top + high + 6)
    pen.write(sheet, 4, pen.size * 0.8 if is_below else top + high / 2, pen.label)
    draw, width = ImageDraw.Draw(sheet.picture), pen.rng.choice((1, 2, 2, 3))
    for at, digit in enumerate([*pen.number, ""]):
        x = left + at * pitch
        if style == "comb":
            comb = (x, top + high * 0.6, x, top + high, x + pitch, top + high)
            draw.line(comb, fill=rule, width=width)
        elif style != "none":
            right = x + pitch + (width - 1 if style == "grid" else -5)
            draw.rectangle((x, top, right, top + high), outline=rule, width=width)
        x, y = x + pitch / 2 - 1 + pen.rng.uniform(-2, 2), top + high / 2 - 1 + pen.rng.uniform(-2, 2)
        pen.write(sheet, x, y, "", digit, "mm")
    return sheet


def _vertical(pen: Pen) -> Sheet:
    """Return upright characters one below the other, as on the stub of a receipt."""
    step = pen.size * pen.rng.uniform(1.0, 1.35)
    sheet = Sheet.blank(pen.size * 1.6, step * (len(pen.label + pen.number) + 1))
    for at, mark in enumerate(pen.label + pen.number):
        words, digits = (mark, "") if at < len(pen.label) else ("", mark)
        pen.write(sheet, pen.size * 0.8, step * (at + 0.8), words, digits, "mm")
    return sheet


def _stamp(pen: Pen) -> Sheet:
    """Return a trader's oval stamp, which has the number across its middle, set on print or on bare paper."""
    wide = pen.letters.getlength(pen.number) + 80
    stamp = Sheet.blank(wide + 4, 254)
    ImageDraw.Draw(stamp.picture).ellipse((2, 2, wide, 250), outline=_INK, width=7)
    pen.write(stamp, 40, 126, "", pen.number)
    pen.write(stamp, wide / 2 - 2.5 * pen.size, 190, "发票专用章")
    red = ImageOps.colorize(stamp.picture.convert("L"), (225, 50, 55), "white", blackpoint=_INK[0])
    sheet = Sheet.blank(900, 600)
    for row in range(pen.rng.choice((0, 3))):
        pen.write(sheet, 4, 100 + row * 70, "销售方：青石村田某五金店，已收讫")
    sheet.put(Sheet(red, stamp.secret).turned(pen.rng.uniform(-25, 25)), 200, 0)
    return sheet


def _code(picture: Image.Image) -> Sheet:
    return Sheet(picture.convert("RGB"), ImageChops.invert(picture.convert("L")))


def qr_picture(content: str | bytes, scale: int = 5) -> Image.Image:
    stream = io.BytesIO()
    encoding = "utf-8" if isinstance(content, str) else None
    segno.make(content, micro=False, encoding=encoding).save(stream, kind="png", scale=scale)
    return Image.open(stream).convert("RGB")


def _qr_code(pen: Pen) -> Sheet:
    text = f"{pen.label}：{pen.number}"
    contents = (
        text,
        text.encode("gbk"),
        pen.number,
        f"田某|{pen.number}|1200.00",
        f"https://pay.example.invalid/r?q={quote(text)}",
        f"BEGIN:VCARD\nFN:田某\nNOTE:{pen.number}\nEND:VCARD",
    )
    return _code(qr_picture(pen.rng.choice(contents), pen.rng.randrange(4, 8)))


def barcode_picture(content: str, form: str = "Code128", scale: int = 3) -> Image.Image:
    drawn = zxingcpp.create_barcode(content, getattr(zxingcpp.BarcodeFormat, form)).to_image(scale=scale)
    return Image.fromarray(drawn).convert("RGB")


def _barcode(pen: Pen) -> Sheet:
    form = pen.rng.choice(("Code128", "Code128", "Code39", "PDF417", "DataMatrix"))
    scale = {"Code128": pen.rng.choice((3, 4)), "Code39": 3, "PDF417": 4, "DataMatrix": 7}[form]
    return _code(barcode_picture(pen.number, form, scale))


_PATCHES: dict[str, Callable[[Pen], Sheet]] = {
    "one line": _line,
    "grouped": _grouped,
    "two lines": _two_lines,
    "narrow cell": _narrow_cell,
    "boxes": _boxes,
    "vertical": _vertical,
    "sideways": lambda pen: _line(pen).turned(pen.rng.choice((90, 270))),
    "upside down": lambda pen: _line(pen).turned(180),
    "aslant": lambda pen: _line(pen).turned(pen.rng.choice((-1, 1)) * pen.rng.uniform(8, 50)),
    "stamp": _stamp,
    "QR code": _qr_code,
    "barcode": _barcode,
}
LAYOUTS = (*_PATCHES, "page turned")


def invoice_number(rng: Random) -> str:
    return f"26{rng.choice(('44', '33', '51', '11'))}2000000{generators.digits(rng, 9)}"


def _harmless(pen: Pen) -> Sheet:
    """Return what only looks personal: an invoice's number and code, a serial, columns of figures."""
    rng, sheet, step = pen.rng, Sheet.blank(1000, 640), pen.size * 1.5
    invoice = invoice_number(rng)
    sheet.put(_code(qr_picture(f"01,32,,{invoice},1200.00,20260908,,{generators.digits(rng, 4)}")), 0, 0)
    pen.write(sheet, 240, 40, "发票号码：")
    pen.write(sheet, 250 + pen.size * rng.choice((5, 7)), 40, invoice)
    pen.write(sheet, 240, 40 + step, "交易流水号")
    pen.write(sheet, 250 + pen.size * 7, 40 + step, "7" + generators.digits(rng, rng.randrange(14, 19)))
    sheet.put(_code(barcode_picture("8" + generators.digits(rng, 15))), 240, 150)
    for row in range(5):
        cells = (str(row + 1), f"202609{rng.randrange(10, 29)}", str(rng.randrange(100, 20_000)))
        for left, text in zip((10, 120, 400, 620), (*cells, generators.digits(rng, 8)), strict=True):
            pen.write(sheet, left, 360 + row * step, text)
    return Sheet(sheet.picture, Image.new("L", sheet.picture.size))


def patch_of(layout: str, rng: Random) -> tuple[Pen, Sheet]:
    """Return a number, and a patch that shows it in ``layout``; "harmless" shows none."""
    kind = rng.choice(sorted(_LABELS))
    makers = {"citizen-id": generators.citizen, "mobile": generators.mobile}
    number = makers.get(kind, rng.choice((generators.card, generators.card16)))(rng)
    letters = font(rng.choice((24, 28, 32, 36)), rng.choice(("Sans", "Serif")))
    pen = Pen(rng, kind, rng.choice(_LABELS[kind]), number, letters)
    if layout == "page turned":
        layout = rng.choice(("one line", "two lines", "boxes", "sideways"))
    return pen, (_harmless if layout == "harmless" else _PATCHES[layout])(pen)


def shows_through(page: Sheet, seed: int, bars: Sequence[Bar], turn: float = 5) -> bool:
    """Return whether ink of the number is left beside ``bars`` on ``photographed(page, Random(seed))``."""
    secret = page.secret.rotate(tilt_of(page.picture, Random(seed), turn), expand=True)
    for bar in bars:
        ImageDraw.Draw(secret).polygon([(x * secret.width, y * secret.height) for x, y in bar], fill=0)
    # A sliver of one character's edge tells nothing.
    return sum(secret.histogram()[128:]) > 0.01 * sum(page.secret.histogram()[128:])


def receipt_in(layout: str, rng: Random) -> tuple[Pen, Sheet]:
    """Return a number, and a whole receipt that shows it in ``layout``."""
    pen, patch = patch_of(layout, rng)
    page = Sheet.blank(1200, 1500, rng.choice(((252, 250, 244), (255, 255, 255), (250, 238, 226))))
    ImageDraw.Draw(page.picture).text((420, 60), "收 款 收 据", font=font(56, "Serif", "Bold"), fill=_INK)
    lines = (
        f"日期：2026年{rng.randrange(1, 13)}月{rng.randrange(1, 29)}日    No.{generators.digits(rng, 8)}",
        f"交款单位：{rng.choice('青白大')}石村股份经济合作社",
        f"统一社会信用代码：{generators.credit_code(rng)}",
        f"事由：{rng.choice(('村内道路清扫工资', '水渠清淤人工费', '路灯维修材料款'))}",
        f"金额：￥{rng.randrange(100, 900_000) / 100:,.2f}   收款人：田某",
    )
    for row, line in enumerate(lines):
        pen.write(page, 80, 220 + row * 90, line)
    pen.write(page, 80, 1430, "会计：李某      出纳：王某      审核：村务监督委员会")
    is_margin = patch.picture.width < 100
    page.put(patch, *((rng.randrange(1000, 1120), 160) if is_margin else (80, 650)))
    return pen, page.turned(rng.choice((90, 180, 270))) if layout == "page turned" else page


def drawn_pdf(modules: Sequence[Sequence[int]]) -> bytes:
    """Return a PDF with a word of text, and a square for each dark one of a code's ``modules``."""
    writer = PdfWriter(clone_from=PdfReader(io.BytesIO(pdf())))
    page = writer.pages[0]
    squares = (
        f"{20 + 2 * x} {90 - 2 * y} 2 2 re"
        for y, row in enumerate(modules)
        for x, dark in enumerate(row)
        if dark
    )
    content = DecodedStreamObject()
    content.set_data(page.get_contents().get_data() + f"\n0 g {' '.join(squares)} f".encode())
    page.replace_contents(content)
    stream = io.BytesIO()
    writer.write(stream)
    return stream.getvalue()
