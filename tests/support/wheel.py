"""The wheel: built from this source and installed where nothing of the source is around."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import click

from tests.support.git.repositories import left_alone

ROOT = Path(__file__).parents[2]
_SOURCES = ("generator", "content", "content_private", "schemas", "site_config", "requirements", "mkdocs.yml")
BUILT_FROM = (
    *_SOURCES,
    "cunwu",
    "docs",
    "setup.py",
    "pyproject.toml",
    "README.md",
    "LICENSE",
)
_PIP = (sys.executable, "-m", "pip")


def copy_source(source: Path) -> None:
    """Copy all that a wheel is built from into the folder ``source``."""
    source.mkdir(exist_ok=True)
    for name in BUILT_FROM:
        origin = ROOT / name
        if origin.is_dir():
            shutil.copytree(origin, source / name, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copy2(origin, source / name)


def install_wheel(work: Path) -> None:
    """Make ``work / "venv"`` an environment that holds the wheel."""
    copy_source(source := work / "source")
    options = ("--quiet", "--no-deps", "--no-build-isolation", "--no-index")
    subprocess.run([*_PIP, "wheel", *options, "--wheel-dir", str(work), str(source)], check=True)
    (wheel,) = work.glob("*.whl")
    install_program(work, str(wheel))


def install_program(work: Path, origin: str) -> Path:
    """Install from ``origin`` into ``work / "venv"``, lend it our dependencies, and return the program."""
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", str(work / "venv")], check=True)
    python = work / "venv" / "bin" / "python"
    (library,) = (work / "venv" / "lib").glob("python*/site-packages")
    # A plain line: the links of a development install are not followed from there.
    (library / "lent.pth").write_text(f"{Path(click.__file__).parents[1]}\n", encoding="utf-8")
    options = ("--quiet", "--no-deps", "--no-compile", "--no-build-isolation", "--ignore-installed")
    subprocess.run([*_PIP, "--python", str(python), "install", *options, origin], check=True)
    return python.with_name("cunwu")


def without_source() -> dict[str, str]:
    """Return an environment in which the source is not found."""
    kept = left_alone()
    for name in ("PYTHONPATH", "CUNWU_ENGINE"):
        kept.pop(name, None)
    return kept
