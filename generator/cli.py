"""The command line: one verb per module of ``commands``, loaded when it is used.

Hooks, services and launchers are stored and outlive an upgrade, so they name no module but this one.
"""

from __future__ import annotations

import atexit
import codecs
import gc
import io
import os
import sys
from contextlib import ExitStack
from importlib import import_module
from pathlib import Path
from typing import Any

from generator.core.system.crash import exit_crashed
from generator.core.system.verbose import VERBOSE, log_step

# A server runs these two hidden options for every fetch or push, so they come before the slow imports.
if __name__ == "__main__" and sys.argv[1:2] == ["--gate"]:
    from generator.admin.server.desk_gate import run_gate

    sys.exit(run_gate(*sys.argv[2:]))
if __name__ == "__main__" and sys.argv[1:] == ["--digest-ids"]:
    from generator.privacy.purge.id_digest import id_digest

    sys.stdout.writelines(f"{id_digest(line.strip())}\n" for line in sys.stdin)
    sys.exit(0)

# A server's hooks set this variable. Their command is passed to the standby process before the slow imports.
_STANDBY = os.environ.get("CUNWU_STANDBY") if __name__ == "__main__" else None
if _STANDBY and sys.argv[1:] != ["--stand-by"]:
    from generator.commands.standby import hand_over

    hand_over(_STANDBY)

# Loaded modules live until the end, so frequent garbage collection would find nothing. A short command,
# such as a commit's hook, ends before the first collection.
gc.set_threshold(300_000)

try:
    import click

    from generator.commands.click_messages import translate_click, translated_command
    from generator.commands.command_language import command_language
    from generator.commands.terminal import say, warn
    from generator.core.language import N_, _, for_user, in_user_language, translate_message
    from generator.core.language.languages import ENGLISH
    from generator.core.system.disk_errors import disk_problem, problem_text
    from generator.core.values.finding import SetupError
except Exception:
    exit_crashed()

