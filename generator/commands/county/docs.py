"""cunwu docs: writes the installed version's manual as a site."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from html import escape
from pathlib import Path
from string import Formatter

import click

from generator import SHIPPED_FOLDER
from generator.audit.flags.red_flag import numbers_of
from generator.audit.flags.registry import RED_FLAGS
from generator.commands.terminal import say
from generator.core.config.translations import load_language
from generator.core.language import N_, Wording, _, pgettext, translate_message, use_language
from generator.core.language.findings.arithmetic_findings import ARITHMETIC_WORDING
from generator.core.language.findings.import_findings import SHEETS
from generator.core.language.findings.legal_findings import STATUTES
from generator.core.language.findings.permission_findings import PERMISSIONS
from generator.core.language.findings.privacy_findings import PRIVACY
from generator.core.language.findings.receipt_findings import ATTACHING, RECEIPTS
from generator.core.language.findings.record_findings import RECORDS
from generator.core.language.findings.verification_findings import VERIFICATION
from generator.core.language.translate import current_language
from generator.core.values.site import File

GROUPS: Mapping[str, Mapping[str, Wording]] = {
    "findings-records": RECORDS,
    "findings-laws": ARITHMETIC_WORDING,
    "findings-statutes": STATUTES,
    "findings-privacy": PRIVACY,
    "findings-sheets": SHEETS,
    "findings-receipts": {**RECEIPTS, **ATTACHING},
    "findings-proof": VERIFICATION,
    "findings-authority": PERMISSIONS,
}
_SEVERITIES = {"error": N_("Error"), "warning": N_("Warning")}
# The manual's folder with the built-in schemas and profiles, from which a county copies those to edit.
_BUILT_IN = "built-in"
# What the shipped schemas let a county set.
_THRESHOLDS = ("large_expense", "large_contract", "project_decision", "tender", "cash_limit")
# Characters that Markdown treats as markup.
_MARKUP = re.compile(r"([\\`*_{}\[\]#+!|])")


@click.command()
@click.argument("target", metavar="DIR", type=click.Path(file_okay=False, path_type=Path))
@click.pass_context
def docs(context: click.Context, target: Path) -> None:
    """Write the manual into DIR, which must be empty."""
    from generator.admin.county.template_files import built_in_rules, shipped_folder
    from generator.core.config.settings import load_settings
    from generator.publish.builder.write_output import write_files
    from generator.render.mkdocs.manual import manual_files

    if target.exists() and any(target.iterdir()):
        raise click.UsageError(_("{folder} is not an empty folder").format(folder=target))
    root = shipped_folder()
    verbs = context.find_root().command
    assert isinstance(verbs, click.Group)  # a verb is never the whole program
    with use_language(None):  # or the reference would get the help that the user reads
        parts = in_both_languages(lambda: generated_parts(verbs))
        files = manual_files(root, load_settings(root), parts, in_both_languages(red_flag_pages))
    files += (File(f"{_BUILT_IN}/{name}", content) for name, content in built_in_rules().items())
    write_files(target, files, ())
    pages = sum(file.path.endswith(".html") for file in files)
    say(
        _("Wrote the manual ({pages} pages) to {folder}; open {folder}/index.html in a browser").format(
            pages=pages, folder=target
        )
    )


PROGRAM = "cunwu"


def in_both_languages(generate: Callable[[], Mapping[str, str]]) -> dict[str, str]:
    """Return the texts of ``generate`` in Chinese, and again in English with ".en" after their names."""
    texts: dict[str, str] = {}
    for language in (None, load_language(SHIPPED_FOLDER, "en")):
        with use_language(language):
            texts |= {_translated_name(name): text for name, text in generate().items()}
    return texts


def _translated_name(name: str) -> str:
    """Return the name of a page or generated part in the current language."""
    language = current_language()
    return name if language is None else f"{name}.{language.code}"


def generated_parts(verbs: click.Group) -> dict[str, str]:
    """Return the Markdown of each ``<!-- generated: name -->`` of the manual, by name."""
    parts = {"commands": commands_reference(verbs), "checks": checks_reference(), **findings_references()}
    return parts | {"red-flags": red_flags_reference()}


def red_flags_reference() -> str:
    """Return a Markdown table of all red flags, each with a link to its page."""
    lines = [f"| {_('Rule')} | {_('Kind of misuse')} | {pgettext('of a finding', 'Code')} |", "|---|---|---|"]
    for kind in RED_FLAGS:
        page = _translated_name(kind.name)
        title = translate_message(kind.title)
        lines.append(f"| [{title}](red-flags/{page}.md) | {translate_message(kind.kind)} | `{kind.name}` |")
    return "\n".join(lines)


def red_flag_pages() -> dict[str, str]:
    """Return the Markdown of each red flag's page, from its class, by its path below the manual's folder."""
    pages = {}
    for kind in RED_FLAGS:
        notes = [_("The thresholds shown are the defaults. ")] if "{" in kind.rule else []
        for name in numbers_of(kind):
            if name in _THRESHOLDS:
                notes.append(
                    _("If the county has set thresholds.{name}, that value is used instead. ").format(
                        name=name
                    )
                )
        notes += (
            [_("This rule runs only on machines that have the private content folder.")]
            if kind.names_persons
            else []
        )
        sections = {
            _("Rule"): (kind().stated_rule, "".join(notes).strip()),
            **({_("Example"): (translate_message(kind.example),)} if kind.example else {}),
            pgettext("manual", "Why it matters"): (translate_message(kind.why),),
            _("Innocent explanations"): (translate_message(kind.innocent),),
            _("What to look at"): (translate_message(kind.look_at),),
        }
        parts = [f"# {translate_message(kind.title)}", _escape_markdown(translate_message(kind.question))]
        for heading, texts in sections.items():
            parts += [f"## {heading}", *map(_escape_markdown, filter(None, texts))]
        misuse = translate_message(kind.kind)
        parts.append(f"{misuse} · `{kind.name}` · [{_('All rules')}](../{_translated_name('flags')}.md)")
        pages[f"red-flags/{kind.name}"] = "\n\n".join(parts) + "\n"
    return pages


def commands_reference(verbs: click.Group) -> str:
    """Return Markdown on each command below ``verbs``, those of groups too; hidden options are left out."""
    return "\n".join(_command_sections(verbs))


def commands_of(group: click.Group, path: str = PROGRAM) -> Iterator[tuple[str, click.Command]]:
    """Yield every command that can be run, with its whole name, in the order in which they are listed."""
    context = click.Context(group, info_name=path)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        assert command is not None  # the group has just listed it
        if isinstance(command, click.Group):
            yield from commands_of(command, f"{path} {name}")
        elif not command.hidden:
            yield f"{path} {name}", command


def options_of(command: click.Command) -> list[click.Option]:
    """Return the options of ``command`` that are not hidden."""
    return [param for param in command.params if isinstance(param, click.Option) and not param.hidden]


def _command_sections(verbs: click.Group) -> Iterator[str]:
    for path, command in commands_of(verbs):
        usage = " ".join(command.collect_usage_pieces(click.Context(command)))
        yield f"## {path}\n\n{command.help}\n\n```text\n{path} {usage}\n```\n"
        # The page says once that every command takes --verbose.
        options = [option for option in options_of(command) if "--verbose" not in option.opts]
        if options:
            yield f"| {_('Options')} | {_('What it does')} |\n|---|---|"
            yield from (_option_row(option) for option in options)
            yield ""


def _option_row(option: click.Option) -> str:
    value = "" if option.is_flag else f" {option.make_metavar(click.Context(click.Command('')))}"
    names = "` `".join([*option.opts, *option.secondary_opts])
    return f"| `{names}{value}` | {str(option.help).replace('|', '&#124;')} |"


def checks_reference() -> str:
    """Return a Markdown table of all checks, from their classes; required options are bold."""
    from generator.check.registry import CHECKS

    lines = [f"| {_('Rule')} | {_('What it asks')} | {_('Options')} | {_('Example')} |", "|---|---|---|---|"]
    for check in CHECKS:
        options = (
            f"**`{key}`**" if option.is_required else f"`{key}`" for key, option in check.options().items()
        )
        description = check.summary().replace("``", "`")
        if current_language() is None:
            description = f"{translate_message(check.title)}<br>{description}"
        lines.append(
            f"| `{check.name}` | {description} | {', '.join(options)} | `{check.name}: {check.example()}` |"
        )
    return "\n".join(lines)


def findings_references() -> dict[str, str]:
    """Return Markdown tables of all codes, by the name of their group."""
    return {name: "\n".join(_table(codes)) for name, codes in GROUPS.items()}


def _table(codes: Mapping[str, Wording]) -> Iterator[str]:
    yield f"| {pgettext('of a finding', 'Code')} | {_('Example')} | {_('What to do')} |\n|---|---|---|"
    for code, wording in codes.items():
        location, placeholders = _example_of(wording)
        severity = translate_message(_SEVERITIES[wording.severity])
        message, hint = (
            _escape_markdown(text.format_map(placeholders))
            for text in (wording.message_for(placeholders), translate_message(wording.hint))
        )
        prefix = f"{_escape_markdown(location)}<br>" if location else ""
        yield f'| <code id="{code}">{code}</code> {severity} | {prefix}{message} | {hint} |'


def _example_of(wording: Wording) -> tuple[str, dict[str, str]]:
    """Return the location and values of a finding's example.

    The examples are written in Chinese, so a translation omits the location and replaces each
    Chinese value with the name of its placeholder.
    """
    location, values = wording.example_case()
    if current_language() is None:
        return location, values
    fields = Formatter().parse(translate_message(wording.message) + translate_message(wording.hint))
    placeholders = {name: f"<{name}>" for _text, name, _format, _conversion in fields if name}
    return "", placeholders | {name: value for name, value in values.items() if value.isascii()}


def _escape_markdown(text: str) -> str:
    return _MARKUP.sub(r"\\\1", escape(text, quote=False).replace("\n", " "))
