"""A county that loads quickly, for tests that break its set-up."""

from __future__ import annotations

from pathlib import Path

from tests.support.counties import BASE, county_at

_KEPT = {
    *("publications", "finance", "finance_summary", "subsidy", "subsidy_totals", "election", "village_rules"),
    *(schema.stem for schema in BASE.glob("schemas/*.yaml")),
}


def county_with_few_schemas(folder: Path) -> Path:
    """Return the base county with only its own schemas and those of the four subjects."""
    schemas = county_at(folder) / "schemas"
    for schema in schemas.glob("*.yaml"):
        if schema.stem not in _KEPT:
            schema.unlink()
    for listed in ("disclosure_items_2011", "institutions"):
        (schemas / "codes" / f"{listed}.yaml").unlink()
    return folder
