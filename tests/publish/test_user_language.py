"""What is printed follows the user; what is stored follows the county."""

from __future__ import annotations

import shlex
import subprocess
from datetime import datetime
from pathlib import Path

import pytest

from generator.commands import common_options
from tests.support.cli import chinese_in, cunwu, use_locale
from tests.support.publish.hooked_server import AUGUST, published_server
from tests.support.publish.hooked_server import LEDGER as AUGUST_LEDGER
from tests.support.receipts import photograph
from tests.support.sample import tree

pytestmark = pytest.mark.soak

INIT = "init county --english --code 999900 --name 示范县 --township 清溪镇=999901000000 --start 2026-10-01"
LEDGER = "日期,摘要,账户,收入,支出\n2026-10-01,上月结转,银行,52000,\n2026-10-20,招待费,银行,,{}\n"
SHEETS = {
    "first.csv": LEDGER.format(32000),
    "second.csv": LEDGER.format(23000),
    "list.csv": "姓名,组,补贴项目,面积（亩）,标准,金额\n张某甲,一组,耕地地力保护补贴,5,100,500\n",
    "bank.csv": "交易日期,摘要,收入,支出,余额\n2026-10-20,转账,,23000,29000\n",
}
OCTOBER = "--village 青石村 --item finance --period 2026-10"
STEPS = f"""
new-village qingxi qingshi 青石村 999901201000
import ../first.csv {OCTOBER}
import --display ../list.csv --village 青石村 --item subsidy --period 2026Q3
register 青石村 finance 2026-10 --posted-from 2026-11-06
deploy ../www
import ../second.csv --replace {OCTOBER}
attach ../receipt.png --looked-at {OCTOBER}
bank import ../bank.csv --whole --village 青石村
village rename qingshi --name 青山村
owners --output CODEOWNERS
deploy ../www
rollback ../www
new qingshi finance 2026-11
template finance --village qingshi --out ../templates
export ../export
export-docs qingshi ../docs
"""


def git(county: Path, *words: str) -> bytes:
    return subprocess.run(["git", *words], cwd=county, check=True, capture_output=True).stdout


def stored(folder: Path, language: str) -> dict[str, bytes]:
    """Return the commits, and all files but caches, that the steps leave in ``folder``."""
    folder.mkdir()
    county = folder / "county"
    (folder / "receipt.png").write_bytes(photograph())
    for name, text in SHEETS.items():
        (folder / name).write_text(text, "utf-8")
    assert cunwu("--lang", language, *INIT.split(), cwd=folder).returncode == 0
    for step in STEPS.strip().splitlines():
        if step.startswith("deploy"):
            git(county, "add", "--all")
            git(county, "commit", "--no-verify", "--message", "账")
        done = cunwu(*shlex.split(step), f"--lang={language}", cwd=county)
        assert done.returncode == 0, (step, done.stdout, done.stderr)
    files = {
        path: content
        for path, content in tree(folder).items()
        if "/hooks/" in path or {".git", "build", "www"}.isdisjoint(path.split("/"))
    }
    files |= tree(folder / "www/current") | {"commits": git(county, "log", "--format=raw")}
    folder.rename(folder.with_name(language))
    return files


def test_the_verbs_that_write_store_the_same_bytes_in_both_languages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    moment = datetime.now().astimezone()

    class StoppedClock(datetime):
        @classmethod
        def now(cls, tz=None):
            return moment.astimezone(tz)

    monkeypatch.setattr(common_options, "datetime", StoppedClock)
    monkeypatch.setattr("secrets.token_hex", lambda length: "5a" * length)
    for key, value in {"NAME": "报账员", "EMAIL": "a@example.invalid", "DATE": moment.isoformat()}.items():
        monkeypatch.setenv(f"GIT_AUTHOR_{key}", value)
        monkeypatch.setenv(f"GIT_COMMITTER_{key}", value)

    chinese, english = (stored(tmp_path / "here", language) for language in ("zh-Hans", "en"))

    assert {"county/site/en/qingshi/corrections/index.html", "county/site-audit/index.html"} <= set(chinese)
    assert [path for path in chinese | english if chinese.get(path) != english.get(path)] == []


def test_a_server_answers_a_push_in_the_language_of_its_pusher(tmp_path_factory: pytest.TempPathFactory):
    server = published_server(tmp_path_factory)
    # As over ssh, the pusher's variables do not reach the hooks.
    server.git("config", "remote.origin.receivepack", "env -u CUNWU_LANG git receive-pack")
    server.write(AUGUST, AUGUST_LEDGER.replace("维修水渠", "疏通水渠"))
    server.commit()
    taken = cunwu("sync", "--lang", "en", cwd=server.root)
    server.follow()
    server.write("note.txt", "电话 13812345678")
    server.commit()
    refused = server.attempt("-o", "lang=en", "origin", "main")

    assert "Published" in taken.stdout + taken.stderr
    assert refused.returncode == 1
    assert "git rebase -i" in refused.stderr
    # The reading of the pushed ledger names its village, and names are not translated.
    assert chinese_in(taken.stdout + taken.stderr + refused.stderr) == ["青石村"]


def test_a_chinese_countys_server_answers_in_chinese_in_the_c_locale(tmp_path_factory, monkeypatch):
    server = published_server(tmp_path_factory)
    store = server.git("remote", "get-url", "origin").strip()
    use_locale(monkeypatch, "C")
    server.write(AUGUST, AUGUST_LEDGER.replace("维修水渠", "疏通水渠"))
    server.commit()

    pushed = server.attempt("origin", "main")
    examined = cunwu("doctor", store, cwd=tmp_path_factory.mktemp("elsewhere"))

    assert pushed.returncode == 0
    assert chinese_in(pushed.stdout + pushed.stderr)
    assert "Published" not in pushed.stdout + pushed.stderr
    assert chinese_in(examined.stdout.splitlines()[0])
