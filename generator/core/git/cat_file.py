"""Reads the bytes of old versions through one long-running ``git cat-file``."""

from __future__ import annotations

import hashlib
import re
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path
from types import TracebackType
from typing import IO

from generator.core.git.run_git import (
    corruption_message,
    origin_unreachable_message,
    require_readable,
    start_git,
)
from generator.core.values.finding import SetupError
from generator.core.values.size_limits import TABLE_LIMIT

# Git's errors when a partial clone cannot fetch a missing object from its remote.
_FETCHING = re.compile(rb"read from remote|unable to access")
_CHUNK = 1 << 20
# By default, git keeps every pack that it has read in memory, and also 96 MB of unpacked versions.
_MEMORY_OPTIONS = (
    "-c",
    "core.packedGitWindowSize=4m",
    "-c",
    "core.packedGitLimit=32m",
    "-c",
    "core.deltaBaseCacheLimit=16m",
    "-c",
    "core.bigFileThreshold=16m",
)


def next_object(answer: IO[bytes]) -> tuple[str, bytes, bytes] | None:
    """Return the id, kind and bytes of the next object in the output of ``git cat-file --batch``.

    Returns None for a missing object, and at the end of the output.
    """
    if (header := _header(answer.readline())) is None:
        return None
    name, kind, size = header
    return name, kind, _content(answer, name, size)


def _header(line: bytes) -> tuple[str, bytes, int] | None:
    words = line.split()
    # Git repeats the name of a missing object, and the name may hold spaces.
    if len(words) != 3 or not words[2].isdigit():
        return None
    return words[0].decode(), words[1], int(words[2])


def _content(answer: IO[bytes], name: str, size: int) -> bytes:
    content = answer.read(size)
    if len(content) < size:
        raise SetupError(corruption_message(name))
    answer.read(1)
    return content


def _streamed_sha256(answer: IO[bytes], name: str, size: int) -> str:
    """Read an object's content in chunks, without keeping it, and return its SHA-256."""
    digest = hashlib.sha256()
    for _number in range(size // _CHUNK):
        chunk = answer.read(_CHUNK)
        if len(chunk) < _CHUNK:
            raise SetupError(corruption_message(name))
        digest.update(chunk)
    digest.update(_content(answer, name, size % _CHUNK))
    return digest.hexdigest()


class BlobReader:
    """Reads blobs by id, or by commit:path. Git is started for the first request.

    A blob of more than ``most`` bytes is read as None; ``most=None`` sets no limit. For ``in_hook``, see
    ``run_program.environment``.
    """

    def __init__(self, folder: Path, *, most: int | None = TABLE_LIMIT, in_hook: bool = False) -> None:
        self._folder = folder
        self._most = most
        self._in_hook = in_hook
        self._process: subprocess.Popen[bytes] | None = None
        self._stderr: IO[bytes] | None = None

    def __enter__(self) -> BlobReader:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.close()

    def close(self) -> None:
        """Stop git; the next request starts it again."""
        if self._process is not None:
            # Closing its input ends git.
            self._process.communicate()
            self._clean_up()

    def read(self, blob: str) -> bytes | None:
        """Return the bytes of ``blob``; None if it is missing from this clone, not a blob, or too large."""
        return next(self.read_all([blob]))

    def read_all(self, blobs: Iterable[str]) -> Iterator[bytes | None]:
        """Yield the bytes of each blob in the order asked, None as ``read`` does.

        Raises SetupError if the repository is damaged, so that an unreadable blob is not taken as missing.
        """
        contents = self.read_within((blob, self._most) for blob in blobs)
        return (content if isinstance(content, bytes) else None for content in contents)

    def read_within(self, blobs: Iterable[tuple[str, int | None]]) -> Iterator[bytes | int | None]:
        """Yield as ``read_all`` does, but only the size of a blob that exceeds the limit paired with it."""
        for blob, most in blobs:
            answer, header = self._request(blob)
            if header is None:
                yield None
                continue
            name, kind, size = header
            if kind == b"blob" and (most is None or size <= most):
                yield _content(answer, name, size)
            else:
                # Git's next answer follows this content, so the content must be consumed.
                _streamed_sha256(answer, name, size)
                yield size if kind == b"blob" else None

    def sha256(self, blob: str) -> str | None:
        """Return the SHA-256 of a blob of any size; None if this clone lacks it, or it is not a blob."""
        answer, header = self._request(blob)
        if header is None:
            return None
        name, kind, size = header
        digest = _streamed_sha256(answer, name, size)
        return digest if kind == b"blob" else None

    def _request(self, blob: str) -> tuple[IO[bytes], tuple[str, bytes, int] | None]:
        """Ask git for ``blob``; return the stream of its content, and its header or None if it is missing."""
        process = self._ensure_process()
        assert process.stdin is not None
        assert process.stdout is not None
        try:
            process.stdin.write(f"{blob}\n".encode())
            process.stdin.flush()
        except BrokenPipeError:
            raise self._damaged(blob) from None
        line = process.stdout.readline()
        if not line:
            # Git exits at an unreadable object, but answers "missing" for an absent one.
            raise self._damaged(blob)
        header = _header(line)
        if header is None:
            self._require_readable()
        return process.stdout, header

    def _damaged(self, blob: str) -> SetupError:
        """Stop git after it has failed to read ``blob``, and return the error to raise."""
        if self._process is not None:
            self._process.kill()
            self._process.wait()
        try:
            self._require_readable()
        except SetupError as problem:
            return problem
        finally:
            self._clean_up()
        return SetupError(corruption_message(blob))

    def _require_readable(self) -> None:
        """Raise SetupError if git printed an error. Git may call an unreadable object "missing"."""
        if self._stderr is not None:
            self._stderr.seek(0)
            stderr = self._stderr.read()
            require_readable(stderr)
            if _FETCHING.search(stderr):
                raise SetupError(origin_unreachable_message())

    def _clean_up(self) -> None:
        if self._stderr is not None:
            self._stderr.close()
        self._process = self._stderr = None

    def _ensure_process(self) -> subprocess.Popen[bytes]:
        if self._process is None:
            # A file, because git would block on a full pipe.
            self._stderr = tempfile.TemporaryFile()  # noqa: SIM115 (closed with the process)
            self._process = start_git(
                self._folder,
                *_MEMORY_OPTIONS,
                "cat-file",
                "--batch",
                stderr=self._stderr,
                in_hook=self._in_hook,
            )
        return self._process
