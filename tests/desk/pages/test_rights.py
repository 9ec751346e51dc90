"""Rights at the county's desk: every route as every role, for one's own village and another's."""

from __future__ import annotations

import re
from io import BytesIO
from itertools import product

import pytest

from generator.desk.pages.sign_in.route_rights import OPEN_ROUTES, ROUTE_ACTIONS
from generator.desk.stores.uploads import TableHints
from tests.support.desk.accounts import PASSWORD, QINGSHI, ZHUYUAN, Desk, Person
from tests.support.desk.clerks import (
    TARGET,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
    work_of,
)

pytestmark = pytest.mark.slow

ROLES = ("clerk", "township", "supervisor", "auditor", "administrator")
PREPARERS, READERS = ("clerk", "township"), ("clerk", "township", "supervisor", "auditor")
# Who may use a route, by the first pattern that its method and address match. Not taken from the program.
EXPECTED = (
    (r"GET /(static|language)/|\w+ /sign-in|\w+ /invitation/", (*ROLES, "nobody")),
    (r"\w+ /(reviewers|send|bundles|receive)", ()),
    (r"\w+ /packet", ("township",)),
    (r"\w+ /bank", ("township", "auditor")),
    (r"GET /settings/history", ("administrator", "auditor")),
    (r"\w+ /(accounts|villages|settings)", ("administrator",)),
    (r"\w+ /account$|POST /sign-out|GET /$|GET /forms|GET /preview/guide/", ROLES),
    (r"GET /flags/assets/", ROLES),
    (r"POST /flags/.*/close", ("auditor",)),
    (r"\w+ /(flags|records)", ("township", "auditor")),
    (r"\w+ /questions/", PREPARERS),
    (r"\w+ /(works|documents|nil|rows|contacts|links|submissions|preview/work)|\w+ /receipts$", PREPARERS),
    (r"POST /done/.*/(undo|ask-posting|dismiss)", PREPARERS),
    (r"POST /review/|GET /review/.*/return|POST /done/.*/posting", ("supervisor",)),
    (r"GET /(review|done|receipts/|preview/submission)", READERS),
    (r"\w+ /handouts/", READERS),
)


def requests_of(desk: Desk, key: str, name: str) -> list[tuple[str, str, bool]]:
    """Return method and address of every route, and whether it names 青石村's draft or submission."""
    violations = []
    for rule in desk.app.url_map.iter_rules():
        kinds = {"work": key, "submission": name, "guide": "all"} if "kind" in rule.arguments else {"": key}
        for kind, value in kinds.items():
            values = {"kind": kind, "key": value, "name": name, "number": "999", "village": "qingshi"}
            address = re.sub(r"<(?:[^<>]*:)?(\w+)>", lambda match, v=values: v.get(match[1], "x"), rule.rule)
            is_placed = kind != "guide" and bool({"key", "name", "village"} & rule.arguments)
            violations += [
                (method, address, is_placed) for method in sorted(rule.methods - {"HEAD", "OPTIONS"})
            ]
    # What ends a draft or a session comes last.
    return sorted(violations, key=lambda request: (request[1] == "/sign-out", request[1].endswith("/drop")))


def is_let_through(person: Person, method: str, address: str) -> bool:
    page = person.get(address) if method == "GET" else person.post(address)
    assert page.status < 500, (method, address)
    if address == "/sign-out":
        return page.status == 302
    is_sent_to_sign_in = page.onward.startswith("/sign-in") or (page.status == 401 and address != "/sign-in")
    return page.status != 403 and not is_sent_to_sign_in


def test_every_route_has_a_right_or_belongs_to_the_desk_of_one_pc(desk):
    unlisted = [
        rule.rule
        for rule in desk.app.url_map.iter_rules()
        if rule.endpoint not in {*ROUTE_ACTIONS, *OPEN_ROUTES}
    ]

    assert [rule for rule in unlisted if not re.match("/(reviewers|send|bundles|receive)", rule)] == []
    assert {*ROUTE_ACTIONS, *OPEN_ROUTES} <= set(desk.app.view_functions)


@pytest.mark.parametrize(
    ("role", "place"), [*product(READERS, (QINGSHI, ZHUYUAN)), ("administrator", "."), ("nobody", ".")]
)
@in_county(lean_git_county)
def test_a_role_gets_through_exactly_the_routes_granted_to_it(desk, role, place):
    owner = desk.person("clerk", name="青石村的报账员")
    hand_in(owner, owner.put_in("账.csv", ledger()))
    name = waiting(owner).rpartition("/")[2]
    key = work_of(owner.put_in("账.csv", ledger())).rpartition("/")[2]
    own_place = {QINGSHI: "qingxi", ZHUYUAN: "baiyun"}[place] if role == "township" else place
    person = desk.browser() if role == "nobody" else desk.person(role, own_place)

    wrong = []
    for method, address, is_placed in requests_of(desk, key, name):
        roles = next(roles for pattern, roles in EXPECTED if re.match(pattern, f"{method} {address}"))
        expected = role in roles and (place == QINGSHI or role == "administrator" or not is_placed)
        if is_let_through(person, method, address) != expected:
            wrong.append((method, address, expected))

    assert wrong == []


