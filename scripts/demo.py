"""Build the sample county with its history, and with --port serve it:  make, make serve

Run at the top of a checkout. The history is replayed in build/demo on every run; the pages go to site/ and
site-audit/. The checkout's own repository is only read.
"""

from __future__ import annotations

import argparse
import gc
import os
import re
import shutil
import sys
import threading
import time
from collections.abc import Mapping
from pathlib import Path

from generator.admin.county.checkout_history import replay_checkout
from generator.admin.county.checkout_versions import CONTENT
from generator.admin.county.template_files import sample_files
from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.cli import VERBS
from generator.commands.common_options import effective_date
from generator.commands.terminal import TERMINAL, say, show_progress, warn
from generator.core.config.settings import load_settings
from generator.core.config.user_language import choice_in_county
from generator.core.git.queries import commit_of, list_files_at
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import _, for_user, user_language
from generator.core.system.disk_errors import problem_text
from generator.core.system.loopback_server import serving_audit_site, serving_folder, with_address
from generator.core.system.program_files import files_below
from generator.core.system.relative_paths import is_below
from generator.core.values.finding import SetupError
from generator.core.values.site import File
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.write_output import write_files
from generator.publish.steps.build_step import print_report

SET_UP = ("schemas", "site_config", "mkdocs.yml", ".gitignore")
_COMMAND = re.compile(rf"(?<![A-Za-z/])cunwu(?= (?:{'|'.join(VERBS)})(?![A-Za-z-]))")


def with_full_commands(message: str) -> str:
    """Return ``message`` with the path of each cunwu command, since make does not put .venv on the PATH."""
    return _COMMAND.sub(".venv/bin/cunwu", for_user(message))


CONSOLE = TERMINAL._replace(
    say=lambda message: say(with_full_commands(message)),
    warn=lambda message: warn(with_full_commands(message)),
)


def create_county(checkout: Path, county: Path) -> None:
    """Regenerate ``county`` from the checkout's settings, records and commits."""
    files = {name: path.read_bytes() for name, path in files_below(checkout, SET_UP).items()}
    files |= sample_files(checkout)
    if (county / ".git").exists():
        shutil.rmtree(county / ".git")
    # Files that are the same stay untouched, so that the build can skip their villages.
    write_files(county, (File(name, content) for name, content in files.items()), files_below(county, ("",)))
    replay(checkout, county, files)
    if (checkout / "receipts").is_dir():
        shutil.copytree(checkout / "receipts", county / "receipts", dirs_exist_ok=True)


def replay_into(checkout: Path, county: Path) -> None:
    """Commit the files that are staged in another sample county, with the checkout's records and commits."""
    if commit_of(county, "HEAD") is not None:
        raise SetupError(f"{county} already has commits, so nothing was replayed into it")
    records = {
        name: content for name, content in sample_files(checkout).items() if is_below(name, (CONTENT,))
    }
    files = (File(name, content) for name, content in records.items())
    write_files(county, files, files_below(county, (CONTENT,)))
    staged = (name for name, _blob in list_files_at(county, "") if not is_below(name, (CONTENT,)))
    replay(checkout, county, {name: (county / name).read_bytes() for name in staged})


def replay(checkout: Path, county: Path, files: Mapping[str, bytes]) -> None:
    """Write the county's history, with the checkout's edits on the date that the demo treats as today."""
    today = effective_date(None, load_settings(county).as_of)
    replay_checkout(checkout, county, files, today)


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
        notify=CONSOLE.warn,
        today=effective_date(None, None),
    )
    print_report(report, time.monotonic() - started, county, CONSOLE)
    return not (report.failures or report.errors)


def closing_line() -> str:
    """Return where the site is. The package's catalogues do not cover this script's own messages."""
    language = user_language()
    if language is not None and language.code == ENGLISH:
        return "The site is in site/. To view it, run make serve"
    return "网站已生成在 site/ 目录。要查看，请运行 make serve"


def serve(port: int, paths: BuildPaths) -> None:
    """Serve the site and the audit site until the user presses Ctrl+C."""
    with serving_folder(port, paths.site) as address, serving_audit_site(paths.audit, say):
        invitation = _("Open {address} in a browser; press Ctrl+C to stop")
        say(with_address(invitation, address, paths.site))
        threading.Event().wait()


def run(port: int | None, other_county: Path | None) -> int:
    """Replay, build and serve, and return the exit code. A record with an error does not stop the server."""
    checkout = Path.cwd()
    if other_county is not None:
        replay_into(checkout, other_county)
        return 0
    county = checkout / "build/demo"
    paths = BuildPaths.below(checkout)
    create_county(checkout, county)
    is_sound = build(county, paths)
    if port is None:
        say(closing_line())
    else:
        serve(port, paths)
    return 0 if is_sound else 1


def main() -> int:
    """Read the options, and run in the language that a cunwu command would use in this folder."""
    gc.set_threshold(50_000)  # as the command line does
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, help="serve the site on this port")
    parser.add_argument(
        "--replay-into",
        type=Path,
        metavar="COUNTY",
        help="only write the history, in a sample county whose files are staged but not committed",
    )
    options = parser.parse_args()
    with choice_in_county(Path.cwd()).applied(Path.cwd()):
        try:
            return run(options.port, options.replay_into)
        except SetupError as error:
            CONSOLE.warn(problem_text(error) or "")
            return 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
