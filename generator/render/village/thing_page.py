"""The timeline page of one subject (a "thing"), such as a road from vote to last payment."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import ROUND_HALF_UP, Decimal

from markupsafe import Markup

from generator.core.language import _, join_clauses, join_list, ngettext, translate_term, with_label
from generator.core.values.receipt import Receipt
from generator.core.values.resource import Resource
from generator.core.values.site import File, Page
from generator.core.values.spoken_references import is_sayable
from generator.read.village_receipts import receipts_of
from generator.render.answers.answer import Answer
from generator.render.answers.project_funding import PROJECTS
from generator.render.answers.village_answers import thing_answer
from generator.render.data.lookups.thing_finder import Thing, ThingId, ThingMention
from generator.render.data.village_data import VillageData
from generator.render.guides.question_panel import AskingView, row_asking
from generator.render.parts.charts import BarChart, bar_chart
from generator.render.parts.html_tables import labelled_cell
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import day
from generator.render.renderer import Renderer, relative_link_function
from generator.render.templating.page_styles import page_style
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.period.receipt_list import receipts_html
from generator.render.village.project_story import ProjectStory, project_story, project_under_way
from generator.render.village.small_pictures import SmallPicture, picture_files
from generator.render.village.thing_events import (
    ThingEvent,
    entry_day,
    entry_title,
    entry_url,
    events_of,
    has_period_events,
    questions_about,
    remaining_steps,
    steps_of,
)
from generator.render.village.thing_links import amounts_text, states_of, thing_line
from generator.subjects.finance.citations import citation_pattern, read_refs

# Events beyond this number are folded away.
_MAX_UNFOLDED = 20


@dataclass(frozen=True, slots=True)
class ThingView:
    """One thing: its status, the amounts paid and agreed, its events, and other records that name it."""

    title: str
    state: str
    # The sentence on how much of the agreed amount was paid.
    says: str
    chart: BarChart | None
    # The last event that has happened.
    latest: ThingEvent | None
    events: tuple[ThingEvent, ...]
    # The older events, which are folded away.
    earlier: tuple[ThingEvent, ...]
    # The steps that are still to come.
    ahead: tuple[str, ...]
    records: tuple[ListLink, ...]
    receipts: Markup | None
    corrections: tuple[ListLink, ...]
    # The cells of the newest row, as (label, value).
    facts: tuple[tuple[str, str], ...]
    # Links to the rows that define the thing.
    listed: tuple[ListLink, ...]
    # The panel for readers' questions.
    asking: AskingView
    # What the row says about each step for which it gives no date.
    undated: Mapping[str, str] = field(default_factory=dict)
    # The answer with which the page opens.
    answer: Answer | None = None
    # Says which payments the events leave out.
    uncited: str = ""
    story: ProjectStory | None = None
    # The other things that the newest row cites, such as the project that a fund is for.
    cited: tuple[ListLink, ...] = ()
    # Whether the events already include the rows in ``listed``.
    has_period_events: bool = False

    @property
    def remaining_asking(self) -> AskingView:
        """Return the question panel without the replies that appear beside an unfolded event."""
        shown = {question for event in self.events for question in event.questions}
        return replace(
            self.asking, replies=tuple(reply for reply in self.asking.replies if reply not in shown)
        )

    @property
    def unrecorded(self) -> str:
        """Return the names of the remaining steps about which the row says nothing."""
        return join_list(step for step in self.ahead if step not in self.undated)


def thing_pages(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield a page for each thing of a village."""
    for thing in village_data.things.by_id.values():
        url = village_data.thing_url(thing.id)
        view = thing_view(village_data, thing)
        content = renderer.content("thing.html.j2", url, view=view, styles=page_style("story").path)
        description = join_clauses(text for text in (view.state, view.says) if text) or view.title
        description = view.answer.in_short if view.answer else description
        yield Page(url, view.title, description, content, section=village_data.item_url(thing.id[0]))
    for held, resource in dict(village_data.things.held).items():
        yield _held_page(village_data, held, resource)


def thing_pictures(village_data: VillageData) -> Iterator[File]:
    """Yield the small pictures on the pages of things, and that of the project on the home page."""
    pictures: list[SmallPicture | None] = []
    for thing_id in village_data.things.by_id:
        pictures += (event.thumbnail for event in village_data.once(events_of, thing_id))
        if thing_id[0] == PROJECTS:
            pictures += village_data.once(project_story, thing_id).photographs
    if project := project_under_way(village_data):
        pictures.append(project.thumbnail)
    yield from picture_files(village_data, filter(None, pictures))


def _held_page(village_data: VillageData, thing: ThingId, resource: Resource) -> Page:
    """Return the placeholder page of a thing whose table is held back."""
    url = village_data.thing_url(thing)
    item, key = thing
    # Free text of a table that is held back is not printed.
    title = translate_term(resource.item.title) + (f" {key}" if is_sayable(key) else "")
    notice = _("{title} is awaiting correction; its figures are not published until then").format(
        title=resource.title
    )
    target = relative_link_function(url, village_data.prefix)(village_data.resource_url(resource))
    content = Markup('<h1>{}</h1>\n<p class="held"><a href="{}">{}</a></p>\n').format(title, target, notice)
    return Page(url, title, notice, content, section=village_data.item_url(item))


