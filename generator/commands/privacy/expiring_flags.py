"""Finds the open red flags that cite lists which are about to be deleted."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Collection
from datetime import date

from generator.audit.flags.find_flags import red_flags_of
from generator.audit.flags.flag_log import FlagState
from generator.audit.flags.read_flags import read_flags
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_message
from generator.core.system.shown_names import mask_digits
from generator.read.folders.find_files import County


def open_flag_lines(
    config: CountyConfig, county: County, day: date, paths: Collection[str]
) -> dict[str, list[str]]:
    """Return, by the path of a list, a line for each flag that cites the list and is not closed."""
    by_file = {mask_digits(path): path for path in paths}
    rules = red_flags_of(config)
    # All villages are read, because one village's flag may cite another's list.
    county_flags = read_flags(config, county, day, workers=os.cpu_count() or 1)
    lines: dict[str, list[str]] = defaultdict(list)
    for flag, status in county_flags.flags():
        if status.state is FlagState.CLOSED:
            continue
        for file in by_file.keys() & {row.file for row in flag.rows}:
            line = _("Open flag {id} of {village} rests on this list: {title} ({state})").format(
                id=flag.id,
                village=county_flags.villages[flag.village].name,
                title=translate_message(rules[flag.name].title),
                state=status.title,
            )
            lines[by_file[file]].append(line)
    return lines
