"""Keeps files of a village's site in one compressed and encrypted file, a "pack", for a pipeline's cache.

The encryption hides lists of persons, but proves nothing: anybody can compute the key of a village without
lists. A file therefore leaves a pack only if it has the hash that the village's manifest gives.

If a file has a compressed copy beside it, the pack holds that copy in its place.
"""

from __future__ import annotations

import hashlib
import os
import struct
import zlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from gzip import BadGzipFile, GzipFile
from io import BufferedReader, BytesIO
from pathlib import Path
from typing import NamedTuple, TypeVar

from generator.core.config.county_config import CountyConfig
from generator.core.system.cache_cipher import decrypt, encrypt, key_from, preload_cipher
from generator.core.system.parallel_map import parallel_map
from generator.core.values.village import Village
from generator.publish.builder.jobs import manifest_path
from generator.publish.storage.precompress import GZIP, compress, gunzip, write_bytes
from generator.read.folders.find_files import find_files

# Each file in a pack begins with the lengths of its path and of its content.
_HEADER = struct.Struct(">HQ")
_LEVEL = 3
_BUFFER = 256_000
# No real pack or page is this large. The limit keeps an altered pack from exhausting the memory.
_MOST_BYTES = 256_000_000
_Result = TypeVar("_Result")


class Pack(NamedTuple):
    """The pack at ``path``, and the SHA-256 of the ``files`` to put into it or to take from it."""

    village: Village
    path: Path
    files: Mapping[str, str]


class Packer(NamedTuple):
    """Copies files between packs and the site in the folder ``site``."""

    config: CountyConfig
    site: Path

    def for_each(self, work: Callable[[Packer, Pack], _Result], packs: Sequence[Pack]) -> list[_Result]:
        """Return the results of the method ``work``, which runs on every core."""
        preload_cipher()
        return list(parallel_map(work, packs, make_state=partial(Packer, *self)))

    def pack(self, pack: Pack) -> None:
        """Write a pack; raises OSError."""
        site = str(self.site)
        copied = {path for path in pack.files if os.access(f"{site}/{path}{GZIP}", os.F_OK)}
        compressed = BytesIO()
        # Compressing the copies again would save nothing.
        with GzipFile(fileobj=compressed, mode="wb", compresslevel=0 if copied else _LEVEL) as stream:
            for path in pack.files:
                stored = f"{path}{GZIP}" if path in copied else path
                name = stored.encode()
                content = (self.site / stored).read_bytes()
                stream.write(_HEADER.pack(len(name), len(content)) + name + content)
        pack.path.write_bytes(encrypt(compressed.getvalue(), self._key(pack.village)))

    def unpack(self, pack: Pack) -> bool:
        """Write the wanted files into the site; return whether each had its hash, and the site lacks none."""
        lacking = set(pack.files)
        folders = set[str]()
        for name, stored in self._contents(pack):
            path = name if name in pack.files else name.removesuffix(GZIP)
            if path not in pack.files:
                continue
            content = stored if name == path else gunzip(stored, _MOST_BYTES)
            if content is None or hashlib.sha256(content).hexdigest() != pack.files[path]:
                return False
            lacking.discard(path)
            # Use strings because pathlib is slow, and a county has 50,000 files.
            file = f"{self.site}/{path}"
            folder = file.rpartition("/")[0]
            if folder not in folders:
                os.makedirs(folder, exist_ok=True)  # noqa: PTH103
                folders.add(folder)
            write_bytes(content, file)
        return all(os.access(f"{self.site}/{path}", os.F_OK) for path in lacking)

    def unpack_copies(self, pack: Pack) -> None:
        """Write a village's compressed copies, from a pack that ``unpack`` has accepted if it has them."""
        lacking = {manifest_path(pack.village.slug), *pack.files}
        for name, stored in self._contents(pack):
            if name not in pack.files and name.removesuffix(GZIP) in pack.files:
                write_bytes(stored, f"{self.site}/{name}")
                lacking.discard(name.removesuffix(GZIP))
        compress(self.site, lacking, None, allows_brotli=False)

    def _contents(self, pack: Pack) -> Iterator[tuple[str, bytes]]:
        """Yield the path and content of each file in a pack, up to the first damage."""
        try:
            with BufferedReader(GzipFile(fileobj=BytesIO(self._decrypt(pack))), _BUFFER) as stream:
                while header := stream.read(_HEADER.size):
                    name_size, size = _HEADER.unpack(header)
                    if not name_size or size > _MOST_BYTES:
                        return
                    yield stream.read(name_size).decode(), stream.read(size)
        except (BadGzipFile, EOFError, UnicodeDecodeError, struct.error, zlib.error):
            return

    def _decrypt(self, pack: Pack) -> bytes:
        """Return the compressed files; nothing if the pack is missing, damaged, or made with other lists."""
        try:
            if not pack.path.is_file() or pack.path.stat().st_size > _MOST_BYTES:
                return b""
            return decrypt(pack.path.read_bytes(), self._key(pack.village))
        except OSError:
            return b""

    def _key(self, village: Village) -> bytes:
        """Return a key that needs all of a village's lists: whoever has them knows the names."""
        contents = (file.read() for file in find_files(village, self.config).all_files if file.is_private)
        return key_from(content for content in contents if isinstance(content, bytes))
