"""On the county's desk an approval publishes, and nothing that meets it on the way is lost."""

from __future__ import annotations

import os
import re
from dataclasses import replace
from pathlib import Path

import pytest

from generator.core.git.remote.push_outcome import Outcome
from generator.core.values.erased_marks import ERASED
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.county_cache import CountyCache
from generator.desk.submission_service import (
    GitRefusedError,
    Submission,
    SubmissionService,
    SubmissionStatus,
    SubmittedTable,
)
from generator.desk.submissions.requests import revert_request
from generator.desk.sync import server_clone
from generator.desk.sync.hand_back import own_commits
from generator.desk.sync.publisher import _has_list
from generator.desk.sync.publisher_state import PublisherState
from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import HEADING, OPENING, TARGET, TITLE, hand_in, ledger
from tests.support.desk.county import FINANCE, MICRO, REGISTER, after
from tests.support.desk.publishing import LIST_NAME, Publishing, new_publishing
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

NEIGHBOUR = "content/qingxi/zhuyuan/finance/2026-08.csv"
TECHNICAL = re.compile("git|仓库|远端|分支|电脑|/")
VALUE = "误写的一句话"


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Publishing:
    return new_publishing(tmp_path_factory)


def approved(county: Publishing, table: SubmittedTable | None = None) -> Submission:
    handed = county.desk.hand_in(table or county.desk.table())
    return county.desk.sign_off(handed.name, county.office.keys.reviewers()[0])


def on_server(repository: Repo, file: str) -> bytes:
    return repository.output("show", f"main:{file}")


def test_a_list_that_both_sides_changed_is_reviewed_again(county: Publishing):
    theirs = (county.lists.root / LIST_NAME).read_bytes() + b"\n"
    register, landed = county.desk.read(REGISTER), approved(county, county.shorter_list())
    county.push_by_hand(LIST_NAME, theirs, is_list=True)

    assert county.settle() == ""

    assert county.submission(landed.name).state is SubmissionStatus.STALE
    assert on_server(county.server_lists, LIST_NAME) == theirs
    assert on_server(county.server, REGISTER) == register
    assert county.is_in_step()


def test_a_refused_approval_blocks_nothing_and_takes_its_list_back(county: Publishing):
    before, table = on_server(county.server_lists, LIST_NAME), county.shorter_list()
    earlier, refused = approved(county), approved(county, table)
    script = f'read old new ref; ! git merge-base --is-ancestor {refused.commit} "$new" 2>/dev/null'
    county.hook("pre-receive", script)

    assert county.settle() == ""

    assert earlier.commit in county.server.git("rev-list", "main")
    assert county.is_in_step()
    assert on_server(county.server_lists, LIST_NAME) == before
    again = county.submission(refused.name)
    assert again.state is SubmissionStatus.WAITING
    assert "没有放行" in again.answer
    county.desk.sign_off(refused.name, county.office.keys.reviewers()[0], minutes=20)
    county.settle()
    assert on_server(county.server_lists, LIST_NAME) == table.content
    assert county.is_in_step()


def test_a_new_village_and_its_first_ledger_outlive_a_refused_approval_before_them(county: Publishing):
    refused, desk = approved(county), Desk(county.desk.root, county.desk.home)
    script = f'read old new ref; ! git merge-base --is-ancestor {refused.commit} "$new" 2>/dev/null'
    county.hook("pre-receive", script)
    village = {"township": "qingxi", "name": "杨柳村", "code": "999901209000", "month": "2026-10"}
    desk.person("administrator").post("/villages", village | {"slug": "yangliu"})
    clerk, supervisor = (desk.person(role, "qingxi/yangliu") for role in ("clerk", "supervisor"))
    first = ledger(title=TITLE.replace("青石村", "杨柳村"))
    address = hand_in(clerk, clerk.put_in("账.csv", first)).onward

    settled(desk)

    assert "杨柳村".encode() in on_server(county.server, "content/qingxi/yangliu/village.yaml")
    assert "没有存上" not in clerk.get("/").text
    assert supervisor.post(address, {"act": "pass", "passphrase": PASSWORD}).status == 302
    settled(desk)
    assert "修水渠".encode() in on_server(county.server, "content/qingxi/yangliu/finance/2026-10.csv")
    assert refused.commit not in county.server.git("rev-list", "--all")


