"""Lists every path at which a server stores a county's data."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from pathlib import Path

from generator.core.config.config_reader import load_section
from generator.core.git.queries import stored_setting
from generator.core.language import _
from generator.core.values.finding import SetupError

_SETTINGS = "site_config/county.yaml"


@dataclass(frozen=True, slots=True)
class ServerState:
    """A server's paths; any but ``repository`` may not exist yet."""

    repository: Path  # the bare repository of the records
    lists: Path  # the bare repository of the lists, which also has one ref for each receipt
    work: Path  # the clone of ``repository``
    target: Path  # the folder of releases
    key: Path  # signs the log
    # The county's settings name the next two, so they are None before the first push.
    lists_work: Path | None = None  # the clone of ``lists``
    receipts: Path | None = None  # the store from which pages are built
    timestamp: str = ""  # the address of the time stamp authority; its stamps are committed beside the log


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
    private, receipts = (_named_folder(work, key) for key in ("private_content", "receipts"))
    lists_work = None
    if private is not None and not private.is_relative_to(work.resolve()):
        lists_work = private.parent
    return ServerState(
        repository=repository,
        lists=Path(setting("lists") or lists_beside(repository)),
        work=work,
        target=Path(setting("target")),
        key=Path(setting("key") or server_key(repository)),
        lists_work=lists_work,
        receipts=receipts,
        timestamp=setting("timestamp"),
    )


def _named_folder(work: Path, key: str) -> Path | None:
    if not (work / _SETTINGS).is_file():
        return None
    name = load_section(work / _SETTINGS, work).text(key, "")
    return (work / name).resolve() if name else None
