"""A clerk's guide to one item: columns, due dates, an example, common mistakes and the commands."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from generator.check.registry import CHECK_BY_NAME
from generator.core.config.catalogue.describe_field import kind_of, rules_of
from generator.core.config.catalogue.due_dates import DueRule
from generator.core.config.county_config import CountyConfig
from generator.core.language import (
    N_,
    _,
    join_list,
    join_statements,
    ngettext,
    translate_message,
    translate_term,
)
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.site import Page
from generator.render.parts.number_text import join_words
from generator.render.portal.example_rows import example_rows
from generator.render.portal.shown_columns import shown_example, shown_name
from generator.render.renderer import Renderer

_PERIODS = {"month": "2026-03", "quarter": "2026Q1", "half": "2026H1", "year": "2026", None: "2026-03-15"}
_DEADLINE_MESSAGES = {
    "monthly": N_("Publish every month, within {days} {unit} of the end of the month"),
    "quarterly": N_("Publish every quarter, within {days} {unit} of the end of the quarter"),
    "half_yearly": N_("Publish every half-year, within {days} {unit} of the end of the half-year"),
    "yearly": N_("Publish every year, within {days} {unit} of the end of the year"),
    "event": N_("Publish within {days} {unit} of the event"),
}


def guide_url(item: DisclosureItem) -> str:
    """Return the address of an item's guide."""
    return f"dictionary/{item.name}/guide/"


def guide_page(
    config: CountyConfig, item: DisclosureItem, renderer: Renderer, section: str, kinds: Mapping[str, str]
) -> Page:
    """Return the guide of ``item``, to be marked in the menu as part of ``section``.

    ``kinds`` are the titles of those who disclose: village, community and so on.
    """
    title = _("Filing guide: {item}").format(item=translate_term(item.title))
    tables = [(translate_term(item.schema.title) or _("Columns to fill in"), list(_columns(item.schema)))]
    tables += [
        (translate_term(part_schema.title or name), list(_columns(part_schema)))
        for name, part_schema in item.parts.items()
    ]
    examples = []
    if not item.is_document:
        examples = [_example_cells(row, item.schema) for row in example_rows(item)]
    view = {
        "title": title,
        "question": translate_term(item.question),
        "item_title": translate_term(item.title),
        "item_url": f"dictionary/{item.name}/",
        "when": list(_deadline_lines(config, item, kinds)),
        "tables": tables,
        "names": [shown_name(field, item.schema) for field in item.schema.filled_in],
        "examples": examples,
        "mistakes": list(mistake_lines(item)),
        "steps": list(_steps(item)),
    }
    url = guide_url(item)
    content = renderer.content("guide.html.j2", url, view=view)
    return Page(url, title, _("How and when to fill it in, and common mistakes"), content, section=section)


def _deadline_lines(config: CountyConfig, item: DisclosureItem, kinds: Mapping[str, str]) -> Iterator[str]:
    """Yield when an item is due: by statute, or as a suggestion."""
    if item.cadence == "standing":
        yield _("This item is always published and has no fixed deadline; update it when something changes")
        return
    text = translate_message(_DEADLINE_MESSAGES[item.cadence])
    rule = config.profile.rule_for(item.name, item.cadence)
    if rule is not None:
        yield _("{text} ({basis})").format(
            text=_with_deadline(text, rule), basis=config.law.articles[rule.basis].citation
        )
    unregulated = [
        translate_message(kinds[kind])
        for kind in item.applies_to
        if rule is None or kind not in rule.applies_to
    ]
    if unregulated:
        days = config.profile.suggested_days
        suggested = text.format(days=days, unit=ngettext("day", "days", days))
        yield _(
            "No rule was found at the {kinds} level that says how long this must be displayed. "
            "Suggested schedule: {text}"
        ).format(kinds=join_words(unregulated), text=suggested)
    if item.cadence != "event":
        yield _(
            "If there is nothing to report for a period, "
            "you must still enter “Nothing this period” in the disclosure register"
        )


