"""Decides which lists must show no names, because no nightly run may come to remove the names in time."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from generator.compare.versions.online_days import first_day_within
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.language import _, join_list
from generator.core.values.display_holds import Decision, Hold
from generator.core.values.publication_log import LogEntry, read_log, state_after
from generator.core.values.resource import Publication, postings_of
from generator.core.values.shown_records import is_displayed
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.deploy.host_schedule import GitHubRun, GitLabRun
from generator.publish.display_periods import names_expire
from generator.publish.log.log_file import log_files_in
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.registers.held_displays import (
    key_of,
    list_record,
    logged_lists,
    note_decisions,
    waiting_postings,
)

# GitHub disables a schedule after 60 days. The ten days in between allow for nights that fail or are dropped.
_QUIET = timedelta(days=50)
# The last night that is sure to run. It removes the lists whose last day was the day before.
_LAST_NIGHT = timedelta(days=59)


@dataclass(frozen=True, slots=True)
class _Posting:
    """The newest posting of a list that has begun, from ``first`` to ``last`` as registered."""

    village: str
    folder: str
    line: Publication
    first: date
    last: date

    @property
    def key(self) -> str:
        return key_of(self.folder, self.line)

    @property
    def name(self) -> str:
        return f"{self.village}/{self.line.item}/{self.line.stem}"


def hold_lists(job: DeployJob, tip: str) -> list[str]:
    """Note the decisions for the builds of ``job``, and return notices for its user; raises SetupError.

    ``tip`` is the newest commit of the main branch, which is not the one that is built after a refusal.
    """
    note_decisions(job.root, {})
    if isinstance(job.host, GitHubRun):
        return _pause_after_quiet_weeks(job, job.host.last_push(job.root, tip, job.day))
    if isinstance(job.host, GitLabRun):
        return _wait_for_schedule(job, job.host)
    return []


def _pause_after_quiet_weeks(job: DeployJob, pushed: date) -> list[str]:
    if job.day - pushed < _QUIET:
        return []
    config = load_config(job.root)
    today = config.settings.as_of or job.day
    first_unsafe = max(today, pushed + _LAST_NIGHT)
    paused = [posting for posting in _postings(config, today) if _ends_from(posting, first_unsafe)]
    if not paused:
        return []
    note_decisions(job.root, {posting.key: Hold.PAUSED for posting in paused})
    notice = _(
        "Nothing has been pushed since {day}, and GitHub stops the nightly run after 60 days. "
        "The names of these lists are offline until the next push to the main branch, "
        "because they could not be removed in time: {lists}"
    )
    return [notice.format(day=pushed, lists=_names(paused))]


def _ends_from(posting: _Posting, day: date) -> bool:
    return (posting.line.moved_to or posting.last) >= day


def _wait_for_schedule(job: DeployJob, run: GitLabRun) -> list[str]:
    has_schedule = run.has_schedule(job.branch)
    waiting = waiting_postings(job.root)
    if has_schedule and not waiting:
        return []
    config = load_config(job.root)
    today = config.settings.as_of or job.day
    postings = list(_postings(config, today))
    held = [posting for posting in postings if posting.key in waiting]
    if has_schedule:
        last_days = {posting.key: _last_day_from(today, posting) for posting in held}
        note_decisions(job.root, last_days)
        notice = _("{list} has waited for the nightly run, so its display period is now {start} to {end}.")
        return [notice.format(list=posting.name, start=today, end=last_days[posting.key]) for posting in held]
    running = [posting for posting in postings if posting.key not in waiting and _ends_from(posting, today)]
    held += _never_online(running, read_log(log_files_in(job.root).log)[0])
    if not held:
        return []
    decisions: dict[str, Decision] = {posting.key: Hold.WAITING for posting in held}
    note_decisions(job.root, decisions)
    return _waiting_notices(held, job.branch, is_known=has_schedule is not None)


def _last_day_from(today: date, posting: _Posting) -> date:
    """Return the last day of a display that begins ``today`` and is as long as the registered one."""
    return today + min(posting.last - posting.first, date.max - today)


def _never_online(postings: Sequence[_Posting], entries: Sequence[LogEntry]) -> Iterator[_Posting]:
    """Yield the ``postings`` whose list is not online now, and has not been online during their days."""
    changes: dict[str, list[tuple[date, bool]]] = {}
    for entry in entries:
        for record, aspects in logged_lists(entry.shown):
            changes.setdefault(record, []).append((entry.as_of, is_displayed(aspects)))
    published = state_after(entries)
    for posting in postings:
        record = list_record(posting.folder, posting.line)
        record_changes = changes.get(record, [])
        # The first versions logged only that a list was published, and not what its page showed.
        is_online = record_changes[-1][1] if record_changes else record in published
        days_online = (day for day, was_displayed in record_changes if was_displayed)
        if not is_online and not first_day_within(posting.line, days_online):
            yield posting


def _waiting_notices(postings: Sequence[_Posting], branch: str, *, is_known: bool) -> list[str]:
    waiting = _(
        "These lists show no names yet, because only a nightly run can remove the names in time: {lists}. "
        "As a Maintainer, open Build → Pipeline schedules, and create an active schedule for the branch "
        "{branch} with the pattern 17 4 * * *, Beijing time. Then run it. "
        "Each list gets its full display period from that day."
    )
    notices = [waiting.format(lists=_names(postings), branch=branch)]
    if not is_known:
        notices.append(
            _(
                "The schedules could not be read: CUNWU_COMMENT is missing or has expired, or GitLab did "
                "not answer. Renew the token if necessary, and run the pipeline again."
            )
        )
    return notices


def _names(postings: Sequence[_Posting]) -> str:
    return join_list(posting.name for posting in postings)


def _postings(config: CountyConfig, today: date) -> Iterator[_Posting]:
    """Yield the current posting of each list whose names must be removed after its last day."""
    reader = PackageReader(config)
    content = config.display_path(config.settings.content)
    for village in walk_county(config).villages:
        records: dict[tuple[str, str], list[Publication]] = {}
        for line in reader.read_publications(village):
            records.setdefault((line.item, line.stem), []).append(line)
        for lines in records.values():
            for line in postings_of(lines, today)[-1:]:
                if line.posted_from and line.posted_to and names_expire(line, config):
                    folder = f"{content}/{village.folder}"
                    yield _Posting(village.slug, folder, line, line.posted_from, line.posted_to)
