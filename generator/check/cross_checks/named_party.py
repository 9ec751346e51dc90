"""Compares the names of payees and other parties, and distinguishes firms from persons.

Where two names are compared, ``named`` may be abbreviated, as clerks write it in a ledger. A name's "body"
is its distinctive part, without places and legal form; see ``_Name``. A "go-between" is a bank, finance
office or payment service, which only passes money on.
"""

from __future__ import annotations

import re
from difflib import SequenceMatcher
from functools import lru_cache
from typing import NamedTuple

from generator.check.phrases.wording import legal_person, party_of
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.surnames import SURNAMES
from generator.read.formats.cells.plain_text import plain

# Legal forms and kinds of shop: company, cooperative, store, supermarket, hotel, factory and so on.
_FORM = "公司|(?<!经济)合作社|商行|商店|经营部|门市部|事务所|超市|酒店|饭店|厂(?![房区])|店(?![面铺])"
# Those forms, and the words and endings of public bodies, such as 局 (bureau) and 学校 (school).
_FIRM = lazy_regex(f"{_FORM}|[局所院站队社行部会](?:[(（][^()（）]*[)）])?$|中心|政府|学校|小学")
# Words for a line of business, such as "insurance" or "cement". Alone, they identify no particular firm.
_TRADE = lazy_regex(
    "(?:中国|国家|南方)?(?:供电|电力|电网|供水|自来水|燃气|电信|移动|联通|网络|保险|广告|建筑|施工|监理|设计|保洁|物业|劳务"
    "|水泥|砂石|建材|五金|文具|打印|复印|文印|印刷|修理|加工|农资|百货)?(?:工程)?"
)
# A province, city, county or town at the start of a longer name, such as 示范县.
_PLACE = lazy_regex(r"\w{2,9}?(?:自治[区州县]|街道|[省县区镇乡旗]|市(?![政场]))(?=\w\w)")
# The whole legal form at the end of a name, such as 股份有限公司 ("Co., Ltd.").
_LAST_FORM = lazy_regex(
    "(?:(?:集团)?(?:股份)?(?:有限)?公司|(?:股份)?经济合作社|(?:专业)?合作社|大?[酒饭]店|服务部|村委会"
    f"|{_FORM}|中心|政府|[局所院站队社行部会])$"
)
# Intermediaries that handle money or invoices for others: finance and tax offices, banks, payment services.
_GO_BETWEEN = lazy_regex(
    r"(?:\w*(?:财政(?:和?(?:经管|农经|金融|审计|国资|统计))?(?:分?局|[所厅]|办公?室?)?"
    r"(?:(?:国库)?(?:集中)?(?:支付|结算|核算|服务|管理)中心)?"
    r"|国库(?:集中)?(?:[支收]付中心)?|金库\w*支库|税务(?:[总分]?局|所)(?:\w*办税服务厅)?"
    r"|(?:三资|会计|财务|村账|资金)\w{0,4}代理(?:服务|核算)?中心)"
    r"|\w*(?:银行|信用(?:合作)?联?社|农商行|农信联?社|[县市区]联社)(?:股份)?(?:有限(?:责任)?公司)?"
    r"(?:\w*(?:[分支]行|分理处|分社|信用社|储蓄所|营业所))?(?:营业[部室])?"
    r"|(?:支付宝|财付通|微信支付|(?:中国)?银联(?:商务)?|\w*支付(?=\w*公司))(?:支付|网络|技术|科技|服务)*"
    r"(?:(?:股份)?有限(?:责任)?公司)?)"
    r"(?:\w{0,8}(?:专户|(?:专用|资金|余额)账户|过渡户|备付金|代管资金)|代开\w{0,2})?"
)
# The names of a bank's internal clearing accounts, which hold money in transit.
_PASSAGE = lazy_regex(
    "(?=.*(?:代[发付收理]|批量|清算|过渡))"
    "(?:代[发付收理扣]|批量|清算|过渡|待|其他|应付|工资|补贴|业务|资金|款项?|转账|内部|暂挂|专用|中间)+[专账]?户?"
    r"|待(?:报解|结算)(?:中央|地方|共享)*(?:预算收入|财政款项)(?:[专账]?户)?"
)
# Endings that mark a firm's name even without a word like "company", as in 晨光文具 (Chenguang Stationery).
_TRADE_ENDINGS = (
    *("文具", "机电", "建材", "电器", "电气", "电脑", "五金", "商贸", "贸易", "农资", "百货", "家具"),
    *("广告", "图文", "印务", "印刷", "机械", "设备", "管业", "钢材", "水泥", "砂石", "建筑", "建设"),
    *("装饰", "园林", "苗圃", "科技", "物流", "运输", "汽修", "餐饮", "宾馆", "烟酒", "粮油", "药房"),
    *("药业", "种业", "灯饰", "门窗", "线缆", "实业", "集团"),
)
# Each tuple lists names for one kind of local office. For example, the power station may appear as State Grid
# on bank statements and invoices.
_ONE_OFFICE = (
    ("供电", "电管", "电力", "电网", "国网"),
    ("水厂", "供水", "自来水", "水管站", "水务"),
    ("邮政", "邮局", "邮电"),
    ("财政所", "财政办", "农经站", "经管站", "政府", "街道办事处"),
)
# Titles that follow a surname, as in 王会计 (Accountant Wang).
_TITLES = ("会计", "出纳", "主任", "书记", "支书", "组长", "师傅", "老板")
# Signs that a name was cut off, masked or garbled, including private-use characters.
_UNREAD = lazy_regex("[…*＊?？□\ufffd\ue000-\uf8ff]")
# Endings of words for a job or a group, such as 保洁员 (cleaner) and 农户 (farming household).
_KINDS_OF_PEOPLE = ("员", "户", "工", "人", "村民", "居民", "农民")
# A separator outside brackets, or a closing 等 ("and others") with its count.
_BETWEEN_NAMES = lazy_regex(r"[、,;/](?![^(]*\))|等.{0,5}$")
# What may surround a person's name in a cell: punctuation, titles, group numbers and 同意 (approved).
_AROUND_PERSON = lazy_regex(
    r"\W|等\w{0,5}|村?副?(?:主任|书记|支书|会计|出纳|组长)|同意|代[签领]|第?[\d一二三四五六七八九十]+[组社]"
    r"|老板娘?|师傅|村民|保洁员|施工队|户\b"
)
_LONGEST_BARE_NAME = 3


