"""Gathers the flags of all villages, each with its status, into one list."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.find_flags import (
    VillageFlags,
    by_money,
    by_village,
    county_flags,
    missing_log,
    red_flags_of,
)
from generator.audit.flags.flag_log import FlagState, FlagStatus, GoneFlag
from generator.audit.flags.red_flag import RedFlag
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, ngettext
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.village import Village
from generator.read.folders.find_files import County
from generator.read.registers.receipt_store import ReceiptStore, store_of
from generator.render.parts.pagination import local_titles
from generator.render.parts.place_names import latin_name


class Question(NamedTuple):
    """A flag with its village and its status."""

    flag: Flag
    village: Village
    status: FlagStatus

    @property
    def state(self) -> FlagState:
        """Return whether the question is open, asked, answered or closed."""
        return self.status.state

    @property
    def names_others(self) -> bool:
        """Return whether one of its rows is another village's."""
        return self.flag.names_others


@dataclass(frozen=True, slots=True)
class Worklist:
    """The questions about a set of villages. Villages are keyed by slug, and townships by folder."""

    as_of: date
    seed: str  # decides which villages are selected at random for a visit
    villages: Mapping[str, Village]
    townships: Mapping[str, str]
    names: Mapping[str, str]  # of all villages of the county
    rules: Mapping[str, RedFlag]
    store: ReceiptStore | None
    examined: Mapping[str, ExaminedVillage]  # lacks the villages that could not be read
    catalogue: Catalogue
    notices: list[str] = field(default_factory=list)
    questions: list[Question] = field(default_factory=list)  # the largest amount first
    # What was not compared in a village for a reason outside that village.
    county_notes: dict[str, Sequence[NotCompared]] = field(default_factory=dict)
    # Flags that were asked about and are no longer raised.
    gone: dict[str, Sequence[GoneFlag]] = field(default_factory=dict)
    # Missing links for the clerk to fill in. They are not counted, and do not affect the order of villages.
    gaps: dict[str, Sequence[Question]] = field(default_factory=dict)
    private: Path | None = None  # the private content folder
    public: CountyConfig | None = None  # the configuration, if it gives the public site an address

    def incomplete_rules(self, slug: str) -> set[str]:
        """Return the names of the red flags that could not compare everything in an examined village."""
        notes = (*self.examined[slug].found.not_compared, *self.county_notes[slug])
        return {note.name for note in notes}

    def unclosed_gone(self, slug: str) -> list[GoneFlag]:
        """Return the flags of a village that are gone though nobody has closed them."""
        return [flag for flag in self.gone.get(slug, ()) if not flag.is_closed]


def gather_worklist(
    config: CountyConfig,
    county: County,
    examined: Mapping[str, ExaminedVillage],
    as_of: date,
    seed: str,
    *,
    is_shown: Callable[[Village], bool] = lambda _village: True,
    together: VillageFlags | None = None,
) -> Worklist:
    """Return the worklist of the villages that are shown; ``together`` are the county's flags, if known."""
    together = together or county_flags((village.found for village in examined.values()), config)
    villages = {village.slug: village for village in county.villages if is_shown(village)}
    folders = {village.township for village in villages.values()}
    township_titles = local_titles(county.townships)
    townships = {folder: name for folder, name in township_titles.items() if folder in folders}
    worklist = Worklist(
        as_of=as_of,
        seed=seed,
        villages=villages,
        townships=townships,
        names={village.slug: village.name for village in county.villages},
        rules=red_flags_of(config),
        store=store_of(config.settings),
        examined={slug: examined[slug] for slug in villages if slug in examined},
        catalogue=config.catalogue,
        private=config.settings.private_content,
        public=config if config.settings.site_url else None,
    )
    flags, notes = by_village(together)
    for slug, examined_village in worklist.examined.items():
        log = examined_village.log
        village_result = examined_village.found
        candidates = [*village_result.flags, *village_result.gaps, *flags.get(slug, ())]
        raised, gaps = log.sort_out(candidates, village_result.former)
        if gaps:
            worklist.gaps[slug] = [
                Question(gap, villages[slug], log.status(gap)) for gap in sorted(gaps, key=by_money)
            ]
        worklist.questions.extend(Question(flag, villages[slug], log.status(flag)) for flag in raised)
        worklist.county_notes[slug] = (*notes.get(slug, ()), *missing_log(slug, village_result, config))
        if gone := log.gone(
            raised,
            is_unsure=bool(village_result.left_out),
            standing=village_result.standing,
            causes=village_result.causes,
            unfit=village_result.unfit,
        ):
            worklist.gone[slug] = gone
    worklist.questions.sort(key=lambda question: by_money(question.flag))
    return replace(worklist, notices=_notices(worklist, config, together))


def _notices(worklist: Worklist, config: CountyConfig, together: VillageFlags) -> list[str]:
    """Return warnings that the worklist is incomplete, or that a question's state may be wrong."""
    examined = worklist.examined.values()
    notices = []
    if config.settings.private_content is None:
        notices.append(
            _(
                "The private content folder is not available, so private lists were not compared, "
                "rules about individuals were not applied, and answers and closures cannot be shown"
            )
        )
    if unread := len(worklist.villages) - len(examined):
        text = ngettext(
            "{count} village could not be checked this time, so its questions are not shown here.",
            "{count} villages could not be checked this time, so their questions are not shown here.",
            unread,
        )
        notices.append(text.format(count=unread))
    if failures := len(together.failures) + sum(len(village.found.failures) for village in examined):
        notices.append(
            ngettext(
                "There was {count} program error, so some rules were not applied",
                "There were {count} program errors, so some rules were not applied",
                failures,
            ).format(count=failures)
        )
    if damaged := [
        worklist.names[slug] for slug, village in worklist.examined.items() if village.log.problems
    ]:
        text = ngettext(
            "Some lines were ignored in the question log of {count} village, {village}. "
            "Its page explains why.",
            "Some lines were ignored in the question logs of {count} villages, including {village}. "
            "Each village's page explains why.",
            len(damaged),
        )
        notices.append(text.format(village=damaged[0], count=len(damaged)))
    return notices


def with_latin_names(worklist: Worklist) -> Worklist:
    """Return the worklist with its places named as the current edition's pages name them."""
    return replace(
        worklist,
        names={slug: latin_name(name, slug) for slug, name in worklist.names.items()},
        townships={folder: latin_name(name, folder) for folder, name in worklist.townships.items()},
    )
