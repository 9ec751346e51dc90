"""Works out who holds office in a village and when, and whether a text names one of these officers.

The records use these words: 姓名 (name), 职务 (post), 组织 (organisation), 任职日 and 届满日 (a person's
first and last day in office), 任期起 and 任期止 (start and end of the body's term), 公布日 (date of
publication), 选举日 (election day), 换届 (general election), 当选 (elected) and 罢免 (recall). A body whose
name ends in 民委员会 is the villagers' or residents' committee. A variable ``head`` is the row of a
document's top-level fields.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import pairwise
from typing import NamedTuple

from generator.check.cross_checks.village_books import Books
from generator.check.elections.elected_body import may_elect_other_body
from generator.check.phrases.wording import party_of
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.damaged_text import without_unseen
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.formats.cells.simplified import simplified
from generator.subjects.finance.rows import Row

ROSTER = "roster"
SUPERVISORS = "supervision_committee"
ELECTION = "election"
OFFICER_ITEMS = (ROSTER, SUPERVISORS, ELECTION)
SUPERVISION = "监督委员会"
# The titles of the committee's chair.
_HEAD = ("主任", "村主任", "村委会主任", "居委会主任")
# A title such as 村委会副主任 (deputy chair of the committee). The group captures the bare post, 主任.
_TITLE = lazy_regex(
    "村?(?:委会|党?总?支部|党总支|监委会?|妇女|妇联|合作社)?副?兼?"
    "(主任|村长|书记|支书|会计|出纳|文书|报账员|组长|理事长|委员)"
)
# The official post for each colloquial title.
_SPOKEN = {"村长": "主任", "支书": "书记"}
_YEAR = timedelta(366)
_HAN = "\u3400-\u9fff"
# A two-character name often occurs by chance inside other words. It counts as a name only if the text around
# it is a boundary, or matches ``_BEFORE`` and ``_AFTER``.
_BEFORE = "付给收借支还欠退垫由向与和及组村镇乡县市区任记长员部计纳书户人民主头方发款费金表理板东"
_AFTER = lazy_regex(
    f"$|[^{_HAN}]|"
    "施工|工程|建[筑设材]|劳务|装[修饰]|水电|机械|运输|[车工]队|班组|队|商[店行贸]|门市|经营部|五金|超市|公司|有限"
    "|家庭农场|农场|养殖|种植|专业合作社|合作社|[预暂]?[借支]|[归退交]?还|[退交]回|报[销账]|承[包租建揽]|差旅|出差|备用金"
    "|领[款取用]|个人|本人|同志|主任|书记|会计|组长|委员|一?家|户|等|的|和|与|及|[修建挖运]|材料"
)


class Officer(NamedTuple):
    """One person's term in one post. ``body`` is the organisation named in the roster, or SUPERVISION.

    ``name`` is in simplified characters. If an election ended the term earlier than the roster says,
    ``listed_until`` is the roster's end date.
    """

    name: str
    post: str
    body: str
    row: Row
    start: date
    end: date
    listed_until: date = date.min

    def serves(self, day: date) -> bool:
        """Return whether the post is held on ``day``."""
        return self.start <= day <= self.end

    def is_disputed(self, day: date) -> bool:
        """Return whether the roster has the officer in post on ``day``, though an election ended the term."""
        return self.end < day <= self.listed_until


def officers_of(books: Books) -> Sequence[Officer]:
    """Return the posts that rosters, the supervision committee and elections name, in that order."""
    return books.once(_officers)


def officers_named(books: Books, text: str, day: date | None) -> list[Officer]:
    """Return the officers whom ``text`` mentions by name, or by surname and title. Namesakes match too.

    Surname and title are tried only if no full name matches. Unless ``day`` is None, return only those in
    office on that date.
    """
    spaced = simplified(text if text.isalpha() else unicodedata.normalize("NFKC", without_unseen(text)))
    joined = "".join(spaced.split())
    names = []
    for name in books.once(_names):
        if name not in joined:
            continue
        if len(name) > 2 or _stands_alone(name, spaced) or _stands_alone(name, joined):
            names.append(name)
    officers = [officer for officer in officers_of(books) if officer.name in names] if names else []
    if not officers:
        for title in dict.fromkeys(_TITLE.findall(joined)):
            officers += [
                holder for holder in _holders_of(books, title) if _is_addressed(holder, title, joined)
            ]
    return [officer for officer in officers if day is None or officer.serves(day)]


def _is_addressed(officer: Officer, title: str, text: str) -> bool:
    """Return whether ``text`` has an officer's surname with ``title``, or with "deputy" and that title."""
    surname = officer.name[0]
    if _stands_alone(surname + title, text):
        return True
    return f"副{title}" in officer.post and _stands_alone(f"{surname}副{title}", text)


