"""Loads an item's ``guides``: the questions that articles of law answer, such as how to apply."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.config.catalogue.statutes import Statutes
from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem, Guide, GuideRows
from generator.core.values.village import KINDS


def load_guides(disclosure: Section) -> tuple[Guide, ...]:
    """Return the guides of an item; raises SetupError."""
    return tuple(_guide(name, section) for name, section in disclosure.section("guides").entries())


def _guide(name: str, section: Section) -> Guide:
    asked = section.texts("asked")
    articles = section.section("articles")
    if not asked:
        section.fail(_("Give at least one value"), "asked")
    rows = None
    if "rows" in section:
        entry = section.section("rows")
        rows = GuideRows(entry.text("item"), entry.text("about"), entry.texts("show"))
        entry.close()
    guide = Guide(name, asked, {kind: articles.texts(kind) for kind in KINDS}, rows)
    articles.close()
    section.close()
    return guide


def require_guides(
    item: DisclosureItem, versions: Mapping[str, tuple[DisclosureItem, ...]], statutes: Statutes
) -> None:
    """Raise SetupError if a guide cites an unknown article, or shows a column that it cannot show.

    A county may have removed the other item; the guide then has no rows.
    """
    for guide in item.guides:
        key = f"disclosure.guides.{guide.name}"
        for cited in guide.articles.values():
            statutes.require(cited, item.source, key)
        if guide.rows is None or guide.rows.item not in versions:
            continue
        other = versions[guide.rows.item][-1]
        public = () if other.is_private else [field.name for field in other.schema.fields]
        for column in guide.rows.show:
            if column not in public:
                problem = _("There is no column “{key}”").format(key=column)
                raise SetupError(problem, file=item.source, key=f"{key}.rows.show")