def has_legal_form(name: str) -> bool:
    """Return whether a name contains a word such as 公司 ("company") or 店 ("shop")."""
    return bool(re.search(_FORM, name))


def is_firm(name: str) -> bool:
    """Return whether a name has a word or an ending that is typical of a firm or a public office."""
    return bool(_FIRM.search(name))


def is_business(name: str) -> bool:
    """Return whether a name ends with a word for a firm or shop, and is not an intermediary like a bank.

    The rest of the name must include a place or have over two characters, so 五金店 ("hardware shop") fails.
    """
    places, body, form = _parts(legal_person(name))
    return bool(places or len(body) > 2) and has_legal_form(form) and not is_go_between(name)


def is_office(name: str) -> bool:
    """Return whether a name is certainly an organisation's.

    The ending of a short name is not enough: 丁国会 is a person, although 会 also means "association".
    """
    is_no_person = len(name) > _LONGEST_BARE_NAME or name.startswith(tuple("县镇乡村"))
    return is_go_between(name) or (is_firm(name) and is_no_person)


@lru_cache(maxsize=8_192)
def is_go_between(name: str) -> bool:
    """Return whether the whole ``name`` is that of a finance or tax office, a bank or a payment service."""
    text = plain(name).replace("(中国)", "")
    first, _bracket, aside = text.removesuffix(")").partition("(")
    # Text in brackets must only specify an account or a branch. Anything else may name the real party.
    if aside and not (
        aside.endswith(("村", "户", "社区", "资金", "代开", "分行", "支行")) or is_go_between(aside)
    ):
        return False
    return bool(_GO_BETWEEN.fullmatch(first) or _PASSAGE.fullmatch(first))


@lru_cache(maxsize=8_192)
def payees_named(payee: str) -> tuple[str, ...]:
    """Return the names in a payee cell, without counts and job descriptions.

    孙六等12户 ("Sun Liu and others, 12 households") gives 孙六, and 保洁员 ("cleaner") gives nothing.
    """
    names = _BETWEEN_NAMES.split(plain(payee))
    return tuple(name for name in filter(None, names) if is_firm(name) or not _is_no_name(party_of(name)))


@lru_cache(maxsize=8_192)
def persons_named(cell: str) -> tuple[str, ...]:
    """Return the possible personal names in a cell, without firms, job titles and words for groups."""
    words = _AROUND_PERSON.split(f"{plain(cell)},{cell}")
    short = [word for word in words if 1 < len(word) <= _LONGEST_BARE_NAME + 1 and not _is_no_name(word)]
    longer = " ".join(word for word in words if len(word) > _LONGEST_BARE_NAME and not has_legal_form(word))
    within = re.findall(rf"(?=([{SURNAMES}]\w\w))", longer)
    names = (*short, *within)
    return tuple(name for name in names if not name[2:].endswith(_TRADE_ENDINGS) and _may_be_person(name))


def _is_no_name(word: str) -> bool:
    # Return whether a word describes people by their kind, by 各 ("each") or by a count.
    return word.endswith(_KINDS_OF_PEOPLE) or "各" in word or any(map(str.isdecimal, word))


def _may_be_person(word: str) -> bool:
    return not is_office(word) if word[0] in SURNAMES else len(word) > 2 and not is_firm(word)


@lru_cache(maxsize=8_192)
def is_another(named: str, name: str) -> bool:
    """Return whether ``name`` is clearly a different party from ``named``, which may be abbreviated."""
    return all(_is_another(*pair) for pair in {(named, name), (legal_person(named), legal_person(name))})


