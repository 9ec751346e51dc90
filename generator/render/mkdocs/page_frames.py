"""Keeps rendered frames, in memory and on disk.

A "frame" is HTML with placeholders ("gaps"), such as a page without its content, its title and its addresses.
"""

from __future__ import annotations

import hashlib
import json
import os
from collections import OrderedDict
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

from generator.core.system.cache_file import read_cache, write_cache
from generator.render.mkdocs.site_menu import PLACEHOLDER, FrameKey, Menu

# A village uses a few dozen menus, and each menu has up to 40 kB of frames.
_MAX_MENUS = 256


class PageFrame(NamedTuple):
    """A rendered layout: static ``parts`` (UTF-8), with one named placeholder (``gaps``) between each two."""

    parts: tuple[bytes, ...]
    gaps: tuple[str, ...]

    @classmethod
    def of(cls, rendered: str) -> PageFrame:
        """Return the frame of HTML that was rendered with placeholders."""
        segments = PLACEHOLDER.split(rendered)
        return cls.of_texts(segments[::2], segments[1::2])

    @classmethod
    def of_texts(cls, texts: Iterable[str], gaps: Iterable[str]) -> PageFrame:
        """Return the frame in which ``gaps`` stand between ``texts``."""
        return cls(tuple(map(str.encode, texts)), tuple(gaps))

    def around(self, inner_frames: Iterable[PageFrame], gap: str) -> PageFrame:
        """Return this frame with the ``inner_frames`` in place of ``gap``, which it has once."""
        place = self.gaps.index(gap)
        before = PageFrame(self.parts[: place + 1], self.gaps[:place])
        after = PageFrame(self.parts[place + 1 :], self.gaps[place + 1 :])
        parts = [b""]
        gaps: list[str] = []
        for frame in (before, *inner_frames, after):
            parts[-1] += frame.parts[0]
            parts += frame.parts[1:]
            gaps += frame.gaps
        return PageFrame(tuple(parts), tuple(gaps))

    def fill(self, values: Mapping[str, str]) -> bytes:
        """Return the page (UTF-8); ``values`` are finished HTML and are inserted unchanged."""
        encoded = {gap: value.encode() for gap, value in values.items()}
        segments = [b""] * (2 * len(self.parts) - 1)
        segments[::2] = self.parts
        segments[1::2] = [encoded[gap] for gap in self.gaps]
        return b"".join(segments)


_Frames = dict[FrameKey, PageFrame]


class FrameFiles(NamedTuple):
    """Stores frames in ``folder``, in one file per menu, whose name begins with ``kind``.

    ``setup_digest`` is a hash of the configuration that the frames were rendered with.
    """

    folder: Path
    kind: str
    setup_digest: str

    def read(self, menu: str) -> _Frames:
        """Return the stored frames of the menu whose ``repr`` is given."""
        stored = json.loads(read_cache(self._path(menu)) or b"{}")
        if stored.get("setup") != self.setup_digest or stored["menu"] != menu:
            return {}
        frames = {}
        for key, texts, gaps in stored["frames"]:
            key["feeds"] = tuple(key["feeds"])
            frames[FrameKey(**key)] = PageFrame.of_texts(texts, gaps)
        return frames

    def add(self, menu: str, frames: _Frames) -> None:
        """Store ``frames``, merged with those that other processes of this build stored for the menu."""
        entries = []
        for key, frame in (self.read(menu) | frames).items():
            texts = list(map(bytes.decode, frame.parts))
            entries.append((key._asdict(), texts, frame.gaps))
        stored = {"setup": self.setup_digest, "menu": menu, "frames": entries}
        content = json.dumps(stored, ensure_ascii=False).encode()
        write_cache(self._path(menu), content, writer=str(os.getpid()))

    def _path(self, menu: str) -> Path:
        return self.folder / f"{self.kind}-{hashlib.blake2b(menu.encode(), digest_size=8).hexdigest()}"


class FrameStore:
    """Has the frames of the most recent menus. Any other frame is read from ``files``, or rendered."""

    def __init__(self, files: FrameFiles | None) -> None:
        self._files = files
        self._frames: OrderedDict[Menu, _Frames] = OrderedDict()
        self._unsaved: dict[Menu, _Frames] = {}

    def frame(self, menu: Menu, key: FrameKey, render: Callable[[Menu, FrameKey], str]) -> PageFrame:
        """Return a frame; ``render`` is called if the frame is new."""
        frames = self._frames_of(menu)
        if key not in frames:
            frames[key] = PageFrame.of(render(menu, key))
            self._unsaved[menu] = frames
        return frames[key]

    def keep(self) -> None:
        """Write the new frames to the files."""
        while self._unsaved:
            menu, frames = self._unsaved.popitem()
            if self._files is not None:
                self._files.add(repr(menu), frames)

    def _frames_of(self, menu: Menu) -> _Frames:
        """Return the frames that were rendered for a menu, and forget those of the least recent menu."""
        frames = self._frames.pop(menu, None)
        if frames is None:
            frames = self._files.read(repr(menu)) if self._files is not None else {}
        self._frames[menu] = frames
        if len(self._frames) > _MAX_MENUS:
            self.keep()
            self._frames.popitem(last=False)
        return frames
