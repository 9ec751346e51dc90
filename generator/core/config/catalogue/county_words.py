"""The words that county.yaml adds to the schemas, which thus stay as shipped and take every upgrade."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from generator.core.config.catalogue.row_rules import with_row_rules
from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.english_names import choice_in_english
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from generator.core.values.period import is_slug
from generator.core.values.schemes import slug_of, without_words

FILE = "site_config/county.yaml"


class CountyWords(NamedTuple):
    """Names of ``subsidies``, ``unshown`` columns, and ``keywords`` as side, word and category."""

    subsidies: tuple[str, ...] = ()
    unshown: tuple[str, ...] = ()
    keywords: tuple[tuple[str, str, str], ...] = ()

    def added_to(self, item: DisclosureItem) -> DisclosureItem:
        """Return ``item`` with the words that concern it; raises SetupError."""
        if not any(self) or item.is_document:
            return item
        schemes = dict(item.schemes)
        suggested = dict(item.suggested)
        general = item.open_schemes.general if item.open_schemes else ()
        if item.open_schemes:
            for name in self.subsidies:
                # A list is filed under any listed name that its title contains.
                if not (without_words(name, general) and is_slug(slug_of(name, schemes))):
                    problem = _(
                        "“{name}” is not a valid subsidy name; "
                        "name the specific subsidy, in at most 30 characters"
                    )
                    raise SetupError(problem.format(name=name), file=FILE, key="subsidies")
                schemes.setdefault(slug_of(name, schemes), name)
        if suggested and item.is_ledger:
            for side, word, written in self.keywords:
                before = suggested.get(side, {})
                category = written if written in before else choice_in_english(written, before) or written
                after = {
                    kind: tuple(other_word for other_word in before[kind] if other_word != word)
                    for kind in before
                }
                suggested[side] = after = after | {category: (*after.get(category, ()), word)}
                # The category without words takes all the rest, and must remain the only one.
                if any(bool(after[kind]) != bool(before.get(kind)) for kind in after):
                    problem = _("“{word}” cannot be filed under “{category}”").format(
                        word=word, category=category
                    )
                    raise SetupError(problem, file=FILE, key=f"{side}_words")
        schema = replace(item.schema, unshown=(*item.schema.unshown, *self.unshown))
        if item.is_private:
            item = replace(item, confirmed=(*item.confirmed, *self.subsidies))
        return with_row_rules(replace(item, schemes=schemes, suggested=suggested, schema=schema))


NO_WORDS = CountyWords()


def county_words(section: Section) -> CountyWords:
    """Return the words in the county's settings; raises SetupError."""
    keywords: dict[tuple[str, str], str] = {}
    for side in ("income", "expense"):
        for entry in section.sections(f"{side}_words"):
            if (side, word := entry.text("word")) in keywords:
                entry.fail(_("“{name}” appears twice").format(name=word), "word")
            keywords[side, word] = entry.text("category")
            entry.close()
    listed = tuple((*key, category) for key, category in keywords.items())
    return CountyWords(section.texts("subsidies"), section.texts("unshown"), listed)
