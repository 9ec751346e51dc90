"""cunwu init: creates a county's data repository, without this program's source code."""

from __future__ import annotations

import sys
from collections.abc import Callable
from datetime import date
from pathlib import Path

import click

from generator.admin.county.create_repository import (
    FIRST_ITEMS,
    SETTINGS,
    EngineVersion,
    county_files,
    create_private_repository,
    create_repository,
    create_sample_repository,
    require_empty,
)
from generator.admin.county.engine_lock import git_requirement, is_pinned, requirement_for, unpinned
from generator.admin.county.engine_wheel import wheel_to_carry
from generator.admin.county.init_answers import (
    AnswerError,
    CountyAnswers,
    TownshipAnswer,
    county_code,
    township_answer,
)
from generator.admin.county.plan_villages import listed_county, plan_villages
from generator.admin.county.template_files import HOSTS, shipped_catalogue
from generator.admin.county.village_list import read_village_list
from generator.commands.common_options import CLOCK, DateParam
from generator.commands.county.new_village import villages_option
from generator.commands.terminal import say, warn
from generator.core.config.county_config import load_config
from generator.core.config.county_language import county_language
from generator.core.config.engine_version import engine_version
from generator.core.config.people import FILE as PEOPLE
from generator.core.config.people import is_name, with_administrator
from generator.core.config.site_address import NO_ADDRESS, is_address
from generator.core.config.staff_language import language_in
from generator.core.config.strict_yaml.yaml_edit import with_values
from generator.core.git.hooks.install_hooks import missing_hooks_warning
from generator.core.git.init_repository import require_recent_git
from generator.core.language import N_, _, for_user, join_texts, ngettext, translate_message
from generator.core.language.languages import ENGLISH, SOURCE
from generator.core.system.verbose import log_step
from generator.read.folders.find_files import walk_county
from generator.read.formats.cells.quoting import typed