# The verbs by audience. Each has its module below ``commands`` and its description. The command's function
# has the same name as its module.
_VERBS_BY_USER: dict[str, dict[str, tuple[str, str]]] = {
    N_("For everyone"): {
        "check": ("county.check", N_("Validate records and explain how to fix each error")),
        "build": (
            "county.build",
            N_("Check the records and build the site, rebuilding only the villages that changed"),
        ),
        "serve": (
            "county.serve",
            N_("Preview the site locally, rebuilding and reloading it when files change"),
        ),
        "items": ("county.items", N_("List all disclosure items with their legal basis and checks")),
        "docs": ("county.docs", N_("Build the manual as HTML in an empty folder")),
    },
    N_("For clerks and reviewers"): {
        "desk": (
            "clerk.desk",
            N_(
                "Start the desk, the web application where clerks and reviewers upload, fix, preview, "
                "submit and review tables"
            ),
        ),
        "import": (
            "clerk.import_sheets",
            N_(
                "Import a village's spreadsheets (xlsx, xls, et, ods, csv) or photos of tables as records, "
                "and report what needs fixing"
            ),
        ),
        "template": (
            "clerk.template",
            N_(
                "Create a blank Excel workbook to fill in and import: "
                "cunwu template finance --village qingshi"
            ),
        ),
        "new": ("clerk.new", N_("Create an empty table: cunwu new qingshi finance 2026-10")),
        "attach": (
            "clerk.attach",
            N_(
                "Attach photos or PDFs of receipts: "
                "cunwu attach invoice.jpg --village qingshi --item finance --period 2026-10"
            ),
        ),
        "register": (
            "clerk.register",
            N_(
                "Record a review, posting or correction in the register, or declare that a period has "
                "nothing to report: cunwu register qingshi finance 2026-10 --posted-from 2026-11-06"
            ),
        ),
        "carry": (
            "clerk.carry",
            N_("After a correction, carry balances forward into later periods: cunwu carry qingshi"),
        ),
        "poster": ("clerk.poster", N_("Print notice sheets (PDF): cunwu poster qingshi 2026-09")),
        "sync": (
            "clerk.sync_county",
            N_("Pull other people's changes, and push your committed records with their lists and receipts"),
        ),
    },
    N_("For auditors and researchers"): {
        "flags": (
            "auditor.flags",
            N_(
                "List red flags, largest amount first, and record questions and answers: "
                "cunwu flags qingshi 2026Q3"
            ),
        ),
        "diff": (
            "auditor.diff",
            N_("Compare two versions of the records row by row: cunwu diff 2026-03-31 2026-06-30"),
        ),
        "log": (
            "auditor.log",
            N_(
                "Show a row's history, with the values, date, author and reason for each version: "
                "cunwu log qingshi finance 2026-09 25"
            ),
        ),
        "bank": (
            "auditor.bank",
            N_("Reconcile with the bank: cunwu bank import statement.xlsx --village qingshi"),
        ),
        "verify": (
            "auditor.verify",
            N_("Verify that the published site, the publication log and the version history agree"),
        ),
        "reproduce": (
            "auditor.reproduce",
            N_("Rebuild a published site from the version history and compare it file by file"),
        ),
        "export": (
            "auditor.export",
            N_(
                "Export the county's records, corrections and logs for all periods, for analysis: "
                "cunwu export analysis --format sqlite"
            ),
        ),
    },
    N_("Repository commands for county administrators"): {
        "init": ("county.init", N_("Create a county's public repository: cunwu init FOLDER")),
        "new-village": ("county.new_village", N_("Create one village, or several from a list")),
        "village": (
            "county.change_village",
            N_(
                "Merge, split or rename villages, or transfer them to another township, "
                "keeping the former villages and their records"
            ),
        ),
        "admit": ("county.admit", N_("Approve a new reviewer: cunwu admit CODE")),
        "upgrade": (
            "county.upgrade",
            N_(
                "Upgrade the repository to the installed version; "
                "without --apply, only show what would change"
            ),
        ),
        "privacy": (
            "privacy.privacy",
            N_(
                "Scan folders, staged changes, "
                "pushes or the whole history for personal information that must not be published"
            ),
        ),
        "words": (
            "county.words",
            N_(
                "Create a translation file for another language, or list missing translations: cunwu words bo"
            ),
        ),
        "owners": (
            "county.owners",
            N_("Generate a CODEOWNERS file that lists who is responsible for each village"),
        ),
        "comment": (
            "county.comment",
            N_("Post the check results as a merge request comment, or update the existing comment"),
        ),
        "export-docs": (
            "county.export_docs",
            N_("Export one village as an ordinary MkDocs documentation folder"),
        ),
    },
    N_("Server commands for county administrators"): {
        "install-server": (
            "server.install_server",
            N_("Set up your own server so that every push is checked, built and published"),
        ),
        "deploy": (
            "server.deploy",
            N_(
                "Scan for personal data, then build, verify, "
                "publish and log the site in one step (used by hooks and CI): cunwu deploy /srv/cunwu"
            ),
        ),
        "publish": (
            "server.publish",
            N_(
                "Verify the built site, put it live in one step and record it in the publication log: "
                "cunwu publish /srv/cunwu"
            ),
        ),
        "rollback": (
            "server.rollback",
            N_(
                "Switch back to an earlier published site immediately, leaving out expired lists: "
                "cunwu rollback /srv/cunwu"
            ),
        ),
        "copies": (
            "server.copies",
            N_(
                "List or remove the site's copies (buckets, branches and other machines), "
                "or store their access keys: cunwu copies /srv/cunwu"
            ),
        ),
        "server-config": (
            "server.server_config",
            N_(
                "Generate an nginx or Caddy configuration for the public site "
                "and the password-protected audit pages"
            ),
        ),
        "backup": (
            "server.backup",
            N_(
                "Make an encrypted backup of the data that a server cannot rebuild: "
                "cunwu backup /srv/git/county.git"
            ),
        ),
        "restore": (
            "server.restore",
            N_("Restore a backup onto a new server and continue the same publication log"),
        ),
        "doctor": (
            "server.doctor",
            N_(
                "Check that this machine can keep publishing unattended, and list what needs fixing: "
                "cunwu doctor /srv/git/county.git"
            ),
        ),
    },
}
_VERBS = {verb: entry for group in _VERBS_BY_USER.values() for verb, entry in group.items()}
VERBS = {verb: purpose for verb, (_module, purpose) in _VERBS.items()}
_HELP = N_("Village affairs disclosure: check records and build the site")
# What a shell reports for a program that SIGINT or SIGPIPE ended.
_INTERRUPTED = 130
_PIPE_CLOSED = 141


