"""Keeps two builds from writing into one folder."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from generator.core.language import _
from generator.core.system.cache_file import make_folder
from generator.core.system.disk_errors import build_disk_errors
from generator.core.system.file_lock import LockTimeoutError, file_lock
from generator.core.values.finding import HaltError

NAME = "lock"
LOCK_TIMEOUT = 600.0


@contextmanager
def build_lock(
    folder: Path, *, lock_timeout: float = LOCK_TIMEOUT, notify: Callable[[str], None] = lambda text: None
) -> Iterator[None]:
    """Lock the cache ``folder`` against other builds, waiting up to ``lock_timeout`` seconds for the lock.

    ``notify`` receives a notice if this build has to wait. Raises HaltError when the time is up.
    """

    def waiting() -> None:
        notify(_("another build is writing to this folder; waiting for it…"))

    make_folder(str(folder))
    with ExitStack() as held:
        try:
            with build_disk_errors(str(folder / NAME)):
                held.enter_context(file_lock(folder / NAME, waiting, seconds=lock_timeout))
        except LockTimeoutError:
            raise HaltError(
                _(
                    "another build is still running after {seconds:.0f} seconds. "
                    "Try again when it has finished; if it is stuck, stop it first"
                ).format(seconds=lock_timeout)
            ) from None
        yield
