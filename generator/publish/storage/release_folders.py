"""The directory layout of releases: each is written in full, then activated by a symlink."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Callable, Container, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.core.language import _
from generator.core.system.disk_errors import is_disk_full
from generator.core.values.finding import HaltError, SetupError

# The symlink that is the web server's document root. It points to one of the folders in RELEASES.
CURRENT = "current"
RELEASES = "releases"
# How many releases stay for rollbacks, including the served one.
KEEP = 5
# The prefix of a folder that is still being written.
UNFINISHED = ".part-"
# The folder in a release whose marker files tell the web server when each list of persons expires.
LAST_DAYS = ".until"
# The lock file that is held during a publication or a rollback.
LOCK = ".lock"
_MARKER_FILE = ".cunwu-releases"
# A release's folder, such as 000042-3fa9c1d07b5e: its log entry and the start of its manifest's hash.
_NAME = re.compile(r"(?P<number>[0-9]{6,})-[0-9a-f]{12}")


def require_links(target: Path) -> None:
    """Raise HaltError if the folder ``target`` has no site yet, and cannot hold symbolic links.

    Copies cannot replace the links, because the web server uses links to close expired lists.
    """
    if (target / CURRENT).is_symlink():
        return
    with TemporaryDirectory(prefix=UNFINISHED, dir=target) as folder:
        link = Path(folder, CURRENT)
        try:
            link.symlink_to(RELEASES, target_is_directory=True)
        except OSError as error:
            if is_disk_full(error):
                raise
        if link.is_symlink():
            return
    raise HaltError(
        _(
            "Publishing needs symbolic links, which cannot be made in {folder}. "
            "On Windows, preview the site with cunwu serve, and let the server or the pipeline publish it"
        ).format(folder=target)
    )


def require_target(target: Path) -> None:
    """Raise SetupError unless ``target`` is missing, empty, or marked as a folder of releases."""
    if target.exists() and not target.is_dir():
        raise SetupError(_("{folder} is not a folder").format(folder=target))
    if target.is_dir() and any(target.iterdir()) and not (target / _MARKER_FILE).is_file():
        raise SetupError(
            _(
                "{folder} contains other files. "
                "Give an empty folder, or one that cunwu publish has published to before"
            ).format(folder=target)
        )


def open_target(target: Path) -> None:
    """Make ``target`` a folder of releases; raises SetupError when it holds something else."""
    require_target(target)
    (target / RELEASES).mkdir(parents=True, exist_ok=True)
    (target / _MARKER_FILE).touch()
    require_links(target)


def current_release(target: Path) -> Path | None:
    """Return the folder of the release that is being served, or None."""
    link = target / CURRENT
    return link.resolve() if link.is_symlink() and link.exists() else None


def kept_releases(target: Path) -> list[Path]:
    """Return the folders of all finished releases below ``target``, newest first."""
    folder = (target / RELEASES).resolve()
    entries = folder.iterdir() if folder.is_dir() else ()
    return sorted((path for path in entries if _NAME.fullmatch(path.name)), key=log_line_number, reverse=True)


def log_line_number(folder: Path) -> int:
    """Return the log entry number of the release in ``folder``; 0 if the folder is not a release."""
    match = _NAME.fullmatch(folder.name)
    return int(match["number"]) if match else 0


def name_of(number: int, root: str) -> str:
    """Return the folder name of the release with log entry ``number`` and the manifest's hash ``root``."""
    return f"{number:06}-{root[:12]}"


def begin_release(target: Path, name: str) -> Path:
    """Create a temporary folder for a new release, which ``place_release`` renames when it is finished."""
    folder = target / RELEASES / f"{UNFINISHED}{name}"
    folder.mkdir()
    return folder


def place_release(target: Path, folder: Path, rules: str) -> Path:
    """Give a finished release its final name, without serving it; return its folder.

    ``rules`` is the digest of the privacy rules that the release passed. Raises SetupError where the served
    release has the same name.
    """
    placed = folder.with_name(folder.name.removeprefix(UNFINISHED))
    if placed.exists():
        if current_release(target) == placed.resolve():
            raise SetupError(_("{folder} is in use").format(folder=placed))
        shutil.rmtree(placed)
    rules_file(placed).write_text(rules, encoding="ascii")
    folder.rename(placed)
    return placed


