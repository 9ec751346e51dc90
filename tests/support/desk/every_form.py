"""For each kind of form at the desk: a county in which it can be sent, and its fields."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from io import BytesIO
from pathlib import Path

from tests.support.bank import qingshi_export
from tests.support.counties import written
from tests.support.desk import packets, questions
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import (
    TARGET,
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    ledger,
    one_village,
    reviewed,
    signed,
    waiting,
    work_of,
)
from tests.support.desk.documents import begun, filled
from tests.support.desk.receipts import attach
from tests.support.desk.rows import ShownForm, register_county
from tests.support.flags.paid_twice import pay_twice, planted_flag
from tests.support.invoices import invoice_xml

SHEET = {"file": "账.csv", "sheet": "账"}
NOTICE = {"标题": "停水通知", "日期": "2026-10-09", "发布": "青石村村民委员会", "正文": "请各户留意。"}
NEW_PASSWORD = "zhuyuan-lanhua-shiqiao"
POSTING = {"posted_from": "2026-11-22", "place": "村委会公开栏"}
# A file is its content and its name.
Fields = Mapping[str, str | tuple[bytes, str]]


@dataclass
class Form:
    """A form on the ``page`` of a ``sender``. ``older`` are the fields that differ in a second window.

    ``older`` is None for a form that acts on nothing which exists, so that it cannot become outdated.
    ``meanwhile`` changes the subject of a form that does not change it itself.
    """

    sender: Clerk
    page: str
    action: str
    fields: Fields = field(default_factory=dict)
    older: Fields | None = field(default_factory=dict)
    meanwhile: Callable[[], object] = lambda: None


class Office:
    """One county, with either of its two desks."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.make_county: Callable[[Path], Path] = one_village

    @cached_property
    def county(self) -> Path:
        return self.make_county(self.folder / "county")

    @cached_property
    def clerk(self) -> Clerk:
        """Return the clerk at the desk of one PC."""
        return Clerk(self.county, self.folder / "home")

    @cached_property
    def desk(self) -> Desk:
        return Desk(self.county, self.folder / "home")

    def draft(self) -> str:
        return work_of(self.clerk.put_in("账.csv", ledger()))

    def submission(self) -> str:
        """Return the short name of a waiting submission, which has a reviewer."""
        enrolled(self.clerk)
        hand_in(self.clerk, self.clerk.put_in("账.csv", ledger()))
        return waiting(self.clerk).rpartition("/")[2]


FORMS: dict[str, Callable[[Office], Form]] = {}


def form_of(endpoint: str) -> Callable[[Callable[[Office], Form]], Callable[[Office], Form]]:
    return lambda prepare: FORMS.setdefault(endpoint, prepare)


def _edit(office: Office, page: Page, route: str, fields: Fields, older: Fields) -> Form:
    """Return a form that edits the draft on ``page``."""
    work = work_of(page)
    sent = {"version": page.field("version"), **SHEET, **fields}
    return Form(office.clerk, work, f"{work}/{route}", sent, older)


def _sheet_edit(route: str, fields: Fields, older: Fields) -> Callable[[Office], Form]:
    return lambda office: _edit(office, office.clerk.put_in("账.csv", ledger()), route, fields, older)


def _creation(page: str, action: str, fields: Fields) -> Callable[[Office], Form]:
    return lambda office: Form(office.clerk, page, action, fields, older=None)


FORMS |= {
    "home.begin": _creation("/forms", "/works", {"files": (ledger(), "账.csv")}),
    "sheet.edit_cells": _sheet_edit("cells", {"cell.D5": "修东渠"}, {"cell.D5": "修西渠"}),
    "sheet.place": _sheet_edit("place", {"period": "2026-10"}, {"period": "2026-11"}),
    "sheet.words": _sheet_edit("words", {"set.备注": "甲"}, {"set.备注": "乙"}),
    "answers.row": _sheet_edit("rows", {"answer": "5=合计"}, {"answer": "4=合计"}),
    "answers.names": _sheet_edit("names", {"act": "mask"}, {"act": "keep"}),
    "pictures.compared": _sheet_edit("compared", {"compared": "1"}, {"with_cells": "1", "cell.D5": "修西渠"}),
    "submit.give_up": _sheet_edit("give-up", {"paths": TARGET}, {"act": "resume"}),
}


@form_of("answers.figure")
def _figure(office: Office) -> Form:
    page = questions.put_in(office.clerk)
    fields = {"account": page.field("account"), "amount": "614703.18"}
    return _edit(office, page, "figures", fields, {"amount": "1.00"})


