"""The bench county, written so that cunwu can check and build it.

In the uniform county, every village has the same 40 pages. The varied county adds further items to those.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from functools import partial
from itertools import count as numbered
from itertools import product
from pathlib import Path
from random import Random

import yaml

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.system.parallel_map import parallel_map
from generator.core.values.village import Village
from generator.publish.expire_lists import commit_to_lists
from generator.read.folders.find_files import County, walk_county
from tests.bench import documents, ledgers, lists, postings
from tests.bench.documents import quoted
from tests.bench.further_items import chosen_items
from tests.bench.names import ROOT, BenchVillage, names_file, plan_villages

VILLAGES = 296
PAGES_PER_VILLAGE = 40
# What the records need and no more: an item that no village discloses is a page that no other side prints.
ITEMS = ("finance", "subsidy", "election", "village_rules", "notice", "publications")
SEED = 20261020
STAMP = ".bench-county.json"
SOURCES = (
    "county.py",
    "documents.py",
    "further_items.py",
    "ledgers.py",
    "lists.py",
    "names.py",
    "postings.py",
)
# The choices of the option --county.
UNIFORM = "uniform"
VARIED = "varied"
# In the varied county, one village in so many writes its further items in English.
ENGLISH_EVERY = 4
SETTINGS = {"demo": "true", "as_of": "2026-10-20", "content": "content", "private_content": "content_private"}
COMMITTER = {"NAME": "bench", "EMAIL": "bench@example.invalid", "DATE": "2026-10-19T12:00:00+08:00"}


def write_county(
    folder: Path,
    villages: int = VILLAGES,
    *,
    is_mixed: bool = False,
    is_varied: bool = False,
    has_listed_names: bool = True,
) -> Path:
    """Write the county into ``folder``, or leave it as it is when it was made from the same parameters.

    In a mixed county, every other village has the README's ledgers, a correction and a history. The last
    village is never one of those. Without ``has_listed_names``, the names are the same on every machine.

    A varied county has every schema and a site in two languages, and its villages differ in their items.
    """
    listed = names_file() if has_listed_names else None
    stamp = json.dumps(
        _parameters(villages, listed) | {"is_mixed": is_mixed, "is_varied": is_varied}, indent=1
    )
    marker = folder / STAMP
    if marker.is_file() and marker.read_text(encoding="utf-8") == stamp:
        _git(folder / "content", "checkout", "-q", "--", ".")  # undo the row of a run that was broken off
    else:
        _empty(folder)
        marker.write_text("{}", encoding="utf-8")
        planned = plan_villages(villages, listed)
        _write_content(folder, planned)
        if is_mixed:
            for village in planned[-2::-2]:
                _write_as_in_readme(folder / "content" / village.folder)
        if is_varied:
            for number, village in enumerate(planned, 1):
                is_english = number % ENGLISH_EVERY == 0
                _write_further_items(folder / "content" / village.folder, is_english=is_english)
        write_set_up(folder, is_varied=is_varied)
        _seal(folder)
        # `cunwu init` makes a repository of the private root too.
        commit_history(folder / "content")
        _commit(folder / "content_private")
        marker.write_text(stamp, encoding="utf-8")
    write_set_up(folder, is_varied=is_varied)
    return folder


def _parameters(villages: int, listed: Path | None) -> dict[str, str | int]:
    sources = [Path(__file__).with_name(name) for name in SOURCES]
    digest = hashlib.sha256()
    for path in [*sources, listed] if listed else sources:
        digest.update(path.read_bytes())
    return {"villages": villages, "seed": SEED, "made_from": digest.hexdigest()}


def _empty(folder: Path) -> None:
    if folder.exists() and any(folder.iterdir()) and not (folder / STAMP).exists():
        raise SystemExit(f"{folder} is no bench county: choose an empty folder")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)


def write_set_up(folder: Path, source: Path = ROOT, *, is_varied: bool = False) -> None:
    """Give the county the schemas and settings of the checkout at ``source``."""
    for name in ("schemas", "site_config"):
        shutil.rmtree(folder / name, ignore_errors=True)
        shutil.copytree(source / name, folder / name)
    if (source / "mkdocs.yml").exists():
        shutil.copy(source / "mkdocs.yml", folder / "mkdocs.yml")
    path = folder / "site_config" / "county.yaml"
    settings = yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.BaseLoader) | SETTINGS
    # The source may be an older checkout, so its own settings are used, apart from its languages.
    settings.pop("languages", None)
    # Compared with, but not exceeded by, the sums that are made up.
    settings["thresholds"] = dict.fromkeys(("cash_limit", "large_expense"), "1000000")
    # A list shows its rows only if the county has confirmed its scheme.
    settings["subsidies"] = [*settings.get("subsidies", ()), "disabled"]
    if is_varied:
        settings["languages"] = ["zh-Hans", "en"]
    else:
        _remove_unused_schemas(folder / "schemas")
    text = yaml.safe_dump(settings, allow_unicode=True, default_style='"', sort_keys=False)
    path.write_text(text, encoding="utf-8")


def _remove_unused_schemas(folder: Path) -> None:
    for schema in folder.glob("*.yaml"):
        if schema.stem not in ITEMS:
            schema.unlink()
            (folder / "vocabulary" / schema.name).unlink(missing_ok=True)
    for codes in ("institutions", "disclosure_items_2011"):
        (folder / "codes" / f"{codes}.yaml").unlink()


def _write_content(folder: Path, villages: Sequence[BenchVillage]) -> None:
    for village in villages:
        township = folder / "content" / village.township / "township.yaml"
        if not township.exists():
            _write(township, _scalars({"name": village.township_name, "code": village.township_code}) + "\n")
    list(parallel_map(partial(_write_village, folder), villages))


def _write_village(folder: Path, village: BenchVillage) -> None:
    chance = Random(f"{SEED}-{village.slug}")
    _write_public(folder / "content" / village.folder, village, chance)
    _write_private(folder / "content_private" / village.folder, chance)


def _write_public(folder: Path, village: BenchVillage, chance: Random) -> None:
    _write(folder / "village.yaml", _village(village))
    _write(folder / "publications.csv", _publications())
    books = ledgers.Books.opened(village.is_community, chance)
    for month in ledgers.MONTHS:
        _write(folder / "finance" / f"{month}.csv", books.ledger(month, chance))
    for day in documents.ELECTIONS:
        _write(folder / "election" / f"{day}.yaml", documents.election(village, day, chance))
    for year in documents.RULES:
        _write(folder / "village_rules" / f"{year}.yaml", documents.village_rules(village, year, chance))
    for day in documents.NOTICES:
        _write(folder / "notice" / f"{day}.yaml", documents.notice(village, day, chance))


def _write_as_in_readme(folder: Path) -> None:
    for month, text in ledgers.readme_ledgers(ledgers.MONTHS, Random(f"{SEED}-{folder.name}")):
        _write(folder / "finance" / f"{month}.csv", text)
    _write(folder / "publications.csv", _publications() + postings.correction("2026-03"))


def _write_further_items(folder: Path, *, is_english: bool) -> None:
    chance = Random(f"{SEED}-{folder.name}-further")
    register = (folder / "publications.csv").read_text(encoding="utf-8").splitlines()
    for item in chosen_items(chance):
        for period, text in item.tables(chance, is_english=is_english):
            _write(folder / item.name / f"{period}.csv", text)
            register.append(_publication(item.title, period, item.periods[period]))
    _write(folder / "publications.csv", "\n".join((*register, "")))


def _write_private(folder: Path, chance: Random) -> None:
    for quarter in lists.QUARTERS:
        for scheme in lists.SCHEMES:
            _write(folder / "subsidy" / f"{quarter}--{scheme.slug}.csv", lists.subsidy_list(scheme, chance))


def add_earlier_years(county: Path, years: int) -> None:
    """Give the first village the ledgers, lists and notices of so many ``years`` before its own."""
    village, chance = plan_villages(1, names_file())[0], Random(SEED)
    public, private = county / "content" / village.folder, county / "content_private" / village.folder

    def earlier(periods: Sequence[str]) -> list[str]:
        return [f"{int(period[:4]) - back}{period[4:]}" for back in range(years, 0, -1) for period in periods]

    months, register = earlier(ledgers.MONTHS), _publications().splitlines()
    books = replace(ledgers.Books.opened(village.is_community, chance), first_month=months[0])
    for month in (*months, *ledgers.MONTHS):
        _write(public / "finance" / f"{month}.csv", books.ledger(month, chance))
    register += (_publication("财务收支", month, _month_end(month)) for month in months)
    for day in earlier(documents.NOTICES):
        _write(public / "notice" / f"{day}.yaml", documents.notice(village, day, chance))
        register.append(_publication("通知公告", day, date.fromisoformat(day)))
    for quarter, scheme in product(earlier(lists.QUARTERS), lists.SCHEMES):
        stem = f"{quarter}--{scheme.slug}"
        _write(private / "subsidy" / f"{stem}.csv", lists.subsidy_list(scheme, chance))
        register.append(_publication("补贴发放", stem, date(int(quarter[:4]), 10, 9)))
    _write(public / "publications.csv", "\n".join((*register, "")))
    _seal(county)
    for root in (county / "content", county / "content_private"):
        # In a second commit the ledgers of its own year would be corrections.
        shutil.rmtree(root / ".git")
        _commit(root)


def _village(village: BenchVillage) -> str:
    office = "社区便民服务站" if village.is_community else "村便民服务室"
    kind = "community" if village.is_community else "village"
    head = {"slug": village.slug, "name": village.name, "code": village.code, "kind": kind}
    head["valid_from"] = "2001-01-01"
    contact = {"title": office, "phone": "000-12345678", "hours": "周一至周五 9:00–17:00"}
    return f"{_scalars(head)}\ncontacts:\n  - {_scalars(contact, indent=4)}\n"


def _scalars(values: Mapping[str, str], indent: int = 0) -> str:
    return f"\n{' ' * indent}".join(f"{key}: {quoted(value)}" for key, value in values.items())


def _publications() -> str:
    lines = ["项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明"]
    lines.extend(_publication("财务收支", month, _month_end(month)) for month in ledgers.MONTHS)
    lines.extend(_publication("换届选举", day, date.fromisoformat(day)) for day in documents.ELECTIONS)
    lines.extend(_publication("村规民约", year, date(int(year), 6, 28)) for year in documents.RULES)
    lines.extend(_publication("通知公告", day, date.fromisoformat(day)) for day in documents.NOTICES)
    # On display on the day of the benchmark, so that every row is printed, as it is by Hugo.
    stems = (f"{quarter}--{scheme.slug}" for quarter in lists.QUARTERS for scheme in lists.SCHEMES)
    lines.extend(_publication("补贴发放", stem, date(2026, 10, 9)) for stem in stems)
    return "\n".join((*lines, ""))


def _publication(item: str, period: str, day: date) -> str:
    days = ",".join((day + timedelta(days=count)).isoformat() for count in (0, 1, 16))
    return f"{item},{period},1,公开,报账员,村务监督委员会,{days},公开栏,"


def _month_end(month: str) -> date:
    year, number = (int(part) for part in month.split("-"))
    return date(year + number // 12, number % 12 + 1, 1) - timedelta(days=1)


def _write(path: Path, text: str) -> None:
    try:
        path.write_bytes(text.encode())
    except FileNotFoundError:
        path.parent.mkdir(parents=True)
        path.write_bytes(text.encode())


def _seal(folder: Path) -> None:
    config = load_config(folder)
    list(parallel_map(_seal_village, walk_county(config).villages, make_state=partial(load_config, folder)))


def _seal_village(config: CountyConfig, village: Village) -> None:
    salts = (hashlib.sha256(f"{SEED}-{village.slug}-{number}".encode()).hexdigest() for number in numbered())
    list(commit_to_lists(config, County((), (village,), ()), lambda: next(salts)))


def refresh_index(folder: Path) -> None:
    """Let git note the stats of a repository that was copied, as the next `git status` there would."""
    _git(folder, "update-index", "-q", "--refresh")


def commit_history(folder: Path) -> None:
    """Make ``folder`` a repository, with a commit for each posting of a village that has a correction."""
    changes = postings.rewind(folder)
    _commit(folder)
    if changes:
        day = datetime.fromisoformat(COMMITTER["DATE"])
        committer = f"{COMMITTER['NAME']} <{COMMITTER['EMAIL']}> {day.timestamp():.0f} {day:%z}"
        _git(folder, "fast-import", "--quiet", stream=postings.import_stream(folder, changes, committer))
        _git(folder, "reset", "-q", "--hard")
        _git(folder, "repack", "-adq")


def _commit(folder: Path) -> None:
    _git(folder, "init", "-q", "-b", "main")
    _git(folder, "config", "gc.auto", "0")
    _git(folder, "add", "-A")
    _git(folder, "commit", "-q", "-m", "bench county")
    _git(folder, "repack", "-adq")


def _git(folder: Path, *arguments: str, stream: bytes = b"") -> None:
    """Run git on the county's own repository, whatever repository the caller's environment names."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
    environment |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_SYSTEM": os.devnull}
    for role in ("AUTHOR", "COMMITTER"):
        environment |= {f"GIT_{role}_{what}": value for what, value in COMMITTER.items()}
    git_options = (f"--git-dir={folder / '.git'}", f"--work-tree={folder}")
    subprocess.run(("git", *git_options, *arguments), input=stream, env=environment, check=True)


def add_county_option(parser: argparse.ArgumentParser, default: str) -> None:
    """Add the option --county, which chooses between the uniform and the varied county."""
    parser.add_argument(
        "--county",
        choices=(UNIFORM, VARIED),
        default=default,
        help="villages that are alike, or with different items and two languages (default %(default)s)",
    )


def main() -> None:
    """Write a county from the command line."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--villages", type=int, default=VILLAGES)
    add_county_option(parser, UNIFORM)
    arguments = parser.parse_args()
    print(write_county(arguments.folder, arguments.villages, is_varied=arguments.county == VARIED))


if __name__ == "__main__":
    main()