def read_rules(folder: Path) -> str:
    """Return the digest of the privacy rules that the release in ``folder`` passed, or ""."""
    return rules_file(folder).read_text(encoding="ascii") if rules_file(folder).is_file() else ""


def rules_file(folder: Path) -> Path:
    """Return the file that stores the digest of the privacy rules that the release in ``folder`` passed."""
    return folder.with_name(f".rules-{folder.name}")


def prepare_symlink(target: Path, folder: Path) -> Path:
    """Create and return a link to ``folder``, which ``activate`` renames to ``current``."""
    link = target / f".{CURRENT}.part"
    link.unlink(missing_ok=True)
    link.symlink_to(Path(RELEASES) / folder.name, target_is_directory=True)
    return link


def activate(target: Path, link: Path) -> None:
    """Switch the served site to the release that the prepared ``link`` points to."""
    link.replace(target / CURRENT)


def remove_older(
    target: Path,
    keep: int,
    after: int = 0,
    is_same: Callable[[Path, Path], bool] = lambda first, second: False,
) -> list[Path]:
    """Remove all releases but the ``keep`` newest; return those that are left, the newest first.

    The live release always stays. If ``is_same`` finds duplicates, older releases stay too, until ``keep``
    different ones are left. Any other release up to log entry ``after`` is removed.
    """
    served = current_release(target)
    eligible = [
        folder for folder in kept_releases(target) if folder == served or log_line_number(folder) > after
    ]
    remaining = list(eligible)
    while len(remaining) > keep:
        remaining.remove(next(folder for folder in reversed(remaining) if folder != served))
    different: list[Path] = []
    surplus = [folder for folder in eligible if folder not in remaining]
    if surplus:
        for folder in (*remaining, *surplus):
            if len(different) < keep and not any(is_same(folder, other) for other in different):
                different.append(folder)
    remaining = [folder for folder in eligible if folder in remaining or folder in different]
    for folder in kept_releases(target):
        if folder not in remaining:
            shutil.rmtree(folder)
            rules_file(folder).unlink(missing_ok=True)
    return remaining


def remove_unfinished(folder: Path) -> None:
    """Remove the unfinished folders that a killed process left in ``folder``."""
    for unfinished in folder.glob(f"{UNFINISHED}*"):
        shutil.rmtree(unfinished)


def files_below(folder: Path, without: Container[str] = ()) -> list[str]:
    """Return the sorted paths of all files below ``folder``, following the symlinks to village folders.

    Symlinks whose paths are in ``without`` are not followed. The lists' expiry markers are left out.
    """
    top_folder = os.path.join(folder, "")  # noqa: PTH118 (paths stay text: there are tens of thousands)
    return sorted(_files(top_folder, "", without))


def walk_files(folder: Path) -> Iterator[str]:
    """Yield what ``files_below`` returns, folder by folder and in no order."""
    return _files(os.path.join(folder, ""), "", ())  # noqa: PTH118 (as above)


def own_files_below(folder: Path) -> list[str]:
    """Return the sorted paths of the files below ``folder`` that belong to no village tree."""
    return sorted(_files(os.path.join(folder, ""), "", None))  # noqa: PTH118 (as above)


def _files(top_folder: str, inner: str, without: Container[str] | None) -> Iterator[str]:
    for location, folders, names in os.walk(f"{top_folder}{inner}"):
        below = location.removeprefix(top_folder).replace(os.sep, "/").strip("/")
        if not below and LAST_DAYS in folders:
            folders.remove(LAST_DAYS)
        start = f"{below}/" if below else ""
        yield from (f"{start}{name}" for name in names)
        if without is not None:
            # Follow symlinks one level deep only, because a link to a parent folder would loop forever.
            for path in (f"{start}{name}" for name in folders):
                if path not in without and os.path.islink(f"{top_folder}{path}"):  # noqa: PTH114
                    yield from _files(top_folder, path, None)
