"""The county's desk as new users meet it: installed, behind nginx with TLS, and worked by clicks alone.

A faulty screen is saved in the test's folder ``screens``; ``-o tmp_path_retention_policy=all`` saves all.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Locator, expect

from tests.support.browser.axe import violations_of_whole
from tests.support.browser.browsing import DESK, PHONE
from tests.support.browser.watched import SIDEWAYS, SMALL, Watched
from tests.support.browser.web_servers import free_port, nginx
from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, QINGSHI
from tests.support.desk.authenticator import code_at
from tests.support.desk.clerks import ledger
from tests.support.desk.running import Visitor, certificate_in, printed_commands, running, wait_until
from tests.support.publish.backed_up import BackedUp
from tests.support.publish.hooked_server import COUNTY
from tests.support.receipts import photograph

WECHAT = (
    "Mozilla/5.0 (Linux; Android 12; V2055A; wv) AppleWebKit/537.36 (KHTML, like Gecko) Version/4.0 "
    "Chrome/111.0.5563.116 Mobile Safari/537.36 MicroMessenger/8.0.47.2560 WeChat/arm64 Language/zh_CN"
)
NGINX = """user www-data;
pid /run/nginx.pid;
error_log stderr;
events {{}}
http {{
access_log off;
server {{
listen 127.0.0.1:{port} ssl; ssl_certificate {certificate}; ssl_certificate_key {key}; root {root};
}}
{desk}}}
"""
TECHNICAL = re.compile(r"(?i)\bgit\b|cunwu|命令|送出|这台电脑|仓库|content/|(?<![\w:/.])/\w+/", re.ASCII)
SEPTEMBER = ledger(
    "001,2026-09-01,,上月结转,村委会,银行,上月结转,,,49000.00,",
    "002,2026-09-05,记-001,收鱼塘承包费,村委会,银行,发包收入,3000.00,,52000.00,",
    "003,2026-09-09,记-002,修水渠,村委会,银行,维修养护,,1200.00,50800.00,",
    title="青石村2026年9月财务收支公开表",
)
OCTOBER = ledger(
    "001,2026-10-01,,上月结转,村委会,银行,上月结转,,,50800.00,",
    "002,2026-10-12,记-001,修路灯,村委会,银行,维修养护,,350.00,50450.00,",
    title="青石村2026年10月财务收支公开表",
)
PERSONS = """青石村2026年第三季度高龄津贴发放表
编号,组,户主,数量,单位,标准,金额
001,一组,冉某戊,3,月,50.00,150.00
002,二组,谭某庚,3,月,50.00,150.00
合计,,,,,,300.00
""".encode()
# The supervisor's is not the clerk's.
SIGNATURE = "yutang-daocao-qingwa"
_PATIENCE_MS = 120_000
# Axe takes a second for a screen: the short walk shows it only the first of each of these.
_RECURRING = ("invitation", "invited", "sign-in", "preview", "waiting", "review", "public", "board")


@dataclass(frozen=True)
class Installed:
    """A county's server; ``invitation`` is the administrator's, as the installation printed it."""

    server: BackedUp
    address: str
    invitation: str
    public: Visitor
    running_desk: ExitStack


def health(store: Path) -> dict[str, str]:
    readings = json.loads(cunwu("doctor", store, "--format", "json").stdout)["readings"]
    return {
        reading["name"]: reading["state"] for reading in readings if reading["name"] in ("desk", "accounts")
    }


@pytest.fixture
def installed(tmp_path: Path) -> Iterator[Installed]:
    """Yield a desk that was started before the first push, and has opened by itself."""
    server, port, public_port, output_file = BackedUp(tmp_path), free_port(), free_port(), tmp_path / "said"
    certificate, key = certificate_in(tmp_path)
    public = Visitor(f"https://localhost:{public_port}", certificate)
    server.make()
    server.edit(COUNTY, "2026-09-25", "2026-11-05")
    server.append(COUNTY, f"sign_off: required\nsite_url: {public.address}/\n")
    server.keep_lists_apart()
    desk = ("--desk", f"localhost:{port}", "--desk-port", str(free_port()))
    tls = ("--desk-certificate", certificate, "--desk-key", key)
    printed = server.run("install-server", server.store, server.www, "--no-night", *desk, *tls)
    site = (tmp_path / "srv/county-desk/nginx.conf").read_text("utf-8")
    site = site.replace(f"listen {port}", f"listen 127.0.0.1:{port}").replace("listen [::]", "# ")
    root = server.www / "current"
    config = NGINX.format(port=public_port, certificate=certificate, key=key, root=root, desk=site)
    address = f"https://localhost:{port}"
    with nginx(config, tmp_path / "nginx", port), ExitStack() as running_desk:
        running_desk.enter_context(running(printed_commands(printed)[0], output_file))
        wait_until(lambda: "还没有收到本县的记录" in Visitor(address, certificate).get("/").text, output_file)
        assert health(server.store) == {"desk": "doubtful"}
        server.run("sync", server.store)
        wait_until(lambda: Visitor(address, certificate).get("/sign-in").status == 200, output_file)
        (invitation,) = re.findall(r"https://\S+/invitation/[\w-]+", printed)
        yield Installed(server, address, invitation, public, running_desk)


class User(Watched):
    """Somebody at the desk, whose ``actions`` are counted, and each of whose screens is judged."""

    def __init__(self, browser: Browser, address: str, folder: Path, name: str, **options: Any) -> None:
        size = options.pop("viewport", DESK)
        super().__init__(browser, address, size, scripts=True, ignore_https_errors=True, **options)
        self.name, self.actions, self._folder, self.keeps_all = name, 0, folder, False
        self.judged: set[str] | None = None
        self.page.set_default_timeout(_PATIENCE_MS)
        self.page.on("console", lambda line: line.type == "error" and self.complaints.append(line.text))

    def open(self, link: str, screen: str) -> None:
        """Tap a link that came by message, or a bookmark."""
        self.actions += 1
        self.page.goto(link)
        self.screen(screen)

    def click(self, words: str | Locator, screen: str, fields: Mapping[str, str] | None = None) -> None:
        """Fill in the fields with these names, if any, and press a button or a link."""
        self.actions += 1
        for name, text in (fields or {}).items():
            self.page.locator(f'[name="{name}"]').fill(text)
        self.press(self._named(words) if isinstance(words, str) else words)
        if screen:
            self.screen(screen)

    def put_in(self, name: str, content: bytes, screen: str) -> None:
        """Choose a sheet on the first page."""
        with self.page.expect_navigation():
            self.choose("#files", name, content)
        self.screen(screen)

    def choose(self, chooser: str, name: str, content: bytes) -> None:
        """Choose a file."""
        self.actions += 1
        self.page.set_input_files(chooser, {"name": name, "mimeType": "", "buffer": content})

    def copy_link(self) -> str:
        """Press 复制, and return the link in what was copied."""
        self.actions += 1
        self._named("复制").click()
        return str(re.findall(r"https://\S+", self.page.evaluate("String(getSelection())"))[0])

    def screen(self, name: str) -> None:
        """Note all that is wrong with the screen, and keep a picture if somebody will look at it."""
        page = self.page
        wrong = ["scrolls sideways"] if page.evaluate(SIDEWAYS) > 0 else []
        wrong += page.evaluate(SMALL) + TECHNICAL.findall(page.locator("body").text_content() or "")
        wrong += [
            f"{violation['id']} {node['target']}"
            for violation in (violations_of_whole(page) if self._is_new(name) else ())
            for node in violation["nodes"]
        ]
        self.complaints += [f"{name}: {complaint}" for complaint in wrong]
        if wrong or self.keeps_all:
            number = len(list(self._folder.glob("*.png"))) + 1
            page.screenshot(path=self._folder / f"{number:02}-{self.name}-{name}.png", full_page=True)

    def _is_new(self, screen: str) -> bool:
        if self.judged is None:
            return True
        kind = next(filter(screen.endswith, _RECURRING), f"{self.name} {screen}")
        is_new = kind not in self.judged
        self.judged.add(kind)
        return is_new

    def _named(self, words: str) -> Locator:
        button, link = (self.page.get_by_role(role, name=words, exact=True) for role in ("button", "link"))
        return button.or_(link).first


def accept(user: User, invitation: str, password: str) -> None:
    user.open(invitation, "invitation")
    fields = {"password": password, "again": password}
    for secret in user.page.locator("#code-secret").all_inner_texts():
        fields["code"] = code_at(secret.replace(" ", ""), datetime.now(UTC))
    user.click("确定并登录", "first-page", fields)


def invite(administrator: User, name: str, role: str) -> str:
    administrator.page.locator("[name=role]").select_option(role)
    administrator.page.locator("[name=place]").select_option(QINGSHI)
    administrator.click("生成邀请", "invited", {"login": name})
    link = administrator.copy_link()
    administrator.click("交给本人了，回到账号", "")
    return link


def come_back(user: User, password: str) -> None:
    """Begin a later month: signed out, and with no action counted."""
    user.page.context.clear_cookies()
    user.actions = 0
    user.open(user.address, "sign-in")
    user.click("登录", "board", {"login": user.name, "password": password})


def approve(supervisor: User, public: Visitor, what: str) -> str:
    """Approve what is on the screen; return the public page to which the desk leads once it says 已经公开."""
    supervisor.click("通过", "", {"passphrase": SIGNATURE})
    expect(supervisor.page.locator("h1")).to_have_text("已经公开", timeout=_PATIENCE_MS)
    supervisor.page.wait_for_load_state()
    supervisor.screen(f"{what}-public")
    pictures = supervisor.page.locator("#group img").evaluate_all("all => all.map(one => one.naturalWidth)")
    assert pictures == [750] * supervisor.page.locator("[data-points]").count()
    return public.get(
        supervisor.page.locator(".outcome-link a").inner_text().removeprefix(public.address)
    ).text


def see_it_public(clerk: User, what: str) -> None:
    clerk.page.reload()
    clerk.click("看公开了没有", f"{what}-public")
    assert clerk.page.locator("h1").inner_text() == "已经公开"


def first_month(clerk: User, supervisor: User, public: Visitor) -> None:
    clerk.put_in("九月账.csv", SEPTEMBER, "ledger")
    clerk.click("附票据（发票、收据的照片）", "receipt-rows")
    clerk.click(clerk.page.get_by_role("link", name="修水渠"), "receipt-form")
    clerk.choose('[name="file.0"]', "照片.jpg", photograph(900, 600))
    clerk.click("看一看，再附上", "receipt-cover", {"caption.0": "水渠发票"})
    clerk.page.get_by_label("我已看过").check()
    clerk.click("附上", "receipt-attached")
    clerk.click("下一步：看看公开后的样子", "ledger-preview")
    clerk.click("提交", "ledger-waiting")
    supervisor.open(clerk.copy_link(), "ledger-review")
    page = approve(supervisor, public, "ledger")
    assert ("50,800.00" in page, "水渠发票" in page) == (True, True)
    picture = re.findall(r'/qingshi/receipts/[^"]+\.jpg', page)[0]
    assert public.get(picture).status == 200


def correction(clerk: User, supervisor: User, public: Visitor) -> None:
    clerk.click("发现有错，去更正", "correction")
    assert "请点表里要改的那一格" in clerk.page.locator(".question").inner_text()
    clerk.page.get_by_role("cell", name="修水渠", exact=True).click()
    clerk.page.locator("td.open input:not([type=hidden])").fill("修三组水渠")
    clerk.click("保存并重新检查", "correction-saved")
    clerk.click("下一步：看看公开后的样子", "correction-preview")
    clerk.click("提交", "correction-waiting", {"reason": "摘要漏写了组别"})
    supervisor.open(clerk.copy_link(), "correction-review")
    page = approve(supervisor, public, "correction")
    assert [text in page for text in ("修三组水渠", "摘要漏写了组别", "水渠发票")] == [True] * 3


def list_of_persons(clerk: User, supervisor: User, public: Visitor) -> None:
    clerk.click("本月的事", "board")
    clerk.put_in("高龄津贴.csv", PERSONS, "list")
    clerk.click("下一步：看看公开后的样子", "list-preview")
    days = {"posted_from": "2026-11-05", "posted_to": "2026-11-25", "place": "村委会公开栏"}
    clerk.click("提交", "list-waiting", days)
    supervisor.open(clerk.copy_link(), "list-review")
    supervisor.click("2 行名单", "list-rows")
    supervisor.click(supervisor.page.locator(".rv-back a").first, "")
    supervisor.click("原表", "list-original")
    supervisor.click(supervisor.page.locator(".rv-back a").first, "")
    assert "谭某庚" in approve(supervisor, public, "list")


def telephone(clerk: User, supervisor: User, public: Visitor) -> None:
    clerk.click("本月的事", "")
    clerk.click("填一条：提问答复、工程、合同、电话", "forms")
    clerk.click("登记电话", "telephone")
    clerk.click("提交", "telephone-waiting", {"title.0": "村务监督委员会", "phone.0": "023-67891234"})
    supervisor.open(clerk.copy_link(), "telephone-review")
    assert "023-67891234" in approve(supervisor, public, "telephone")


def later_month(clerk: User, supervisor: User, public: Visitor) -> None:
    come_back(clerk, PASSWORD)
    clerk.put_in("十月账.csv", OCTOBER, "later")
    clerk.click("下一步：看看公开后的样子", "")
    clerk.click("提交", "")
    come_back(supervisor, SIGNATURE)
    supervisor.click("去审核", "later-review")
    assert "50,450.00" in approve(supervisor, public, "later")


def settings(administrator: User, installed: Installed) -> None:
    title = "青禾 *公开* {{ 7 }} [栏](x)"
    administrator.click("设置", "settings")
    administrator.click("下一步：看看改动", "settings-change", {"title": title})
    administrator.click("保存并公开", "")
    wait_until(lambda: title in installed.public.get("/").text, installed.server.folder / "said")


def doctor_follows_backup_and_stop(installed: Installed) -> None:
    server = installed.server
    assert health(server.store) == {"desk": "good", "accounts": "doubtful"}
    server.run("backup", server.store, "--to", server.disk)
    assert health(server.store) == {"desk": "good", "accounts": "good"}
    installed.running_desk.close()
    os.utime(server.folder / "srv/county-keys/desk-accounts", (0, 0))
    assert health(server.store) == {"desk": "bad", "accounts": "bad"}


@pytest.mark.soak
@pytest.mark.parametrize(
    "further",
    [(list_of_persons,), pytest.param((correction, list_of_persons, telephone), marks=pytest.mark.soak)],
    ids=["ledgers and a list", "all"],
)
def test_a_county_publishes_by_clicks_alone_and_every_approval_is_signed(
    browser: Browser, installed: Installed, tmp_path: Path, request: pytest.FixtureRequest, further
):
    screens, public, server = tmp_path / "screens", installed.public, installed.server
    screens.mkdir()
    phone = {"viewport": PHONE, "user_agent": WECHAT, "has_touch": True}
    users = administrator, clerk, supervisor = [
        User(browser, installed.address, screens, name, **options)
        for name, options in (("administrator", {}), ("clerk", {}), ("supervisor", phone))
    ]
    judged: set[str] | None = None if request.node.get_closest_marker("soak") else set()
    for user in users:
        user.judged = judged
        user.keeps_all = request.config.getini("tmp_path_retention_policy") == "all"
        request.addfinalizer(user.page.context.close)

    accept(administrator, installed.invitation, "hetao-shuiqu-denglong")
    administrator.click("去邀请", "")
    accept(clerk, invite(administrator, clerk.name, "clerk"), PASSWORD)
    accept(supervisor, invite(administrator, supervisor.name, "supervisor"), SIGNATURE)
    administrator.screen("accounts")
    first_month(clerk, supervisor, public)
    assert (clerk.actions, supervisor.actions) == (11, 4)
    see_it_public(clerk, "ledger")
    for hand_in in further:
        hand_in(clerk, supervisor, public)
        see_it_public(clerk, hand_in.__name__)
    later_month(clerk, supervisor, public)
    assert (clerk.actions, supervisor.actions) == (5, 4)
    clerk.click("已公开", "approved")

    complaints = [f"{user.name} {complaint}" for user in users for complaint in user.complaints]
    assert not complaints, "\n".join(complaints)
    server.follow()
    signers = f"gpg.ssh.allowedSignersFile={server.root}/site_config/allowed_signers"
    approvals = server.git(
        "-c", signers, "log", "--merges", "--grep=^审核: ", "--format=%G? %GS"
    ).splitlines()
    assert (len(approvals), len(set(approvals)), approvals[0][:2]) == (2 + len(further), 1, "G ")
    assert "谭某庚" not in server.git("log", "--all", "--patch", "--no-textconv")
    verified = cunwu("verify", server.www / "current", "--all", cwd=server.root)
    assert verified.returncode == 0, verified.stdout + verified.stderr
    settings(administrator, installed)
    doctor_follows_backup_and_stop(installed)