def may_be_in_office(books: Books, text: str, day: date) -> bool:
    """Return whether ``text`` names someone who is in office on ``day``, or takes office within a year.

    The latter may have been re-elected, and so may have held office already.
    """
    return any(
        officer.serves(day) or officer.is_disputed(day) or 0 < (officer.start - day).days <= 366
        for officer in officers_named(books, text, None)
    )


def officer_in(books: Books, text: str, day: date, *, ahead: timedelta = _YEAR) -> Officer | None:
    """Return the officer in post on ``day`` whom ``text`` names, or whose title ``text`` is.

    If the records do not go back to ``day``, accept an officer who took office up to ``ahead`` later.
    """
    named = officers_named(books, text, None) or _titled(books, text)
    serving = (officer for officer in named if officer.serves(day) or officer.is_disputed(day))
    known = {officer.body for officer in officers_of(books) if officer.start <= day} if named else ()
    early = (officer for officer in named if officer.body not in known and officer.start - day <= ahead)
    return next(serving, None) or next(early, None)


def persons_in(books: Books, cell: str, day: date) -> set[str]:
    """Return the names in a cell of signatures.

    A title such as 赵主任 ("Director Zhao") becomes the full name, if exactly one officer fits it.
    """
    persons = set()
    for name in filter(None, map(party_of, re.split("[、，,；;/／]", cell))):
        if len(bare := _TITLE.sub("", name)) > 1:
            persons |= {officer.name for officer in officers_named(books, bare, None)} or {bare}
            continue
        serving = [officer for officer in _titled(books, name.removeprefix(bare)) if officer.serves(day)]
        holders = {officer.name for officer in serving if officer.name.startswith(bare)}
        persons |= holders if len(holders) == 1 else {name}
    return persons


def _titled(books: Books, text: str) -> list[Officer]:
    """Return the officers whose title is the whole ``text``.

    A plain 主任 ("director") does not match a deputy, or the head of the supervisors or the women's
    committee.
    """
    title = _TITLE.fullmatch(text)
    holders = _holders_of(books, title[1]) if title else []
    return [
        holder
        for holder in holders
        if all((word in holder.body + holder.post) == (word in text) for word in "副监妇")
    ]


def _holders_of(books: Books, title: str) -> list[Officer]:
    """Return the officers who are addressed by ``title``, including deputies."""
    return [officer for officer in officers_of(books) if _SPOKEN.get(title, title) in officer.post]


def _names(books: Books) -> set[str]:
    return {officer.name for officer in officers_of(books)}


def _stands_alone(name: str, text: str) -> bool:
    for left, right in pairwise(text.split(name)):
        may_start = left[-1:] in _BEFORE or not left[-1].isalpha()
        if may_start and _AFTER.match(right):
            return True
    return False


