"""A month at the desk of a county whose every input is English, so that any Chinese is the program's."""

from __future__ import annotations

import re
import shutil
from collections import defaultdict
from io import BytesIO
from pathlib import Path

from generator.desk.pages.background import start_warm_up
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import Clerk, Page, git, hand_in, work_of
from tests.support.desk.documents import begun, filled
from tests.support.desk.receipts import PICTURE, attach
from tests.support.desk.rows import ShownForm, send
from tests.support.english_county import ELECTION, PAYEES, RULES, VILLAGE, EnglishCounty
from tests.support.sample import ROOT
from tests.support.sweep.desk_screens import DeskRecorder, crawl

HEADING = "date,description,category,income,expense,balance\n"
RECORDS = {
    "finance/2026-08.csv": HEADING + "2026-08-01,Opening balance,,,,152000\n"
    "2026-08-08,Fish pond rent,Rental income,8000,,160000\n"
    "2026-08-20,Canal repair,Construction,,72000,88000\n"
    "2026-08-21,Printer toner,Office costs,,300,87700\n",
    "finance/2026-09.csv": HEADING + "2026-09-01,Opening balance,,,,87700\n"
    "2026-09-14,Road patching,Construction,,6000,81700\n"
    "2026-09-14,Road patching,Construction,,6000,75700\n",
    "election/2026-08-16.yaml": ELECTION,
    "election/2026-09-20.yaml": f"title: Committee election\ndate: 2026-09-20\n{ELECTION}",
    "village_rules/2026.yaml": RULES,
}
OCTOBER = (
    "Date,Details,Payee,Money in,Money out,Balance\n2026-10-01,Opening balance,,,,75700\n"
    "2026-10-04,Orchard lease,,1200,,76900\n"
    "2026-10-18,Mill Stream footbridge,Riverside Builders,,20000,56900\n"
    "2026-10-19,Cash withdrawal,,,500,56400\n,Total,,1200,20500,56400\n"
)
WRONG_SHEETS = (
    OCTOBER.replace("10-04", "10-32").replace("20000", "2oooo"),
    OCTOBER.replace("56900", "56000").replace("Orchard lease", "Lease 13800001111"),
    OCTOBER.replace("Details", "Colour").replace("Money in", "Left").replace("Money out", "Right"),
    "Date,Details,Category,Debit,Credit\n03/10/2026,Seeds,Greenery,40,\n04/10/2026,Paint,,,50\n",
    "Date,Details,Money in,Money out\n2026-10-02,Seeds,,40\n2026-10-03,Paint,,60\n2026-10-03,Both,,100\n",
    "Date,Details,Money out\n2026-10-02,Relief for Alice Thornfield who has cancer,500\n",
    "Nothing like a table\n",
)
LIST = "name,ID number,area_mu,rate,amount\nEli Brook,999900195001010017,5,100,500\nFay Dunn,,3.5,100,360\n"
STATEMENT = (
    "Transaction Date,Details,Amount,Running Balance\n2026-08-08,Fish pond rent,8000.00,160000.00\n"
    "2026-08-20,Canal repair,-72000.00,88000.00\n2026-08-25,Account fee,-1500.00,86500.00\n"
)
OCTOBER_STATEMENT = (
    "Transaction Date,Details,Amount,Running Balance\n2026-10-04,Orchard lease,1200.00,76900.00\n"
    "2026-10-18,Footbridge,-20000.00,56900.00\n2026-10-25,Account fee,-15.00,56885.00\n"
)
LEDGER = {"village": "qingshi", "item": "finance", "period": "2026-10"}
SUBSIDY = {"village": "qingshi", "item": "subsidy", "period": "2026Q3", "slug": "farmland"}
DESK_FILES = ("content", "site_config/county.yaml", "site_config/people.yaml")
# Drawing a poster takes a second, so the walk asks for each kind once.
POSTERS = r"/handouts/posters|/done/\w+/poster"
# Each of a hundred items has a blank workbook and a guide, which the command line's sweep reads too.
EVERY_ITEM = "/forms/|/preview/guide/"


