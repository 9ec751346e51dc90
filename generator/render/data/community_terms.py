"""Replaces the schemas' terms with everyday ones: a community is not a village, and nobody says 组级集体.

组级集体 ("group-level collective") is the accounting term for what people call a villagers' or residents'
group.
"""

from __future__ import annotations

from contextlib import AbstractContextManager

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language.translate import use_terms
from generator.core.values.per_village import per_village
from generator.render.data.village_data import VillageData

# A village's words for its rules, officers, committee and itself, and those of an urban community.
_WORDS = {
    "村规民约": "居民公约",
    "村组干部": "社区干部",
    "村干部": "社区干部",
    "村委会": "居委会",
    "村里": "社区",
}


def entity_terms(kind: str) -> dict[str, str]:
    """Return what a place of this ``kind`` calls the owners of its books."""
    return {"组级集体": "居民小组" if kind == "community" else "村民小组"}


def own_terms(village_data: VillageData) -> AbstractContextManager[None]:
    """Return the context in which a place's pages are made. No word within a record is replaced."""
    terms = entity_terms(village_data.village.kind)
    if village_data.village.kind == "community":
        terms |= _community_terms(village_data.config.catalogue)
    return use_terms(terms)


@per_village
def _community_terms(catalogue: Catalogue) -> dict[str, str]:
    """Return a community's wording for each text of the schemas that speaks of a village."""
    terms: dict[str, str] = {}
    items = (item for versions in catalogue.versions.values() for item in versions)
    for text in {text for item in items for text in (item.title, item.question, item.description)}:
        for word, community_word in _WORDS.items():
            if word in text and community_word not in text:
                terms[text] = terms.get(text, text).replace(word, community_word)
    return terms
