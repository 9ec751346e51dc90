"""The words that county.yaml adds to the schemas, so that the schemas stay unedited and can be upgraded."""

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
    """A county's additions to the vocabulary of the schemas."""

    subsidies: tuple[str, ...] = ()
    unshown: tuple[str, ...] = ()  # the headings of columns that are left off the site
    keywords: tuple[tuple[str, str, str], ...] = ()  # the side, the word and its category

    def added_to(self, item: DisclosureItem) -> DisclosureItem:
        """Return ``item`` with the words that concern it; raises SetupError."""
        if not any(self) or item.is_document:
            return item
        schemes = dict(item.schemes)
        suggested = dict(item.category_rules.suggested)
        if item.open_schemes:
            general = item.open_schemes.general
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
                after = {}
                for kind, keywords in before.items():
                    after[kind] = tuple(keyword for keyword in keywords if keyword != word)
                after[category] = (*after.get(category, ()), word)
                suggested[side] = after
                # The category without keywords takes all other entries, and must remain the only such one.
                if any(bool(after[kind]) != bool(before.get(kind)) for kind in after):
                    problem = _("“{word}” cannot be filed under “{category}”").format(
                        word=word, category=category
                    )
                    raise SetupError(problem, file=FILE, key=f"{side}_words")
        schema = replace(item.schema, unshown=(*item.schema.unshown, *self.unshown))
        if item.is_private:
            item = replace(item, confirmed=(*item.confirmed, *self.subsidies))
        category_rules = item.category_rules._replace(suggested=suggested)
        return with_row_rules(replace(item, schemes=schemes, category_rules=category_rules, schema=schema))


NO_WORDS = CountyWords()


def county_words(section: Section) -> CountyWords:
    """Return the words in the county's settings; raises SetupError."""
    keywords: dict[tuple[str, str], str] = {}
    for side in ("income", "expense"):
        for entry in section.sections(f"{side}_words"):
            word = entry.text("word")
            if (side, word) in keywords:
                entry.fail(_("“{name}” appears twice").format(name=word), "word")
            keywords[side, word] = entry.text("category")
            entry.close()
    listed = tuple((*key, category) for key, category in keywords.items())
    return CountyWords(section.texts("subsidies"), section.texts("unshown"), listed)