def thing_view(village_data: VillageData, thing: Thing) -> ThingView:
    """Return the view of one thing."""
    sentence, chart = _progress(thing)
    happened = village_data.once(events_of, thing.id)
    newest = thing.newest
    url = village_data.thing_url(thing.id)
    receipts = [
        receipt
        for entry in (*thing.own, *thing.others)
        for receipt in receipts_of(entry.table).get(entry.index, ())
    ]
    replies = [
        question for entry in (*thing.own, *thing.others) for question in questions_about(village_data, entry)
    ]
    latest = next((event for event in reversed(happened) if not event.is_ahead), None)
    undated = {word: note for when, word, note in steps_of(thing) if when is None and note}
    listed = tuple(
        ListLink(resource_title(entry.resource), amounts_text(entry), None, entry_url(village_data, entry))
        for entry in reversed(thing.own)
    )
    cited = tuple(
        thing_line(village_data, other)
        for other in village_data.things.cited_by(newest)
        if other.id != thing.id
    )
    return ThingView(
        title=thing.title,
        state=join_clauses(states_of(thing, village_data)),
        says=sentence,
        answer=thing_answer(village_data, thing),
        uncited=_uncited(thing),
        chart=chart,
        latest=latest,
        events=happened[-_MAX_UNFOLDED:],
        earlier=happened[:-_MAX_UNFOLDED],
        ahead=tuple(remaining_steps(thing)),
        undated=undated,
        records=tuple(_undated_links(village_data, thing)),
        receipts=_pictures(village_data, tuple(dict.fromkeys(receipts)), url) if receipts else None,
        corrections=tuple(_corrections(village_data, thing)),
        facts=tuple(_field_values(newest)),
        listed=listed,
        asking=row_asking(village_data, newest.resource, thing.title, newest.row, tuple(replies)),
        story=village_data.once(project_story, thing.id) if thing.id[0] == PROJECTS else None,
        cited=cited,
        has_period_events=has_period_events(thing),
    )


def _uncited(thing: Thing) -> str:
    """Return a remark unless the entries that cite a thing add up to what its own row says was paid."""
    paid = thing.newest.cell(thing.rule.done)
    if paid:
        paid -= thing.newest.cell(thing.newest.table.schema.name_of("off_books")) or 0
    if not paid or not thing.rule.cited:
        return ""
    entries = [entry for entry in thing.others if entry.resource.item.is_ledger]
    for role in ("income", "expense"):
        if paid == sum(entry.cell(entry.table.schema.name_of(role)) or 0 for entry in entries):
            return ""
    remark = _(
        "Only ledger entries that cite “{cited} {key}” are listed here. For “{done}”, refer to the register."
    )
    return remark.format(
        cited=translate_term(thing.rule.cited), key=thing.key, done=translate_term(thing.rule.done)
    )


def _pictures(village_data: VillageData, receipts: Sequence[Receipt], url: str) -> Markup:
    """Return the photographs of a project and the receipts of its payments."""
    counted = ngettext(
        "{count} photograph or receipt", "{count} photographs and receipts", len(receipts)
    ).format(count=len(receipts))
    return receipts_html(village_data, receipts, url, counted)


def _progress(thing: Thing) -> tuple[str, BarChart | None]:
    """Return what was paid of what was agreed as a sentence, and as two bars where the two differ."""
    rule, entry = thing.rule, thing.newest
    whole = entry.whole_column(rule)
    paid = entry.cell(rule.done)
    agreed = entry.cell(whole)
    if paid is None or not agreed:
        return "", None
    names = [translate_term(name) for name in (rule.done, whole)]
    percent = f"{(Decimal(paid) * 100 / agreed).quantize(Decimal('0.1'), ROUND_HALF_UP):f}".removesuffix(".0")
    sentence = _("{done}: {percent}% of “{whole}”").format(done=names[0], whole=names[1], percent=percent)
    # Two bars of the same length show nothing.
    if paid == agreed:
        return sentence, None
    unit = entry.table.schema.field_named(rule.done).unit
    return sentence, bar_chart("", [(names[1], agreed), (names[0], paid)], unit=unit)


def _undated_links(village_data: VillageData, thing: Thing) -> Iterator[ListLink]:
    """Yield the records without a day that name the thing, the newest first."""
    for entry in reversed(thing.others):
        if entry_day(entry) is None:
            title = with_label(resource_title(entry.resource), entry_title(thing, entry))
            yield ListLink(title, amounts_text(entry), None, entry_url(village_data, entry))


def _corrections(village_data: VillageData, thing: Thing) -> Iterator[ListLink]:
    """Yield the corrections in which the row of the thing, or one that names it, came, went or changed."""
    entries = {entry.resource.path: entry for entry in (*thing.own, *thing.others)}
    for correction in village_data.corrections.entries:
        entry = entries.get(correction.path)
        if entry is None:
            continue
        rows = [
            row
            for table in correction.changes.tables
            for row in (
                *table.entered.removed,
                *table.entered.added,
                *(change.after for change in table.entered.changed),
            )
        ]
        if any(_is_named_in(thing, cell) for row in rows for cell in row.cells):
            wording = _("Updated: {title}") if correction.is_update else _("Corrected: {title}")
            title = wording.format(title=resource_title(entry.resource))
            url = f"{village_data.resource_url(entry.resource)}#corrections"
            yield ListLink(title, day(correction.day), None, url)


def _is_named_in(thing: Thing, cell: str) -> bool:
    if cell == thing.key or (thing.rule.cited, thing.key) in read_refs(cell):
        return True
    cited = citation_pattern((thing.rule.cited,)).findall(cell) if thing.rule.cited else ()
    return any(key == thing.key for _word, key in cited)


def _field_values(entry: ThingMention) -> Iterator[tuple[str, str]]:
    for column in entry.table.schema.fields:
        value = entry.cell(column.name)
        if value is not None and column.role not in ("lead", "receipts"):
            yield labelled_cell(column, value)