def english_county(folder: Path) -> Path:
    """Return a committed county whose only language is English, with the records of two months."""
    county = EnglishCounty(folder)
    settings = (county.root / "site_config/county.yaml").read_text("utf-8")
    settings = re.sub("(?m)^languages:.*", "languages: [en]", settings)
    settings = re.sub("(?m)^disclosure_start:.*", 'disclosure_start: "2026-08-01"', settings)
    county.write("site_config/county.yaml", f"{settings}\nsite_url: https://demo.example/\n")
    village = county.root / VILLAGE / "village.yaml"
    village.write_text(re.sub("(?m)^valid_from:.*", "", village.read_text("utf-8")), "utf-8")
    for name, text in RECORDS.items():
        county.write(f"{VILLAGE}/{name}", text)
    shutil.copytree(ROOT / "content/riverside/willow/projects", county.root / VILLAGE / "projects")
    git(county.root, "add", "--all")
    git(county.root, "commit", "--message=Publish the first records")
    return county.root


def _links(page: Page, pattern: str) -> list[str]:
    return list(dict.fromkeys(re.findall(f'(?:href|action)="({pattern})["#]', page.html)))


def _sent(person: Clerk, address: str, form: dict[str, object], status: int = 302) -> Page:
    """Send a form, which must be answered with ``status``, and return the page at which it ends."""
    page = person.post(address, form)
    assert page.status == status, (address, page.text)
    return person.follow(page) if status == 302 else page


