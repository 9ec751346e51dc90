"""Commits the address at which the site is served, so that desks, posters and auditors all build with it."""

from __future__ import annotations

from pathlib import Path

from generator.core.config.county_language import in_county_language
from generator.core.config.site_address import NO_ADDRESS, SERVED_AT, find_address, is_address
from generator.core.git.init_repository import commit_new_files
from generator.core.git.run_git import run_git
from generator.core.language import _, translate_message
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import HaltError
from generator.privacy.scan.scan_message import scan_message
from generator.publish.log.log_file import push_lines, require_own_commits, skip_mark


def commit_address(root: Path, address: str, branch: str) -> None:
    """Push a new ``address`` to ``branch``, unless the county has chosen its own; raises HaltError."""
    known, file = find_address(root)
    if file != SERVED_AT or known == address:
        return
    # An account on a code host may be named after its owner's phone number.
    if any(leak.is_error for leak in scan_message(address)):
        raise HaltError(
            _("The site's address seems to hold personal data; use another account name or domain")
        )
    if not is_address(address):
        raise HaltError(translate_message(NO_ADDRESS))
    main = f"refs/heads/{branch}"
    require_own_commits(root, "origin", main)
    write_atomic(root / SERVED_AT, f"site_url: {address}\n".encode())
    commit_new_files(
        root, [root / SERVED_AT], in_county_language(root, _("Record the site's address")) + skip_mark(root)
    )
    try:
        # Before the build: the manifest names the commit, and a later rebase would replace it.
        push_lines(root, "origin", main)
    except HaltError:
        run_git(root, "reset", "--quiet", "--keep", "HEAD^")
        raise
