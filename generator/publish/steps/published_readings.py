"""Prints the readings of the records that a publication added or changed.

A "reading" is a short summary of what the program read in a record, such as a ledger's income, spending and
balance.
"""

from __future__ import annotations

from itertools import islice

from generator.check.reports.county_check import CheckJob, CheckWorker, scan_and_check
from generator.check.reports.reading_text import MOST_READINGS, readings_report
from generator.core.config.county_config import CountyConfig
from generator.core.system.console import Console
from generator.core.values.publication_log import LogEntry
from generator.core.values.reading import Reading
from generator.read.folders.find_files import County
from generator.read.record_path import parse_record_path
from generator.render.readings.record_readings import Readings


def print_readings(config: CountyConfig, county: County, entry: LogEntry, console: Console) -> None:
    """Print the first few readings with their warnings, and count the other records of the log entry."""
    changed = (parse_record_path(path, config) for path, digest in entry.changes.items() if digest)
    records = (record for record in changed if record.item)
    first = list(islice(records, MOST_READINGS))
    if not first:
        return
    wanted = Readings((record.path for record in first), config)
    worker = CheckWorker(CheckJob(config, county.townships, entry.as_of, read=wanted.of_village))
    folders = {record.village for record in first}
    readings: list[Reading] = []
    for village in county.villages:
        if village.folder in folders:
            readings += scan_and_check(worker, village).readings
    # Omit the unmapped words: the commit hook has reported them, and every publication would repeat them.
    readings = [reading._replace(unmapped_words=()) for reading in readings]
    for line in readings_report(readings, unread=sum(1 for _record in records)):
        console.say(line)
