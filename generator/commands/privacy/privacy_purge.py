"""cunwu privacy purge: takes a leaked value, or whole files, out of a repository's history.

A purge commits a "record" of itself: a signed JSON file with the role, the reason and the rewritten commits.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path

import click

from generator.commands.common_options import effective_date
from generator.commands.terminal import TERMINAL, say, warn
from generator.core.config.staff_language import staff_language
from generator.core.git.run_git import git_output
from generator.core.git.ssh_signatures import Signer
from generator.core.language import N_, _, for_user, in_user_language, join_list, ngettext, translate_message
from generator.core.language.findings.privacy_findings import KINDS
from generator.core.language.findings.record_findings import RENEW_COMMITMENT
from generator.core.system.relative_paths import is_below
from generator.privacy.leaks import has_errors
from generator.privacy.purge.find_value import SearchResult, find_values
from generator.privacy.purge.purge_history import (
    PurgeRefusedError,
    PurgeRequest,
    PurgeResult,
    purge_history,
    push_commands,
    require_reachable,
    require_rewritable,
)
from generator.privacy.purge.purge_record import list_records
from generator.privacy.purge.replaced_commits import drop_fetched_again, readable_records
from generator.privacy.purge.value_patterns import ValuePatterns, ValueTooShortError
from generator.privacy.scan.embedded_texts import embedded_texts
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.scan_message import scan_message
from generator.privacy.scan.stored_names import always_new
from generator.publish.erasure.purge_host import host_has_forgotten
from generator.publish.erasure.purge_lists import (
    county_beside,
    holds_lists,
    purge_signer,
    with_former_names,
)
from generator.publish.erasure.purge_proof import confirm_purge, inspect_records
from generator.publish.erasure.purge_push import (
    PurgedRemote,
    finish_here,
    has_no_old_site,
    is_published,
    open_remote,
    push_purge,
)
from generator.read.folders.stored_files import PARTIES_SUFFIX

_MAX_LISTED = 8
_PUSH = ("git push --force --all", "git push --force --tags")
# Findings of the privacy scan that are not kinds of personal data, and so are not choices for --kind.
_NO_KIND = ("unreadable", "unread-file", "allowance-unused")
_KINDS = (*(kind for kind in KINDS if kind not in _NO_KIND), "name", "other")


@click.command(
    help=N_(
        "Purge leaked content from the repository's entire history, or remove whole files with --file. "
        "Without --yes, only show what would be done. The content to purge is read from a hidden prompt, "
        "standard input or a file, never from the command line"
    )
)
@click.option(
    "--root",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    default=".",
    help=N_("The folder of the repository; defaults to the current folder"),
)
@click.option(
    "--file",
    "files",
    multiple=True,
    metavar="PATH",
    help=N_("Remove this file or folder entirely; may be given more than once"),
)
@click.option(
    "--ask", is_flag=True, help=N_("Also prompt for the content to purge (only needed with --file)")
)
@click.option(
    "--value-from",
    metavar="FILE",
    help=N_("Read the strings to purge from this file, one per line; use - to read from standard input"),
)
@click.option(
    "--kind", type=click.Choice(_KINDS), help=N_("The kind of data that was leaked, which is recorded")
)
@click.option(
    "--role",
    help=N_(
        "The role (not the name) of the person running the purge, "
        "such as “county rural economy office administrator”; this is recorded"
    ),
)
@click.option(
    "--reason", help=N_("The reason for the purge, which is recorded; do not include the leaked content")
)
@click.option(
    "--key",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=N_("Sign the purge record with this SSH key"),
)
@click.option(
    "--unsigned",
    is_flag=True,
    help=N_("Do not sign the purge record; others will not be able to verify who ran the purge"),
)
@click.option("--yes", is_flag=True, help=N_("Rewrite the history; this cannot be undone"))
@click.option(
    "--push",
    "pushes",
    is_flag=True,
    help=N_(
        "Fetch everything from the remote first, push after the purge, "
        "and check that the server has replaced the site"
    ),
)
def purge(
    root: Path,
    files: tuple[str, ...],
    ask: bool,
    value_from: str | None,
    kind: str | None,
    role: str | None,
    reason: str | None,
    key: Path | None,
    unsigned: bool,
    yes: bool,
    pushes: bool = False,
) -> None:
    """Explain what a purge would do, or with --yes do it and leave a record."""
    today = effective_date(None, None)
    try:
        patterns = _read_patterns(root, bool(files), ask, value_from).for_county(staff_language(root))
        paths = with_former_names(root, tuple(map(_path_in_repository, files)))
        _require_no_leak_in_paths(paths, patterns)
        obstacle = _why_not_rewritable(root, patterns)
        if obstacle and (yes or git_output(root, "rev-parse", "--is-inside-work-tree") != "true"):
            raise PurgeRefusedError(obstacle)
        if pushes and unsigned and not holds_lists(root):
            raise PurgeRefusedError(
                _("Servers reject unsigned purge records, so --push cannot be used with --unsigned")
            )
        remote = open_remote(root, key) if pushes and yes else None
        if remote is not None:
            drop_fetched_again(root)
        matches = find_values(root, patterns, paths, embedded_texts)
        if not matches.is_purgeable and _were_purged(root, matches.missing):
            _print_lines(_unchanged_lines(matches))
            is_finished = _finish_earlier_purge(root, patterns, remote, today)
            if not (matches.is_empty and is_finished):
                raise SystemExit(1)
            return
        _print_lines(_found_lines(matches))
        if not yes:
            _print_lines(_plan_lines(matches, obstacle, patterns.mark))
            return
        require_reachable(matches)
        request = _purge_request(patterns, paths, kind, role, reason)
        request = replace(request, onto=remote.tracking if remote else "")
        signer = None if unsigned else purge_signer(root, key)
        before = inspect_records(root, patterns, today, draws_pages=False)
        changes_files = _changes_present_files(root, patterns, matches)
        outcome = purge_history(root, request, matches, embedded_texts, signer)
    except PurgeRefusedError as refusal:
        warn(_("The purge was not run, and nothing was changed: {problem}").format(problem=refusal))
        raise SystemExit(1) from None
    _print_lines(_outcome_lines(outcome, signer))
    is_done = finish_here(root, patterns, TERMINAL)
    if remote is not None:
        is_done &= push_purge(root, remote, outcome.record, TERMINAL) & has_no_old_site(root, TERMINAL)
    else:
        say(
            _(
                "Not pushed yet: the server and the site still have the data. "
                "An administrator must force-push to every remote (temporarily lifting branch protection):"
            )
        )
        _print_lines(f"       {command}" for command in push_commands(root) or _PUSH)
        say(
            _("Then run this command again with --push, to check that the remote has dropped the old commits")
        )
        # Nothing has shown that a remote no longer serves the commits that are still cited.
        if outcome.citations and git_output(root, "remote"):
            is_done = False
    is_done &= confirm_purge(root, patterns, today, TERMINAL, before)
    if changes_files and county_beside(root) is not None:
        say(
            _("A changed list no longer matches its commitment and will be withheld. ")
            + translate_message(RENEW_COMMITMENT)
        )
    _print_lines(_follow_up_lines())
    if not (outcome.is_clean and is_done):
        raise SystemExit(1)


def _were_purged(root: Path, paths: tuple[str, ...]) -> bool:
    """Return whether earlier purges removed all of ``paths``, so that the command is being repeated."""
    removed = [name for record in readable_records(root).values() for name in record.removed]
    return all(any(is_below(name, (path,)) for name in removed) for path in paths)


def _finish_earlier_purge(
    root: Path, patterns: ValuePatterns, remote: PurgedRemote | None, today: date
) -> bool:
    """Check the pages, the site and the host without rewriting anything; return whether all are clean."""
    if remote is not None:
        say(
            _(
                "Tables that the desk has not yet sent to the server were not searched. "
                "If one was just submitted, run this command again in five minutes"
            )
        )
    is_done = finish_here(root, patterns, TERMINAL) & confirm_purge(root, patterns, today, TERMINAL)
    # A repeated command must not report success until the server has published the earlier purge.
    if remote is not None and (records := list(list_records(root))):
        is_done &= is_published(root, remote, records[-1].relative_to(root).as_posix(), TERMINAL)
        is_done &= host_has_forgotten(root, remote.name, TERMINAL)
        is_done &= has_no_old_site(root, TERMINAL)
    return is_done


def _changes_present_files(root: Path, patterns: ValuePatterns, matches: SearchResult) -> bool:
    """Return whether the purge will edit a text file in the working tree, other than a file of parties."""
    texts = (path for path in matches.texts if not path.endswith(PARTIES_SUFFIX))
    present = (root / path for path in texts if (root / path).is_file())
    return any(patterns.occur_in(path.read_bytes()) for path in present)


def _read_patterns(root: Path, has_files: bool, ask: bool, value_from: str | None) -> ValuePatterns:
    if value_from == "-" or (value_from is None and not has_files and not ask and not sys.stdin.isatty()):
        text = sys.stdin.buffer.read()
    elif value_from is not None:
        path = Path(value_from)
        if not path.is_file():
            raise click.UsageError(_("{path} not found").format(path=path))
        if path.resolve().is_relative_to(root):
            raise PurgeRefusedError(
                _(
                    "The file with the content to purge must not be in the repository; "
                    "move it elsewhere and delete it when done"
                )
            )
        text = path.read_bytes()
    elif ask or not has_files:
        text = click.prompt(for_user(_("Content to purge (not shown)")), hide_input=True, err=True).encode()
    else:
        return ValuePatterns(())
    try:
        patterns = ValuePatterns.of(text.decode("utf-8-sig").splitlines())
    except UnicodeDecodeError:
        raise PurgeRefusedError(_("The content to purge should be UTF-8 text")) from None
    except ValueTooShortError:
        raise PurgeRefusedError(
            _(
                "The content to purge is too short and would also match other text; "
                "give at least 5 digits or letters, or 2 Chinese characters"
            )
        ) from None
    if not patterns.values:
        raise PurgeRefusedError(_("No content to purge was given"))
    return patterns


def _why_not_rewritable(root: Path, patterns: ValuePatterns) -> str:
    try:
        require_rewritable(root, patterns)
    except PurgeRefusedError as refusal:
        return str(refusal)
    return ""


def _path_in_repository(file: str) -> str:
    """Return a path as git writes it: below the top, no dots."""
    parts = [part for part in file.replace("\\", "/").split("/") if part not in ("", ".")]
    if file.startswith("/") or ".." in parts or not parts:
        raise click.UsageError(
            _("--file expects a path relative to the repository root, such as content/a.xlsx")
        )
    return "/".join(parts)


def _require_no_leak_in_paths(paths: tuple[str, ...], patterns: ValuePatterns) -> None:
    scanner = LeakScanner()
    for path in paths:
        leaks = scanner.scan_name(patterns.removed_from_text(path), is_new=always_new)
        if has_errors(leaks):
            raise PurgeRefusedError(
                _(
                    "The name of a file to be removed contains personal information and would appear "
                    "in the record; give that text as content to purge as well (--ask)"
                )
            )


def _purge_request(
    patterns: ValuePatterns, paths: tuple[str, ...], kind: str | None, role: str | None, reason: str | None
) -> PurgeRequest:
    missing = [name for name, text in (("--kind", kind), ("--role", role), ("--reason", reason)) if not text]
    if missing:
        raise PurgeRefusedError(
            _("Specify {options}, which will be included in the purge record").format(
                options=join_list(missing)
            )
        )
    assert kind
    assert role
    assert reason
    statement = f"{role}\n{reason}"
    if patterns.occur_in_text(statement) or any(leak.is_error for leak in scan_message(statement)):
        raise PurgeRefusedError(
            _("--role or --reason contains personal information; the record is public, so reword it")
        )
    return PurgeRequest(patterns, paths, kind, role, reason, effective_date(None, None))


def _print_lines(lines: Iterator[str]) -> None:
    with in_user_language():
        for line in lines:
            say(line)


def _found_lines(matches: SearchResult) -> Iterator[str]:
    """Yield where the value occurs, by path and abbreviated commit."""
    yield _(
        "Files that contain it: {files}; commit messages: {messages}; commits that wrote them: {commits}"
    ).format(
        files=len({*matches.texts, *matches.packed, *matches.files, *matches.names}),
        messages=len(matches.messages),
        commits=len(matches.commits),
    )
    yield from _path_lines(matches.texts, _("replace the text in it"))
    yield from _path_lines(matches.files, _("remove entirely"))
    yield from _path_lines(
        matches.packed,
        _("a compressed or binary file whose text cannot be edited; remove the whole file with --file"),
    )
    for name in matches.names:
        yield "  " + _("File name: {name}").format(name=name)
    if matches.messages:
        yield "  " + _("Commit or tag messages and author details: {commits}").format(
            commits=_first_few(matches.messages)
        )
    yield from _unedited_lines(matches)
    if matches.shared:
        yield "  " + _(
            "These files have the same content as the removed files but will be kept: {files}"
        ).format(files=join_list(matches.shared))
    yield from _unread_lines(matches)


def _unchanged_lines(matches: SearchResult) -> Iterator[str]:
    """Yield why there is nothing to purge, and where the value remains."""
    yield from _unread_lines(matches)
    if matches.is_empty:
        yield _(
            "Not found in the repository's history, its commit messages or git's own files; nothing changed"
        )
        return
    yield _("There is nothing left to rewrite, so nothing was changed and no purge record was written")
    yield from _unedited_lines(matches)


def _unedited_lines(matches: SearchResult) -> Iterator[str]:
    """Yield the matches that rewriting the history does not edit."""
    if matches.loose:
        yield "  " + _(
            "Matches in old content that is not on any branch but is still in the repository: {count}"
        ).format(count=matches.loose)
    if matches.notes:
        yield "  " + _("git's own files: {files}").format(files=join_list(matches.notes))
    if matches.chained:
        line = _(
            "The content also appears in the publication log or an earlier purge record (as a file name, "
            "account or purge reason). "
            "These files are left unchanged, because editing them would make them unverifiable: {files}"
        )
        yield "  " + line.format(files=join_list(matches.chained))


def _path_lines(locations: Mapping[str, tuple[str, ...]], heading: str) -> Iterator[str]:
    for path, commits in locations.items():
        yield "  " + _("{path} (commits {commits}): {what}").format(
            path=path, commits=_first_few(commits), what=heading
        )


def _unread_lines(matches: SearchResult) -> Iterator[str]:
    if matches.unread:
        yield _(
            "Could not be checked; please check by hand and remove any affected files with --file: {files}"
        ).format(files=join_list(matches.unread))


def _first_few(names: tuple[str, ...]) -> str:
    text = join_list(names[:_MAX_LISTED]) or _("None")
    if len(names) > _MAX_LISTED:
        text += _(" and more, {count} in total").format(count=len(names))
    return text


def _plan_lines(matches: SearchResult, obstacle: str, mark: str) -> Iterator[str]:
    """Yield what will be done and what people must do afterwards."""
    yield ""
    yield _("With --yes, the following will be done (nothing has changed yet):")
    if matches.texts or matches.names or matches.messages:
        yield _(
            "  1. Rewrite the history of all branches and tags, replacing the content with {removed}, "
            "even where it is written with spaces, hyphens or full-width digits"
        ).format(removed=mark)
    else:
        yield _("  1. Rewrite the history of all branches and tags and remove the files above")
    yield _("  2. Delete old commits, logs and unreferenced content, then check the whole repository again")
    yield _(
        "  3. Commit a signed record, purges/date-number.json, with the time, role, reason, affected files, "
        "and digests of the old and new commit IDs"
    )
    yield _(
        "     The record does not contain what was removed; "
        "affected commits all get new hashes, and earlier signatures on commits and tags become invalid"
    )
    yield _(
        "  4. With --push, force-push; "
        "the server then publishes again and deletes retained releases, caches and old commits"
    )
    if matches.packed:
        yield _(
            "  One more step: first add a --file for each of the files above that must be removed entirely"
        )
    if obstacle:
        yield _("  Cannot purge yet: {problem}").format(problem=obstacle)
    for file in matches.missing:
        yield _("  Note: {path} is not in the history").format(path=file)
    yield ""
    yield _(
        "Beforehand: have everybody push their changes and stop committing; "
        "without --push, first fetch all branches with git fetch --all"
    )
    yield from _follow_up_lines()


def _follow_up_lines() -> Iterator[str]:
    yield _("Afterwards, complete these steps by hand:")
    yield _(
        "  1. Have everyone delete their old clone and clone again, including on single-computer desks. "
        "Old clones still contain the data, and the server rejects their pushes"
    )
    yield _("     The county's desk on the server cleans up automatically; do not delete its clone")
    yield _(
        "     The desk clears and returns any pending tables that were not searched this time; "
        "ask their clerks to check and resubmit them"
    )
    yield _(
        "  2. Ask the code host to clear caches, merge requests and closed branches; "
        "purge forks, other remotes and backups one by one"
    )
    yield _(
        "  3. Refresh the caches of CDNs and search engines, and take down posters that show it; "
        "if it appears in a receipt image, delete the image from the receipt store"
    )
    yield _(
        "  4. Tell the person concerned and report as required: "
        "anything that was public may have been saved, so treat it as leaked"
    )
    yield _("  5. Run cunwu privacy scan --history to check whether there is more")


def _outcome_lines(outcome: PurgeResult, signer: Signer | None) -> Iterator[str]:
    yield ""
    if outcome.is_clean:
        yield ngettext(
            "Purged: {count} commit rewritten; everything was checked again and nothing more was found",
            "Purged: {count} commits rewritten; everything was checked again and nothing more was found",
            len(outcome.commits),
        ).format(count=len(outcome.commits))
    else:
        yield ngettext(
            "Not fully purged: {count} commit rewritten, but the check afterwards still found these places; "
            "ask technical staff to deal with them:",
            "Not fully purged: {count} commits rewritten, "
            "but the check afterwards still found these places; ask technical staff to deal with them:",
            len(outcome.commits),
        ).format(count=len(outcome.commits))
        yield from _found_lines(outcome.left)
    if signer is None:
        yield _("Record not signed: {path}; others cannot verify who ran the purge").format(
            path=outcome.record
        )
    else:
        yield _("Record signed and committed: {path} (signed by {name})").format(
            path=outcome.record, name=signer.name
        )
    yield _("The IDs of the replaced commits are in {file}, for the host's support").format(
        file=outcome.id_list
    )
    if outcome.citations:
        yield _(
            "These places could not be edited and still cite a replaced commit. "
            "Their readers can fetch the old content until the host removes it: {places}"
        ).format(places=_first_few(outcome.citations))
    yield ""