@in_county(lean_git_county)
def test_no_list_shows_another_villages_work(desk):
    owner = desk.person("clerk")
    hand_in(owner, owner.put_in("账.csv", ledger()))
    owner.put_in("青石的草稿.csv", ledger())

    neighbour = desk.person("clerk", ZHUYUAN)

    for address in ("/", "/review", "/done", "/forms", "/nil", "/receipts"):
        page = neighbour.get(address)
        assert (page.status, "青石" in page.html) == (200, False), address


@pytest.mark.parametrize(
    "address", ["/nil?village=qingshi", "/receipts?village=青石村", "/forms?village=qingshi"]
)
@in_county(lean_git_county)
def test_another_villages_name_typed_into_the_address_is_refused(desk, address):
    page = desk.person("clerk", ZHUYUAN).get(address)

    assert (page.status, "不在您的负责范围内" in page.text) == (403, True)


@in_county(lean_git_county)
def test_another_villages_sheet_can_be_neither_compared_previewed_nor_handed_in(desk, county):
    neighbour = desk.person("clerk", ZHUYUAN)
    wrong_opening = "001,2026-10-01,,上月结转,村集体,银行,上月结转,,,1.00,"

    page = neighbour.put_in("账.csv", ledger(wrong_opening))
    refused = neighbour.post(f"{work_of(page)}/submit", {"version": "1"})
    key = work_of(page).rpartition("/")[2]

    assert "这是青石村的表，不归这里交" in page.text
    findings = desk.context.read(desk.context.uploads.load(key)).findings
    assert [finding.finding.code for _file, finding in findings] == ["sheet-village-outside"]
    assert "612" not in page.text
    assert (refused.status, neighbour.get(f"/preview/work/{key}/qingshi/").status) == (422, 404)
    assert git(county, "branch", "--list", "desk/*") == ""


@in_county(lean_git_county)
def test_a_village_clerk_cannot_open_the_townships_draft(desk):
    draft = work_of(desk.person("township", "qingxi").put_in("账.csv", ledger()))

    assert desk.person("clerk").get(draft).status == 403


def test_the_register_names_the_roles_of_the_accounts_whatever_the_forms_say(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    hand_in(clerk, clerk.put_in("账.csv", ledger()), role="镇长")

    supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD, "reviewer": "somebody"})

    assert (county / TARGET).is_file()
    last_line = (county / "content" / QINGSHI / "publications.csv").read_text("utf-8").splitlines()[-1]
    assert ",报账员,村务监督委员会," in last_line


def test_a_supervisor_cannot_sign_with_a_colleagues_key_even_knowing_the_password(desk, county):
    clerk, colleague = desk.person("clerk"), desk.person("supervisor", name="老赵")
    supervisor = desk.person("supervisor", name="老钱")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    signers = {
        name: desk.county_desk.accounts.named(name).signer for name in (colleague.name, supervisor.name)
    }

    supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD, "reviewer": signers["老赵"]})

    assert f"（{signers['老钱']}）" in git(county, "log", "-1", "--format=%B")


@in_county(lean_git_county)
def test_an_account_that_brings_too_many_files_is_stopped_and_keeps_its_drafts(desk):
    clerk, neighbour = desk.person("clerk"), desk.person("clerk", ZHUYUAN)
    draft = work_of(clerk.put_in("账.csv", ledger()))
    for _upload in range(299):
        desk.county_desk.throttle.may_upload(desk.county_desk.accounts.named(clerk.name).number)

    refused, other = (
        person.post("/works", {"files": (BytesIO(ledger()), "账.csv")}) for person in (clerk, neighbour)
    )

    assert (refused.status, "以前的都在" in refused.text) == (429, True)
    assert (clerk.get(draft).status, other.status) == (200, 302)


def test_a_village_with_two_hundred_drafts_gets_no_more(desk):
    clerk = desk.person("clerk")
    for _draft in range(200):
        desk.context.uploads.begin([("账.csv", b"")], TableHints(), desk.now, places=(QINGSHI,))

    refused = clerk.post("/works", {"files": (BytesIO(ledger()), "账.csv")})

    assert (refused.status, "没交完的太多了" in refused.text) == (422, True)
