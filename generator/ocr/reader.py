"""Reads the text in pictures where this machine can, and caches the results.

OCR needs the extra ``ocr`` and a folder with two models. Without them no picture is read, and callers report
that. Nothing is ever downloaded.
"""

from __future__ import annotations

import hashlib
import importlib.util
import io
import json
import os
import sys
import warnings
from collections import OrderedDict
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from generator.messages import N_
from generator.model.finding import HaltError
from generator.ocr.text_lines import Box, Code, PictureText, Shape, picture_text_facts, picture_text_from
from generator.system.cache_file import read_cache, write_cache

if TYPE_CHECKING:
    from PIL import Image

    from generator.ocr.read_text import TextReader

VARIABLE = "CUNWU_OCR_MODELS"
NO_EXTRA = N_("没有安装 cunwu[ocr]")
NO_MODELS = N_(
    "没有文字识别的模型，请在 site_config/county.yaml 写 ocr_models，或设环境变量 CUNWU_OCR_MODELS"
)
_FINDER, _READER = "*det*.onnx", "*rec*.onnx"
_FORMATS = ("JPEG", "PNG", "WEBP", "TIFF", "GIF", "BMP", "AVIF")
_PIXEL_LIMIT = 90_000_000
_LONGEST_SIDE = 3_000
_CACHED_PICTURES = 40


class PictureUnreadableError(Exception):
    """A picture is damaged, or exceeds the pixel limit (``is_too_large``)."""

    def __init__(self, *, is_too_large: bool) -> None:
        super().__init__("too large" if is_too_large else "damaged")
        self.is_too_large = is_too_large


class _OcrState:
    """The state of this process: the county's folder of models, and the most recent results."""

    folder: Path | None = None
    read: OrderedDict[str, PictureText] = OrderedDict()  # noqa: RUF012 (one for the whole process)


def use_models(folder: Path | None) -> None:
    """Read pictures with the models in ``folder``, unless the environment names another."""
    _OcrState.folder = folder


def models_folder() -> Path | None:
    """Return the folder given to ``use_models``, to pass it to another process."""
    return _OcrState.folder


def why_not() -> str:
    """Return why the text in pictures cannot be read here, or ""."""
    if importlib.util.find_spec("onnxruntime") is None:
        return NO_EXTRA
    return "" if _models() else NO_MODELS


def read_picture(content: bytes, may_keep: Callable[[PictureText], bool] | None = None) -> PictureText:
    """Return the text in the picture ``content``.

    A result that ``may_keep`` allows is cached on disk by the picture's digest. Call ``why_not`` first;
    raises PictureUnreadableError.
    """
    models = _models()
    assert models is not None
    digest = hashlib.sha256(content).hexdigest()
    key = f"{digest}{reads_codes()}"
    text = _OcrState.read.get(key)
    if text is None:
        path = kept_folder() / digest[:2] / digest[2:]
        cached = read_cache(path)
        text = picture_text_from(json.loads(cached)) if cached is not None else None
        if text is None:
            text = _read(open_picture(content), models)
            if may_keep is not None and may_keep(text):
                # Without write access the picture is simply read again next time.
                with suppress(HaltError, OSError):
                    write_cache(path, json.dumps(picture_text_facts(text)).encode(), str(os.getpid()))
    _OcrState.read[key] = text
    while len(_OcrState.read) > _CACHED_PICTURES:
        _OcrState.read.popitem(last=False)
    return text


def _read(picture: Image.Image, models: tuple[Path, Path]) -> PictureText:
    text = _reader(*models).read(picture)
    if not reads_codes():
        return replace(text, codes=None)
    from generator.ocr.read_codes import read_codes

    return replace(text, codes=read_codes(picture, text.slant))


def codes_drawn(shapes: Sequence[Shape], page: Box) -> tuple[Code, ...] | None:
    """Return the codes that ``shapes`` draw on a ``page`` of a PDF; None where no code can be read."""
    if not reads_codes():
        return None
    from generator.ocr.read_codes import read_drawn_codes

    return read_drawn_codes(shapes, page)


