"""Routes by which the administrator changes the county's settings: form, preview, commit."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from flask import Blueprint, Response, redirect, render_template, request, url_for
from werkzeug.exceptions import NotFound
from werkzeug.wrappers import Response as AnyResponse

from generator.core.config.catalogue.county_words import FILE
from generator.core.config.county_config import load_config, used_thresholds
from generator.core.config.county_language import county_language
from generator.core.config.desk_settings import PAGES
from generator.core.config.strict_yaml.yaml_edit import values_in, with_values
from generator.core.git.repository import GitRefusedError
from generator.core.language import _, for_user, join_statements, pgettext, translate_message, with_label
from generator.core.values.finding import SetupError
from generator.desk.pages.administrator.settings_form import (
    SettingEntry,
    categories_of,
    known_words,
    read_entry,
)
from generator.desk.pages.administrator.table_effects import find_effects, refuse_personal_data
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError
from generator.desk.web.reader_language import flash

settings = Blueprint("settings", __name__)


@settings.get("/settings")
@settings.get("/settings/<page>")
def show(page: str = "county") -> Response:
    """Return one page of the settings."""
    return _page("settings.html.j2", page, _read(page)[1])


@settings.get("/settings/history")
def history() -> str:
    """Return which account changed which setting, newest first."""
    context = current_context()
    changes = context.require_county_desk().setting_changes.all()
    return render_template("settings_history.html.j2", changes=changes, zone=context.clock().tzinfo)


@settings.post("/settings/<page>")
def change(page: str) -> AnyResponse:
    """Check a form, and preview or commit it; a refused one comes back filled in."""
    context = current_context()
    act = request.form.get("act")
    before, entries = _read(page)
    changed = [entry for entry in entries if entry.rows != entry.stored]
    if act == "edit" or any(entry.is_overtaken for entry in changed):
        return _page("settings.html.j2", page, entries)
    if not changed:
        flash(_("These are the present settings; there is nothing to save."))
        return redirect(url_for(".show", page=page))
    for entry in changed:
        try:
            entry.validate()
        except (BadFormError, GitRefusedError) as problem:
            return _page("settings.html.j2", page, entries, str(problem), wrong=entry)
    try:
        after = with_values(before, {entry.setting.key: entry.value for entry in changed})
        snapshot = context.whole_county()
        config = load_config(context.root, needs_private=True, proposed=after)
        refuse_personal_data(snapshot, config, after, context.day(snapshot))
        effects = find_effects(context, config)
        if act != "save":
            return _page("settings_preview.html.j2", page, entries, changed=changed, effects=effects)
        if not _is_confirmed(changed):
            advice = _("To publish these names, tick the confirmation box first")
            return _page("settings_preview.html.j2", page, entries, advice, changed=changed, effects=effects)
        _commit(before, after, changed)
    except SetupError as error:
        wrong = next((entry for entry in entries if error.key.startswith(entry.setting.key)), None)
        explanation = pgettext("by law", "Required") if wrong and not wrong.rows else error.problem
        if wrong:
            label = translate_message(wrong.setting.label)
            explanation = with_label(label, explanation)
        return _page("settings.html.j2", page, entries, explanation, wrong=wrong)
    except (BadFormError, GitRefusedError) as problem:
        return _page("settings.html.j2", page, _read(page)[1], str(problem))
    flash(_("The settings are saved. The site will follow shortly."))
    return redirect(url_for(".show", page=page))


def _read(page: str) -> tuple[bytes, list[SettingEntry]]:
    """Return the file, and the page's settings with what the request changes of them."""
    if page not in PAGES:
        raise NotFound
    config = current_context().whole_county().config
    content = (config.root / FILE).read_bytes()
    values = values_in(content)
    used = [f"thresholds.{name}" for name in used_thresholds(config.catalogue)]
    offered = (setting for setting in PAGES[page] if page != "thresholds" or setting.key in used)
    return content, [
        read_entry(setting, values, request.form, config.catalogue.versions) for setting in offered
    ]


def _is_confirmed(changed: Sequence[SettingEntry]) -> bool:
    """Return whether the form confirms each added subsidy. No word list can tell which ones are safe."""
    confirmed = request.form.getlist("confirmed")
    return all(name in confirmed for entry in changed for name in entry.named_subsidies)


def _commit(before: bytes, after: bytes, changed: Sequence[SettingEntry]) -> None:
    context = current_context()

    def files() -> dict[Path, bytes]:
        # The check may take long, so it ran outside the lock.
        if (context.root / FILE).read_bytes() != before:
            raise BadFormError(
                _("Somebody else was saving settings too. What you typed is still here; please try again")
            )
        return {context.root / FILE: after}

    subject = _("Change settings: {names}").format(
        names=join_statements(translate_message(entry.setting.label) for entry in changed)
    )
    titles = {item.name: item.title for item in context.whole_county().config.catalogue.latest()}
    with county_language(context.root):
        changes = [entry.as_change(titles) for entry in changed]
    moment = context.clock()
    context.office.write_evidence(files, context.role_in({}), moment, subject)
    context.require_county_desk().setting_changes.record(context.require_account(), changes, moment)
    context.warm_up_again()


def _page(
    template: str, page: str, entries: Sequence[SettingEntry], problem: str = "", **more: object
) -> Response:
    config = current_context().whole_county().config
    items = config.catalogue.latest()
    html = render_template(
        template,
        page=page,
        entries=entries,
        problem=for_user(problem).rstrip("。. "),
        item_groups=config.item_groups(items),
        item_titles={item.name: item.title for item in items},
        categories=categories_of(config),
        known_words=known_words(config),
        subsidies=[name for item in items if item.open_schemes for name in item.schemes.values()],
        **more,
    )
    if any(entry.is_overtaken for entry in entries):
        return Response(html, 409)
    return Response(html, 422 if problem else 200)
