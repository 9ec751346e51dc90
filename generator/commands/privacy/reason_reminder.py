"""Reminds the author of a commit that changes a published record to give the reason."""

from __future__ import annotations

import os
from pathlib import Path

from generator.commands.terminal import warn
from generator.core.config.staff_language import county_around
from generator.core.git.run_git import try_git
from generator.core.language import _, join_texts

_MOST_NAMED = 5
# The files that say how a village's other files are read.
_READING_FILES = ("/words.csv", "/mappings.yaml")


def remind_of_reason(top: Path, message: Path) -> None:
    """Print a reminder if the commit that is staged in ``top`` needs a reason, and ``message`` has none."""
    options = ("--cached", "--name-status", "--no-renames", "-z")
    listed = try_git(top, "diff", *options, "--", ":(exclude)*.jsonl", in_hook=True).stdout
    fields = iter(os.fsdecode(listed).split("\0")[:-1])
    # Git prints a status and then a path, so the same iterator is read twice for each file.
    files = zip(fields, fields, strict=True)
    # A new file corrects nothing, unless it says how the others are read.
    paths = [top / name for status, name in files if status != "A" or name.endswith(_READING_FILES)]
    root = next(filter(None, map(county_around, paths)), None)
    if root is None or not root.is_relative_to(top):
        return
    # Most commits only add files, and must not wait for these imports.
    from generator.core.git.commit_text import decode_git_text
    from generator.core.git.trailers import read_trailers

    if read_trailers(decode_git_text(message.read_bytes())).reason:
        return
    from generator.core.values.publication_log import NAME as LOG
    from generator.read.folders.shown_files import ShownFiles

    shown = ShownFiles(root / LOG)
    # Any file of a folder may have been published under another name or period.
    folders = {path.parent.relative_to(root).as_posix() for path in paths if path.is_relative_to(root)}
    if not any(map(shown.online_in, folders)):
        return
    # The reasons for what a merge brings are in the merged commits.
    if try_git(top, "rev-parse", "--verify", "--quiet", "MERGE_HEAD").stdout:
        return
    from generator.commands.common_options import effective_date
    from generator.core.system.shown_names import mask_digits
    from generator.publish.builder.config_cache import load_county
    from generator.publish.review.staged_corrections import unexplained_corrections

    config, county = load_county(root)
    corrected = list(unexplained_corrections(config, county, effective_date(None, config.settings.as_of)))
    if corrected:
        named = [mask_digits(path) for path in corrected[:_MOST_NAMED]]
        if rest := corrected[_MOST_NAMED:]:
            named.append(_("and {count} more").format(count=len(rest)))
        reminder = _(
            "This commit changes what was published in {files}, and gives no reason. Before you push or "
            "publish, run git commit --amend and add the line “Correction-Reason: …”, "
            "which villagers will see"
        )
        warn(reminder.format(files=join_texts(", ", named)))
