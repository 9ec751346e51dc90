"""Checks of ``cunwu doctor`` on results: the live site, missing files, the holiday calendar.

A "reading" is the result of one check. "Lists" are lists of persons; they and the scanned receipts are kept
outside the public repository.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from pathlib import Path

from generator.admin.health.erasure_health import examine_erasures
from generator.admin.health.mirror_health import examine_mirrors
from generator.admin.health.server_health import Health, HealthReading, ServerPaths, is_publishing
from generator.admin.health.size_health import examine_size
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.git.run_git import git_output, try_git
from generator.core.language import _, join_list, translate_message
from generator.core.language.findings.record_findings import RENEW_COMMITMENT
from generator.core.system.packed_paths import PackedPaths
from generator.core.values.finding import SetupError
from generator.core.values.manifest import HELD, KEPT
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import SET_UP_PATHS, LogKind, read_log
from generator.publish.releases.lacking_files import lacking_files
from generator.publish.releases.stage_release import manifest_in
from generator.publish.storage.release_folders import CURRENT, current_release, walk_files
from generator.publish.verify.verify_folder import FolderVerifier, reader_of, verify_cache_of
from generator.publish.verify.verify_site import manifest_of_site, verify_log, verify_site
from generator.read.registers.receipt_store import erased_receipts

# The State Council's notice of next year's holidays comes out in November or early December.
_NOTICE_DUE = timedelta(days=31)
# From about then on, a time limit in working days reaches into the next year.
_YEAR_NEEDED = timedelta(days=14)
_MAX_PATHS_LISTED = 5


def examine_outcomes(server_paths: ServerPaths, today: date) -> Iterator[HealthReading]:
    """Yield the readings that need the county's records; none before the first push."""
    if server_paths.store is not None and git_output(
        server_paths.store, "rev-parse", "--verify", "--quiet", "HEAD"
    ):
        yield _check_served_site(server_paths)
    if not (server_paths.root / "site_config/county.yaml").is_file():
        return
    yield from examine_mirrors(server_paths.root, server_paths.target)
    try:
        config = load_config(server_paths.root)
        yield from examine_named_files(server_paths, config, today)
    except SetupError as problem:
        yield HealthReading(
            "settings", Health.BAD, _("Error in the settings: {problem}").format(problem=problem)
        )
        return
    yield from examine_erasures(server_paths)
    yield from examine_size(server_paths, config, today)
    yield holidays_reading(config, today)
    if not config.settings.site_url:
        message = _("The site's address is unknown, so notice sheets and the desk have no link or QR code")
        yield HealthReading("address", Health.DOUBTFUL, message, _("Set site_url in site_config/county.yaml"))


def examine_named_files(places: ServerPaths, config: CountyConfig, today: date) -> Iterator[HealthReading]:
    """Yield whether the lists and receipts that the pages name are here; raises SetupError."""
    lacking = lacking_files(config, config.settings.as_of or today)
    # Missing files are only a warning in a clone, which need not have what other people submitted.
    state = Health.BAD if places.store is not None else Health.DOUBTFUL
    advice = _("Ask those who submitted them to run cunwu sync")
    if lacking.lists:
        message = _("Lists on display that are not here ({count}): {paths}").format(
            **_count_and_paths(lacking.lists)
        )
        yield HealthReading("lists", state, message, advice)
    elif not lacking.stale:
        yield HealthReading("lists", Health.GOOD, _("All lists on display are present"))
    if lacking.stale:
        message = _("Lists that do not match their commitment and are not shown ({count}): {paths}").format(
            **_count_and_paths(lacking.stale)
        )
        yield HealthReading("seals", Health.BAD, message, translate_message(RENEW_COMMITMENT))
    if lacking.receipts:
        message = _("Records whose receipts are missing here or were changed ({count}): {paths}").format(
            **_count_and_paths(lacking.receipts)
        )
        yield HealthReading("receipts", state, message, advice)
    elif erased_receipts(places.root):
        yield HealthReading(
            "receipts",
            Health.GOOD,
            _("All receipts referenced by the records are present, apart from those that were erased"),
        )
    else:
        yield HealthReading("receipts", Health.GOOD, _("All receipts referenced by the records are present"))


def _count_and_paths(paths: Sequence[str]) -> dict[str, object]:
    listed = join_list(paths[:_MAX_PATHS_LISTED])
    if len(paths) > _MAX_PATHS_LISTED:
        listed += "……"
    return {"count": len(paths), "paths": listed}


