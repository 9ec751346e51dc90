"""Lists every path at which a server stores a county's data."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from pathlib import Path

from generator.core.config.config_reader import load_section
from generator.core.git.queries import stored_setting
from generator.core.language import _
from generator.core.system.server_user import owner_of
from generator.core.values.finding import SetupError

_SETTINGS = "site_config/county.yaml"


@dataclass(frozen=True, slots=True)
class ServerState:
    """A server's paths; any but ``repository`` may not exist yet.

    ``repository`` and ``lists`` are bare. ``lists`` also carries the receipts, one ref for each. ``work`` and
    ``lists_work`` are their clones, and ``receipts`` is the store from which pages are built; the county's
    settings name the last two, so they are None before the first push. ``key`` signs the log. ``timestamp``
    is the address of the time stamp authority, or ""; its stamps are committed beside the log. ``target`` is
    the folder of releases.
    """

    repository: Path
    lists: Path
    work: Path
    target: Path
    key: Path
    user: str
    lists_work: Path | None = None
    receipts: Path | None = None
    timestamp: str = ""


def lists_beside(repository: Path) -> Path:
    """Return where the lists' repository of the server at ``repository`` lies."""
    return repository.with_name(f"{repository.name.removesuffix('.git')}-private.git")


def server_key(repository: Path) -> Path:
    """Return where the server at ``repository`` keeps the key that it made for the log."""
    return repository.with_name(f"{repository.name.removesuffix('.git')}-keys") / "log"


def read_state(repository: Path) -> ServerState:
    """Return the paths and settings of the server with this bare ``repository``; raises SetupError."""
    setting = partial(stored_setting, repository)
    if not setting("work") or not setting("target"):
        raise SetupError(
            _("{folder} is not a repository that cunwu install-server has set up").format(folder=repository)
        )
    work = Path(setting("work"))
    owner = owner_of(repository)
    private, receipts = (_named_folder(work, key) for key in ("private_content", "receipts"))
    return ServerState(
        repository=repository,
        lists=Path(setting("lists") or lists_beside(repository)),
        work=work,
        target=Path(setting("target")),
        key=Path(setting("key") or server_key(repository)),
        user=owner.name if owner else "",
        lists_work=None if private is None or private.is_relative_to(work.resolve()) else private.parent,
        receipts=receipts,
        timestamp=setting("timestamp"),
    )


def _named_folder(work: Path, key: str) -> Path | None:
    if not (work / _SETTINGS).is_file():
        return None
    name = load_section(work / _SETTINGS, work).text(key, "")
    return (work / name).resolve() if name else None