def _is_another(named: str, name: str) -> bool:
    if not named or not name or is_go_between(name) or f"({plain(name)})" in plain(named):
        return False
    if _UNREAD.search(name):
        return bool(party_of(name).isalpha()) and set(name).isdisjoint(named)
    if named[1:] in _TITLES and name[0] == named[0] and not is_office(name):
        return False
    return not _may_be_one_office(named, name) and _bodies_differ(named, name)


def _may_be_one_office(named: str, name: str) -> bool:
    """Return whether both names are of one kind of local office, and ``named`` is not a limited company."""
    offices = (words for words in _ONE_OFFICE if any(word in named for word in words))
    return "有限" not in named and any(word in name for words in offices for word in words)


def _bodies_differ(named: str, name: str) -> bool:
    """Return whether two names clearly differ once their places and legal forms are removed."""
    named_body = _parts(named).body
    other_body = _parts(name).body
    # One name inside the other suggests the same party. But if only two characters remain of a firm's name,
    # they may be just its town.
    if named_body in other_body:
        return False
    if other_body in named_body and (len(other_body) > 2 or not is_firm(name)):
        return False
    if _TRADE.fullmatch(named_body) and not _parts(named).places:
        return "公司" in named and not is_firm(name)
    if not is_firm(name):
        return True
    shared = sum(block.size for block in SequenceMatcher(None, named_body, other_body).get_matching_blocks())
    return 2 * shared <= len(named_body)


class _Name(NamedTuple):
    """A name split into places, a distinctive body and a legal form. Words in brackets count as places.

    示范县宏达建材有限公司 splits into "Shifan County", "Hongda Building Materials" and "Co., Ltd.".
    """

    places: tuple[str, ...]
    body: str
    form: str


@lru_cache(maxsize=8_192)
def _parts(name: str) -> _Name:
    text = plain(name).replace("有限责任", "有限").replace("村民委员会", "村委会").replace("村村委", "村委")
    places = re.findall(r"\(([^()]+)\)", text)
    text = re.sub(r"\([^()]*\)|\W", "", text)
    form = match[0] if (match := _LAST_FORM.search(text, 2)) else ""
    body = text.removesuffix(form) if form else party_of(text)
    while place := _PLACE.match(body):
        places.append(place[0])
        body = body[place.end() :]
    if form and len(body) > 2 and body[0] in "县镇乡":
        # A bare "county" or "town" is not a part of the distinctive name.
        body = body[1:]
    return _Name(tuple(places), body, form)


@lru_cache(maxsize=8_192)
def is_same(named: str, name: str) -> bool:
    """Return whether two names are equal, or one is only a shortened form of the other.

    Names that state different places, trades or legal forms are not the same. For many pairs, both this
    function and ``is_another`` return False.
    """
    if not named or not name or _UNREAD.search(name):
        return False
    short, long = sorted((_parts(named), _parts(name)), key=lambda candidate: len(candidate.body))
    less, more = sorted((short.form, long.form), key=len)
    is_shortened = less in ("公司", "合作社", "酒店", "饭店") and more.endswith(less)
    # A name of two or three characters without a legal form is a person, not a shortened firm.
    is_omitted = not less and len((long if short.form else short).body) > 3
    if not (less == more or is_shortened or is_omitted):
        return False
    # One name omits only the word for "town" or "county": 白云镇永固 and 白云永固.
    if short.places and not long.places and long.body == short.places[-1][:-1] + short.body:
        return True
    if not ({*short.places} <= {*long.places} or {*long.places} <= {*short.places}):
        return False
    if not (rest := long.body.removeprefix(short.body)):
        return bool(short.body)
    return _omits_only_trade(short, long, rest)


def _omits_only_trade(short: _Name, long: _Name, rest: str) -> bool:
    """Return whether ``rest``, which only the longer name has, is a trade that a clerk would leave out."""
    # The omitted text must look like a trade, which is written in two-character words. It must not denote a
    # branch of the firm or a union of firms.
    is_trade = rest != long.body and len(rest) % 2 == 0 and not (has_legal_form(rest) or rest[-1] in "分支")
    # The short name must not already have a trade: 华安建筑 (Hua'an Construction) and 华安建筑劳务 (Hua'an
    # Construction Labour) are two firms. A name with 有限 ("limited") is already complete.
    is_bare = (len(short.body) <= _LONGEST_BARE_NAME or rest == "工程") and "有限" not in short.form
    return is_trade and is_bare and bool(long.form) and not _TRADE.fullmatch(short.body)


def stands_in(name: str, text: str) -> bool:
    """Return whether ``text`` mentions ``name``. It may omit a firm's place and legal form."""
    body = _parts(legal_person(name)).body
    distinctive = plain(name) if _TRADE.fullmatch(body) else body
    return len(distinctive) > 1 and distinctive in plain(text)