@form_of("answers.link")
def _link(office: Office) -> Form:
    office.make_county = register_county
    book = "青石村村集体2026年10月银行存款日记账\n日期,摘要,收入,支出\n2026-10-11,付三组道路硬化进度款,,8800"
    work = work_of(office.clerk.put_in("账.csv", book.encode()))
    (table,) = office.clerk.context.read(office.clerk.context.uploads.load(work[-16:])).report.placed
    offer = table.links[0]
    fields = {"link": offer.key_of(offer.choices[0])[2], "act": "yes"}
    return _edit(office, office.clerk.get(work), "links", fields, {"act": "no"})


@form_of("document.choose_item_and_village")
def _what(office: Office) -> Form:
    page = office.clerk.put_in("无题.txt", "大家好\n明天停水。\n".encode())
    return _edit(office, page, "what", {"item": "notice", "village": "qingshi"}, {"item": "village_rules"})


@form_of("document.save")
def _document(office: Office) -> Form:
    older = {"field.标题": "停电通知", "pasted": "停电通知\n明天停电。"}
    return _edit(office, begun(office.clerk, "notice"), "document", {"field.标题": "停水通知"}, older)


@form_of("rows.begin")
def _new_row(office: Office) -> Form:
    office.make_county = register_county
    address = "/rows/qingshi/petitions/form"
    fields = {**ShownForm(office.clerk.get(address)).values, "field.诉求": "路灯不亮"}
    return Form(office.clerk, address, address, fields, older=None)


@form_of("rows.save")
def _row(office: Office) -> Form:
    form = _new_row(office)
    page = office.clerk.follow(office.clerk.post(form.action, form.fields))
    fields = {**ShownForm(page).values, "field.诉求": "水渠漏水"}
    return _edit(office, page, "row", fields, {"field.诉求": "路面有坑"})


def _held_picture(page: Page) -> dict[str, str]:
    return {name: page.field(name) for name in ("picture.0", "file.0", "caption.0")} | {"looked": "1"}


@form_of("invoices.read")
def _invoices(office: Office) -> Form:
    work = office.draft()
    fields = {"table": TARGET, "files": (invoice_xml(), "发票.xml")}
    return Form(office.clerk, work, f"{work}/invoices", fields, meanwhile=lambda: attach(office.clerk, work))


@form_of("invoices.confirm")
def _confirm(office: Office) -> Form:
    work = office.draft()
    page = office.clerk.post(
        f"{work}/invoices", {"table": TARGET, "files": (BytesIO(invoice_xml()), "发票.xml")}
    )
    fields = {"table": TARGET, "row.0": "003", **_held_picture(page)}
    return Form(office.clerk, work, f"{work}/invoices/confirm", fields, {"row.0": "002"})


@form_of("submit.hand_in")
def _hand_in(office: Office) -> Form:
    address = f"{office.draft()}/submit"
    fields = {"version": office.clerk.get(address).field("version"), "role": "报账员"}
    return Form(office.clerk, address, address, fields)


@form_of("submit.keep_both")
def _keep_both(office: Office) -> Form:
    clerk = office.clerk
    water = filled(clerk, begun(clerk, "notice"), NOTICE)
    hand_in(clerk, filled(clerk, begun(clerk, "notice"), NOTICE | {"标题": "停电通知"}))
    clash = hand_in(clerk, water)
    return _edit(office, clash, "keep-both", {"paths": clash.field("paths")}, {})


@form_of("links.state")
def _published_link(office: Office) -> Form:
    office.make_county = register_county
    row = "001,2026-10-11,付路肩款,村集体,银行,工程建设,,8800.00"
    written(office.county, TARGET, f"序号,日期,摘要,主体,账户,类别,收入,支出\n{row}\n")
    fields = {"entry": "1 2026-10-11 8800.00", "link": "项目 2026-02"}
    return Form(office.clerk, "/links/qingshi", "/links/qingshi", fields)


@form_of("review.decide")
def _decide(office: Office) -> Form:
    address = f"/review/{office.submission()}"
    fields = signed(office.clerk, act="pass")
    return Form(office.clerk, address, address, fields, {"act": "return", "reason": "缺凭证"})


@form_of("done.undo")
def _undo(office: Office) -> Form:
    name = office.submission()
    return Form(office.clerk, f"/review/{name}", f"/done/{name}/undo", {"role": "报账员", "reason": "交错了"})


