"""The mark reaches the public page by the command, and no village can push it or a statement."""

from __future__ import annotations

import subprocess

import pytest

from generator.core.git.hooks.hook_templates import list_scripts
from generator.publish.push.push_rules import check_push
from tests.support.bank import NUMBER, PERSON, qingshi_export
from tests.support.cli import cunwu
from tests.support.desk.clerks import git
from tests.support.git.repositories import Repo, left_alone
from tests.support.sample import lean_sample, tree

pytestmark = pytest.mark.slow

PEOPLE = """editors:
  - {name: clerk, role: 报账员, places: [qingxi/qingshi]}
  - {name: township, role: 代理会计, places: [qingxi]}
"""


def test_the_mark_is_published_without_a_correction_or_the_banks_data(tmp_path):
    root, www = lean_sample(tmp_path / "county", "finance"), tmp_path / "www"
    repo, page = Repo(root), www / "current/qingshi/finance/2026-08/index.html"
    repo.write(".gitignore", "/site/\n/site-audit/\n/build/\n/content_private/\n")

    def run(*words):
        done = cunwu(*words, cwd=root)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def publish():
        repo.commit()
        run("build", "--workers", "1")
        run("publish", www)

    publish()
    (tmp_path / "流水.csv").write_bytes(qingshi_export(root, "2026-08"))
    output = run("bank", "import", tmp_path / "流水.csv", "--village", "青石村")
    publish()

    assert "村集体的存款已与银行对账（" in page.read_text("utf-8")
    assert "不证明钱给了谁。<" in page.read_text("utf-8")
    assert 'id="corrections"' not in page.read_text("utf-8")
    assert "qingshi/reconciled.csv" in (root / "disclosure-log.jsonl").read_text("utf-8")
    shown = run("bank", "show", "--village", "qingshi", "--period", "2026-08")
    match = next(line.split()[-1] for line in shown.splitlines() if " 已对上 " in line)
    run("verify", www / "current")
    run("diff", "HEAD~1", "HEAD")
    output += run("bank", "show", "--village", "qingshi", "--format", "html") + run("check")
    public = b"".join(tree(www).values()) + (output + git(root, "log", "-p")).encode()
    assert NUMBER.encode() not in public + b"".join(tree(root / "content_private").values())
    assert PERSON.encode() not in public
    assert "不再记为" in run("bank", "pair", match, "--undo", "--village", "qingshi")
    assert "余额相符" in run("bank", "pair", *match.split("+"), "--village", "qingshi")
    assert "余额相符" in run("bank", "reconcile", "--village", "qingshi")


@pytest.mark.parametrize(("user", "codes"), [("clerk", ["change-outside"]), ("township", [])])
def test_only_the_township_may_push_a_mark_or_a_statement(tmp_path, user, codes):
    records, lists, server = (
        Repo(tmp_path / "records"),
        Repo(tmp_path / "lists"),
        Repo(tmp_path / "srv", bare=True),
    )
    records.write("site_config/county.yaml", "sign_off: required\n")
    records.write("site_config/people.yaml", PEOPLE)
    before = records.commit()
    records.write("content/qingxi/qingshi/reconciled.csv", "期间\n")
    records.git("config", "cunwu.rules", "true")
    hook = server.write("hooks/pre-receive", dict(list_scripts(records.root))["pre-receive"])
    hook.chmod(0o755)

    def push(file):
        lists.write(f"content/qingxi/qingshi/{file}", "日期\n")
        lists.commit()
        command = ["git", "-C", lists.root, "push", server.root, "main"]
        return subprocess.run(
            command, env=left_alone() | {"CUNWU_USER": user}, capture_output=True, check=False
        )

    assert [finding.code for finding in check_push(records.root, before, records.commit(), user)] == codes
    assert push("subsidy/2026.csv").returncode == 0
    done = push("_bank/2026-08--1.csv")
    assert (done.returncode, "只能由乡镇或审计人员交" in done.stderr.decode()) == (len(codes), bool(codes))
