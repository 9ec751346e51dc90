"""Reads the list of names that the manual promises."""

from __future__ import annotations

from configparser import ConfigParser
from pathlib import Path

_LIST = Path(__file__).parents[2] / "whole/manual/documented_names.txt"


def promised_names(section: str) -> dict[str, list[str]]:
    """Return the names in one section of the list, by their owner."""
    parser = ConfigParser()
    parser.read_string(_LIST.read_text("utf-8"))
    return {owner: names.split() for owner, names in parser[section].items()}