@form_of("done.dismiss")
def _dismiss(office: Office) -> Form:
    name = office.submission()
    reviewed(office.clerk, f"/review/{name}", act="return", reason="缺凭证")
    return Form(office.clerk, f"/done/{name}", f"/done/{name}/dismiss", older=None)


@form_of("done.ask_posting")
def _ask_posting(office: Office) -> Form:
    clerk = office.desk.person("clerk")
    hand_in(clerk, clerk.put_in("账.csv", ledger()))
    page = waiting(clerk).replace("/review/", "/done/")
    packets.approve_all(office.desk.person("supervisor"))
    return Form(clerk, page, f"{page}/ask-posting", POSTING, {"place": "村口"})


@form_of("done.send")
def _send(office: Office) -> Form:
    git(office.folder, "clone", "--quiet", "--bare", str(office.county), "server.git")
    git(office.county, "remote", "add", "origin", str(office.folder / "server.git"))
    git(office.county, "push", "--quiet", "--set-upstream", "origin", "main")
    office.submission()
    return Form(office.clerk, "/done", "/send", older=None)


def _step(clerk: Clerk, page: str, action: str, **fields: str) -> Form:
    sent = {"version": clerk.get(page).field("version"), "text": "请看台班单", **fields}
    return Form(clerk, page, action, sent, {"text": "请看合同"})


@form_of("flags.one")
def _ask(office: Office) -> Form:
    address = f"/flags/of/qingshi/{planted_flag(pay_twice(office.county)).id}"
    return _step(office.clerk, address, address, step="ASK")


def _reconciled(office: Office) -> tuple[Clerk, list[str]]:
    """Return the auditor, and the references of the lines of a statement that she has brought."""
    export = qingshi_export(office.county, "2026-08", ("2026-08-14", "-36000.57", "现金支取"))
    auditor = office.desk.person("auditor", "qingxi")
    page = auditor.follow(auditor.post("/bank/qingshi", {"file": (BytesIO(export), "流水.csv")}))
    return auditor, re.findall(r'name="reference" value="([^"]+)"', page.html)


@form_of("bank.pair")
def _pair(office: Office) -> Form:
    auditor, references = _reconciled(office)
    match = next(reference for reference in references if "+" in reference)
    return Form(auditor, "/bank/qingshi", "/bank/qingshi/pair", {"reference": match, "undo": ""})


def _accountant(office: Office, *files: packets.File) -> tuple[Person, Page]:
    office.make_county = packets.two_villages
    accountant = office.desk.person("township", "qingxi")
    return accountant, packets.drop(accountant, *files)


_BOOKS = packets.VILLAGES[0]
_BOARD = "/?month=2026-10"
_OTHER_LEDGER = _BOOKS.ledger("2026-10-20,买灯泡,村集体,银行,其他支出,,12.00,")


@form_of("packet.drop")
def _replace_ledger(office: Office) -> Form:
    accountant, board = _accountant(office, _OTHER_LEDGER)
    action = re.findall(r'action="(/packet\?village=\w+)"', board.html)[0]
    name, content = _BOOKS.ledger()
    line = {"line.village": _BOOKS.slug, "line.item": "finance", "line.period": "2026-10"}
    fields = {"month": "2026-10", **line, "act": "replace", "files": (content, name)}
    return Form(accountant, _BOARD, action, fields, {"files": (_OTHER_LEDGER[1], name)})


@form_of("packet.answer_statement")
def _place_statement(office: Office) -> Form:
    accountant, _board = _accountant(office, packets.VILLAGES[5].statement())
    fields = {"month": "2026-10", "act": "place", "village": _BOOKS.slug}
    return Form(accountant, _BOARD, "/packet/statements/1", fields, {"act": "discard"})


@form_of("account.leave")
def _sign_out(office: Office) -> Form:
    return Form(office.desk.person("clerk"), "/account", "/sign-out", older=None)


@form_of("account.change_password")
def _change_password(office: Office) -> Form:
    fields = {"current": PASSWORD, "password": NEW_PASSWORD, "again": NEW_PASSWORD}
    return Form(office.desk.person("clerk"), "/account", "/account", fields)


@form_of("administration.change")
def _reset(office: Office) -> Form:
    office.desk.person("clerk")
    return Form(office.desk.person("administrator"), "/accounts/1", "/accounts/1", {"act": "reset"})


@form_of("settings.change")
def _settings(office: Office) -> Form:
    administrator = office.desk.person("administrator")
    address = "/settings/county"
    fields = {"seen.title": administrator.get(address).field("seen.title"), "title": "村务", "act": "save"}
    return Form(administrator, address, address, fields, {"title": "村务公开"})
