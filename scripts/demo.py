"""Build the sample county with its history, and with --port serve it:  make, make serve

Run at the top of a checkout. The history is replayed in build/demo on every run; the pages go to site/ and
site-audit/. The checkout's own repository is only read.
"""

from __future__ import annotations

import argparse
import gc
import os
import shutil
import sys
import threading
import time
from pathlib import Path

from generator._internal.audit.builder.county_audit import AUDIT_STEP
from generator._internal.builder.build_county import BuildPaths, run_build
from generator._internal.builder.write_output import write_files
from generator._internal.commands.common_options import effective_date, show_progress
from generator._internal.commands.county.build import print_report
from generator._internal.commands.terminal import say, warn
from generator._internal.config.settings import load_settings
from generator._internal.config.user_language import choice_in_county
from generator._internal.git.dated_commits import DatedCommit, import_commits
from generator._internal.git.queries import uncommitted_paths
from generator._internal.git.run_git import try_git
from generator._internal.messages.translate import _, for_user
from generator._internal.model.finding import SetupError
from generator._internal.model.site import File
from generator._internal.scaffold.sample_history import replay_sample
from generator._internal.scaffold.sample_years import EXTENDED_REGISTER, with_earlier_years
from generator._internal.scaffold.template_files import sample_files
from generator._internal.system.disk_errors import problem_text
from generator._internal.system.loopback_server import serving_audit_site, serving_folder, with_address
from generator._internal.system.program_files import files_below

SET_UP = ("schemas", "site_config", "mkdocs.yml", ".gitignore")


def replay(checkout: Path, county: Path) -> None:
    """Make ``county`` anew. A clone's uncommitted records come last, so that they show as corrections."""
    today = effective_date(None, load_settings(checkout).as_of)
    files = {name: path.read_bytes() for name, path in files_below(checkout, SET_UP).items()}
    files |= sample_files(checkout)
    if (county / ".git").exists():
        shutil.rmtree(county / ".git")
    # Files that are the same stay untouched, so that the build can skip their villages.
    write_files(county, (File(name, content) for name, content in files.items()), files_below(county, ("",)))
    edited = uncommitted_paths(checkout / "content", "content") if (checkout / ".git").exists() else []
    edits = {name: files.pop(name, None) for name in edited}
    for name in edited:
        committed = try_git(checkout, "cat-file", "blob", f"HEAD:{name}")
        if committed.returncode == 0:
            files[name] = committed.stdout
    if EXTENDED_REGISTER in edited:
        # The committed register lacks the lines of the earlier years.
        files = with_earlier_years(files)
    replay_sample(county, files)
    if edits:
        import_commits(county, [DatedCommit(today, "报账员", "试改记录", edits)])
    if (checkout / "receipts").is_dir():
        shutil.copytree(checkout / "receipts", county / "receipts", dirs_exist_ok=True)


def build(county: Path, paths: BuildPaths) -> bool:
    """Build what changed, print the report, and return whether it has no error."""
    started = time.monotonic()
    report = run_build(
        county,
        paths,
        as_of=lambda settings: effective_date(None, settings.as_of),
        audit_step=AUDIT_STEP,
        workers=os.cpu_count() or 1,
        progress=show_progress,
        notify=warn,
        today=effective_date(None, None),
    )
    print_report(report, time.monotonic() - started)
    return not (report.failures or report.errors)


def main() -> None:
    """Replay, build and serve; a record with an error keeps no other from being served."""
    gc.set_threshold(50_000)  # as the command line does
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int)
    port = parser.parse_args().port
    checkout = Path.cwd()
    county = checkout / "build/demo"
    paths = BuildPaths.below(checkout)
    replay(checkout, county)
    is_sound = build(county, paths)
    if port is None:
        sys.exit(0 if is_sound else 1)
    with (
        serving_folder(port, paths.site) as address,
        serving_audit_site(paths.audit, say),
    ):
        invitation = _("Open {address} in a browser; press Ctrl+C to stop")
        say(with_address(invitation, address, paths.site))
        threading.Event().wait()


if __name__ == "__main__":
    with choice_in_county(Path.cwd()).applied(Path.cwd()):
        try:
            main()
        except SetupError as error:
            sys.exit(for_user(problem_text(error) or ""))
        except KeyboardInterrupt:
            sys.exit(130)