class DeskWalk:
    """The people of one county, and what they do at its desk."""

    def __init__(self, folder: Path, recorder: DeskRecorder) -> None:
        self.folder = folder
        self.recorder = recorder
        self.root = english_county(folder)
        self.desk = Desk(self.root, folder / "home")
        recorder.watch(self.desk.app)
        self.opened: defaultdict[object, set[str]] = defaultdict(set)
        self.clerk = self.desk.person("clerk")
        self.reviewer = self.desk.person("supervisor")
        self.township = self.desk.person("township", "qingxi")
        self.auditor = self.desk.person("auditor", "qingxi")
        self.administrator = self.desk.person("administrator")

    def walk(self) -> None:
        """Take every step, in the order of a month."""
        self.upload_mistakes()
        self.return_and_approve_a_ledger()
        self.correct_a_month()
        self.submit_a_list()
        self.submit_two_versions()
        self.fill_in_forms()
        self.reconcile_with_the_bank()
        self.ask_the_village()
        self.administer()
        self.report_nothing()
        self.look_around()
        self.withdraw_a_publication()
        self.work_at_one_computer()
        for repository in (self.root, self.folder / "county-private"):
            messages = git(repository, "log", "--all", "--format=%B")
            files = git(
                repository, "log", "--all", "--patch", "--no-textconv", "--format=", "--", *DESK_FILES
            )
            roles = git(repository, "log", "--all", "--format=%an", "--author=@desk.invalid")
            self.recorder.note(f"the commits of {repository.name}", messages + files + roles)

    def _open(self, person: Clerk, address: str) -> None:
        """Open a draft or a submission, and its pages of the routes that few others have shown."""
        key = address.rpartition("/")[2]
        crawl(person, address, seen=self.opened, skip=f"{POSTERS}|(?!.*{key})")

    def _submit(self, page: Page, **form: str) -> str:
        """Submit a draft, and return the address of its review."""
        # Equal drafts that are submitted at one moment would get the same name.
        self.desk.wait(minutes=1)
        self._open(self.clerk, work_of(page))
        assert self.clerk.get(f"{work_of(page)}/submit").has_field("version"), page.text
        answer = hand_in(self.clerk, page, **form)
        assert answer.status == 302, answer.text
        self.clerk.follow(answer)
        self._open(self.reviewer, answer.onward)
        return answer.onward

    def _approve(self, review: str) -> str:
        """Approve a submission, and return the address of its result."""
        _sent(self.reviewer, review, {"act": "pass", "passphrase": PASSWORD})
        return review.replace("/review/", "/done/")

    def _take_up(self, review: str, **form: str) -> Page:
        return _sent(self.clerk, review.replace("/review/", "/submissions/") + "/take-up", form)

    def upload_mistakes(self) -> None:
        clerk = self.clerk
        uploads = [(sheet, LEDGER) for sheet in WRONG_SHEETS] + [(OCTOBER, {}), (LIST, SUBSIDY)]
        for sheet, hints in uploads:
            work = work_of(clerk.put_in("sheet.csv", sheet.encode(), **hints))
            self._open(clerk, work)
            clerk.get("/")
            clerk.get(f"{work}/marked/0")
            clerk.post(
                f"{work}/cells", {"version": "0", "file": "sheet.csv", "sheet": "sheet", "cell.B2": "x"}
            )
            _sent(clerk, f"{work}/drop", {})
        clerk.get(work)
        clerk.post("/works", {})
        clerk.post("/works", token="stale")
        clerk.get("/accounts")

    def return_and_approve_a_ledger(self) -> None:
        clerk = self.clerk
        page = clerk.put_in("sheet.csv", OCTOBER.replace("Orchard", "Orchrd").encode(), **LEDGER)
        page = clerk.mend(page, {"B3": "Orchard lease"}, "sheet.csv", "sheet")
        work = work_of(page)
        table = f"{VILLAGE}/finance/2026-10.csv"
        receipt = ("invoice.jpg", PICTURE, "Invoice")
        cover = attach(clerk, work, "003", receipt, looked=False, table=table)
        clerk.get(re.search(r"/works/\w+/pictures/\w+", cover.html)[0])
        clerk.follow(attach(clerk, work, "003", receipt, table=table))
        clerk.get(f"{work}/preview")
        # Only a photographed sheet has pieces, and reading one needs the OCR models.
        clerk.get(f"{work}/piece")
        review = self._submit(page)
        self._open(self.reviewer, f"{review}/original/0")
        self.reviewer.get(f"{review}/preview")
        self.reviewer.get(review.replace("/review/", "/preview/submission/") + "/")
        _sent(self.reviewer, review, {"act": "pass", "passphrase": "wrong"}, 409)
        ticks = re.findall('name="ticked" value="([^"]*)"', self.reviewer.get(f"{review}/return").html)
        form = {"act": "return", "ticked": ticks, "reason": "See my note", "passphrase": PASSWORD}
        _sent(self.reviewer, review, form)
        clerk.get("/")
        self._open(clerk, review.replace("/review/", "/done/"))
        review = self._submit(self._take_up(review))
        page = self._take_up(review, withdraw="1")
        assert "Taken back to be edited" in clerk.get(review).text
        self._open(clerk, review)
        self.october = self._approve(self._submit(page))
        self._open(clerk, self.october)
        (digest,) = re.findall(r"sha256:(\w+)", (self.root / table).read_text("utf-8"))
        clerk.get(f"/receipts/{digest}?village=qingshi")
        assert clerk.get(f"{self.october}/poster/0").status == 200
        posting = {"posted_from": "2026-11-22", "place": "Notice board"}
        _sent(clerk, f"{self.october}/ask-posting", {}, 422)
        request = clerk.post(f"{self.october}/ask-posting", posting).onward
        self._open(self.reviewer, request)
        self._approve(request)

    def correct_a_month(self) -> None:
        clerk = self.clerk
        page = _sent(clerk, "/works/correction", {**LEDGER, "period": "", "stem": "2026-08"})
        where = (page.field("file"), page.field("sheet"))
        toner, balance = (
            re.search(rf'id="([A-Z]\d+)"[^>]*>{text}', page.html)[1] for text in ("300", "87,?700")
        )
        page = clerk.mend(page, {toner: "350"}, *where)
        page = clerk.mend(page, {balance: "87650"}, *where)
        assert hand_in(clerk, page).status == 422
        self._open(clerk, self._approve(self._submit(page, reason="The invoice was for 350")))
        ledger = (self.root / VILLAGE / "finance/2026-08.csv").read_text("utf-8")
        assert ledger == RECORDS["finance/2026-08.csv"].replace("300,87700", "350,87650")

    def submit_a_list(self) -> None:
        page = self.clerk.put_in("list.csv", f"{PAYEES}Total,8.5,,850\n".encode(), **SUBSIDY)
        self.subsidy = self._approve(self._submit(page))
        self._open(self.clerk, self.subsidy)

    def submit_two_versions(self) -> None:
        """Let the clerk and the township each prepare a table of the same period."""
        hints = {**SUBSIDY, "item": "subsidy_totals", "slug": ""}
        sheet = "subsidy,households,amount\nSeed grant,21,{0}\nTotal,21,{0}\n"
        ours = self.clerk.put_in("totals.csv", sheet.format(10500).encode(), **hints)
        theirs = self.township.put_in("totals.csv", sheet.format(10600).encode(), **hints)
        self._submit(ours)
        assert hand_in(self.township, theirs).status == 409

    def fill_in_forms(self) -> None:
        clerk = self.clerk
        for item in ("election", "meeting", "village_rules"):
            work = work_of(filled(clerk, begun(clerk, item), {}, act="next"))
            _sent(clerk, f"{work}/drop", {})
        page = filled(
            clerk, begun(clerk, "election"), {"候选人.0.姓名": "Ada Fenwick", "候选人.0.得票": "many"}
        )
        clerk.post(f"{work_of(page)}/document", {"version": "0", "field.候选人.0.得票": "12"})
        page = begun(clerk, "election", stem="2026-09-20")
        form = ShownForm(page)
        page = _sent(clerk, form.action, {**form.values, "field.候选人.1.得票": "250"})
        self._approve(self._submit(page, reason="A count was mistyped"))
        _sent(clerk, "/documents", {"item": "notice"})
        clerk.put_in("minutes.txt", b"We met on Monday.\nEverybody agreed.\n")
        for title in ("Water supply", "Road closure"):
            notice = {
                "标题": title,
                "日期": "2026-11-20",
                "发布": "Village committee",
                "正文": f"{title} from Monday.",
            }
            self._approve(self._submit(filled(clerk, begun(clerk, "notice"), notice)))
        send(clerk, clerk.get("/rows/qingshi/petitions/form"))
        (row,) = _links(clerk.get("/rows/qingshi/projects"), r'/rows/qingshi/projects/form\?[^"]*')
        page = send(clerk, clerk.get(row.replace("&amp;", "&")), {"备注": "Opened to traffic"})
        self._submit(page, reason="A remark was missing")

    def report_nothing(self) -> None:
        nil = re.findall('name="period" value="([^"]*)"', self.clerk.get("/nil?village=qingshi").html)
        _sent(self.clerk, "/nil", {"village": "qingshi"}, 422)
        _sent(self.clerk, "/nil", {"village": "qingshi", "period": nil[0]})

    def reconcile_with_the_bank(self) -> None:
        township = self.township
        for statement in ("a,b\n1,2\n", STATEMENT):
            form = {"file": (BytesIO(statement.encode()), "statement.csv")}
            page = township.post("/bank/qingshi", form)
            if page.status == 422:
                overrides = re.findall('name="override" value="([^"]*)"', page.html)
                form = {"file": (BytesIO(statement.encode()), "statement.csv"), "override": overrides}
                township.post("/bank/qingshi", form)
        sheets = (
            ("Qingshi ledger.csv", OCTOBER),
            ("bank.csv", OCTOBER_STATEMENT),
            ("other.csv", "a,b\n1,2\n"),
        )
        files = [(BytesIO(text.encode()), name) for name, text in sheets]
        _sent(township, "/packet", {"month": "2026-10", "files": files})
        addresses = ("/packet/progress", "/bank/qingshi/waiting?month=2026-10", "/bank/qingshi/print")
        for address in (*addresses, "/handouts/messages?month=2026-10", "/handouts/posters?month=2026-10"):
            township.get(address)
        township.get("/?month=2026-12&tab=year-end")
        _sent(township, "/handouts/archive?month=2026-10", {}, 200)

    def ask_the_village(self) -> None:
        auditor = self.auditor
        start_warm_up(self.desk.context).join()
        for query in ("canal", "300", "nothing at all"):
            _sent(auditor, "/records", {"reference": query}, 200)
        row = "/records/qingshi/finance/2026-08/004"
        form = {"version": auditor.get(row).field("version"), "text": "Why so much?"}
        flag = auditor.post(row, form).onward
        (question,) = _links(self.clerk.get("/"), r"/questions/[^\"#]+")
        form = {"version": self.clerk.get(question).field("version"), "text": "Two cartridges"}
        _sent(self.clerk, question, {**form, "files": (BytesIO(PICTURE), "invoice.jpg")})
        crawl(self.clerk, question, seen=defaultdict(set), skip="(?!/questions/)")
        page = auditor.get(flag)
        crawl(auditor, flag, seen=defaultdict(set), skip="(?!/flags/files/)")
        _sent(auditor, f"{flag}/close", {"version": page.field("version"), "text": "Explained"})

    def administer(self) -> None:
        administrator = self.administrator
        changes = {
            "items": {"items": ["finance", "balance_sheet", "cadre_pay", "subsidy", "projects"]},
            "thresholds": {"thresholds.large_expense": "4000"},
            "subsidies": {"subsidies": "Seed grant", "confirmed": "Seed grant"},
            "words": {"expense_wordsword": "toner", "expense_wordscategory": "Office costs"},
            "county": {"title": "Open villages"},
        }
        for name, change in changes.items():
            page = administrator.get(f"/settings/{name}")
            seen = "seen." + next(iter(change)).removesuffix("word")
            form = {seen: page.field(seen), **change}
            _sent(administrator, f"/settings/{name}", form, 200)
            _sent(administrator, f"/settings/{name}", {**form, "act": "save"})
        months = re.findall(r'<option value="(\d{4}-\d\d)"', administrator.get("/villages").html)
        village = {"name": "Oakfield", "township": "qingxi", "month": months[0]}
        _sent(administrator, "/villages", {**village, "code": "12"}, 422)
        _sent(administrator, "/villages", {**village, "code": "999901202000"}, 200)
        _sent(administrator, "/villages", {**village, "code": "999901202000", "slug": "oakfield"})
        invited = administrator.post(
            "/accounts", {"login": "newcomer", "role": "clerk", "place": "qingxi/qingshi"}
        )
        stranger = self.desk.browser()
        invitation = re.search(r"/invitation/[\w-]+", invited.html)[0]
        stranger.get(invitation)
        stranger.accept(invitation, "123")
        stranger.get("/invitation/expired")
        stranger.sign_in("nobody")
        stranger.get("/language/en")

    def look_around(self) -> None:
        """Let each role follow every link that its first page leads to."""
        seen: defaultdict[object, set[str]] = defaultdict(set)
        for person in (self.clerk, self.reviewer, self.auditor, self.township, self.administrator):
            crawl(person, "/", seen=seen, skip=f"{POSTERS}|{EVERY_ITEM}")
        for item in ("finance", "subsidy", "election"):
            assert self.clerk.get(f"/forms/{item}.xlsx?village=qingshi").status == 200
        self.clerk.get(_links(self.clerk.get("/forms"), r"/preview/guide/[^\"#]+")[0])

    def withdraw_a_publication(self) -> None:
        _sent(self.clerk, f"{self.subsidy}/undo", {}, 422)
        request = self.clerk.post(f"{self.subsidy}/undo", {"reason": "The wrong quarter"}).onward
        self._open(self.reviewer, request)
        self._approve(request)
        self._open(self.clerk, self.subsidy)
        self.clerk.get("/done")

    def work_at_one_computer(self) -> None:
        """Use the desk without accounts, where reviewers enrol and records travel as bundles."""
        clerk = Clerk(self.root, self.folder / "other-home")
        self.recorder.watch(clerk.client.application)
        reviewer = {"role": "Township auditor", "places": "qingxi", "passphrase": PASSWORD, "again": PASSWORD}
        with cheap_keys():
            _sent(clerk, "/reviewers/new", reviewer)
        _sent(clerk, "/bundles", {})
        page = clerk.put_in("list.csv", f"{PAYEES}Total,8.5,,850\n".encode(), **SUBSIDY)
        clerk.get(f"{work_of(page)}/submit")
        clerk.follow(hand_in(clerk, page, role="Village clerk", reason="The right quarter"))
        crawl(clerk, "/", "/review", "/done", seen=defaultdict(set), skip="(?!/reviewers|/bundles)")