def reads_codes() -> bool:
    """Return whether QR codes and barcodes can be read here; an older install of the extra cannot."""
    return importlib.util.find_spec("zxingcpp") is not None


def open_picture(content: bytes) -> Image.Image:
    """Return a picture in RGB, upright and scaled down for OCR; raises PictureUnreadableError."""
    # Loaded here: every build asks whether pictures are read, and few do.
    from PIL import Image, ImageOps

    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # the size is checked below
            with Image.open(io.BytesIO(content), formats=_FORMATS) as image:
                # A JPEG is unpacked no larger than is needed.
                image.draft("RGB", (_LONGEST_SIDE, _LONGEST_SIDE))
                if image.width * image.height > _PIXEL_LIMIT:
                    raise PictureUnreadableError(is_too_large=True)
                image.load()
                picture = ImageOps.exif_transpose(image)
                if picture.mode in ("P", "PA", "LA", "RGBA") or "transparency" in picture.info:
                    backed = Image.new("RGBA", picture.size, "white")
                    backed.alpha_composite(picture.convert("RGBA"))
                    picture = backed
                if picture.mode.startswith(("I", "F")):
                    picture = picture.convert("I").point(lambda grey: grey / 257).convert("L")
                picture = picture.convert("RGB")
                picture.thumbnail((_LONGEST_SIDE, _LONGEST_SIDE), Image.Resampling.LANCZOS, reducing_gap=2.0)
                return picture
    except Image.DecompressionBombError:
        raise PictureUnreadableError(is_too_large=True) from None
    except PictureUnreadableError:
        raise
    except Exception as error:  # what Pillow raises on a broken file depends on the format
        raise PictureUnreadableError(is_too_large=False) from error


def cut_out(content: bytes, corners: Sequence[tuple[float, float]]) -> bytes:
    """Return a PNG of the area between ``corners``, with a small margin.

    Corners are fractions of the picture's width and height. Raises PictureUnreadableError.
    """
    picture = open_picture(content)
    xs, ys = [x * picture.width for x, _y in corners], [y * picture.height for _x, y in corners]
    margin = (max(ys) - min(ys)) / 2
    stream = io.BytesIO()
    picture.crop(
        (
            int(max(0, min(xs) - margin)),
            int(max(0, min(ys) - margin)),
            int(min(picture.width, max(xs) + margin)),
            int(min(picture.height, max(ys) + margin)),
        )
    ).save(stream, "PNG")
    return stream.getvalue()


def _models() -> tuple[Path, Path] | None:
    """Return the model that finds lines and the one that reads them."""
    named = os.environ.get(VARIABLE)
    folder = Path(named) if named else _OcrState.folder
    if folder is None or not folder.is_dir():
        return None
    finders, readers = sorted(folder.glob(_FINDER)), sorted(folder.glob(_READER))
    return (finders[-1], readers[-1]) if finders and readers else None


@lru_cache(maxsize=1)
def _reader(finder: Path, reader: Path) -> TextReader:
    from generator.ocr.read_text import TextReader

    return TextReader(finder, reader)


def kept_folder() -> Path:
    """Return this user's OCR cache folder, which changes with the models, the OCR code and its libraries.

    Call ``why_not`` first.
    """
    named = "LOCALAPPDATA" if sys.platform == "win32" else "XDG_CACHE_HOME"
    base = Path(os.environ.get(named) or Path.home() / ".cache")
    model_files = "".join(f"{path.name}:{path.stat().st_size};" for path in _models() or ())
    return base / "cunwu" / "pictures" / _version(f"{model_files}{reads_codes()}")


@lru_cache(maxsize=4)
def _version(model_files: str) -> str:
    digest = hashlib.sha256(model_files.encode())
    for path in sorted(Path(__file__).parent.glob("*.py")):
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]
