"""A clerk's first days with the zip, on Windows or under Wine.

On Windows, run pytest with --noconftest, because tests/conftest.py needs POSIX.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.windows.computers import Computer, windows_computer, wine_computer
from tests.support.windows.desk_browser import DeskBrowser

pytestmark = pytest.mark.soak

COUNTY = (
    "--code",
    "999900",
    "--name",
    "示范县",
    "--start",
    "2026-10-01",
    "--township",
    "清溪镇=999901000000",
)
VILLAGE = ("qingxi", "qingshi", "青石村", "999901201000")
PASSPHRASE = "合成的密码一二三"
LEDGERS = "content/qingxi/qingshi/finance"
OCTOBER = """青石村2026年10月财务收支公开表
日期,摘要,收入,支出,结余
2026-10-01,上月结转,,,52000
2026-10-08,收鱼塘承包费,8000,,60000
2026-10-20,修水渠,,3200,56800
"""
NOVEMBER = """青石村2026年11月财务收支公开表
日期,摘要,收入,支出,结余
2026-11-01,上月结转,,,56800
2026-11-09,修路灯,,800,56000
"""
SUBSIDIES = """青石村2026年第三季度耕地地力保护补贴发放表
姓名,面积,标准,金额
张甲,5,100,500
李乙,3.5,100,350
"""
COUNTY_LIST = "content/qingxi/qingshi/subsidy/2026Q2--farmland.csv"


def git(folder: Path, *arguments: str) -> str:
    return subprocess.check_output(["git", "-C", folder, *arguments], encoding="utf-8")


def as_excel_saves(table: str) -> bytes:
    return table.replace("\n", "\r\n").encode("gbk")


@pytest.fixture
def computer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Computer]:
    """Yield a computer with the zip of a new county, which has one list and its remotes in usb/."""
    (tmp_path / "gitconfig").write_text("[user]\nname = Clerk\nemail = clerk@example.invalid\n")
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "gitconfig"))
    for name in ("CI", "PYTHONUTF8", "PYTHONIOENCODING"):
        monkeypatch.delenv(name, raising=False)
    county = tmp_path / "county"
    (tmp_path / "list.csv").write_text("姓名,面积,标准,金额\n王丙,2,100,200\n", encoding="utf-8")
    cunwu = (sys.executable, "-m", "generator.cli")
    place = ("--village", "qingshi", "--item", "subsidy", "--period", "2026Q2", "--slug", "farmland")
    subprocess.run([*cunwu, "init", county, *COUNTY], check=True)
    subprocess.run([*cunwu, "new-village", *VILLAGE], cwd=county, check=True)
    subprocess.run([*cunwu, "import", "../list.csv", *place], cwd=county, check=True)
    for name in ("county", "county-private"):
        git(tmp_path / name, "add", "--all")
        git(tmp_path / name, "commit", "--allow-empty", "--message=补贴")
        git(tmp_path, "clone", "--bare", name, f"usb/{name}.git")
    switch_on = windows_computer if sys.platform == "win32" else wine_computer
    with switch_on(county) as running:
        yield running


def test_a_clerk_works_offline_from_the_zip_and_then_syncs(computer: Computer, tmp_path: Path):
    usb = tmp_path / "usb"

    desk = open_desk(computer)
    admit_reviewer(computer, desk)
    submit_and_approve(desk, OCTOBER, shows="56,800")
    submit_and_approve(desk, SUBSIDIES, shows="850")
    assert "2 个文件" in desk.post("/bundles")
    sync_with_drive(computer, usb)

    import_ledger(computer)
    correct_ledger_that_excel_holds(computer)
    desk.post("/send")
    assert "换路灯" in git(usb / "county.git", "show", f"main:{LEDGERS}/2026-11.csv")

    ask_doctor(computer)
    if computer.is_wine:
        # GitHub's Windows is English, and its account may make symbolic links.
        assert "cp936" in computer.run(computer.python, "-c", "import locale; print(locale.getencoding())")
        assert "符号链接" in computer.cunwu("deploy", "www", code=1)
        assert not (computer.folder / "county/site").exists()
    build_site(computer)
    try_to_send_phone_number(computer)
    start_another_county(computer)


def open_desk(computer: Computer) -> DeskBrowser:
    desk = computer.start("cmd", "/c", r".\打开填报台.cmd", "--no-browser", "--port", "0", "--home", "home")
    desk.stdin.close()  # after an error, the launcher waits for a key
    printed = ""
    for line in desk.stdout:
        printed += line.decode(errors="replace")
        if address := re.search(r"http://127\.0\.0\.1:\d+", printed):
            threading.Thread(target=sys.stderr.buffer.writelines, args=(desk.stdout,), daemon=True).start()
            return DeskBrowser(address[0])
    pytest.fail(printed)


def admit_reviewer(computer: Computer, desk: DeskBrowser) -> None:
    passphrases = {"passphrase": PASSPHRASE, "again": PASSPHRASE}
    desk.post("/reviewers/new", role="村务监督委员会", places="qingxi/qingshi", **passphrases)
    computer.cunwu("admit", desk.find('id="request-code">([^<]+)'), "--yes", "--offline")


def submit_and_approve(desk: DeskBrowser, table: str, *, shows: str) -> None:
    desk.post("/works", ("公开 表.csv", as_excel_saves(table)))
    work = desk.find("(/works/[0-9a-f]{16})")
    desk.get(f"{work}/submit")
    version = desk.field("version")
    assert shows in desk.get(desk.find('<iframe[^>]* src="([^"]+)"'))
    assert "已提交" in desk.post(f"{work}/submit", version=version, role="报账员")
    reviewer = desk.find(r'<option value="([^"]+)"\s+selected')
    assert "审核通过" in desk.post(desk.path, reviewer=reviewer, passphrase=PASSPHRASE, act="pass")


def sync_with_drive(computer: Computer, usb: Path) -> None:
    county_list = computer.folder / "county-private" / COUNTY_LIST
    assert not county_list.exists()
    computer.cunwu("sync", computer.path(usb / "county.git"))
    assert "王丙" in county_list.read_text("utf-8")
    assert "张甲" in git(usb / "county-private.git", "log", "--patch", "main")
    assert "修水渠" in git(usb / "county.git", "show", f"main:{LEDGERS}/2026-10.csv")


def import_ledger(computer: Computer) -> None:
    (computer.folder / "november.csv").write_bytes(as_excel_saves(NOVEMBER))
    assert "--root county" in computer.run("cmd", "/c", r".\cunwu.cmd", "check", code=3)
    computer.at_prompt(r"cunwu import ..\november.csv")
    assert "错误 0" in computer.at_prompt("cunwu check")
    computer.at_prompt("git add --all")
    # The commit hook prints a minus sign, which GBK lacks.
    assert "− 出账 800" in computer.at_prompt("git commit -m November")


def correct_ledger_that_excel_holds(computer: Computer) -> None:
    (computer.folder / "十一月.csv").write_bytes(as_excel_saves(NOVEMBER.replace("修路灯", "换路灯")))
    hold_open = "import sys; held = open(sys.argv[1]); print('open', flush=True); sys.stdin.readline()"
    excel = computer.start(computer.python, "-c", hold_open, f"county/{LEDGERS}/2026-11.csv")
    assert excel.stdout.readline().strip() == b"open"
    assert "Excel" in computer.cunwu("import", "十一月.csv", "--replace", code=3)
    excel.communicate(b"\n")
    computer.cunwu("import", "十一月.csv", "--replace")
    computer.git("commit", "--all", "--message=更正摘要")
    assert "换路灯" in computer.cunwu("diff", "HEAD~1", "HEAD")


def build_site(computer: Computer) -> None:
    computer.cunwu("build")
    page = computer.folder / "county/site/qingshi/finance/2026-11/index.html"
    assert "56,000" in page.read_text("utf-8")


def ask_doctor(computer: Computer) -> None:
    report = json.loads(computer.installed_cunwu("doctor", "county", "--format", "json"))
    assert "disk" in [reading["name"] for reading in report["readings"]]


def try_to_send_phone_number(computer: Computer) -> None:
    ledger = computer.folder / "county" / LEDGERS / "2026-11.csv"
    ledger.write_bytes(ledger.read_bytes().replace("换路灯".encode(), "换路灯 电话13912345670".encode()))
    assert "手机号" in computer.git("commit", "--all", "--message=电话", code=1)
    computer.git("commit", "--all", "--no-verify", "--message=电话")
    assert "手机号" in computer.git("push", code=1)
    assert "手机号" in computer.installed_cunwu("sync", "--root", "county", code=1)


def start_another_county(computer: Computer) -> None:
    computer.installed_cunwu("init", "another", *COUNTY)
    computer.installed_cunwu("new-village", *VILLAGE, "--root", "another")
    village = computer.folder / "another/content/qingxi/qingshi/village.yaml"
    assert "青石村" in village.read_text("utf-8")