def _with_deadline(text: str, rule: DueRule) -> str:
    days = rule.days_after_end
    unit = (
        ngettext("working day", "working days", days) if rule.in_workdays else ngettext("day", "days", days)
    )
    return text.format(days=days, unit=unit)


def _columns(schema: TableSchema) -> Iterator[dict[str, str]]:
    for field in schema.fields:
        what = join_statements((kind_of(field), *rules_of(field, schema)))
        yield {
            "name": shown_name(field, schema),
            "what": join_statements((what, translate_term(field.description))) if field.description else what,
            "example": shown_example(field, schema, field.example),
        }


def _example_cells(row: dict[str, str], schema: TableSchema) -> list[dict[str, str | bool]]:
    return [
        {
            "name": shown_name(field, schema),
            "text": shown_example(field, schema, row[field.name]),
            "is_number": field.is_numeric,
        }
        for field in schema.filled_in
    ]


def _steps(item: DisclosureItem) -> Iterator[tuple[str, str]]:
    """Yield what to do in order, each with the command that does it ("" for none)."""
    period = _PERIODS[item.period_kind]
    if item.is_document:
        yield (
            _("Get a blank document (use your own village name and date):"),
            _("cunwu new VILLAGE {item} {period}").format(item=item.name, period=period),
        )
        yield (
            _(
                "Open the new file and follow the instructions at the end of each line. "
                "If you are unsure, ask the township's bookkeeping staff for help."
            ),
            "",
        )
        yield _("Run the check and fix any errors:"), "cunwu check"
        return
    command = _("cunwu template {item} --village VILLAGE --period {period}").format(
        item=item.name, period=period
    )
    yield (
        _(
            "Get a blank table with the village and period already "
            "in its title (use your own village name and period):"
        ),
        command,
    )
    yield (
        _(
            "Open the file in WPS or Excel and start in the row below the examples. Use one row per entry; "
            "the yellow columns are required."
        ),
        "",
    )
    yield (
        _(
            "If you already have your own table, import it directly; there is no need to retype it. "
            "If its headings differ, match them to the columns when asked. "
            "Your answers are remembered for next month."
        ),
        "",
    )
    yield _("Save and import:"), _("cunwu import sheet.xlsx")
    yield (
        _(
            "If there is an error, the program shows which cell it is in and how to fix it. "
            "It can also mark the errors in your own table:"
        ),
        _("cunwu import sheet.xlsx --mark to-fix"),
    )


def mistake_lines(item: DisclosureItem) -> Iterator[str]:
    """Yield the common mistakes of ``item``: those that its columns invite, then those of its checks."""
    fields = item.schema.fields
    keys = item.schema.primary_key or tuple(field.name for field in fields if field.constraints.get("unique"))
    if keys:
        yield _("Two rows with the same {columns}: duplicates are not allowed").format(
            columns=join_list(map(translate_term, keys))
        )
    required = _names(field for field in fields if field.is_required)
    if required:
        yield _(
            "Required columns left empty: fill in {columns}, and enter 0 where there is nothing to report"
        ).format(columns=required)
    words = _names(field for field in fields if "enum" in field.constraints and not field.takes_any_word)
    if words:
        yield _(
            "Non-standard wording: use only the listed values for {columns}; the table has a drop-down list"
        ).format(columns=words)
    days = _names(field for field in fields if field.type == "date")
    if days:
        yield _("The date has no year: write {columns} like 2026-03-05").format(columns=days)
    money = _names(field for field in fields if field.unit == "元")
    if money:
        yield _(
            "Amounts in units of 10,000 yuan, or one figure spread across merged cells: "
            "enter {columns} in yuan, one figure per row"
        ).format(columns=money)
    for name in item.check_names:
        yield translate_message(CHECK_BY_NAME[name].mistake)
    if item.is_private:
        yield _(
            "ID numbers, bank account numbers, phone numbers or addresses in the table: "
            "these are never accepted, so delete the whole column"
        )


def _names(fields: Iterator[Field]) -> str:
    return join_list(translate_term(field.name) for field in fields)