def test_a_server_that_cannot_judge_is_tried_again_and_nothing_is_taken_back(county: Publishing):
    hook = county.hook("pre-receive", f"echo {Outcome.NOT_JUDGED.line} >&2; exit 1")
    landed = approved(county)

    problem = county.settle()

    assert "会自己再试" in problem
    assert not TECHNICAL.search(problem)
    assert county.submission(landed.name).state is SubmissionStatus.LANDED
    assert landed.commit in (county.office.sync.unsent() or ())
    hook.unlink()
    assert county.settle() == ""
    assert county.is_in_step()


def test_a_server_that_hangs_is_given_up_and_tried_again(county: Publishing, monkeypatch: pytest.MonkeyPatch):
    may_end = county.folder / "may-end"
    os.mkfifo(may_end)
    landed = approved(county)
    hook = county.hook("pre-receive", f'cat "{may_end}"; exit 1')
    # While this end is open, the hook waits for input that never comes.
    with may_end.open("r+b", buffering=0), monkeypatch.context() as patch:
        patch.setattr(server_clone, "_PUSH_SECONDS", 1.0)
        problem = county.settle()
        hook.unlink()
        may_end.unlink()

    assert "会自己再试" in problem
    assert not TECHNICAL.search(problem)
    assert county.submission(landed.name).state is SubmissionStatus.LANDED
    assert county.settle() == ""
    assert county.is_in_step()


def test_a_hand_in_does_not_wait_for_a_publication_that_the_approval_started(county: Publishing):
    begun, may_end = county.folder / "begun", county.folder / "may-end"
    for pipe in (begun, may_end):
        os.mkfifo(pipe)
    handed = county.desk.hand_in()
    county.settle()
    county.hook("post-receive", f'rm "$0"; echo >"{begun}"; cat "{may_end}"')
    counties = CountyCache(county.desk.root)
    county.office.workspace.watch(lambda: counties.now().county, counties.look)
    county.office.sync.start_publisher(lambda: after(9))
    try:
        landed = county.desk.sign_off(handed.name, county.office.keys.reviewers()[0])
        begun.read_text()

        other = county.desk.hand_in(county.desk.table(MICRO))

        assert [entry.name for entry in county.office.submissions()] == [other.name, handed.name]
        assert landed.commit in (county.office.sync.unsent() or ())
    finally:
        if not (county.server.root / "hooks/post-receive").exists():
            may_end.write_text("")
        county.office.sync.stop_publisher()
    assert county.server.git("rev-parse", "main") == landed.commit


def purge(county: Publishing, clone: Repo) -> None:
    clone.git("pull", "--quiet", "--ff-only")
    (county.folder / "value").write_text(VALUE, encoding="utf-8")
    purge_options = ("--kind", "name", "--role", "县管理员", "--reason", "误写", "--unsigned", "--yes")
    done = cunwu(
        "privacy", "purge", "--root", clone.root, "--value-from", county.folder / "value", *purge_options
    )
    assert list(clone.root.glob("purges/*.json")), done.stdout + done.stderr
    clone.git("push", "--quiet", "--force", "origin", "main")


def holds_value(clone: Repo) -> bool:
    files = (path.read_bytes() for path in Path(clone.root).rglob("*") if path.is_file())
    stored = clone.output("cat-file", "--batch", "--batch-all-objects")
    return any(VALUE.encode() in content for content in (stored, *files))


def with_value(content: bytes) -> bytes:
    head, first, rest = content.split(b"\n", 2)
    return b"\n".join((head, first + VALUE.encode(), rest))


def test_a_purge_leaves_nothing_in_the_desks_clone_and_the_value_does_not_come_back(county: Publishing):
    leaked = with_value(county.desk.read(FINANCE))
    county.push_by_hand(FINANCE, leaked)
    county.settle()
    with_it = county.desk.hand_in(county.desk.table(content=leaked + b"\n"))
    assert county.desk.repo.git("rev-parse", with_it.name)[:7] not in with_it.name
    waiting = county.desk.hand_in(county.desk.table(MICRO))
    unsent = county.desk.hand_in(county.desk.table(NEIGHBOUR))
    county.settle()
    county.desk.sign_off(unsent.name, county.office.keys.reviewers()[0])
    reviewer = county.desk.enrol("qingxi", role="乡镇经管站")
    purge(county, county.keeper)

    assert county.settle() == ""

    assert not holds_value(county.desk.repo)
    assert county.is_in_step()
    assert VALUE not in county.server.git("log", "--patch", "--all")
    returned = county.submission(with_it.name)
    assert returned.state is SubmissionStatus.RETURNED
    assert "再交一次" in returned.answer
    assert "请再审核一次" in county.submission(unsent.name).answer
    for name in (waiting.name, unsent.name):
        county.desk.sign_off(name, reviewer, minutes=20)
    with pytest.raises(GitRefusedError, match="清除过的个人信息"):
        county.desk.hand_in(county.desk.table(content=leaked), minutes=30)
    assert county.settle() == ""
    assert county.is_in_step()


