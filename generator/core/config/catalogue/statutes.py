"""Loads the acts that pages cite, with the dates on which each was in force."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache
from pathlib import Path

from generator.core.config.config_reader import section_of
from generator.core.config.rule_files import RuleFiles
from generator.core.language import _, pgettext, translate_term
from generator.core.values.finding import SetupError

# What an article may set: the shortest display in days or working days; the least and the most days or
# working days between two steps; the longest term in years; the fewest and the most people or objects, and
# whether their number must be odd; whether a share must be exceeded and not only reached; whether the
# days of notice hold even for an urgent meeting.
NUMBERS = (
    *("display_days", "display_workdays", "days", "most_days", "most_workdays"),
    *("years", "least", "most", "odd", "strict", "even_if_urgent"),
)
_SHARE = re.compile(r"[1-9][0-9]*/[1-9][0-9]*")


@dataclass(frozen=True, slots=True)
class StatuteArticle:
    """One article of an act."""

    # Such as VC25-35, or VC25-29-women for one sentence of an article.
    key: str
    # The act's full title and its short title.
    act: str
    short: str
    title: str
    summary: str
    valid_from: date
    valid_to: date | None
    # The numbers that the article sets, by the names in ``NUMBERS``.
    numbers: Mapping[str, int] = field(default_factory=dict)
    # A fraction such as 1/3, or "" if the article sets none.
    share: str = ""
    # A province's act governs only the counties that use that province's profile.
    province: str = ""
    # A practice is not law, and is not cited as if it were.
    is_practice: bool = False
    # The bodies that may decide the matter that the article governs.
    bodies: tuple[str, ...] = ()
    # The national articles to which this provincial one adds its bodies and days of display.
    extends: tuple[str, ...] = ()

    def number(self, name: str) -> int:
        """Return the number ``name`` that the article sets; 0 where it sets none."""
        return self.numbers.get(name, 0)

    @property
    def display_days(self) -> int:
        """Return the shortest display in days; 0 where the article sets none."""
        return self.number("display_days")

    def is_in_force_on(self, day: date) -> bool:
        """Return whether the article governed what happened on ``day``."""
        return self.valid_from <= day and (self.valid_to is None or day <= self.valid_to)

    @property
    def citation(self) -> str:
        """Return the article as a page cites it."""
        if self.is_practice:
            return _("{act}: {article}").format(
                act=translate_term(self.short), article=translate_term(self.title)
            )
        return self.named

    @property
    def digested_citation(self) -> str:
        """Return the citation as the publication log digests it.

        Existing logs fix this wording, so it is not a message: no language or catalogue may change it.
        """
        if self.is_practice:
            return f"{self.short}：{self.title}"
        return f"《{self.short}》{self.title}"

    @property
    def named(self) -> str:
        """Return act and article by their names."""
        return _("{act}, {article}").format(
            act=translate_term(self.short), article=translate_term(self.title)
        )


@dataclass(frozen=True, slots=True)
class Statutes:
    """All articles that schemas and profiles may cite; ``province`` is that of the county."""

    articles: Mapping[str, StatuteArticle]
    province: str = ""
    extending: tuple[str, ...] = ()  # the keys of the articles that extend others
    # Cached, since every village looks up the same articles for the same days.
    _in_force_cache: dict[tuple[tuple[str, ...], date], tuple[StatuteArticle, ...]] = field(
        default_factory=dict, init=False, compare=False, repr=False
    )

    def in_force(self, keys: Iterable[str], day: date) -> tuple[StatuteArticle, ...]:
        """Return those of ``keys`` that were in force here on ``day``, in the order given.

        A county's older copy of the acts may lack an article that is built into a check: it is left out.
        """
        query = (tuple(keys), day)
        in_force = self._in_force_cache.get(query)
        if in_force is None:
            articles = [self.articles[key] for key in query[0] if key in self.articles]
            articles = [article for article in articles if article.province in ("", self.province)]
            in_force = tuple(article for article in articles if article.is_in_force_on(day))
            self._in_force_cache[query] = in_force
        return in_force

    def extended(self, article: StatuteArticle, day: date) -> tuple[StatuteArticle, ...]:
        """Return ``article``, and those that extended it here on ``day``."""
        extending = self.in_force(self.extending, day)
        return (article, *(other for other in extending if article.key in other.extends))

    def require(self, keys: Iterable[str], source: str, location: str) -> None:
        """Raise SetupError if the file ``source`` cites an unknown article under the key ``location``."""
        for key in keys:
            if key not in self.articles:
                raise SetupError(
                    _("Basis “{key}” not found in schemas/law/").format(key=key), file=source, key=location
                )


def load_statutes(root: Path, province: str = "") -> Statutes:
    """Return the articles in ``schemas/law``, as they govern a county of ``province``."""
    articles: dict[str, StatuteArticle] = {}
    extending: dict[str, str] = {}
    files = RuleFiles(root)
    for name in files.names("schemas/law", "*.yaml"):
        for article in _articles(*files.text(name)):
            if article.key in articles:
                problem = _("“{key}” is already defined in {act}").format(
                    key=article.key, act=articles[article.key].act
                )
                raise SetupError(problem, file=name, key="id")
            articles[article.key] = article
            if article.extends:
                extending[article.key] = name
    statutes = Statutes(articles, province, tuple(extending))
    for key, source in extending.items():
        statutes.require(articles[key].extends, source, "articles")
    return statutes


@lru_cache(maxsize=64)
def _articles(file_name: str, text: str) -> list[StatuteArticle]:
    act = section_of(file_name, text)
    identity = act.text("id")
    title = act.text("title")
    short = act.text("short")
    valid_from = act.day("valid_from")
    valid_to = act.day("valid_to")
    province = act.text("province", "")
    is_practice = act.flag("practice")
    if valid_from is None:
        act.fail(pgettext("by law", "Required"), "valid_from")
    articles = []
    for number, entry in act.section("articles").entries():
        share = entry.text("share", "")
        if share and not _SHARE.fullmatch(share):
            entry.fail(_("Should be written like 2/3"), "share")
        articles.append(
            StatuteArticle(
                key=f"{identity}-{number}",
                act=title,
                short=short,
                title=entry.text("title"),
                summary=entry.text("summary"),
                valid_from=valid_from,
                valid_to=valid_to,
                numbers={name: entry.integer(name) for name in NUMBERS if name in entry},
                share=share,
                province=province,
                is_practice=is_practice,
                bodies=entry.texts("bodies"),
                extends=entry.texts("extends"),
            )
        )
        entry.close()
    act.close()
    return articles
