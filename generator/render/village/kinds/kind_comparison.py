"""Compares each standard kind of money per household among similar villages, without names or ranks.

A village reports its quarterly sums in its summary, and the portal has a page for each kind. The village's
own page links there, and kinds.js copies the chart from there, so no village's build reads another's records.

A "kind" is one category of income or of spending (see ``money_kinds``), but ``summary.kind`` says whether a
place is a village or a community.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby

from generator.core.language import _
from generator.core.values.period import Period
from generator.core.values.site import File, Page
from generator.render.answers.time_spans import months_of
from generator.render.data.village_data import VillageData
from generator.render.renderer import Renderer
from generator.render.templating.own_assets import PACKAGE_THEME, compact
from generator.render.village.households.household_comparison import (
    LEAST,
    MAX_PERIODS,
    ComparisonGroup,
    per_household,
    size_class,
)
from generator.render.village.households.households_page import group_view
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village.year.money_kinds import (
    KindPeriod,
    MoneyKind,
    is_comparable_sum,
    money_kinds,
    total_of,
)
from generator.render.village_summaries import KindFigures, VillageSummary

_SCRIPT = "kinds.js"
SCRIPT_URL = f"{HOUSEHOLDS}{_SCRIPT}"
# Villages are similar if they agree in these: village or community, and the size class.
_Peers = tuple[str, int]


def kind_comparison_url(kind: MoneyKind) -> str:
    """Return the address of the portal's page for a kind."""
    return f"{HOUSEHOLDS}{kind.slug}/"


def comparable_quarters(village_data: VillageData) -> dict[Period, list[KindPeriod]]:
    """Return the latest quarters whose ledgers are complete and fully categorised, oldest first."""
    village = village_data.village
    if not village.households or village.is_closed_on(village_data.checked_village.as_of):
        return {}
    years = money_kinds(village_data).years
    periods = (period for year in reversed(years) for period in year.periods)
    quarters = []
    for quarter, group in groupby(
        periods, lambda kind_period: Period.holding(kind_period.period.start, "quarter")
    ):
        comparable = list(filter(_is_comparable, group))
        empty = years[0].bill.coverage.empty_months(quarter.end.year)
        if months_of(kind_period.period for kind_period in comparable) == quarter.months - empty:
            quarters.append((quarter, comparable))
    return dict(quarters[-MAX_PERIODS:])


def _is_comparable(books: KindPeriod) -> bool:
    # Money under an account's own name belongs to standard categories in other villages.
    if any(kind.is_account for kind in books.sums):
        return False
    if not books.is_sound:
        return False
    # A statement may use a ledger's category in the wider sense of the accounting standard.
    return all(summary.resource.item.is_ledger and not summary.unclassified for summary in books.summaries)


def kind_figures(village_data: VillageData) -> list[KindFigures]:
    """Return a village's standard kinds, each with its sums in all comparable quarters."""
    quarters = village_data.once(comparable_quarters)
    figures = []
    for kind in money_kinds(village_data):
        if kind.is_standard and not kind.is_account and quarters:
            sums = {quarter.text: str(total_of(kind, periods)) for quarter, periods in quarters.items()}
            figures.append(KindFigures(kind.side, kind.category, kind.slug, sums))
    return figures


def kind_groups(summaries: Sequence[VillageSummary]) -> dict[MoneyKind, list[ComparisonGroup]]:
    """Return the groups of at least ``LEAST`` similar villages for every kind that a village reports."""
    quarters = _shared_quarters(summaries)
    kinds: dict[str, MoneyKind] = {}
    members: dict[_Peers, list[tuple[str, dict[str, Decimal]]]] = {peers: [] for peers in sorted(quarters)}
    for summary, households in _with_households(summaries):
        figures = summary.details.kinds
        kinds |= {
            figure.slug: MoneyKind(figure.side, figure.category, figure.slug, is_standard=True)
            for figure in figures
        }
        peers = (summary.kind, size_class(households))
        quarter = quarters.get(peers, "")
        if quarter in figures[0].sums:
            amounts = {
                figure.slug: per_household(Decimal(figure.sums[quarter]), households) for figure in figures
            }
            members[peers].append((summary.name, amounts))

    def groups(kind: MoneyKind) -> Iterator[ComparisonGroup]:
        for peers, villages in members.items():
            quarter = Period.parse(quarters[peers])
            # All of a member's entries have standard categories, so a kind that it lacks really is 0.
            reported = ((name, amounts.get(kind.slug, Decimal(0))) for name, amounts in villages)
            values = tuple((name, amount) for name, amount in reported if is_comparable_sum(amount))
            if len(values) >= LEAST:
                yield ComparisonGroup(
                    *peers, kind.category, "", quarter.title, values, quarter.start.isoformat()
                )

    return {kind: list(groups(kind)) for kind in sorted(kinds.values())}


def _with_households(summaries: Sequence[VillageSummary]) -> Iterator[tuple[VillageSummary, int]]:
    for summary in summaries:
        if summary.households and not summary.is_closed and summary.details.kinds:
            yield summary, summary.households


def _shared_quarters(summaries: Sequence[VillageSummary]) -> dict[_Peers, str]:
    """Return for each class of villages the newest quarter that at least ``LEAST`` of them have."""
    counts = Counter(
        ((summary.kind, size_class(households)), quarter)
        for summary, households in _with_households(summaries)
        for quarter in summary.details.kinds[0].sums
    )
    return {peers: quarter for (peers, quarter), count in sorted(counts.items()) if count >= LEAST}


def kind_comparison_pages(summaries: Sequence[VillageSummary], renderer: Renderer) -> Iterator[Page]:
    """Yield the portal's page for each kind. Villages link to it even if too few can be compared."""
    for kind, groups in kind_groups(summaries).items():
        url = kind_comparison_url(kind)
        wording = (
            _("{category}: income per household")
            if kind.side == "income"
            else _("{category}: spending per household")
        )
        title = wording.format(category=kind.name)
        content = renderer.content(
            "kind_comparison.html.j2",
            url,
            title=title,
            tone=kind.tone,
            groups=[(group, group_view(group)) for group in groups],
            least=LEAST,
        )
        yield Page(url, title, _("Compare with villages of similar size (not ranked)"), content)


def comparison_script() -> File:
    """Return the script that shows the comparison on a village's page."""
    return File(SCRIPT_URL, compact((PACKAGE_THEME / "assets" / _SCRIPT).read_bytes(), ".js"))
