"""Every documented setting, switched on in a county that is already publishing, reaches the served site."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable

import pytest

from tests.support.counties import ROOT
from tests.support.publish.hooked_server import COUNTY, HookedServer, published_server
from tests.support.publish.shown_county import AUGUST, VILLAGE
from tests.support.soak import with_soak

Switch = Callable[[HookedServer], object]
OWN, TOWNSHIP = f"{VILLAGE}/village.yaml", "content/qingxi/township.yaml"
HOME, MONTH = "qingshi/index.html", "qingshi/finance/2026-08/index.html"
MOBILE, OTHER_MOBILE, LANDLINE = "1391234" + "5670", "1391234" + "5681", "023-5550" + "1234"


def setting(text: str, file: str = COUNTY) -> Switch:
    """Return a switch that puts the lines ``text`` in place of those with the same keys."""

    def switch(server: HookedServer) -> None:
        lines = (server.root / file).read_text("utf-8")
        for key in re.findall(r"^(\w+):", text, re.MULTILINE):
            lines = re.sub(rf"^{key}:.*\n(?:[ -].*\n)*", "", lines, flags=re.MULTILINE)
        server.write(file, f"{lines}{text}\n")

    return switch


def contacts(phone: str) -> str:
    return f'contacts:\n  - {{title: 办公室, phone: "{phone}", hours: 工作日}}'


def move_records(server: HookedServer) -> None:
    server.git("mv", "content", "records")
    setting("content: records")(server)


def move_lists(server: HookedServer) -> None:
    for root in (server.root, server.work):
        shutil.move(root / "content_private", root.parent / "名 单")
    setting('private_content: "../名 单"  # 不进仓库')(server)
    server.edit("site_config/county.yaml", "\nprivate_content:", '\n"private_content" :')


def sign_log(server: HookedServer) -> None:
    server.install("--key", server.key)
    setting("log_signatures: required")(server)


def sign_commits(server: HookedServer) -> None:
    for key, value in (("gpg.format", "ssh"), ("user.signingkey", server.key), ("commit.gpgsign", "true")):
        server.git("config", key, str(value))
    setting("commit_signatures: required")(server)


def allow_number(server: HookedServer) -> None:
    entry = (
        f"file: {AUGUST}, kind: mobile, column: 摘要, until: '2099-01-01', reason: 商家电话, role: 县管理员"
    )
    server.write("site_config/privacy_allow.yaml", f"allow:\n  - {{{entry}}}\n")
    setting('downloads: "true"')(server)
    server.edit(AUGUST, "维修水渠", f"维修水渠，商家电话 {OTHER_MOBILE}")


def own_look(server: HookedServer) -> None:
    for name, text in (("own.css", "a {}"), ("own.js", "void 0"), ("own.svg", "<svg/>")):
        server.write(f"site_config/theme/assets/{name}", text)
    server.edit("mkdocs.yml", "- assets/cunwu.css", "- assets/cunwu.css\n  - assets/own.css")
    server.edit("mkdocs.yml", "- assets/reader.js", "- assets/reader.js\n  - assets/own.js")
    server.edit("mkdocs.yml", "assets/cunwu.svg", "assets/own.svg")


def list_people(server: HookedServer) -> None:
    person = '[{name: root, role: 县管理员, places: ["."], accounts: [admin]}]'
    server.write("site_config/people.yaml", f"editors: {person}\nkeepers: {person}\nreviewers:\n")


# The keys of a switch, what it does, and a served file with words that it brings there.
SWITCHES: dict[str, tuple[Switch, str, str]] = {
    "downloads": (setting('downloads: "true"'), "downloads/index.html", "county.sqlite"),
    "county title": (
        setting('county: {name: 新县, code: "999800000000"}\ntitle: 新公开栏'),
        "index.html",
        "新公开栏",
    ),
    "profile": (setting("profile: chongqing"), MONTH, "维修水渠"),
    "content": (move_records, MONTH, "维修水渠"),
    "private_content": (move_lists, "qingshi/subsidy/2026Q2--elderly/index.html", "冉某戊"),
    "private_hosts": (setting("private_hosts: [git.example.invalid]"), MONTH, "维修水渠"),
    "receipts ocr_models": (setting("receipts: ../receipts\nocr_models: ../models"), MONTH, "维修水渠"),
    "demo as_of": (setting('demo: "false"\nas_of: "2026-10-20"'), MONTH, "维修水渠"),
    "disclosure_start suggested_days": (
        setting('disclosure_start: "2026-09-01"\nsuggested_days: "3"'),
        MONTH,
        "维修水渠",
    ),
    "site_url": (setting("site_url: https://cunwu.example.invalid:8443/xian/"), "feed.xml", "8443/xian/"),
    "languages": (setting("languages: [en, zh-Hans, zh-Hant]"), f"zh-Hant/{MONTH}", "维修水渠"),
    "language": (setting("language: zh-Hans"), MONTH, "维修水渠"),
    "size_limit_mb": (setting("size_limit_mb: 500"), MONTH, "维修水渠"),
    "register": (setting("register: optional"), MONTH, "维修水渠"),
    "sign_off": (setting("sign_off: required"), MONTH, "维修水渠"),
    "commit_signatures": (sign_commits, MONTH, "维修水渠"),
    "log_signatures": (sign_log, "disclosure-log.sig.jsonl", "admin"),
    "filing_numbers": (
        setting("filing_numbers: [渝ICP备2026012345号-1, 渝公网安备 50024002000123号]"),
        HOME,
        "50024002000123",
    ),
    "categories items doors": (
        setting(
            "categories: {affairs: 其他, welfare: 惠农, finance: 钱}\nitems: [subsidy]\ndoors: [finance]"
        ),
        MONTH,
        "维修水渠",
    ),
    "contacts asking": (
        setting(
            f'{contacts(MOBILE)}\nasking: {{form_url: "https://example.invalid/?r={{ref}}", '
            f'email: wen@example.invalid, sms: "{MOBILE}"}}\ndownloads: "true"'
        ),
        MONTH,
        "wen@example.invalid",
    ),
    "subsidies unshown income_words expense_words": (
        setting(
            "subsidies: [舞狮补助]\nunshown: [部门]\nincome_words: [{word: 光伏, category: 经营收入}]\n"
            "expense_words: [{word: 修路, category: 工程建设}]"
        ),
        MONTH,
        "维修水渠",
    ),
    "thresholds": (setting('thresholds: {large_expense: "500", cash_limit: "10"}'), MONTH, "维修水渠"),
    "village name code kind bodies former_codes households valid_from": (
        setting(
            'name: 青石社区\ncode: "999901001000"\nkind: community\nbodies: [村委会, 村集体经济组织]\n'
            'former_codes: ["999901201000"]\nhouseholds: "386"\nvalid_from: "2026-01-01"',
            OWN,
        ),
        HOME,
        "青石社区",
    ),
    "village valid_to successors": (
        setting('valid_to: "2026-09-01"\nsuccessors: [zhuyuan]', OWN),
        HOME,
        "竹园村",
    ),
    "village contacts": (setting(contacts(MOBILE), OWN), HOME, MOBILE),
    "township": (setting(f"name: 新溪镇\n{contacts(LANDLINE)}", TOWNSHIP), "qingxi/index.html", LANDLINE),
    "allow": (allow_number, MONTH, OTHER_MOBILE),
    "mkdocs": (own_look, MONTH, "assets/own."),
    "people": (list_people, MONTH, "维修水渠"),
}


def test_every_documented_key_of_the_county_has_a_switch():
    manual = (ROOT / "docs/reference/settings.md").read_text("utf-8")
    table = manual.partition("## county.yaml")[2].partition("\n## ")[0]

    assert set(re.findall(r"^\| `(\w+)", table, re.MULTILINE)) <= set(" ".join(SWITCHES).split())


@pytest.mark.slow
@pytest.mark.parametrize("name", with_soak(SWITCHES, *SWITCHES.keys() - {"downloads"}))
def test_a_setting_goes_through_push_build_publish_and_verify(
    name: str, tmp_path_factory: pytest.TempPathFactory
):
    server = published_server(tmp_path_factory)
    switch, path, words = SWITCHES[name]
    switch(server)

    output = server.push()
    night = server.deliver(is_night=True)

    assert "没有发布" not in output, output
    assert "以前的样子" not in output, output
    assert "撤下" not in output, output
    assert night.returncode == 0, night.stderr
    assert words in server.page(path)
    server.verify()
