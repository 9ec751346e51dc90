"""Re-encodes a picture upright, small enough for a phone, and without metadata.

A ``Bar`` is a black polygon that redacts a part of the picture.
"""

from __future__ import annotations

import io
import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from PIL import Image, ImageCms, ImageDraw, ImageOps, ImageSequence

from generator.privacy.redact.receipt_format import Bar, ReceiptRejectedError

# Old phones and every version of WeChat show JPEG. WebP is a quarter smaller, but not all of them show it.
KIND = "jpg"
LONGEST_SIDE = 1_600
PIXEL_LIMIT = 89_478_485  # Pillow's own: beyond it, a file of a few kB may be made to fill the memory
_TARGET_BYTES = 200_000
_QUALITIES = (82, 74, 66, 58, 50)
_SMALL_QUALITIES = (45,)
_ILLUSTRATION_QUALITY = 88
_CLEAR_FRAME = 2  # the GIF disposal method that clears a frame before the next is drawn
_FORMATS = ("JPEG", "PNG", "WEBP", "GIF")
_WHITE = (255, 255, 255)
_SIXTEEN_BITS = 257  # 65,535 / 255


def clean_image(content: bytes, bars: Sequence[Bar] = ()) -> bytes:
    """Return the picture in ``content`` as a JPEG without metadata; the same input gives the same bytes.

    Pixels under ``bars`` become black. An animation gives its first frame. Raises ReceiptRejectedError for an
    unreadable or oversized picture.
    """
    with _opened(content) as image:
        return _encoded(_blacked_out(_normalised(image), bars))


def small_copy(content: bytes, size: tuple[int, int]) -> bytes:
    """Return a picture cleaned as by ``clean_image``, cropped around its centre and scaled to ``size``."""
    with _opened(content) as image:
        # Decoding a JPEG at a reduced scale is faster. Pillow ignores the later request for a larger scale.
        image.draft("RGB", (max(size), max(size)))
        return _encoded(ImageOps.fit(_normalised(image), size, Image.Resampling.LANCZOS), _SMALL_QUALITIES)


def clean_illustration(content: bytes) -> bytes:
    """Return a picture without metadata, in its own format and size; raises as ``clean_image`` does.

    Transparency and animation are kept, because a page's layout may depend on them.
    """
    with _opened(content) as image:
        # MPO is a JPEG with further pictures appended, as some cameras write it.
        form = (image.format or "").replace("MPO", "JPEG")
        buffer = io.BytesIO()
        frames = []
        durations = []
        for frame in [image] if form == "JPEG" else ImageSequence.Iterator(image):
            frames.append(_visible_pixels(ImageOps.exif_transpose(frame)))
            durations.append(frame.info.get("duration", 0))
        options: dict[str, object] = {"quality": _ILLUSTRATION_QUALITY}
        if len(frames) > 1:
            options |= {"save_all": True, "append_images": frames[1:], "duration": durations}
            if "loop" in image.info:
                options["loop"] = image.info["loop"]
            if form == "GIF":
                options["disposal"] = _CLEAR_FRAME
        frames[0].save(buffer, form, **options)
        return buffer.getvalue()


def _visible_pixels(image: Image.Image) -> Image.Image:
    """Return a copy without metadata, and without the colours of its transparent pixels."""
    is_opaque = not image.has_transparency_data
    shown = _in_srgb(image) if is_opaque else image.convert("RGBA")
    copy = Image.new(shown.mode, shown.size)
    copy.paste(
        shown, mask=None if is_opaque else shown.getchannel("A").point(lambda alpha: 255 * (alpha > 0))
    )
    return copy


@contextmanager
def _opened(content: bytes) -> Iterator[Image.Image]:
    Image.init()  # load every format's plug-in, since Pillow does not load one that is asked for by name
    try:
        with warnings.catch_warnings():
            # The size is checked below, and odd metadata is dropped anyway.
            warnings.simplefilter("ignore")
            with Image.open(io.BytesIO(content), formats=_FORMATS) as image:
                if image.width * image.height > PIXEL_LIMIT:
                    raise _too_many_pixels(image.width * image.height)
                yield image
    except Image.DecompressionBombError:
        raise _too_many_pixels(2 * PIXEL_LIMIT) from None
    except ReceiptRejectedError:
        raise
    except Exception as error:  # what Pillow raises on a broken file depends on the format
        raise ReceiptRejectedError("attach-damaged") from error


def _too_many_pixels(pixels: int) -> ReceiptRejectedError:
    return ReceiptRejectedError("attach-pixels", count=pixels // 10_000, limit=PIXEL_LIMIT // 10_000)


def _normalised(image: Image.Image) -> Image.Image:
    """Return the picture in sRGB, upright and shrunk; what was transparent is white."""
    image.draft("RGB", (LONGEST_SIDE, LONGEST_SIDE))  # a JPEG is unpacked no larger than is needed
    image.load()
    upright = ImageOps.exif_transpose(image)
    # Colours first: shrinking mixes them, and a palette cannot be mixed.
    coloured = _in_srgb(upright)
    coloured.thumbnail((LONGEST_SIDE, LONGEST_SIDE), Image.Resampling.LANCZOS, reducing_gap=3.0)
    return coloured


def covered_copy(image: Image.Image, bars: Sequence[Bar]) -> Image.Image:
    """Return a picture of a PDF in its own size, with the pixels under ``bars`` black."""
    return _blacked_out(_in_srgb(image), bars)


def _blacked_out(image: Image.Image, bars: Sequence[Bar]) -> Image.Image:
    draw = ImageDraw.Draw(image)
    for bar in bars:
        draw.polygon([(x * image.width, y * image.height) for x, y in bar], fill="black")
    return image


def _in_srgb(image: Image.Image) -> Image.Image:
    profile = image.info.get("icc_profile")
    if image.mode.startswith("I") or image.mode == "F":
        # Scale 16-bit grey to 8 bits. A plain conversion would turn all but the darkest pixels white.
        return image.convert("I").point(lambda grey: grey / _SIXTEEN_BITS).convert("L").convert("RGB")
    if image.mode in ("P", "PA", "LA", "RGBa", "La") or "transparency" in image.info:
        image = image.convert("RGBA")
    if image.mode == "RGBA":
        backed = Image.new("RGB", image.size, _WHITE)
        backed.paste(image, mask=image.getchannel("A"))
        image = backed
    if profile and image.mode in ("RGB", "CMYK", "L"):
        try:
            source_profile = ImageCms.ImageCmsProfile(io.BytesIO(profile))
            converted = ImageCms.profileToProfile(
                image, source_profile, ImageCms.createProfile("sRGB"), outputMode="RGB"
            )
            return converted or image.convert("RGB")
        except (ImageCms.PyCMSError, OSError):
            pass  # the profile is broken, so the colours stay uncorrected
    return image.convert("RGB")


def _encoded(image: Image.Image, qualities: Sequence[int] = _QUALITIES) -> bytes:
    """Return the JPEG at the best quality within the target size, else at the lowest quality."""
    # Copied into a new image, because Pillow would save the metadata in ``info``.
    pixels_only = Image.new("RGB", image.size)
    pixels_only.paste(image)
    content = b""
    for quality in qualities:
        buffer = io.BytesIO()
        pixels_only.save(
            buffer, "JPEG", quality=quality, optimize=True, progressive=True, subsampling="4:2:0"
        )
        content = buffer.getvalue()
        if len(content) <= _TARGET_BYTES:
            break
    return content
