"""The GitHub guide, followed literally: its commands are read from the page and typed at a terminal."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from PIL import Image

from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.github.computer import at_terminal
from tests.support.github.host import PERSONAL_TOKEN, READING_TOKEN, GitHub, running_github
from tests.support.github.runner import WorkflowRun
from tests.support.manual.pages import text_of

# The sections from "Size" on are for looking up, and their lists are not steps.
GUIDE = text_of("guides/hosting").partition("\n## Size\n")[0]


class Reader:
    """Somebody who takes the guide's numbered steps in their order."""

    def __init__(self, github: GitHub, home: Path) -> None:
        self.github = github
        self.home = home
        self.county = home / "county"
        self.steps = re.findall(r"^\d+\. (.*)", GUIDE, re.MULTILINE)

    def read(self, topic: str) -> list[str]:
        """Return the code spans of the next step, with the stand-in's address in the place of GitHub's."""
        step = self.steps.pop(0)
        assert topic in step
        address = urlsplit(self.github.url)
        step = step.replace("https://", "http://").replace("github.com/", f"{address.netloc}/")
        return re.findall("`(.*?)`", step.replace("github.com", str(address.hostname)))

    def type(self, topic: str) -> str:
        """Type the commands of the next step, and return what the terminal showed."""
        commands = [span for span in self.read(topic) if " " in span]
        folder = self.county if self.county.exists() else self.home
        typed = at_terminal(" && ".join(commands), folder, PERSONAL_TOKEN)
        assert typed.code == 0, typed.screen
        return typed.screen

    def sync(self) -> WorkflowRun:
        """Type a step that syncs, which must ask for the token once and start one run."""
        self.github.pushes.clear()
        screen = self.type("cunwu sync")
        assert screen.count("Password for") == 1, screen
        assert PERSONAL_TOKEN not in screen + (self.county / ".git/config").read_text("utf-8")
        assert len(self.github.pushes) == 1
        return WorkflowRun(self.github, "push")


@pytest.fixture
def github(tmp_path: Path) -> Iterator[GitHub]:
    with running_github(tmp_path / "github") as github:
        yield github


@pytest.mark.soak
def test_the_guide_leads_from_an_empty_account_to_a_ledger_with_its_receipt(github: GitHub, tmp_path: Path):
    reader = Reader(github, tmp_path)

    set_up_the_repository(reader)
    publish_a_ledger(reader)
    run = send_a_receipt(reader)
    assert reader.steps == []

    github.is_pages_down = True
    assert not run.attempt()
    github.is_pages_down = False
    assert run.attempt(), run.output
    (receipt,) = reader.county.glob("receipts/*/*.jpg")
    assert receipt.read_bytes() in [file.read_bytes() for file in github.site.rglob(receipt.name)]
    assert READING_TOKEN not in run.output
    compare_sizes(reader, run)


def set_up_the_repository(reader: Reader) -> None:
    reader.read("Install cunwu")
    reader.type("cunwu init")
    reader.type("cunwu new-village")
    reader.read("create a public repository `county`")
    early = reader.sync()
    reader.read("Runs will fail until you do this")
    assert not early.attempt()
    assert "Settings → Pages" in early.output
    reader.github.has_pages = True


def publish_a_ledger(reader: Reader) -> None:
    reader.type("git config")
    (name,) = reader.read("Save the ledger")
    (reader.county / name).parent.mkdir()
    (reader.county / name).write_text(GUIDE.split("```")[1].removeprefix("text\n"), "utf-8")
    run = reader.sync()
    assert run.attempt(), run.output
    assert "Demo County" in (reader.github.site / "index.html").read_text("utf-8")
    assert "56,800" in (reader.github.site / "en/qingshi/finance/2026-10/index.html").read_text("utf-8")


def send_a_receipt(reader: Reader) -> WorkflowRun:
    reader.github.create(*reader.read("**private** repository"))
    _repository, secret, address = reader.read("add the secret")
    reader.github.secrets[secret] = address.replace("TOKEN", READING_TOKEN)
    line, name = reader.read("Add the line")
    with (reader.county / name).open("a", encoding="utf-8") as settings:
        settings.write(f"{line}\n")
    Image.new("RGB", (600, 400), "ivory").save(reader.home / "receipt.jpg")
    reader.type("cunwu attach")
    return reader.sync()


def compare_sizes(reader: Reader, run: WorkflowRun) -> None:
    """Check that the run's summary, and doctor in the clerk's clone, give the size of what is served."""
    served = sum(file.stat().st_size for file in reader.github.site.rglob("*") if file.is_file())
    size = math.ceil(served / 2**20)
    assert f"The site is {size} MB, and the GitHub Pages limit is 1024 MB" in run.summary
    assert at_terminal("cunwu sync", reader.county, PERSONAL_TOKEN).code == 0
    readings = json.loads(cunwu("doctor", "--format", "json", cwd=reader.county).stdout)["readings"]
    assert [
        reading["state"]
        for reading in readings
        if f" {size} MB" in reading["told"] and "GitHub Pages" in reading["told"]
    ] == ["good"]


@pytest.mark.parametrize("command", ["CI=true cunwu sync {}", "cunwu sync {} </dev/null 2>&1 | cat"])
def test_an_unattended_sync_never_waits_for_a_password(github: GitHub, tmp_path: Path, command: str):
    clone = Repo(tmp_path / "county")
    clone.write("site_config/county.yaml", "")

    typed = at_terminal(command.format(f"{github.url}ACCOUNT/county-private.git"), clone.root, PERSONAL_TOKEN)

    assert "没有权限" in typed.screen
    assert "Password for" not in typed.screen
