"""A program of the first release that puts a build together from its steps."""

from __future__ import annotations

import subprocess
import sys
import time
from dataclasses import fields
from datetime import UTC, datetime
from pathlib import Path
from pkgutil import resolve_name
from types import SimpleNamespace

import pytest
from generator.intake.walk import walk_county
from generator.model.disclosure_log import next_entry
from generator.model.manifest import read_manifest
from generator.pipeline.build import Places, run_build
from generator.pipeline.crew import LocalCrew
from generator.pipeline.intactness import Intactness
from generator.pipeline.orders import Order
from generator.pipeline.overview import Known, Overview
from generator.pipeline.past import Past
from generator.pipeline.portal import Around, Told, write_portal
from generator.pipeline.setup import load_setup
from generator.pipeline.sheets import Sheet, Target, write_sheets
from generator.pipeline.sorting import sort_out
from generator.pipeline.sources import Sources
from generator.pipeline.state import SiteState, StateFolder
from generator.pipeline.workshop import Workshop
from generator.publish.logbook import Logbook
from generator.publish.publishing import Terms, put_out
from generator.publish.staging import stage

from generator._internal.audit.builder.county_audit import AUDIT_STEP
from tests.support.sample import AS_OF, ROOT, lean_sample

SLUG = "qingshi"


def steps_of(root: Path) -> SimpleNamespace:
    """Return what the first release's build handed from step to step."""
    places, before = Places.below(root), time.time_ns()
    setup = load_setup(root, places.memory, before)
    promises = setup.promises
    county = walk_county(promises)
    order = Order(promises, setup.fingerprint, AS_OF, places.site, places.states, county.townships)
    past, states, sources = (
        Past(promises, places.memory),
        StateFolder(places.states),
        Sources(promises, before),
    )

    def sort():
        return sort_out(county, order, past, states, Overview(), sources, lambda tasks: None)

    return SimpleNamespace(**locals())


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    # Files that were copied a moment ago would be too young for their stats to count.
    monkeypatch.setattr("generator._compat.former_build.racy_threshold", time.time_ns)
    return lean_sample(tmp_path / "county", "finance")


def test_the_steps_of_a_build_make_a_site_and_notice_a_changed_page(root: Path):
    steps = steps_of(root)
    site, tasks = steps.places.site, [ready.task for ready in steps.sort().tasks]
    assert SLUG in [task.village.slug for task in tasks] and tasks[0].fingerprint.text

    outcomes = list(LocalCrew(1).carry_out(tasks, steps.order))
    found = steps.sort()
    told = [Told(slug, known.summary, known.root) for slug, known in found.known.items()]
    folders = (site, steps.places.audit, root / "work", steps.order.templates, root / "notes")
    around = Around(*folders, AS_OF, steps.setup.fingerprint, steps.setup.engine, "")
    write_portal(steps.promises, steps.county, told, around, steps.states)

    assert all(outcome.pages for outcome in outcomes) and not found.tasks
    assert "青石村" in (site / "qingxi" / "index.html").read_text("utf-8") + (site / "index.html").read_text(
        "utf-8"
    )
    assert around.facts()["as_of"] == "2026-10-20"
    state = steps.states.load(SLUG)
    assert Known.of(state, "", "", "", ()).is_intact(str(site)) and state.summary["name"] == "青石村"
    assert steps.past.part_of(state, frozenset({"a"}))[0].changed == {"a"}
    assert tasks[0].past.told()["chains"] == {}

    (site / SLUG / "index.html").write_text("changed")

    number = [village.slug for village in steps.county.villages].index(SLUG)
    with Intactness(steps.county.villages, found.known, steps.sources, str(site)) as stands:
        assert (stands.of_records(number), stands.of_pages(number)) == (True, False)
    assert [ready.task.village.slug for ready in steps.sort().tasks] == [SLUG]