class LazyGroup(click.Group):
    """Loads a verb's module only when that verb is asked for, so that the others cost nothing."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(VERBS)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in VERBS:
            return None
        module, purpose = _VERBS[cmd_name]
        loaded = import_module(f"generator.commands.{module}")
        command: click.Command = getattr(loaded, module.partition(".")[2])
        command.help = purpose
        for member in (command, *getattr(command, "commands", {}).values()):
            if all(parameter.name != "verbose" for parameter in member.params):
                _verbose_option(member)
        return translated_command(command)

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Suggest a similar verb for a mistyped one; click itself knows only the commands that are loaded."""
        if args[0] not in VERBS and not args[0].startswith("-") and not ctx.resilient_parsing:
            for verb in _similar_verbs(args[0]):
                unknown = _("No such command {name!r}.").format(name=args[0])
                ctx.fail(unknown + " " + _("Did you mean {possibility}?").format(possibility=repr(verb)))
        return super().resolve_command(ctx, args)

    def invoke(self, ctx: click.Context) -> Any:
        """Run the verb. Click's exit code for these failures is 1, which here means that a verb finished."""
        try:
            return super().invoke(ctx)
        except click.ClickException as error:
            vars(error)["message"] = for_user(error.message)
            raise
        except (KeyboardInterrupt, click.Abort):
            warn("\n" + _("Interrupted before finishing"))
            raise SystemExit(_INTERRUPTED) from None
        except BrokenPipeError:
            # Python flushes the output at exit, and would complain of the same pipe.
            sys.stdout = io.StringIO()
            raise SystemExit(_PIPE_CLOSED) from None
        except EOFError:
            exit_crashed()

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        width = max(map(len, VERBS))
        for users, group in _VERBS_BY_USER.items():
            with in_user_language(), formatter.section(translate_message(users)):
                # The verbs are padded, so that the descriptions of all groups begin in the same column.
                formatter.write_dl(
                    (f"{verb:<{width}}", translate_message(purpose))
                    for verb, (_module, purpose) in group.items()
                )


def _similar_verbs(typed: str) -> list[str]:
    """Return the one verb whose English description begins with ``typed``, or else the nearest spelling."""
    from difflib import get_close_matches

    from generator.core.config.translations import MESSAGES, shipped_translations

    _header, english = shipped_translations(ENGLISH, MESSAGES)
    described = [
        verb for verb, purpose in VERBS.items() if english[purpose][0].lower().startswith(f"{typed} ")
    ]
    return described if len(described) == 1 else get_close_matches(typed, VERBS, 1)


def _switch_verbose(context: click.Context, _option: click.Parameter, is_set: bool) -> None:
    if is_set and VERBOSE not in os.environ:
        os.environ[VERBOSE] = "1"
        context.call_on_close(lambda: os.environ.pop(VERBOSE))
        log_step(f"cunwu: Python {sys.version.split()[0]}, {Path(__file__).parent}")


# This option is accepted before or after the verb.
_verbose_option = click.option(
    "--verbose",
    is_flag=True,
    expose_value=False,
    callback=_switch_verbose,
    help=N_("Show each step and how long it takes"),
)


def _print_version(context: click.Context, _option: click.Parameter, is_set: bool) -> None:
    if is_set:
        from generator.core.config.engine_version import engine_version

        # Scripts read this line, so it is not translated.
        say(f"{context.info_name}, version {engine_version()}")
        context.exit()


@click.group(
    cls=LazyGroup,
    help=_HELP,
    context_settings={"help_option_names": ["-h", "--help"]},
)
@click.option(
    "--version",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_version,
    help=N_("Show the version"),
)
# ``command_language`` takes this option from anywhere on the command line; it is declared for the help.
@click.option(
    "--lang",
    metavar="LANGUAGE",
    expose_value=False,
    help=N_("The language of messages: en, zh-Hans or zh-Hant; may be added to any command"),
)
@_verbose_option
def verbs() -> None:
    """Hold the verbs together."""


def main() -> None:
    """Run the command line; a broken set-up or a full disk is one message and exit code 3, a crash is 70."""
    try:
        _run_verb()
    except Exception:
        exit_crashed()


def _run_verb() -> None:
    # Skip garbage collection at exit: the system frees all memory at once.
    atexit.register(gc.freeze)
    _write_on_any_console()
    with ExitStack() as stack:
        try:
            stack.enter_context(command_language(sys.argv))
            translate_click()
            translated_command(verbs)()
        except SetupError as error:
            warn(problem_text(error) or "")
            raise SystemExit(3) from None
        except OSError as error:
            message = disk_problem(error)
            if message is None:
                raise
            warn(message)
            raise SystemExit(3) from None


def _write_on_any_console() -> None:
    """Write UTF-8 into pipes and files, where Chinese Windows would use GBK, unless PYTHONIOENCODING is set.

    A character that the encoding lacks is written as \\u00a5, which is also valid in JSON.
    """
    codecs.register_error("numbered", _numbered)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            keeps_encoding = stream.isatty() or os.environ.get("PYTHONIOENCODING")
            stream.reconfigure(encoding=None if keeps_encoding else "utf-8", errors="numbered")
    if sys.platform == "win32":
        from colorama import just_fix_windows_console

        # Otherwise the console of Windows 10 prints escape sequences as text.
        just_fix_windows_console()


def _numbered(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    import json

    return json.dumps(error.object[error.start : error.end])[1:-1], error.end


if __name__ == "__main__":
    if _STANDBY and sys.argv[1:] == ["--stand-by"]:
        from generator.commands.server.standby import stand_by_for_hooks

        stand_by_for_hooks(_STANDBY)
    main()
