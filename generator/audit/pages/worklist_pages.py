"""Renders the worklist's pages, for the audit site and for the desk.

The *desk* is the web application for clerks and reviewers. A flag is *gone*, or ``unlisted``, if it was
asked about but is no longer raised. A *gap* only reports a missing link.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cached_property
from math import ceil
from pathlib import Path

from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.find_flags import by_money
from generator.audit.flags.flag_log import FlagState, GoneFlag
from generator.audit.flags.ordered_notes import ordered_notes
from generator.audit.pages.page_text import page_text
from generator.audit.pages.question_views import QuestionViews, ledger_words, state_label
from generator.audit.pages.visits import Visit, next_visits
from generator.audit.pages.worklist import Question, Worklist
from generator.audit.pages.worklist_addresses import Addresses, Selection
from generator.audit.pages.worklist_views import (
    CoverageRow,
    GapsView,
    PageLink,
    RuleView,
    VillageView,
    VisitView,
    WorklistView,
)
from generator.core.language import _, join_list, ngettext, pgettext, translate_message
from generator.core.values.site import Page
from generator.core.values.village import Village
from generator.render.renderer import Renderer

STYLES = "worklist.css"
SCRIPT = "worklist.js"
_FLAGS_PER_PAGE = 40
_VILLAGES_PER_PAGE = 200
_LATELY_CLOSED = 3
_FLAGS_PER_VISIT = 5


def asset_content(name: str) -> bytes:
    """Return the style sheet or the script."""
    return Path(__file__).with_name(name).read_bytes()


class WorklistPages:
    """Renders each page of the worklist; ``place`` is the name of the area that the worklist covers."""

    def __init__(self, worklist: Worklist, addresses: Addresses, renderer: Renderer, place: str = "") -> None:
        self._worklist = worklist
        self._to = addresses
        self._renderer = renderer
        self._place = place or _("Whole county")
        self._views = QuestionViews(worklist, addresses)
        self._visits: dict[str, list[Visit]] = {}
        self._scopes: dict[tuple[str, str], list[Question]] = {}
        self.by_village: dict[str, list[Question]] = {}
        for question in worklist.questions:
            township, rule = question.village.township, question.flag.name
            self.by_village.setdefault(question.village.slug, []).append(question)
            for scope in {("", ""), (township, ""), ("", rule), (township, rule)}:
                self._scopes.setdefault(scope, []).append(question)

    def within(self, scope: Selection) -> Sequence[Question]:
        """Return the questions of a township and rule, of whatever state."""
        return self._scopes.get((scope.township, scope.rule), ())

    def raised_rules(self, township: str = "") -> list[str]:
        """Return the names of the red flags that raise something."""
        return [name for name in self._worklist.rules if (township, name) in self._scopes]

    def selections(self, scope: Selection) -> Iterator[Selection]:
        """Yield every page of a township or rule that a link leads to."""
        for state in ("", *FlagState):
            selection = scope._replace(state=state)
            if not state or self._selected(selection) or self.gone_in(selection):
                yield from (selection._replace(page=page) for page in self._page_numbers(selection))

    def _selected(self, selection: Selection) -> list[Question]:
        wanted = {selection.state} if selection.state else set(FlagState) - {FlagState.CLOSED}
        return [question for question in self.within(selection) if question.state in wanted]

    def gone_in(self, scope: Selection) -> list[tuple[str, GoneFlag]]:
        """Return the flags of a tab that are gone, each with its village's slug."""
        if scope.rule:
            return []
        return [
            (slug, gone)
            for slug in self._worklist.gone
            if scope.township in ("", self._worklist.villages[slug].township)
            for gone in self._worklist.gone[slug]
            if (gone.state == scope.state if scope.state else not gone.is_closed)
        ]

    def gaps_in(self, scope: Selection) -> list[GapsView]:
        """Return the lines of the villages with the largest gaps; a township's page has all of its own."""
        if scope.rule:
            return []
        largest = [gaps[0] for gaps in self._worklist.gaps.values()]
        flags = [question.flag for question in largest if scope.township in ("", question.village.township)]
        flags.sort(key=by_money)
        if not scope.township:
            flags = flags[:_FLAGS_PER_PAGE]
        return [self._views.gaps(flag.village, _FLAGS_PER_VISIT) for flag in flags]

    def _page_numbers(self, selection: Selection) -> range:
        count = max(1, ceil(len(self._selected(selection)) / _FLAGS_PER_PAGE))
        if self._to.most_pages and not selection.township:
            count = min(count, self._to.most_pages)
        return range(1, count + 1)

    def visits(self, township: str) -> list[Visit]:
        """Return the villages to visit in a township, or in all."""
        if township not in self._visits:
            villages = [
                village for village in self._worklist.villages.values() if township in ("", village.township)
            ]
            questions = self.within(Selection(township=township))
            self._visits[township] = next_visits(self._worklist, villages, questions)
        return self._visits[township]

    def listing(self, selection: Selection) -> Page:
        """Return one page of the worklist; a page number that is too high gives the last page."""
        worklist = self._worklist
        addresses = self._to
        numbers = self._page_numbers(selection)
        page = min(max(selection.page, 1), numbers[-1])
        first = selection._replace(page=1)
        selected = self._selected(selection)
        everything = self.within(selection)
        unlisted = self.gone_in(selection._replace(state=""))
        counts = self._tab_counts(selection, everything, unlisted)
        gone = self.gone_in(selection) if page == 1 else []
        titles = _tab_titles(selection, everything, unlisted, unknown=counts[FlagState.UNKNOWN])
        closed = [question for question in everything if question.state is FlagState.CLOSED]
        closed.sort(key=lambda question: question.status.steps[-1].day, reverse=True)
        rule = translate_message(worklist.rules[selection.rule].title) if selection.rule else ""
        is_front = not first.state and page == 1
        tabs = []
        for state, tab_title in titles.items():
            target = first._replace(state=state)
            is_current = target == first
            has_page = is_current or not state or counts[state] > 0
            url = addresses.listing(target) if has_page else ""
            tabs.append((PageLink(tab_title, url, is_current), counts[state]))
        start = (page - 1) * _FLAGS_PER_PAGE
        on_page = selected[start : start + _FLAGS_PER_PAGE]
        left_out = 0
        if page == numbers[-1]:
            left_out = max(0, len(selected) - len(numbers) * _FLAGS_PER_PAGE)
        page_links = [
            PageLink(str(number), addresses.listing(first._replace(page=number)), number == page)
            for number in numbers
        ]
        view = WorklistView(
            heading=self._heading(selection.township, rule, counts[""], counts[FlagState.UNKNOWN]),
            as_of=worklist.as_of,
            notices=worklist.notices,
            tabs=tabs,
            township=worklist.townships.get(selection.township, _("All townships")),
            townships=self._township_choices(first),
            rule=rule or _("All rules"),
            rules=self._rule_choices(first),
            entries=[self._views.entry(question) for question in on_page],
            left_out=left_out,
            pages=page_links,
            closed=[self._views.entry(question) for question in closed[:_LATELY_CLOSED] if is_front],
            gone=[view for slug, flag in gone for view in self._views.gone(slug, [flag])],
            visits=[self._visit(visit) for visit in self.visits(selection.township)],
            villages=self.village_counts[selection.township],
            visits_url=addresses.visits(selection.township),
            coverage_url=addresses.coverage(1),
            rules_url=addresses.rule(),
            unlisted=len(unlisted),
            gaps=self.gaps_in(selection) if is_front else (),
        )
        words = (worklist.townships.get(first.township), rule, first.state and titles[first.state])
        title = " · ".join(filter(None, (_("Questions"), *words, str(page) if page > 1 else "")))
        return self._page("worklist.html.j2", addresses.listing(selection), title, view=view)

    def _tab_counts(
        self, selection: Selection, everything: Sequence[Question], unlisted: Sequence[tuple[str, GoneFlag]]
    ) -> Counter[str]:
        """Return the number of flags in each state, and under "" the number that are not closed."""
        counts = Counter[str](question.state for question in everything)
        counts.update(gone.state for _slug, gone in unlisted)
        counts[FlagState.CLOSED] += len(self.gone_in(selection._replace(state=FlagState.CLOSED)))
        counts[""] = counts.total() - counts[FlagState.CLOSED]
        return counts

    @cached_property
    def village_counts(self) -> Counter[str]:
        """Return the number of villages and communities by township, and under "" of all."""
        villages = (
            village
            for village in self._worklist.villages.values()
            if village.kind in ("village", "community")
        )
        return Counter(township for village in villages for township in {"", village.township})

    def _heading(self, township: str, rule: str, count: int, unknown: int) -> str:
        place = self._worklist.townships.get(township, self._place)
        if rule:
            place = _("{place}, “{rule}”").format(place=place, rule=rule)
        if unknown:
            heading = ngettext("{place}: {count} matter listed", "{place}: {count} matters listed", count)
        elif count:
            heading = ngettext("{place}: {count} open question", "{place}: {count} open questions", count)
        else:
            heading = _("{place}: no questions are currently listed")
        return heading.format(place=place, count=count)

    def _township_choices(self, here: Selection) -> list[PageLink]:
        kept = here if self._to.combines else Selection()
        townships = {"": _("All townships"), **self._worklist.townships}
        # No choice is offered without townships, or with only one where the filters can be combined.
        if len(townships) <= 1 + self._to.combines:
            return []
        return [
            PageLink(title, self._to.listing(kept._replace(township=folder)), folder == here.township)
            for folder, title in townships.items()
        ]

    def _rule_choices(self, here: Selection) -> list[PageLink]:
        kept = here if self._to.combines else Selection()
        rules = self._worklist.rules
        # If a list cannot select by both township and rule, a rule links to its list for the whole county.
        suffix = _(" (whole county)") if here.township and not self._to.combines else ""
        everything = here._replace(rule="") if self._to.combines else Selection(township=here.township)
        links = [PageLink(_("All rules"), self._to.listing(everything), not here.rule)]
        for name in self.raised_rules(kept.township):
            title = translate_message(rules[name].title) + suffix
            links.append(PageLink(title, self._to.listing(kept._replace(rule=name)), name == here.rule))
        return links

    def _visit(self, visit: Visit, *, has_entries: bool = False) -> VisitView:
        village = visit.village
        questions = self.by_village.get(village.slug, ()) if has_entries else ()
        unclosed = [question for question in questions if question.state is not FlagState.CLOSED]
        return VisitView(
            village=PageLink(self._worklist.names[village.slug], self._to.village(village.slug)),
            township=self._worklist.townships.get(village.township, ""),
            reason=visit.reason,
            look_at=visit.look_at,
            entries=[self._views.entry(question) for question in unclosed[:_FLAGS_PER_VISIT]],
            left_out=len(unclosed[_FLAGS_PER_VISIT:]),
            gone=self._views.gone(village.slug, self._worklist.unclosed_gone(village.slug)),
        )

    def visit_sheet(self, township: str) -> Page:
        """Return the visits to print."""
        title = _("Visit sheets: {place}").format(place=self._worklist.townships.get(township, self._place))
        if self._worklist.seed:
            lot = _(
                "Villages are selected at random each quarter. "
                "The selection is based on private records, so outsiders cannot predict it."
            )
        else:
            lot = _(
                "Villages are selected at random each quarter. There are no private records from before this "
                "quarter to base the selection on, so outsiders can work out which villages will be selected."
            )
        return self._page(
            "worklist_visits.html.j2",
            self._to.visits(township),
            title,
            heading=title,
            notices=self._worklist.notices,
            as_of=self._worklist.as_of,
            visits=[self._visit(visit, has_entries=True) for visit in self.visits(township)],
            lot=lot,
            script=self._to.asset(SCRIPT),
        )

    def village(self, village: Village, in_full: ExaminedVillage | None = None) -> Page:
        """Return a village's flags with their rows, and what could not be compared there.

        Pass ``in_full`` if the worklist was gathered from the villages' summaries.
        """
        worklist = self._worklist
        questions = self.by_village.get(village.slug, ())
        examined = in_full or worklist.examined.get(village.slug)
        notices: Sequence[str] = ()
        spot_check = None
        not_compared = []
        if examined:
            notices = (*examined.log.problems, *examined.found.left_out, *examined.found.unfit)
            spot_check = examined.found.spot_check
            notes = (*examined.found.not_compared, *worklist.county_notes[village.slug])
            for sentence, names in ordered_notes(notes, page_text).items():
                rule_titles = join_list(translate_message(worklist.rules[name].title) for name in names)
                not_compared.append((page_text(sentence), rule_titles))
        view = VillageView(
            heading=_("Questions about {village}").format(village=worklist.names[village.slug]),
            details=[self._views.detail(question) for question in questions],
            notices=notices,
            gone=self._views.gone(village.slug, worklist.gone.get(village.slug, ())),
            ledger=ledger_words(worklist, village.slug),
            spot_check=spot_check,
            not_compared=not_compared,
            gaps=self._views.gaps(village.slug) if village.slug in worklist.gaps else None,
        )
        url = self._to.village(village.slug)
        return self._page("worklist_village.html.j2", url, view.heading, view=view, row_url=self._to.row)

    def question(self, question: Question, *, is_for_village: bool = False) -> Page:
        """Return one flag in full; the village is shown no more than it needs to answer."""
        detail = self._views.detail(question, is_for_village=is_for_village)
        heading = _("Questions for {village}") if is_for_village else _("Questions about {village}")
        detail = detail._replace(entry=detail.entry._replace(button=None))
        view = VillageView(heading.format(village=self._worklist.names[question.village.slug]), [detail])
        return self._page("worklist_village.html.j2", self._to.flag(question), view.heading, view=view)

    def gone(self, village: Village, flag: GoneFlag, *, is_for_village: bool = False) -> Page:
        """Return one flag that is no longer raised."""
        if is_for_village:
            heading = _("Questions for {village}")
            gone = self._views.gone_for_village(village.slug, flag)
        else:
            heading = _("Questions about {village}")
            gone = self._views.gone(village.slug, [flag])[0]
        view = VillageView(
            heading.format(village=self._worklist.names[village.slug]), (), gone=[gone._replace(button=None)]
        )
        return self._page("worklist_village.html.j2", self._to.village(village.slug), view.heading, view=view)

    @cached_property
    def gone_by_rule(self) -> dict[str, list[bool]]:
        """Return whether each flag that is gone is closed, by its red flag; under "" if that is unknown."""
        by_rule: dict[str, list[bool]] = {"": []}
        for gone_flags in self._worklist.gone.values():
            for gone in gone_flags:
                rule = gone.rule if gone.rule in self._worklist.rules else ""
                by_rule.setdefault(rule, []).append(gone.is_closed)
        return by_rule

    @cached_property
    def rule_views(self) -> dict[str, RuleView]:
        """Return each red flag with its counts, by name."""
        incomplete = map(self._worklist.incomplete_rules, self._worklist.examined)
        lacking = Counter(name for names in incomplete for name in names)
        views = {}
        for name, rule in self._worklist.rules.items():
            raised = self.within(Selection(rule=name))
            states = Counter(question.state for question in raised)
            gone = self.gone_by_rule.get(name, ())
            views[name] = RuleView(
                title=translate_message(rule.title),
                url=self._to.rule(name),
                question=translate_message(rule.question),
                texts=[
                    (_("Rule"), rule.stated_rule),
                    (_("Why it matters"), translate_message(rule.why)),
                    (_("Possible explanation"), translate_message(rule.innocent)),
                    (_("What to look at"), translate_message(rule.look_at)),
                ],
                raised=len(raised),
                closed=None if states[FlagState.UNKNOWN] else states[FlagState.CLOSED],
                not_compared=lacking[name],
                list_url=self._to.listing(Selection(rule=name)) if raised else "",
                gone=len(gone),
                gone_closed=sum(gone),
            )
        return views

    def rule(self, name: str = "") -> Page:
        """Return the page of a red flag, or the list of all."""
        url = self._to.rule(name)
        if name:
            return self._page(
                "worklist_rule.html.j2", url, self.rule_views[name].title, rule=self.rule_views[name]
            )
        return self._page(
            "worklist_rules.html.j2",
            url,
            _("Rules and false alarms"),
            rules=list(self.rule_views.values()),
            unplaced=self.gone_by_rule[""],
        )

    @cached_property
    def coverage_rows(self) -> list[list[CoverageRow]]:
        """Return what could not be compared in each village, page by page."""
        worklist = self._worklist
        rows = [
            CoverageRow(
                PageLink(self._worklist.names[village.slug], self._to.village(slug)),
                worklist.townships.get(village.township, ""),
                ledger_words(worklist, slug),
                str(len(worklist.incomplete_rules(slug))) if slug in worklist.examined else _("All"),
            )
            for slug, village in worklist.villages.items()
        ]
        return [rows[start:][:_VILLAGES_PER_PAGE] for start in range(0, len(rows) or 1, _VILLAGES_PER_PAGE)]

    def coverage(self, page: int) -> Page:
        """Return one page on what could not be compared; too high a page number gives the last page."""
        chunks = self.coverage_rows
        page = min(max(page, 1), len(chunks))
        pages = [
            PageLink(str(number), self._to.coverage(number), number == page)
            for number in range(1, len(chunks) + 1)
        ]
        url = self._to.coverage(page)
        return self._page(
            "worklist_coverage.html.j2",
            url,
            _("What could not be compared"),
            rows=chunks[page - 1],
            pages=pages,
        )

    def _page(self, template: str, url: str, title: str, **context: object) -> Page:
        # The desk's addresses are absolute, so they need no "../".
        is_at_desk = url.startswith("/")
        base = "" if is_at_desk else url
        styles = "../" * base.count("/") + self._to.asset(STYLES)
        content = self._renderer.content(
            template, base, home=self._to.listing(Selection()), is_at_desk=is_at_desk, **context
        )
        return Page(url, title, title, f'<link rel="stylesheet" href="{styles}">\n{content}')


def _tab_titles(
    selection: Selection,
    everything: Sequence[Question],
    unlisted: Sequence[tuple[str, GoneFlag]],
    *,
    unknown: int,
) -> dict[str, str]:
    """Return the title of each tab by state; ``unknown`` is the number of flags whose state is not known."""
    titles = {
        "": pgettext("not closed", "Open"),
        **{state.value: state_label(state) for state in FlagState},
    }
    has_reopened = any(question.status.reopening for question in everything)
    if has_reopened or any(gone.state is FlagState.OPEN for _slug, gone in unlisted):
        titles[FlagState.OPEN] = _("Not yet asked, or reopened")
    if not unknown and selection.state != FlagState.UNKNOWN:
        del titles[FlagState.UNKNOWN]
    elif unknown == len(everything) and not selection.state:
        titles = {"": _("All")}
    elif unknown:
        titles[""] = _("Open or unknown")
    return titles