def test_a_program_s_crew_builds_a_site_that_can_be_put_out(root: Path, tmp_path: Path):
    class Crew:
        def begin(self, tasks, order):
            self.workshop = Workshop(order=order)

        def carry_out(self, tasks, order):
            return map(self.workshop.attempt, tasks)

    (root / "content/qingxi/qingshi/finance/2026-09.csv").write_text("日期\n昨天\n", "utf-8")
    report = run_build(root, Places.below(root), as_of=AS_OF, crew=Crew())
    manifest, moment = read_manifest((root / "site" / "manifest.json").read_bytes()), datetime.now(UTC)
    entry = next_entry(b"", {}, moment=moment, as_of=AS_OF, engine="0.1", site=manifest.root)
    (tmp_path / "www" / "releases").mkdir(parents=True)
    staged = stage(root / "site", manifest, tmp_path / "www", "first", map)
    terms = Terms(lambda *arguments: [], map, AS_OF)
    folder, unstamped = put_out(steps_of(root).promises, staged, Logbook(), entry, terms)

    assert report.built and not report.failures
    assert report.errors[0]["file"].endswith("2026-09.csv")
    assert (folder / SLUG / "index.html").is_file() and unstamped == ""


@pytest.mark.usefixtures("system_tools")  # a hand is forked on Linux only
def test_a_ready_hand_builds_in_a_process_of_its_own(root: Path):
    code = (
        "import sys; from pathlib import Path; from generator.pipeline.ready_hand import ReadyHand;"
        "from tests.released.test_released_build import steps_of;"
        "steps, hand = steps_of(Path(sys.argv[1])), ReadyHand.begin();"
        "hand.take([ready.task for ready in steps.sort().tasks], steps.order);"
        f"print(dict(hand.results())['{SLUG}'].pages > 0); hand.end(); print(hand.process)"
    )

    run = subprocess.run(
        [sys.executable, "-c", code, root], capture_output=True, text=True, cwd=ROOT, check=False
    )

    assert run.stdout == "True\n0\n", run.stderr


def test_a_state_is_begun_saved_and_forgotten(tmp_path: Path):
    states = StateFolder(tmp_path / "state")
    state = SiteState("f", AS_OF, None, {"a.html": (1, 2)}, {"name": "村"}, history={"chains": {}})

    states.save("a", state)

    assert (states.names(), states.load("a")) == (["a"], state)
    assert states.begin("a", ["b.html"], tmp_path) == ["a.html"]
    assert set(states.load("a").stamps) == {"a.html", "b.html"}
    states.forget("a")
    assert states.load("a") is None


def test_a_sheet_is_written_only_when_its_key_changes(tmp_path: Path):
    target = Target("_portal", tmp_path / "site", StateFolder(tmp_path / "state"))

    def write(key: str, content: bytes) -> bytes:
        sheet = Sheet("home", key, lambda: [("index.html", lambda: content)])
        write_sheets(target, [sheet], SiteState("f", AS_OF, None, {}), {})
        return (tmp_path / "site" / "index.html").read_bytes()

    assert [write("1", b"a"), write("1", b"b"), write("2", b"c")] == [b"a", b"a", b"c"]


def test_a_context_that_the_package_makes_is_an_instance_of_the_released_class():
    for module, name, today in (
        ("builder.jobs", "BuildContext", "jobs.BuildContext"),
        ("pipeline.orders", "Order", "jobs.BuildContext"),
        ("builder.build_portal", "PortalContext", "portal.portal_context.PortalContext"),
        ("builder.dask_batches", "WorkerConfig", "workers.dask_executor.WorkerConfig"),
        ("pipeline.shards", "Brief", "workers.dask_executor.WorkerConfig"),
    ):
        released = resolve_name(f"generator.{module}:{name}")
        own = resolve_name(f"generator._internal.builder.{today}")
        arguments = dict.fromkeys(field.name for field in fields(own) if not field.kw_only)

        made = own(**arguments, audit_step=AUDIT_STEP)

        assert isinstance(made, released) and released(**arguments) == made, name
