"""Creates a server's repositories and signing key, and installs its nginx configuration."""

from __future__ import annotations

import shutil
from collections.abc import Mapping
from pathlib import Path

from generator.core.git.init_repository import hash_option
from generator.core.git.run_git import FLUSHED, git_output, run_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError

_GIT_SETTINGS = {
    # The git that receives a push does not have the settings of our command line.
    "core.fsync": FLUSHED,
    "receive.fsckObjects": "true",
    "receive.denyDeleteCurrent": "refuse",
    "receive.advertisePushOptions": "true",
    # A purge asks for a replaced commit. Over plain SSH, git would otherwise not say whether it has one.
    "uploadpack.allowAnySHA1InWant": "true",
}


def require_repository(folder: Path) -> None:
    """Raise SetupError if ``folder`` is neither empty nor a bare repository."""
    if folder.exists() and any(folder.iterdir()) and not (folder / "HEAD").exists():
        raise SetupError(_("{folder} is not a repository that receives pushes (bare)").format(folder=folder))


def make_repository(folder: Path, settings: Mapping[str, str], peer: Path | None = None) -> None:
    """Make a bare repository where there is none, and give it ``settings``; raises SetupError."""
    require_repository(folder)
    if not (folder / "HEAD").exists():
        folder.mkdir(parents=True, exist_ok=True)
        run_git(folder, "init", "--quiet", "--bare", "--initial-branch=main", hash_option(peer or folder))
    if git_output(folder, "rev-parse", "--is-bare-repository") != "true":
        raise SetupError(_("{folder} is not a repository that receives pushes (bare)").format(folder=folder))
    for key, value in {**_GIT_SETTINGS, **settings}.items():
        run_git(folder, "config", key, value)


def make_key(path: Path) -> str:
    """Make a key without a passphrase where there is none, and return its public half; raises SetupError."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.parent.chmod(0o700)
    if not path.exists():
        run_program(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", str(path)])
    if path.exists():
        path.chmod(0o600)
    result = run_program(["ssh-keygen", "-y", "-P", "", "-f", str(path)])
    if result.returncode:
        raise SetupError(_("{path} is not a usable key").format(path=path))
    write_atomic(path.with_name(f"{path.name}.pub"), result.stdout, mode=0o644)
    return result.stdout.decode().strip()


def serve_by_nginx(path: Path, text: str, *, has_systemd: bool) -> bool:
    """Write nginx's configuration ``path``, and return whether nginx now runs with it.

    Raises SetupError where nginx refuses it; the former one is then put back.
    """
    nginx = shutil.which("nginx") or "/usr/sbin/nginx"
    before = path.read_bytes() if path.is_file() else None
    write_atomic(path, text.encode(), mode=0o644)
    result = run_program([nginx, "-t", "-q"])
    if result.returncode:
        if before is None:
            path.unlink()
        else:
            write_atomic(path, before, mode=0o644)
        problem = result.stderr.decode("utf-8", "replace").strip()
        raise SetupError(
            _("nginx refuses the new configuration; the former one is unchanged: {problem}").format(
                problem=problem
            )
        )
    reload = ["systemctl", "reload-or-restart", "nginx"] if has_systemd else [nginx, "-s", "reload"]
    return run_program(reload).returncode == 0


def install_services(etc: Path, units: Mapping[str, str]) -> None:
    """Write systemd's ``units`` below ``etc``, and restart them; raises SetupError."""
    for name, content in units.items():
        write_atomic(etc / "systemd/system" / name, content.encode(), mode=0o644)
    for words in (("daemon-reload",), ("enable", *units), ("restart", *units)):
        result = run_program(["systemctl", *words])
        if result.returncode:
            problem = result.stderr.decode("utf-8", "replace").strip()
            raise SetupError(
                _("systemd did not accept the desk's services: {problem}").format(problem=problem)
            )
