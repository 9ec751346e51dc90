"""Whatever happens to villages of a city, the portal and the boards are what a clean build would make."""

from __future__ import annotations

import random
import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.publish.builder.portal import page_groups
from generator.render.parts import pagination
from tests.support.build import furnished
from tests.support.copies import copy_whole
from tests.support.languages import speak

pytestmark = pytest.mark.slow

OWN = Path("content/dong/xi")
VILLAGES = {
    "dong": {"xi": "溪口村", "nan": "南坪村", "tai": "台上村"},
    "bei": {"gao": "高坡村", "he": "河湾村"},
    "an": {"bai": "白沙社区"},
}


@pytest.fixture(scope="module", autouse=True)
def paged() -> Iterator[None]:
    """Let a few villages be as many as a city's."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pagination, "MAX_VILLAGES_ON_ONE_PAGE", 2)
        yield


@pytest.fixture(scope="module")
def city_once(paged: None, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return three townships of light villages, in two languages, that are not to be changed."""
    root = furnished.furnished(tmp_path_factory.mktemp("city") / "county")
    base = shutil.copytree(root / OWN, tmp_path_factory.mktemp("base") / "village")
    for name in ("subsidy", "finance_summary", "election", "village_rules"):
        shutil.rmtree(base / name, ignore_errors=True)
    register = base / "publications.csv"
    lines = register.read_text("utf-8").splitlines(keepends=True)
    kept = [line for line in lines if line.startswith(("项目", "财务收支,", "通知公告"))]
    register.write_text("".join(kept), "utf-8")
    shutil.rmtree(root / "content_private")
    (root / "content_private").mkdir()
    for number, (township, villages) in enumerate(VILLAGES.items(), start=1):
        folder = root / "content" / township
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        code = f"99990{number}"
        (folder / "township.yaml").write_text(
            f'name: {villages[next(iter(villages))][0]}镇\ncode: "{code}000000"\n', "utf-8"
        )
        for serial, (slug, name) in enumerate(villages.items(), start=200 + number):
            village = shutil.copytree(base, folder / slug)
            kind = "community" if name.endswith("社区") else "village"
            settings = (
                f'slug: {slug}\nname: {name}\ncode: "{code}101{serial}"\nkind: {kind}\nhouseholds: 312\n'
            )
            (village / "village.yaml").write_text(f'{settings}valid_from: "2001-01-01"\n', "utf-8")
    speak(root, "zh-Hans", "en")
    furnished.build(root)
    return root


@pytest.fixture
def city(city_once: Path, tmp_path: Path) -> Path:
    return copy_whole(city_once, tmp_path / "county")


def clean(city: Path, folder: Path) -> dict[str, bytes]:
    """Return what a build in an empty folder makes of the same records."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(city, folder, ignore=shutil.ignore_patterns(*furnished.WRITTEN))
    furnished.build(folder)
    return furnished.pages(folder)


def _villages(city: Path) -> list[Path]:
    return sorted(path.parent for path in (city / "content").glob("*/*/village.yaml"))


def _edited(path: Path, old: str, new: str) -> None:
    text = path.read_text("utf-8")
    edited = re.sub(old, new, text, count=1)
    assert edited != text, (path, old)
    path.write_text(edited, "utf-8")


def two_villages_swap_their_books(city: Path, draw: random.Random) -> None:
    first, other = draw.sample(_villages(city), 2)
    for name in ("finance", "notice", "publications.csv"):
        (first / name).rename(city / "kept")
        (other / name).rename(first / name)
        (city / "kept").rename(other / name)


def a_sum_is_another_from_its_opening(city: Path, draw: random.Random) -> None:
    _edited(draw.choice(_villages(city)) / "finance" / "2026-01.csv", r"2000\.00,,1", "200.00,,")


def the_first_village_of_a_township_is_gone(city: Path, draw: random.Random) -> None:
    first = draw.choice(_villages(city)).parent
    shutil.rmtree(next(path for path in _villages(city) if path.parent == first))


def a_month_is_not_published(city: Path, draw: random.Random) -> None:
    village = draw.choice(_villages(city))
    (village / "finance" / "2026-02.csv").unlink()
    _edited(village / "publications.csv", r"财务收支,2026-02,.*\n", "")


def a_board_is_tampered_with(city: Path, draw: random.Random) -> None:
    pages = sorted((city / "site-audit").rglob("*.html")) + sorted((city / "site" / "search").rglob("*"))
    draw.choice([page for page in pages if page.is_file()]).write_text("改过的", "utf-8")


def test_the_portal_and_the_boards_are_those_of_a_clean_build(city, tmp_path):
    draw = random.Random(1)
    two_villages_swap_their_books(city, draw)
    a_sum_is_another_from_its_opening(city, draw)
    the_first_village_of_a_township_is_gone(city, draw)
    a_board_is_tampered_with(city, draw)

    furnished.build(city)

    assert furnished.pages(city) == clean(city, tmp_path / "clean")


def test_a_changed_sum_draws_the_boards_of_its_township_and_none_of_another(city, monkeypatch):
    drawn = []

    def watched(drawings, digests, last):
        drawn.extend(path for path, _make in drawings)
        return render(drawings, digests, last)

    render = page_groups._render
    monkeypatch.setattr(page_groups, "_render", watched)
    a_month_is_not_published(city, random.Random(1))
    furnished.build(city)

    [changed] = {path.split("/")[1] for path in drawn if path.startswith("townships/")}
    others = VILLAGES.keys() - {changed}
    assert not any(f"/{other}/" in path or f"in-{other}." in path for path in drawn for other in others)
    assert f"search/in-{changed}.json" in drawn
    assert not any(path.startswith(("assets/", "dictionary/")) for path in drawn)