def test_a_purge_of_the_lists_leaves_nothing_in_the_desks_clone(county: Publishing):
    county.push_by_hand(LIST_NAME, with_value((county.lists.root / LIST_NAME).read_bytes()), is_list=True)
    county.settle()
    handed = county.desk.hand_in(county.shorter_list())
    purge(county, county.keeper_lists)

    assert county.settle() == ""

    assert not holds_value(county.lists)
    assert county.is_in_step()
    assert county.submission(handed.name).state is SubmissionStatus.RETURNED


@pytest.mark.parametrize(("is_list", "arrives_meanwhile"), [(False, True), (True, False)])
def test_a_submission_that_the_purge_never_saw_is_emptied_and_returned(
    county: Publishing, is_list: bool, arrives_meanwhile: bool
):
    keeper, server = (county.keeper_lists, county.server_lists) if is_list else (county.keeper, county.server)
    county.push_by_hand("README.md", VALUE.encode(), is_list=is_list)
    table = county.shorter_list() if is_list else county.desk.table()
    handed = county.desk.hand_in(replace(table, content=with_value(table.content)))
    clone = county.lists if is_list else county.desk.repo
    purge(county, keeper)
    if arrives_meanwhile:
        clone.git("push", "--quiet", "origin", handed.name)

    assert county.settle() == ""

    returned = county.submission(handed.name)
    assert returned.state is SubmissionStatus.RETURNED
    assert "再交一次" in returned.answer
    assert VALUE not in server.git("log", "--patch", "--all")
    assert not holds_value(clone)
    desk = Desk(county.desk.root, county.desk.home)
    assert desk.person("clerk").get(f"/done/{submission_slug(handed.name)}").status == 200


def test_a_list_that_a_purge_changed_is_shown_again_once_it_is_handed_in_unchanged(county: Publishing):
    county.desk.sign_off(county.desk.hand_in(county.shorter_list()).name, county.office.keys.reviewers()[0])
    county.settle()
    content = (county.lists.root / LIST_NAME).read_text("utf-8-sig")
    head, first, _rest = content.split("\n", 2)
    name = first.split(",")[next(n for n, title in enumerate(head.split(",")) if title in ("户主", "姓名"))]
    county.push_by_hand(LIST_NAME, content.replace(name, ERASED).encode(), is_list=True)
    county.settle()
    desk = Desk(county.desk.root, county.desk.home)
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    which = {"village": "qingshi", "item": "subsidy", "stem": Path(LIST_NAME).stem}
    assert "待更正" in clerk.get("/").text

    address = hand_in(clerk, clerk.follow(clerk.post("/works/correction", which)), reason="清除了姓名").onward
    assert supervisor.get(address).status == 200
    supervisor.post(address, {"act": "pass", "passphrase": PASSWORD})
    settled(desk)

    assert "待更正" not in clerk.get("/").text
    assert county.is_in_step()
    assert "不用再交" in clerk.follow(clerk.post("/works/correction", which)).text


def test_the_desk_of_one_pc_says_who_must_register_its_account(county: Publishing):
    county.hook(
        "pre-receive", "echo 'site_config/people.yaml 错误：名单里没有「pc」 [user-unknown]' >&2; exit 1"
    )
    approved(county)

    with pytest.raises(GitRefusedError, match="请县里的管理员登记这个账号") as refusal:
        SubmissionService(county.desk.root, county.desk.home).sync.push()

    assert not re.search("[a-z]|网络", str(refusal.value))


def settled(desk: Desk) -> None:
    while desk.context.office.sync.publish_round(desk.now):
        continue