def _officers(books: Books) -> list[Officer]:
    elected = list(_elected(books))
    officers = [*_listed(books, ROSTER, "名单"), *_listed(books, SUPERVISORS, "成员"), *elected]
    for head in _committee_elections(books):
        winners = [officer for officer in elected if officer.row.resource is head.resource]
        if winners:
            is_general = head.text("类型") == "换届"
            officers = [_succeeded(books, officer, winners, is_general) for officer in officers]
    recalls = [row for row in books.rows(ELECTION, "罢免") if row.text("结果") == "罢免通过"]
    for recall in recalls:
        name = _name(recall)
        day = recall.day("投票日") or recall.resource.period.end
        for index, officer in enumerate(officers):
            if officer.name == name and officer.body.endswith("民委员会") and officer.serves(day):
                officers[index] = officer._replace(end=day)
    # Drop masked names, such as 王某某 or 王* (a surname and a placeholder): they match too many people.
    return [
        person
        for person in officers
        if len(person.name) > 1 and person.name[-1] != "某" and set(person.name).isdisjoint("*×")
    ]


def _committee_elections(books: Books) -> list[Row]:
    return [head for head in books.rows(ELECTION) if not may_elect_other_body(head.resource)]


def _succeeded(books: Books, officer: Officer, winners: Sequence[Officer], is_general: bool) -> Officer:
    """Return a copy of ``officer`` with the term ended by the election of ``winners``, or else ``officer``.

    A general election ends the terms of the whole committee. A by-election does not show who left, unless it
    elects a new head.
    """
    day = winners[0].start
    is_head = officer.post in _HEAD and any(winner.post in _HEAD for winner in winners)
    is_member = "主任" in officer.post or "委员" in officer.post
    is_seat = is_head or (is_general and is_member)
    if not (is_seat and officer.body.endswith("民委员会") and officer.start < day <= officer.end):
        return officer
    # A roster that was published after the election already reflects its result.
    heads = (head for head in books.rows(ROSTER) if head.resource is officer.row.resource)
    is_newer = any((head.day("公布日") or date.min) >= day for head in heads)
    if is_newer:
        return officer
    is_replaced = is_head or any(
        officer.post.endswith(winner.post) for winner in winners if winner.post not in _HEAD
    )
    is_listed = officer.row.resource.item.name == ROSTER and (officer.row.day("届满日") or not is_replaced)
    return officer._replace(end=day - timedelta(days=1), listed_until=officer.end if is_listed else date.min)


def _name(row: Row) -> str:
    return simplified(without_brackets(row.text("姓名"))[0])


def _post(row: Row) -> str:
    return row.table.standard_post(row.text("职务"))


def _listed(books: Books, item: str, part: str) -> Iterator[Officer]:
    """Yield the officers in each edition of a roster. No term lasts beyond the next edition's date."""
    heads = books.rows(item)
    days = [head.day(head.table.schema.name_of("date")) or head.resource.period.start for head in heads]
    for head, day in zip(heads, days, strict=True):
        replaced = min((later - timedelta(days=1) for later in days if later > day), default=date.max)
        for row in books.rows(item, part):
            if row.resource is head.resource:
                start = row.day("任职日") or head.day("任期起") or day
                end = min(row.day("届满日") or head.day("任期止") or date.max, replaced)
                yield Officer(_name(row), _post(row), row.text("组织") or SUPERVISION, row, start, end)


def _elected(books: Books) -> Iterator[Officer]:
    """Yield the election winners as officers. A later general election or a later roster ends their term."""
    heads = {head.resource.path: head for head in books.rows(ELECTION)}
    renewed = [head.day("选举日") for head in _committee_elections(books) if head.text("类型") == "换届"]
    renewed += [head.day("公布日") for head in books.rows(ROSTER)]
    body = "居民委员会" if books.village.kind == "community" else "村民委员会"
    for row in books.rows(ELECTION, "候选人"):
        if row.text("结果") == "当选":
            head = heads[row.resource.path]
            start = head.day("选举日") or row.resource.period.start
            ends = [day - timedelta(days=1) for day in renewed if day and day > start]
            end = min([head.day("任期止") or date.max, *ends])
            yield Officer(_name(row), _post(row), body, row, start, end)
