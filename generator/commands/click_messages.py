"""Click's own headings and errors in the user's language; click ships no translations."""

from __future__ import annotations

from copy import copy

import click

from generator.commands.command_language import ENGLISH_HINT
from generator.commands.help_layout import HelpContext
from generator.commands.stable_reports import keep_reports_stable
from generator.core.language import N_, for_user, translate_message
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import user_language

# Click's message → ours. Placeholders that click fills with an English word are left out.
MESSAGES = {
    "Usage:": N_("Usage:"),
    "Options": N_("Options"),
    "Commands": N_("Commands"),
    "Positional arguments": N_("Positional arguments"),
    "Show this message and exit.": N_("Show this message and exit."),
    "default: {default}": N_("default: {default}"),
    "env var: {var}": N_("env var: {var}"),
    "required": N_("required"),
    "Try '{command} {option}' for help.": N_("Try '{command} {option}' for help."),
    "Error: {message}": N_("Error: {message}"),
    "Error: invalid input": N_("Error: invalid input"),
    "Aborted!": N_("Interrupted before finishing"),
    "Missing command.": N_("Missing command."),
    "Missing argument": N_("Missing argument"),
    "Missing option": N_("Missing option"),
    "No such command {name!r}.": N_("No such command {name!r}."),
    "No such option {name!r}.": N_("No such option {name!r}."),
    "Did you mean {possibility}?": N_("Did you mean {possibility}?"),
    "(Did you mean one of: {possibilities}?)": N_("(Did you mean one of: {possibilities}?)"),
    "Got unexpected extra argument ({args})": N_("Got unexpected extra argument ({args})"),
    "Got unexpected extra arguments ({args})": N_("Got unexpected extra arguments ({args})"),
    "Option {name!r} does not take a value.": N_("Option {name!r} does not take a value."),
    "Option {name!r} requires an argument.": N_("Option {name!r} requires an argument."),
    "Option {name!r} requires {nargs} arguments.": N_("Option {name!r} requires {nargs} arguments."),
    "Argument {name!r} takes {nargs} values.": N_("Argument {name!r} takes {nargs} values."),
    "Invalid value for {param_hint}: {message}": N_("Invalid value for {param_hint}: {message}"),
    "Invalid value: {message}": N_("Invalid value: {message}"),
    "Choose from:\n\t{choices}": N_("Choose from: {choices}"),
    "{value!r} is not {choice}.": N_("{value!r} is not {choice}."),
    "{value!r} is not one of {choices}.": N_("{value!r} is not one of {choices}."),
    "{value!r} does not match the format {format}.": N_("{value!r} does not match the format {format}."),
    "{value!r} does not match the formats {formats}.": N_("{value!r} does not match the formats {formats}."),
    "{value} is not in the range {range}.": N_("{value} is not in the range {range}."),
    "{value!r} is not a valid {number_type}.": N_("{value!r} is not a valid number."),
    "{name} {filename!r} does not exist.": N_("{filename!r} does not exist."),
    "{name} {filename!r} is a file.": N_("{filename!r} is a file."),
    "{name} {filename!r} is a directory.": N_("{filename!r} is a directory."),
    "{name} {filename!r} is not readable.": N_("{filename!r} is not readable."),
    "{name} {filename!r} is not writable.": N_("{filename!r} is not writable."),
    "Could not open file {filename!r}: {message}": N_("Could not open file {filename!r}: {message}"),
}
_HELP_TEXTS = ("help", "metavar", "options_metavar", "subcommand_metavar")
_MODULES = (
    click.core,
    click.decorators,
    click.exceptions,
    click.formatting,
    click.parser,
    click.termui,
    click.types,
)


def translate_click() -> None:
    """Replace gettext in click's modules: it would ignore --lang and the county's setting."""
    for module in _MODULES:
        vars(module).update(_=_gettext, ngettext=_ngettext)


def translated_command(command: click.Command) -> click.Command:
    """Return a copy of ``command`` with its help in the user's language, wrapped for the terminal."""
    shown = copy(command)
    shown.params = list(map(copy, command.params))
    vars(shown)["_help_option"] = None  # click keeps it, in the language of an earlier run
    language = user_language()
    if language is None or language.code != ENGLISH:
        shown.epilog = ENGLISH_HINT
    shown.context_class = HelpContext
    keep_reports_stable(shown)
    shown.options_metavar = N_("[OPTIONS]")
    if isinstance(shown, click.Group):
        shown.subcommand_metavar = N_("COMMAND [ARGS]...")
        shown.commands = {name: translated_command(member) for name, member in shown.commands.items()}
    for part in map(vars, (shown, *shown.params)):
        part.update({name: for_user(translate_message(part[name])) for name in _HELP_TEXTS if part.get(name)})
    # Click would cut the description short in a group's list of commands.
    shown.short_help = shown.help
    return shown


def _gettext(message: str) -> str:
    return for_user(translate_message(MESSAGES[message])) if message in MESSAGES else message


def _ngettext(singular: str, plural: str, count: int) -> str:
    return _gettext(singular if count == 1 else plural)