def test_the_upload_is_kept_until_the_server_has_the_approval(county: Publishing):
    desk = Desk(county.desk.root, county.desk.home)
    clerk = desk.person("clerk")
    supervisor = desk.person("supervisor")
    address = hand_in(clerk, clerk.put_in("账.csv", ledger())).onward
    onward = supervisor.post(address, {"act": "pass", "passphrase": PASSWORD}).onward
    desk.context.clean_up()

    county.push_by_hand(TARGET, f"{HEADING}\n{OPENING}\n".encode())
    settled(desk)
    desk.context.clean_up()

    assert len(list(desk.context.home.glob("originals/*/draft"))) == 1
    assert "上次的「通过」没有生效" in supervisor.follow(supervisor.get(onward)).text


def overtake(county: Publishing, repository: Repo) -> str:
    """Have another commit land on the server while it checks the next push; return that commit."""
    other = repository.git("commit-tree", "-p", "main", "-m", "别人的", "main^{tree}")
    script = f'rm "$0"; unset GIT_QUARANTINE_PATH; git update-ref refs/heads/main {other}'
    county.hook("pre-receive", script, of_lists=repository is county.server_lists)
    return other


def test_sync_tries_again_when_another_push_comes_first(county: Publishing):
    county.keeper.git("pull", "--quiet", "--ff-only")
    county.keeper.write(NEIGHBOUR, county.desk.read(NEIGHBOUR) + b"\n")
    county.keeper_lists.write("README.md", "名单\n")
    for clone in (county.keeper, county.keeper_lists):
        clone.commit("手改")
    others = {side: overtake(county, side) for side in (county.server, county.server_lists)}

    done = cunwu("sync", cwd=county.keeper.root)

    assert (done.returncode, "rejected" in done.stderr) == (0, False), done.stderr
    for side, other in others.items():
        assert side.git("log", "-1", "--format=%P %s", "main") == f"{other} 手改"


def test_a_purge_says_in_words_that_the_server_dropped_a_branch(county: Publishing):
    clone = county.keeper_lists
    county.push_by_hand(LIST_NAME, with_value((county.lists.root / LIST_NAME).read_bytes()), is_list=True)
    county.server_lists.git("branch", "desk/one", "main")
    county.hook("pre-receive", "grep -q refs/heads/main", of_lists=True)
    county.hook("post-receive", "git update-ref -d refs/heads/desk/one", of_lists=True)
    (county.folder / "value").write_text(VALUE, encoding="utf-8")
    purge_options = (
        "--kind",
        "name",
        "--role",
        "县管理员",
        "--reason",
        "误写",
        "--unsigned",
        "--yes",
        "--push",
    )

    done = cunwu(
        "privacy", "purge", "--root", clone.root, "--value-from", county.folder / "value", *purge_options
    )

    assert "删去了清除以前的 refs/heads/desk/one" in done.stdout
    assert "不要删它的克隆" in done.stdout
    assert "rejected" not in done.stdout + done.stderr


def test_a_purge_returns_a_request_that_it_never_saw_without_its_words(county: Publishing):
    county.push_by_hand(NEIGHBOUR, with_value(county.desk.read(NEIGHBOUR)))
    landed = approved(county, county.desk.table(MICRO))
    county.settle()
    purge(county, county.keeper)
    asked = county.office.ask(revert_request(landed, "报账员", VALUE, after(11)))
    desk = Desk(county.desk.root, county.desk.home)

    settled(desk)

    assert VALUE not in county.desk.repo.git("log", "--all")
    page = desk.person("clerk").get(f"/review/{submission_slug(asked.name)}")
    assert re.search("撤回公开.*已退回：县里清除了个人信息", page.text)


def test_a_commit_of_no_submission_that_is_taken_back_is_reported_as_lost(county: Publishing):
    refused = approved(county)
    county.desk.repo.write(NEIGHBOUR, county.desk.read(NEIGHBOUR).decode() + "\n")
    county.desk.repo.commit()
    script = f'read old new ref; ! git merge-base --is-ancestor {refused.commit} "$new" 2>/dev/null'
    county.hook("pre-receive", script)

    county.settle()

    assert "没有存上" in PublisherState.load(county.desk.home).loss(after(10).date())


def test_only_the_approval_of_a_list_is_affected_by_a_purge_of_the_lists(county: Publishing):
    approved(county)
    approved(county, county.shorter_list())

    unsent = own_commits(county.office.workspace.record_roots.main_repository, "HEAD", "^origin/main")

    assert [_has_list(commit) for commit in unsent] == [False, True]
