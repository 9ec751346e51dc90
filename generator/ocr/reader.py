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
import threading
import warnings
from collections import OrderedDict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.language import N_, _
from generator.core.system.cache_file import read_cache, write_cache
from generator.core.system.windows import IS_WINDOWS
from generator.core.values.finding import HaltError, SetupError
from generator.ocr.text_lines import (
    Box,
    Code,
    PictureText,
    Shape,
    picture_text_facts,
    picture_text_from,
)

if TYPE_CHECKING:
    from PIL import Image

    from generator.ocr.read_text import TextReader

VARIABLE = "CUNWU_OCR_MODELS"
NO_EXTRA = N_("cunwu[ocr] is not installed")
NO_MODELS = N_(
    "no OCR models were found; set their folder with ocr_models in site_config/county.yaml, "
    "or with the CUNWU_OCR_MODELS environment variable"
)
NO_FOLDER = N_("the model folder was not found; check CUNWU_OCR_MODELS, or ocr_models in county.yaml")
MODEL_MISSING = N_("the model folder needs two files, *det*.onnx and *rec*.onnx, and lacks at least one")
NO_RUNTIME = N_("this computer lacks Microsoft's Visual C++ runtime; install vc_redist.x64.exe")
# The SHA-256 of the models that the manual names.
KNOWN_MODELS = {
    "PP-OCRv6_det_small.onnx": "090f04abcd9d9a7498bc4ebf677e4cb9bdce1fe4197ddb7e529f1ef44e1ff94f",
    "PP-OCRv6_rec_small.onnx": "6f327246b50388f3c176ae304bd95767ea6dc0c9ae92153ef8cbe210b3c14884",
}
_FINDER = "*det*.onnx"
_READER = "*rec*.onnx"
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
    # One picture at a time: each takes a core, and hundreds of megabytes.
    turn = threading.Lock()
    read: OrderedDict[str, PictureText] = OrderedDict()  # noqa: RUF012 (one for the whole process)


def use_models(folder: Path | None) -> None:
    """Read pictures with the models in ``folder``, unless the environment names another."""
    _OcrState.folder = folder


def models_folder() -> Path | None:
    """Return the folder given to ``use_models``, to pass it to another process."""
    return _OcrState.folder


def ocr_problem() -> str:
    """Return why the text in pictures cannot be read here, or ""."""
    if importlib.util.find_spec("onnxruntime") is None:
        return NO_EXTRA
    folder = _folder()
    if folder is None:
        return NO_MODELS
    if not _models():
        return MODEL_MISSING if folder.is_dir() else NO_FOLDER
    return "" if _has_runtime() else NO_RUNTIME


@lru_cache(maxsize=1)
def _has_runtime() -> bool:
    """Return whether the library is there that ONNX Runtime needs on Windows and does not bring."""
    if IS_WINDOWS:
        import ctypes

        try:
            ctypes.CDLL("msvcp140_1.dll")
        except OSError:
            return False
    return True


def read_picture(content: bytes, may_keep: Callable[[PictureText], bool] | None = None) -> PictureText:
    """Return the text in the picture ``content``.

    A result that ``may_keep`` allows is cached on disk by the picture's digest. Call ``ocr_problem`` first;
    raises PictureUnreadableError, and SetupError where a model or a library is damaged.
    """
    models = _models()
    assert models is not None
    digest = hashlib.sha256(content).hexdigest()
    key = f"{digest}{reads_codes()}"
    text = _OcrState.read.get(key)
    if text is None:
        path = ocr_cache_folder() / digest[:2] / digest[2:]
        cached = read_cache(path)
        text = picture_text_from(json.loads(cached)) if cached is not None else None
        if text is None:
            with _OcrState.turn:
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
    with _loading():
        from generator.ocr.read_codes import read_codes

    return replace(text, codes=read_codes(picture, text.slant))


def codes_drawn(shapes: Sequence[Shape], page: Box) -> tuple[Code, ...] | None:
    """Return the codes that ``shapes`` draw on a ``page`` of a PDF; None where no code can be read."""
    if not reads_codes():
        return None
    with _loading():
        from generator.ocr.read_codes import read_drawn_codes

    return read_drawn_codes(shapes, page)


def qr_texts(content: bytes) -> list[str]:
    """Return what the QR codes in a picture say, without the models; [] where none can be read."""
    if not reads_codes():
        return []
    with _loading():
        from generator.ocr.read_codes import read_qr_texts

    try:
        return read_qr_texts(open_picture(content))
    except PictureUnreadableError:
        return []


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
                # Scale 16-bit grey to 8 bits: 65,535 / 257 = 255.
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
    xs = [x * picture.width for x, _y in corners]
    ys = [y * picture.height for _x, y in corners]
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


def _folder() -> Path | None:
    named = os.environ.get(VARIABLE)
    return Path(named) if named else _OcrState.folder


def _models() -> tuple[Path, Path] | None:
    """Return the model that finds lines and the one that reads them."""
    folder = _folder()
    if folder is None or not folder.is_dir():
        return None
    finders = sorted(folder.glob(_FINDER))
    readers = sorted(folder.glob(_READER))
    return (finders[-1], readers[-1]) if finders and readers else None


@lru_cache(maxsize=1)
def _reader(finder: Path, reader: Path) -> TextReader:
    with _loading():
        from generator.ocr.read_text import TextReader

    damaged = _(
        "The OCR model is incomplete or incorrect, so text in images was not read. Download it again as "
        "described on the manual page “Text in images”"
    )
    try:
        for path in (finder, reader):
            known = KNOWN_MODELS.get(path.name)
            if known and hashlib.sha256(path.read_bytes()).hexdigest() != known:
                raise SetupError(damaged, file=str(path))
        return TextReader(finder, reader)
    except SetupError:
        raise
    except Exception as error:  # the runtime's errors have no common class
        raise SetupError(damaged, file=str(finder.parent)) from error


@contextmanager
def _loading() -> Iterator[None]:
    """Turn a library that is installed and does not load into a SetupError."""
    try:
        yield
    except (ImportError, OSError) as error:
        message = _(
            "The OCR package is installed but failed to start, so text in images was not read ({problem}). "
            "Reinstall cunwu[ocr]; on Windows, install Microsoft's vc_redist.x64.exe first"
        )
        raise SetupError(message.format(problem=error)) from error


def ocr_cache_folder() -> Path:
    """Return this user's OCR cache folder, which changes with the models, the OCR code and its libraries.

    Call ``ocr_problem`` first.
    """
    named = "LOCALAPPDATA" if IS_WINDOWS else "XDG_CACHE_HOME"
    base = Path(os.environ.get(named) or Path.home() / ".cache")
    model_files = "".join(f"{path.name}:{path.stat().st_size};" for path in _models() or ())
    return base / "cunwu" / "pictures" / _version(f"{model_files}{reads_codes()}")


@lru_cache(maxsize=4)
def _version(model_files: str) -> str:
    digest = hashlib.sha256(model_files.encode())
    for path in sorted(Path(__file__).parent.glob("*.py")):
        digest.update(path.read_bytes())
    return digest.hexdigest()[:16]
