"""The wheel that a county carries: what is in it, how the guard reads it, and when an upgrade replaces it."""

from __future__ import annotations

import io
from pathlib import Path
from zipfile import ZipFile

import pytest

from generator.admin.county.create_repository import EngineVersion, engine_files, write_repository_files
from generator.admin.county.engine_lock import FILE, lock_of, read_lock, sha256
from generator.admin.county.engine_wheel import CarriedWheel, wheel_to_carry
from generator.admin.migrations.upgrade_files import apply_upgrade, plan_upgrade
from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner

pytestmark = pytest.mark.slow

WHEEL = "ci/cunwu-0.1.0-py3-none-any.whl"
TELEPHONE = "联系电话 " + "139" + "20471863\n"


@pytest.fixture(scope="module")
def wheel() -> CarriedWheel:
    packed = wheel_to_carry("", "0.2.0")
    assert packed is not None
    return packed


def leaks_in(name: str, content: bytes) -> list[tuple[str | None, bool]]:
    leaks = LeakScanner().scan(name, read_file(name, content), is_content=False)
    return [(leak.where, leak.severity.name == "ERROR") for leak in leaks]


def county_with(root: Path, requirement: str) -> Path:
    files = engine_files(EngineVersion("0.1.0", requirement, ()))
    write_repository_files(root, files | {FILE: lock_of("0.1.0", requirement, (), files).content()})
    return root


@pytest.fixture
def carrying(tmp_path: Path) -> Path:
    write_repository_files(tmp_path, {WHEEL: b"old"})
    return county_with(tmp_path, f"cunwu==0.1.0 --hash=sha256:{sha256(b'old')}")


def test_it_holds_no_records_and_the_guard_has_nothing_to_say(wheel: CarriedWheel):
    assert not [name for name in ZipFile(io.BytesIO(wheel.content)).namelist() if "shipped/content" in name]
    assert leaks_in(wheel.path, wheel.content) == []


@pytest.mark.parametrize(
    "member", ["generator/api.py", "generator/new.txt", "cunwu-0.1.0.dist-info/METADATA"]
)
def test_a_member_that_is_not_the_program_s_own_to_the_byte_is_scanned(wheel: CarriedWheel, member: str):
    source = ZipFile(io.BytesIO(wheel.content)).read("generator/api.py")
    with ZipFile(changed := io.BytesIO(), "w") as archive:
        archive.writestr(member, source + TELEPHONE.encode())

    assert leaks_in(wheel.path, changed.getvalue()) == [(f"member:{member}", True)]


def test_a_plain_upgrade_brings_no_wheel(tmp_path: Path):
    apply_upgrade(tmp_path, plan_upgrade(county_with(tmp_path, "cunwu==0.1.0"), "0.2.0"))

    assert not list(tmp_path.glob("ci/*.whl"))


def test_a_plain_upgrade_leaves_the_pipelines_their_wheel(carrying: Path):
    before = read_lock(carrying).requirement

    apply_upgrade(carrying, plan_upgrade(carrying, "0.2.0"))

    assert (carrying / "ci/engine.txt").read_text("utf-8") == f"{before}\n"
    assert (carrying / WHEEL).read_bytes() == b"old"


def test_a_plain_upgrade_from_a_checkout_leaves_the_pipelines_their_commit(tmp_path: Path):
    line = "cunwu @ git+https://example.invalid/cunwu.git@" + "a" * 40

    assert plan_upgrade(county_with(tmp_path, line), "0.2.0").new.requirement == line


def test_an_upgrade_that_carries_replaces_the_wheel_by_the_running_program(
    carrying: Path, wheel: CarriedWheel
):
    apply_upgrade(carrying, plan_upgrade(carrying, "0.2.0", carries=True))

    assert [path.read_bytes() for path in carrying.glob("ci/*.whl")] == [wheel.content]
    assert (carrying / "ci/engine.txt").read_text("utf-8").endswith(f":{sha256(wheel.content)}\n")