@click.command()
@click.argument("folder", metavar="DIR", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@click.option("--code", help=N_("The county's division code, 6 or 12 digits"))
@click.option("--name", help=N_("The county's name, such as Shifan County"))
@click.option(
    "--township",
    "townships",
    multiple=True,
    help=N_("A township, as NAME=CODE[=FOLDER]; may be given more than once"),
)
@click.option(
    "--start",
    type=DateParam(),
    help=N_("The date from which disclosure is required; defaults to the first day of the current month"),
)
@click.option(
    "--private",
    type=click.Path(file_okay=False, path_type=Path),
    help=N_("The repository for private lists; defaults to DIR-private, next to the public one"),
)
@click.option(
    "--host",
    "hosts",
    type=click.Choice(HOSTS),
    multiple=True,
    help=N_("The code hosting platform; by default, files are generated for every platform"),
)
@click.option(
    "--engine",
    "requirement",
    help=N_("This program's wheel (.whl) or a pip requirement; defaults to the installed version"),
    default="",
    envvar="CUNWU_ENGINE",
)
@click.option("--sample", is_flag=True, help=N_("Create a demo county with fictitious data"))
@click.option(
    "--english",
    "has_english",
    is_flag=True,
    help=N_("Make English the county's working language, and add an English edition under /en/"),
)
@villages_option
@click.option(
    "--administrator",
    default="",
    metavar="NAME",
    help=N_(
        "The account that the administrator pushes with. If set, "
        "only this person can change settings and admit the first reviewer, and only listed people can push"
    ),
)
@click.option(
    "--site-url",
    default="",
    metavar="URL",
    help=N_("The site's URL; defaults to the server's domain or the Pages URL"),
)
def init(
    folder: Path,
    code: str | None,
    name: str | None,
    townships: tuple[str, ...],
    start: date | None,
    private: Path | None,
    hosts: tuple[str, ...],
    requirement: str,
    sample: bool,
    village_list: Path | None = None,
    administrator: str = "",
    site_url: str = "",
    has_english: bool = False,
) -> None:
    """Create a repository in DIR and print the next steps."""
    require_empty(folder)
    require_recent_git()
    has_options = any((code, name, townships, start, private, village_list, site_url))
    if sample and has_options:
        raise click.UsageError(
            _(
                "--sample creates a fictitious county and cannot be combined with --code, --name, "
                "--township and so on"
            )
        )
    if administrator and not is_name(administrator):
        raise click.UsageError(
            "--administrator " + _("Only lower-case letters, digits and hyphens are allowed")
        )
    if site_url and not is_address(site_url):
        raise click.UsageError("--site-url " + translate_message(NO_ADDRESS))
    notes: tuple[str, ...] = ()
    if village_list is None:
        answers = _answers(code, name, townships, start, is_demo=sample)
    else:
        answers, notes = _listed_answers(village_list, code, name, townships, start)
    if answers is not None and has_english:
        answers = answers._replace(language=ENGLISH)
    installed = engine_version()
    wheel = wheel_to_carry(requirement or git_requirement(), installed)
    pinned = wheel.requirement if wheel else requirement_for(requirement, installed)
    is_kept_in_english = answers is not None and answers.is_kept_in_english
    engine = EngineVersion(installed, pinned, hosts or HOSTS, ENGLISH if is_kept_in_english else SOURCE)
    private_folder = (private or folder.with_name(f"{folder.name}-private")).absolute()
    if answers is not None and private_folder.resolve().is_relative_to(folder):
        raise click.UsageError(
            _("Private lists must not be inside the public repository; give another folder with --private")
        )
    private_setting = _setting_path(private_folder / "content", folder)
    if answers is not None:
        create_private_repository(private_folder, engine.language)
    files = county_files(answers, engine, private_setting)
    if site_url:
        files[SETTINGS] = with_values(files[SETTINGS], {"site_url": site_url})
    if has_english:
        files[SETTINGS] = with_values(files[SETTINGS], {"languages": [SOURCE, ENGLISH], "language": ENGLISH})
    if wheel:
        files[wheel.path] = wheel.content
    if administrator:
        files[PEOPLE] = with_administrator(files[PEOPLE], administrator)
    if answers is None:
        commit = create_sample_repository(folder, files)
    else:
        with county_language(folder, language_in(files[SETTINGS])):
            message = _("Create the public repository of {county}").format(county=answers.name)
        commit = create_repository(folder, files, message)
    log_step(f"git {commit}, cunwu {installed}")
    if answers is None:
        config = load_config(folder)
        _print_created(folder, len(config.kept_items()), len(walk_county(config).townships))
    else:
        _print_created(folder, len(FIRST_ITEMS), len(answers.townships))
    if answers is not None and answers.villages:
        text = ngettext(
            "Created {count} village or community from the list",
            "Created {count} villages and communities from the list",
            len(answers.villages),
        )
        say(text.format(count=len(answers.villages)))
    for note in notes:
        say(note)
    if not is_pinned(engine.requirement):
        say(unpinned())
    if warning := missing_hooks_warning(folder):
        warn(warning)
    if answers is not None:
        _print_required_items()
    if answers is None and not sample:
        say(
            _(
                "No answers were given, so the fictitious sample county was created. "
                "To create your own county, run cunwu init with --code and --name"
            )
        )
    _print_next_steps(folder, private_folder, answers)


def _answers(
    code: str | None, name: str | None, townships: tuple[str, ...], start: date | None, *, is_demo: bool
) -> CountyAnswers | None:
    """Return the answers from the options or the terminal; None selects the sample county."""
    has_options = any((code, name, townships))
    if is_demo or (not has_options and not sys.stdin.isatty()):
        return None
    if not has_options:
        return _wizard(_first_day(start))
    if not code or not name:
        raise click.UsageError(_("--code and --name must be used together"))
    try:
        return _answers_from_options(code, name, townships, start)
    except AnswerError as error:
        raise click.UsageError(str(error)) from None


def _listed_answers(
    path: Path, code: str | None, name: str | None, townships: tuple[str, ...], start: date | None
) -> tuple[CountyAnswers, tuple[str, ...]]:
    """Return the answers with the townships and villages of a list, and the notes on that list."""
    try:
        rows = read_village_list(path)
        listed_code, listed_name = listed_county(rows)
        code = code or listed_code
        name = name or listed_name
        if not code or not name:
            raise AnswerError(_("The list does not identify the county. Add --code and --name"))
        answers = _answers_from_options(code, name, townships, start)
        plan = plan_villages(rows, answers.code, answers.townships)
    except AnswerError as error:
        raise click.UsageError(str(error)) from None
    return answers._replace(townships=answers.townships + plan.townships, villages=plan.villages), plan.notes


def _answers_from_options(
    code: str, name: str, townships: tuple[str, ...], start: date | None
) -> CountyAnswers:
    county = county_code(code)
    listed = list[TownshipAnswer]()
    for text in townships:
        listed.append(township_answer(text, county, listed))
    return CountyAnswers(county, _name(name), tuple(listed), _first_day(start))


def _first_day(start: date | None) -> date:
    return start or CLOCK.today().replace(day=1)


def _wizard(start: date) -> CountyAnswers:
    """Prompt for the answers, repeating a question after an invalid answer."""
    say(
        _(
            "Answer three questions to create the county's public repository. You can re-enter an answer "
            "if you make a mistake, or press Ctrl+C to quit without creating anything."
        )
    )
    code = click.prompt(
        for_user(_("1. The county's division code (6 or 12 digits)")),
        value_proc=_with_usage_errors(county_code),
    )
    name = click.prompt(for_user(_("2. The county's name")), value_proc=_with_usage_errors(_name))
    say(
        _(
            "3. The townships and subdistricts, one per line, written as “Qingxi=999901000000”; "
            "when done, just press Enter"
        )
    )
    townships: list[TownshipAnswer] = []
    while text := click.prompt(f"   {len(townships) + 1}", default="", show_default=False).strip():
        try:
            township = township_answer(text, code, townships)
        except AnswerError as error:
            say("   " + str(error))
            continue
        townships.append(township)
        line = _("   {name}, code {code}, folder {folder}")
        say(line.format(name=township.name, code=township.code, folder=township.folder))
    return CountyAnswers(code, name, tuple(townships), start)


def _with_usage_errors(read: Callable[[str], str]) -> Callable[[str], str]:
    def answer(text: str) -> str:
        try:
            return read(text)
        except AnswerError as error:
            raise click.UsageError(for_user(str(error))) from None

    return answer


def _name(text: str) -> str:
    name = text.strip()
    if not name or len(name) > 40 or not name.isprintable():
        raise AnswerError(_("Enter the county's name, at most 40 characters"))
    return name


def _setting_path(path: Path, folder: Path) -> str:
    """Return how county.yaml names a folder beside the county's own."""
    beside = path.is_relative_to(folder.parent)
    return f"../{path.relative_to(folder.parent).as_posix()}" if beside else path.as_posix()


def _print_created(folder: Path, item_count: int, township_count: int) -> None:
    townships = ngettext("{count} township", "{count} townships", township_count).format(count=township_count)
    created = ngettext(
        "Created {folder} with {count} item and {townships}",
        "Created {folder} with {count} items and {townships}",
        item_count,
    )
    say(created.format(folder=folder, count=item_count, townships=townships), "green")


def _print_required_items() -> None:
    versions = shipped_catalogue(FIRST_ITEMS).versions
    titles = (versions[name][-1].shown_title for name in FIRST_ITEMS)
    text = _("These items are due: {items}. {file} shows how to add the other statutory items.")
    say(text.format(items=join_texts(N_(", "), titles), file=SETTINGS))


def _print_next_steps(folder: Path, private: Path, answers: CountyAnswers | None) -> None:
    if answers is None:
        say(
            _(
                "This is a demo county, and all its data is fictitious. "
                "To preview the site, run cunwu serve --root {folder}"
            ).format(folder=folder)
        )
        return
    say(_("The private lists are in another repository: {private}").format(private=private))
    naming = _("To rename the site, edit title in {file}. Only MkDocs needs site_name in mkdocs.yml.")
    say(naming.format(file=SETTINGS))
    say(_("Next:"), "green")
    say(f"  cd {typed(str(folder))}")
    township = answers.townships[0] if answers.townships else None
    village = _("{township}/SLUG").format(township=township.folder if township else "*")
    if answers.villages:
        village = f"{answers.villages[0].township}/{answers.villages[0].slug}"
    elif township:
        say(
            _("  Add a village: cunwu new-village {township} SLUG NAME CODE").format(township=township.folder)
        )
    else:
        say(_("  Add villages: cunwu new-village --villages list.xlsx"))
    ledger = _(
        "  Write a ledger: content/{village}/finance/{month}.csv, "
        "with the header date,description,income,expense"
    )
    say(ledger.format(village=village, month=f"{answers.start:%Y-%m}"))
    say(_("  Preview the site: cunwu serve"))