def _check_served_site(server_paths: ServerPaths) -> HealthReading:
    assert server_paths.store is not None
    release = current_release(server_paths.target) if server_paths.target else None
    advice = _("Run sh {script} as the user who receives pushes, to see the cause").format(
        script=server_paths.store / "hooks/cunwu-night"
    )
    if release is None and server_paths.target and (server_paths.target / CURRENT).is_symlink():
        message = _("The site cannot be opened: the folder that {link} points to is gone").format(
            link=server_paths.target / CURRENT
        )
        return HealthReading("served", Health.BAD, message, advice)
    if release is None:
        return HealthReading(
            "served", Health.BAD, _("Changes were pushed, but nothing has been published yet"), advice
        )
    if damaged := _damaged_files(server_paths, release):
        message = _("The live site has missing, extra or changed files ({count} in total): {paths}").format(
            **_count_and_paths(damaged)
        )
        again = _("In {folder}, as the user who receives pushes, run cunwu publish {target} --whole --push")
        return HealthReading(
            "served", Health.BAD, message, again.format(folder=server_paths.root, target=server_paths.target)
        )
    manifest = manifest_in(release)
    if manifest.named(KEPT):
        return HealthReading(
            "served", Health.BAD, _("Some villages were not built and still show their former pages"), advice
        )
    if manifest.named(HELD) or _is_behind(
        server_paths.store, server_paths.root, manifest.facts.get("commit", "")
    ):
        last = read_log((release / LOG).read_bytes())[0][-1:] if (release / LOG).is_file() else []
        is_intended = manifest.named(HELD) or any(entry.kind == LogKind.ROLLBACK for entry in last)
        state = Health.DOUBTFUL if is_intended or is_publishing(server_paths.store) else Health.BAD
        return HealthReading(
            "served",
            state,
            _(
                "The site does not show the records or settings pushed last: "
                "publishing failed, or it was rolled back"
            ),
            advice,
        )
    return HealthReading("served", Health.GOOD, _("Serving {release}").format(release=release.name))


def _damaged_files(server_paths: ServerPaths, release: Path) -> list[str]:
    """Return the served files that differ from the manifests; those that passed are not read again."""
    assert server_paths.target is not None
    read = reader_of(release)
    verifier = FolderVerifier(
        release, verify_cache_of(server_paths.root, str(server_paths.target / CURRENT), reads_all=False)
    )
    findings = list(verify_site(read, PackedPaths(walk_files(release)), verifier))
    if manifest := manifest_of_site(read):
        findings += verify_log(read(LOG), manifest.root)
    return list(dict.fromkeys(finding.place.file for finding in findings if finding.is_error))


def _is_behind(store: Path, work: Path, served: str) -> bool:
    """Return whether records or settings were pushed after the commit ``served``, and not published."""

    def differs(commit: str, *paths: str) -> bool:
        arguments = ("diff", "--quiet", "--end-of-options", commit, "HEAD", "--", *paths)
        return bool(commit) and try_git(store, *arguments).returncode == 1

    # A setting that changes no page creates no release, but the publishing script records the last commit
    # that it examined.
    note = work / ".git/cunwu-looked"
    last_examined = note.read_text("utf-8").strip().partition(" ")[2] if note.is_file() else ""
    has_new_config = differs(served, *SET_UP_PATHS) and differs(last_examined, *SET_UP_PATHS)
    return has_new_config or differs(served, ":(icase)*.csv", "content", ":(exclude,glob)**/.*")


def holidays_reading(config: CountyConfig, today: date) -> HealthReading:
    """Return whether the table of holidays has this year, and in December the next."""
    for ahead, state in (
        (timedelta(), Health.BAD),
        (_YEAR_NEEDED, Health.BAD),
        (_NOTICE_DUE, Health.DOUBTFUL),
    ):
        if (year := (today + ahead).year) not in config.workdays.years:
            return HealthReading(
                "holidays",
                state,
                _(
                    "The holiday calendar does not cover {year}, "
                    "so working-day limits are not checked for that year"
                ).format(year=year),
                _(
                    "Upgrade the program and run cunwu upgrade, "
                    "or add the State Council's notice to schemas/codes/holidays.yaml"
                ),
            )
    return HealthReading(
        "holidays",
        Health.GOOD,
        _("The holiday calendar covers years up to {year}").format(year=max(config.workdays.years)),
    )
