"""Click's own headings and errors in the user's language; click ships no translations."""

from __future__ import annotations

from copy import copy

import click

from generator._internal.messages import N_, _, for_user

# Click's message → ours. Placeholders that click fills with an English word are left out.
MESSAGES = {
    "Usage:": N_("用法："),
    "Options": N_("选项"),
    "Commands": N_("命令"),
    "Positional arguments": N_("参数"),
    "Show this message and exit.": N_("显示这段说明"),
    "default: {default}": N_("默认：{default}"),
    "env var: {var}": N_("环境变量：{var}"),
    "required": N_("必须写"),
    "Try '{command} {option}' for help.": N_("怎样写，请看 {command} {option}"),
    "Error: {message}": N_("有误：{message}"),
    "Error: invalid input": N_("有误：请照提示回答"),
    "Aborted!": N_("中断了，没有做完"),
    "Missing command.": N_("缺少命令。"),
    "Missing argument": N_("缺少参数"),
    "Missing option": N_("缺少选项"),
    "No such command {name!r}.": N_("没有 {name!r} 这个命令。"),
    "No such option {name!r}.": N_("没有 {name!r} 这个选项。"),
    "Did you mean {possibility}?": N_("是不是 {possibility}？"),
    "(Did you mean one of: {possibilities}?)": N_("是不是其中一个：{possibilities}？"),
    "Got unexpected extra argument ({args})": N_("多写了一个参数：{args}"),
    "Got unexpected extra arguments ({args})": N_("多写了几个参数：{args}"),
    "Option {name!r} does not take a value.": N_("选项 {name!r} 后面不写值。"),
    "Option {name!r} requires an argument.": N_("选项 {name!r} 后面要写一个值。"),
    "Option {name!r} requires {nargs} arguments.": N_("选项 {name!r} 后面要写 {nargs} 个值。"),
    "Argument {name!r} takes {nargs} values.": N_("参数 {name!r} 要写 {nargs} 个值。"),
    "Invalid value for {param_hint}: {message}": N_("{param_hint} 的值不对：{message}"),
    "Invalid value: {message}": N_("值不对：{message}"),
    "Choose from:\n\t{choices}": N_("可以写：{choices}"),
    "{value!r} is not {choice}.": N_("{value!r} 不行，只能写 {choice}。"),
    "{value!r} is not one of {choices}.": N_("{value!r} 不在 {choices} 之中。"),
    "{value!r} does not match the format {format}.": N_("{value!r} 不合格式 {format}。"),
    "{value!r} does not match the formats {formats}.": N_("{value!r} 不合这些格式：{formats}。"),
    "{value} is not in the range {range}.": N_("{value} 不在范围 {range} 以内。"),
    "{value!r} is not a valid {number_type}.": N_("{value!r} 不是这里能用的数。"),
    "{name} {filename!r} does not exist.": N_("{filename!r} 不存在。"),
    "{name} {filename!r} is a file.": N_("{filename!r} 是文件，这里要文件夹。"),
    "{name} {filename!r} is a directory.": N_("{filename!r} 是文件夹，这里要文件。"),
    "{name} {filename!r} is not readable.": N_("没有权限读 {filename!r}。"),
    "{name} {filename!r} is not writable.": N_("没有权限写 {filename!r}。"),
    "Could not open file {filename!r}: {message}": N_("打不开文件 {filename!r}：{message}"),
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
    """Replace gettext in click's modules: it would follow the system's locale, which does not count here."""
    for module in _MODULES:
        vars(module).update(_=_gettext, ngettext=_ngettext)


def translated_command(command: click.Command) -> click.Command:
    """Return a copy of ``command`` with its help in the user's language."""
    shown = copy(command)
    shown.params = list(map(copy, command.params))
    vars(shown)["_help_option"] = None  # click keeps it, in the language of an earlier run
    shown.epilog = "For English, add --lang en or set CUNWU_LANG=en."
    shown.options_metavar = N_("[选项]")
    if isinstance(shown, click.Group):
        shown.subcommand_metavar = N_("命令 [参数]...")
        shown.commands = {name: translated_command(one) for name, one in shown.commands.items()}
    for part in map(vars, (shown, *shown.params)):
        part.update({name: for_user(_(part[name])) for name in _HELP_TEXTS if part.get(name)})
    return shown


def _gettext(message: str) -> str:
    return for_user(_(MESSAGES[message])) if message in MESSAGES else message


def _ngettext(singular: str, plural: str, count: int) -> str:
    return _gettext(singular if count == 1 else plural)
