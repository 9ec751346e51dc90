"""Builds the manual, which is an ordinary MkDocs site."""

from __future__ import annotations

import logging
from pathlib import Path

from mkdocs.commands.build import build
from mkdocs.config import load_config

from generator import MANUAL_FOLDER

_CONFIG_FILE = MANUAL_FOLDER / "config/mkdocs.yml"


def build_manual(target: Path) -> None:
    """Write the manual into ``target``, as ``mkdocs build`` would. MkDocs empties that folder first."""
    logger = logging.getLogger("mkdocs")
    # A strict build that fails reports only the number of its warnings, so print each of them.
    printer = logging.StreamHandler()
    printer.setLevel(logging.WARNING)
    logger.addHandler(printer)
    try:
        config = load_config(str(_CONFIG_FILE), site_dir=str(target.resolve()))
        config.plugins.on_startup(command="build", dirty=False)
        build(config)
        config.plugins.on_shutdown()
    finally:
        logger.removeHandler(printer)
