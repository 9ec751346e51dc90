"""A new text gets one verdict, whatever carries it and whichever guard reads it."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from pathlib import Path
from random import Random

import pytest

from generator.check.reports.leak_report import find_leaks, report_lines
from generator.core.git.hooks.install_hooks import install_hooks
from generator.desk.submissions.privacy_check import submitted_leaks
from generator.desk.submissions.record_roots import RecordRoots
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.masking import masked_text
from generator.privacy.leaks import Leak
from generator.privacy.printed_paths import without_personal_paths
from generator.publish.review.check_request import has_leaks
from tests.support.cli import cunwu
from tests.support.counties import AS_OF, county_at, lean
from tests.support.git.repositories import Repo, without_hooks
from tests.support.privacy.text_carriers import CARRIERS
from tests.support.privacy.verdicts import PASSED, REFUSED, WARNED, Judged, judged_texts

pytestmark = pytest.mark.slow

SEED = 7
# A scan of all texts takes seconds, so most carriers get a sample.
SAMPLE_STEP = 12
TEXTS = judged_texts()
EXPECTED = {case.text: case.verdict for case in TEXTS}


def verdict_of(leaks: Iterable[Leak]) -> str:
    errors = [leak.is_error for leak in leaks]
    if any(errors):
        return REFUSED
    return WARNED if errors else PASSED


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    """Return a county whose main branch is on a server, at ``hub.git`` beside it."""
    repo = Repo(lean(county_at(tmp_path / "county")))
    # No page links to the tables that carry the texts.
    allowance = "{file: docs/**, kind: unread-file, reason: Samples, role: Administrator}"
    repo.write("site_config/privacy_allow.yaml", f"allow:\n  - {allowance}\n")
    return pushed_to_hub(repo)


def pushed_to_hub(repo: Repo) -> Repo:
    hub = repo.root.with_name("hub.git")
    repo.commit("Start")
    repo.git("clone", "--quiet", "--bare", ".", hub)
    repo.git("remote", "add", "origin", hub)
    repo.git("fetch", "--quiet", "origin")
    repo.git("branch", "--quiet", "--set-upstream-to", "origin/main")
    return repo


def carried(carrier: str, number: int, text: str) -> tuple[str, bytes]:
    name, content = CARRIERS[carrier](text)
    return f"docs/{number}/{name}", content.encode() if isinstance(content, str) else content


def test_each_text_gets_its_verdict():
    verdicts = {}
    for case in TEXTS:
        hits = detect(case.text)
        is_refused = any(hit.is_error or hit.mask for hit in hits)
        verdicts[case.text] = REFUSED if is_refused else WARNED if hits else PASSED

    assert verdicts == EXPECTED


def test_a_masked_text_has_none_of_its_personal_values_and_passes():
    for case in (case for case in TEXTS if case.verdict == REFUSED):
        masked = masked_text(case.text)

        assert [value for value in case.values if value in masked] == []
        assert detect(masked) == [], masked


def at_the_desk(repo: Repo, files: dict[str, bytes]) -> list[Leak]:
    return submitted_leaks(RecordRoots(repo.root), files, "Records", AS_OF)


def at_the_commit(repo: Repo, files: dict[str, bytes]) -> list[Leak]:
    for path, content in files.items():
        repo.write(path, content)
    repo.git("add", "--all")
    return find_leaks(repo.root, AS_OF, staged=True)[0]


def at_the_push(repo: Repo, files: dict[str, bytes]) -> list[Leak]:
    for path, content in files.items():
        repo.write(path, content)
    return find_leaks(repo.root, AS_OF, pushed=f"origin/main..{repo.commit('Records')}")[0]


@pytest.mark.parametrize(
    ("scan", "carrier", "step"),
    [
        (at_the_desk, "title", 1),
        (at_the_desk, "markdown", 1),
        (at_the_commit, "file name", SAMPLE_STEP),
        (at_the_push, "cell", SAMPLE_STEP),
        *((at_the_desk, carrier, SAMPLE_STEP) for carrier in CARRIERS),
    ],
)
def test_the_desk_the_commit_and_the_push_agree_on_texts_in_files(repo: Repo, scan, carrier: str, step: int):
    assert_verdicts(repo, scan, carrier, TEXTS[::step])


@pytest.mark.parametrize(("scan", "carrier"), [(at_the_commit, "file name"), (at_the_push, "cell")])
def test_the_commit_and_the_push_give_every_text_its_verdict(tmp_path: Path, scan, carrier: str):
    # In a county, git would also be asked for the history of each of these hundreds of files.
    repo = Repo(tmp_path / "plain")
    repo.write("README.md", "Records\n")

    assert_verdicts(pushed_to_hub(repo), scan, carrier, TEXTS)


def assert_verdicts(repo: Repo, scan, carrier: str, cases: Iterable[Judged]) -> None:
    texts = [case for case in cases if "/" not in case.text or "name" not in carrier]
    Random(SEED).shuffle(texts)

    leaks = scan(repo, dict(carried(carrier, number, case.text) for number, case in enumerate(texts)))

    printed = without_personal_paths("\n".join(report_lines(leaks)))
    private_values = [value for case in texts if case.verdict == REFUSED for value in case.values]
    others = " ".join(case.text for case in texts if case.verdict != REFUSED)
    assert [value for value in private_values if value in printed and value not in others] == []
    for number, case in enumerate(texts):
        in_file = [leak for leak in leaks if leak.file.startswith(f"docs/{number}/")]
        assert verdict_of(in_file) == case.verdict, case.text


def test_the_desk_the_commit_and_the_push_agree_on_texts_in_messages(repo: Repo, tmp_path: Path):
    draft = tmp_path / "message"
    roots = RecordRoots(repo.root)
    texts = TEXTS[::SAMPLE_STEP]
    commits = {}
    for case in texts:
        message = f"Correct October\n\nCorrection-Reason: {case.text}"
        draft.write_text(message, encoding="utf-8")
        assert verdict_of(submitted_leaks(roots, {}, message, AS_OF)) == case.verdict, case.text
        assert verdict_of(find_leaks(repo.root, AS_OF, message=draft)[0]) == case.verdict, case.text
        repo.git("commit", "--quiet", "--allow-empty", "--file", draft)
        commits[case.text] = repo.git("rev-parse", "HEAD")

    leaks, _tally = find_leaks(repo.root, AS_OF, pushed=f"origin/main..{repo.git('rev-parse', 'HEAD')}")

    def at(commit: str) -> list[Leak]:
        return [leak for leak in leaks if commit.startswith(re.split("[:;]", leak.where or "")[1])]

    assert [verdict_of(at(commits[case.text])) for case in texts] == [case.verdict for case in texts]


def commit_hook(repo: Repo) -> bool:
    repo.git("reset", "--quiet", "--soft", "origin/main")
    install_hooks(repo.root, is_server=False, force=False)
    return repo.attempt("commit", "--message", "Records").returncode == 0


def push_hook(repo: Repo) -> bool:
    install_hooks(repo.root, is_server=False, force=False)
    return repo.attempt("push").returncode == 0


def sync(repo: Repo) -> bool:
    with without_hooks(repo.root / ".git"):
        return cunwu("sync", cwd=repo.root).returncode == 0


def server(repo: Repo) -> bool:
    install_hooks(repo.root.with_name("hub.git"), is_server=True, force=False)
    return repo.attempt("push").returncode == 0


def request(repo: Repo) -> bool:
    return not has_leaks(repo.root, f"origin/main..{repo.git('rev-parse', 'HEAD')}", AS_OF)


def drawn(verdict: str, guard: str) -> tuple[str, Judged]:
    random = Random(f"{SEED} {verdict} {guard}")
    texts = [case for case in TEXTS if case.verdict == verdict and "/" not in case.text]
    return random.choice(list(CARRIERS)), random.choice(texts)


@pytest.mark.parametrize("guard", [commit_hook, push_hook, sync, server, request])
@pytest.mark.parametrize("verdict", [REFUSED, PASSED])
def test_each_guard_acts_on_the_verdict(repo: Repo, guard: Callable[[Repo], bool], verdict: str):
    carrier, case = drawn(verdict, guard.__name__)
    repo.write(*carried(carrier, 0, case.text))
    repo.commit("Records")

    assert guard(repo) == (verdict == PASSED), (carrier, case.text)


def test_the_desk_refuses_a_ledger_that_is_a_list_of_people(repo: Repo):
    rows = "".join(f"2026-10-08,{name},450\n" for name in ("Edith Crowther", "Harold Pym", "Ann Lee"))
    files = {"content/dong/xi/finance/2026-10.csv": f"date,description,expense\n{rows}".encode()}

    leaks = submitted_leaks(RecordRoots(repo.root), files, "Records", AS_OF)

    assert [(leak.kind, leak.is_error) for leak in leaks] == [("person-list", True)]
