"""The content of one page of each kind, drawn from ``county/`` with versions that never change."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.git.queries import LastCommit, LastCommits
from generator.read.folders.find_files import walk_county
from generator.render.portal.portal_site import portal_site
from generator.render.renderer import Renderer
from tests.support.pages.drawing import draw, draw_audit, open_village, page_at
from tests.support.pages.summaries import summary_of
from tests.support.sample import AS_OF, ROOT

FOLDER = Path(__file__).parent
# Golden file: address below the village.
VILLAGE_PAGES = {
    "home": "",
    "category": "topics/finance/",
    "item": "finance/",
    "ledger": "finance/2026-09/",
    "held-back": "finance/2026-07/",
    "list-on-display": "subsidy/2026Q3--elderly/",
    "list-masked": "subsidy/2026Q1--farmland/",
    "election": "election/2026-04-18/",
    "document": "notice/2026-09-21--water/",
    "rules-in-force": "village_rules/2026/",
    "rules-replaced": "village_rules/2023/",
}
PORTAL_PAGES = {"portal": "", "dictionary-item": "dictionary/subsidy/"}


def golden_path(name: str) -> Path:
    """Return where the golden file ``name`` is kept."""
    return FOLDER / f"{name}.html"


def draw_all(root: Path) -> dict[str, str]:
    """Return the content of each kind of page; the county is put together in ``root``."""
    for folder in ("content", "content_private"):
        shutil.copytree(FOLDER / "county" / folder, root / folder)
    for folder in ("schemas", "site_config/profiles"):
        shutil.copytree(ROOT / folder, root / folder)
    shutil.copy2(FOLDER / "county" / "county.yaml", root / "site_config")
    config = load_config(root)
    files = sorted(path for path in (root / "content").rglob("*") if path.is_file())
    by_path = {path.relative_to(root).as_posix(): LastCommit("0a1b2c3", date(2026, 10, 13)) for path in files}
    village_data = open_village(config, "liuhe", AS_OF, LastCommits("0a1b2c3", by_path, frozenset()))
    renderer = Renderer(root / "site_config" / "theme")
    county = walk_county(config)
    summaries = [summary_of(village_data)]
    village = draw(village_data)
    portal = portal_site(config, county.townships, summaries, renderer)
    titles = {item.name: item.title for item in config.catalogue.latest()}
    audit = draw_audit(county.townships, summaries, AS_OF, renderer, titles)
    return {
        **{name: page_at(village, url).content for name, url in VILLAGE_PAGES.items()},
        **{name: page_at(portal, url).content for name, url in PORTAL_PAGES.items()},
        "audit": page_at(audit, "").content,
    }
