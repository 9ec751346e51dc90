"""Says whether a name from outside the ledger is the party that a row names, or plainly is not."""

from __future__ import annotations

import re
from collections.abc import Sequence
from difflib import SequenceMatcher
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.books.phrases.party_cells import has_aside, holds_more
from generator._internal.checks.books.wording import legal_person, party_of, plain
from generator._internal.model.surnames import SURNAMES
from generator._internal.system.lazy_regex import lazy_regex

_FORM = "公司|(?<!经济)合作社|商行|商店|经营部|门市部|事务所|超市|酒店|饭店|厂(?![房区])|店(?![面铺])"
_FIRM = lazy_regex(f"{_FORM}|[局所院站队社行部会](?:[(（][^()（）]*[)）])?$|中心|政府|学校|小学")
_BUSINESS = lazy_regex(rf"\w{{3}}(?:{_FORM})(?:[(（].*)?$")
# Words up to a firm's form, unless the firm is only where something was done.
_NAMED = lazy_regex(
    rf"(\w{{2,30}}?)((?:{_FORM})(?:(?:管理)?有限(?:责任)?公司)?+)"
    r"(?!门[口前]|旁|附近|屋顶|捐赠的|注册|(?<=厂)(?:[水电]+费|维修|修缮|改造|建设))"
)
_SHORT_NAME = lazy_regex(
    r"(?:^|[付购向给(])(?![付购买])(\w{2}(?:建材|商贸))(?![款费等及和]|采?购|材料|运|\W|$)"
)
_IN_BRACKETS = lazy_regex(r"\((?![付购买含]|其他|部分|零星|[维装]修)(\w{2}(?:建材|商贸))\)")
_BEFORE_NAME = lazy_regex(
    r"^(?:.*(?:[付给款费]|[向从](?=..)|(?<!收)购[买置入]?|\d[年月日][份度]?)|收[到取]?|转|报销|买|在)"
)
_OCCASION = lazy_regex("^[到往修]|[去赴]|接待|招待|参观|考察|陪同|成立|集体")
_PLACE_OR_FORM = lazy_regex(rf"^\w{{1,9}}[省市县区镇乡](?=\w{{4}})|^[县镇乡村]|有限|责任|股份|专业|{_FORM}")
# A kind of firm, which is no firm's name.
_TRADE = lazy_regex(
    "(?:中国|国家|南方)?(?:供电|电力|电网|供水|自来水|燃气|电信|移动|联通|网络|保险|广告|建筑|施工|监理|设计|保洁|物业|劳务"
    "|水泥|砂石|建材|五金|文具|打印|复印|文印|印刷|修理|加工|农资|百货)?(?:工程)?"
)
_PLACE = lazy_regex(r"\w{2,9}?(?:自治[区州县]|街道|[省县区镇乡旗]|市(?![政场]))(?=\w\w)")
_LAST_FORM = lazy_regex(
    "(?:(?:集团)?(?:股份)?(?:有限)?公司|(?:股份)?经济合作社|(?:专业)?合作社|大?[酒饭]店|服务部|村委会"
    f"|{_FORM}|中心|政府|[局所院站队社行部会])$"
)
# Money and invoices pass through these on another's behalf.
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
# A bank's own account for money on its way.
_PASSAGE = lazy_regex(
    "(?=.*(?:代[发付收理]|批量|清算|过渡))"
    "(?:代[发付收理扣]|批量|清算|过渡|待|其他|应付|工资|补贴|业务|资金|款项?|转账|内部|暂挂|专用|中间)+[专账]?户?"
    r"|待(?:报解|结算)(?:中央|地方|共享)*(?:预算收入|财政款项)(?:[专账]?户)?"
)
# What follows the trade in the name of a firm that is of that trade.
_AFTER_TRADE = (
    r"(?:通信|网络|服务|工程|安装|装饰|传媒|设计|制作|管理|咨询|销售|材料|用品|集团\w{0,4}?)*(?:股份)?(?:有限)?(?:责任)?"
    rf"(?:{_FORM}|[局所站队社行部]|中心)(?:\w*(?:[分支]公司|供电(?:[所局]|公司)|营业厅))?$"
)
# A firm's name without its legal form: 晨光文具.
_WITHOUT_FORM = lazy_regex(
    r"\w{2,}(?:文具|机电|建材|电器|电气|电脑|五金|商贸|贸易|农资|百货|家具|广告|图文|印务|印刷|机械|设备|管业|钢材|水泥|砂石"
    "|建筑|建设|装饰|园林|苗圃|科技|物流|运输|汽修|餐饮|宾馆|烟酒|粮油|药房|药业|种业|灯饰|门窗|线缆|实业|集团)"
)
# Where a firm sells, which its registered name does not say.
_OUTLET = lazy_regex("(?<=..)(?:加油|营业[厅所]?|专卖|网点)$")
# A local office, and the name under which it may bank and bill.
_HEAD_OFFICES = tuple(
    (lazy_regex(local), lazy_regex(head))
    for local, head in (
        ("(?:供电|电管|电力)(?:营业)?[所站局厅]$|供电公司$|电网$", "(?:国网|电网|供电).*(?:公司|局)$"),
        ("(?:水厂|[供来]水(?:站|公司)|水管站)$", "(?:自来水|供水|水务).*公司$"),
        ("邮[政电]?(?:支?局|所)$", "邮政.*公司$"),
        ("(?:财政[所办]|[农经][经管]站)$", "(?:政府|街道办事处)$"),
    )
)
_BY_POST = lazy_regex(r"\w(?:会计|出纳|主任|书记|支书|组长|师傅|老板)")
_UTILITY = lazy_regex("供[电水]|电[力网信]|自来水|燃气|移动|联通")
_CONTRACTOR = lazy_regex("工程|安装|装饰|设计|咨询|材料|用品|经营部|商行|店")
_UNREAD = lazy_regex("[…*＊?？□\ufffd\ue000-\uf8ff]")
_NO_NAME = lazy_regex(r"[各\d]|[员户工人]$|[村居农]民$")
_BETWEEN_NAMES = lazy_regex(r"[、,;/](?![^(]*\))|等.{0,5}$")
_AROUND_PERSON = lazy_regex(
    r"\W|等\w{0,5}|村?副?(?:主任|书记|支书|会计|出纳|组长)|同意|代[签领]|第?[\d一二三四五六七八九十]+[组社]"
    r"|老板娘?|师傅|村民|保洁员|施工队|户\b"
)
_FOR_MANY = lazy_regex("工资|补贴|补助|分红|误工|慰问|报酬")
_LONGEST_BARE_NAME = 3


def has_legal_form(name: str) -> bool:
    """Return whether a name has a word such as 公司 or 店."""
    return bool(re.search(_FORM, name))


def is_firm(name: str) -> bool:
    """Return whether a name is an organisation's."""
    return bool(_FIRM.search(name))


def is_business(name: str) -> bool:
    """Return whether a name ends with the form of a firm or shop, and is no bank's."""
    return bool(_BUSINESS.search(legal_person(name))) and not is_go_between(name)


def is_office(name: str) -> bool:
    """Return whether a name is surely an organisation's; 丁国会 is a person."""
    is_no_person = len(name) > _LONGEST_BARE_NAME or name.startswith(tuple("县镇乡村"))
    return is_go_between(name) or (is_firm(name) and is_no_person)


def is_for_many(text: str) -> bool:
    """Return whether words speak of money that usually goes to many persons."""
    return bool(_FOR_MANY.search(text))


@lru_cache(maxsize=8_192)
def is_go_between(name: str) -> bool:
    """Return whether all of ``name`` is a finance or tax office's, a bank's or a payment service's."""
    text = plain(name).replace("(中国)", "")
    first, _bracket, aside = text.removesuffix(")").partition("(")
    # Brackets may only say which account or branch is meant.
    if aside and not (re.search("(?:[村户]|社区|资金|代开|[分支]行)$", aside) or is_go_between(aside)):
        return False
    return bool(_GO_BETWEEN.fullmatch(first) or _PASSAGE.fullmatch(first))


@lru_cache(maxsize=8_192)
def payees_named(payee: str) -> tuple[str, ...]:
    """Return the names in a row's private payee: 孙六 of 孙六等12户, and none of 保洁员."""
    names = _BETWEEN_NAMES.split(plain(payee))
    return tuple(x for x in names if x and (is_firm(x) or not _NO_NAME.search(party_of(x))))


@lru_cache(maxsize=8_192)
def persons_named(cell: str) -> tuple[str, ...]:
    """Return what in a private cell may be a person's name, and is no firm, post or kind of people."""
    words = _AROUND_PERSON.split(f"{plain(cell)},{cell}")
    short = (x for x in words if 1 < len(x) <= _LONGEST_BARE_NAME + 1 and not _NO_NAME.search(x))
    longer = " ".join(x for x in words if len(x) > _LONGEST_BARE_NAME and not has_legal_form(x))
    within = re.findall(rf"(?=([{SURNAMES}]\w\w))", longer)
    return tuple(x for x in (*short, *within) if not _WITHOUT_FORM.fullmatch(x) and _may_be_person(x))


def _may_be_person(word: str) -> bool:
    return not is_office(word) if word[0] in SURNAMES else len(word) > 2 and not is_firm(word)


@lru_cache(maxsize=8_192)
def firms_named(summary: str) -> tuple[str, ...]:
    """Return the firms that a summary names anywhere."""
    text = plain(summary)
    if not has_legal_form(text):
        return (*_SHORT_NAME.findall(text), *_IN_BRACKETS.findall(text))
    found = ((_BEFORE_NAME.sub("", words), form) for words, form in _NAMED.findall(text))
    return tuple(name + form for name, form in found if len(name) > 1 and not _OCCASION.search(name))


def _sources(summary: str, payee: str) -> list[tuple[str, ...]]:
    """Return the names that payee and summary each give; a firm beside wages may be only the employer."""
    return [x for x in (payees_named(payee), () if is_for_many(summary) else firms_named(summary)) if x]


@lru_cache(maxsize=8_192)
def names_another(summary: str, payee: str, name: str) -> bool:
    """Return whether ``name`` is plainly not a row's one payee, or none of the firms in its summary."""
    sources = _sources(summary, "" if _BETWEEN_NAMES.search(plain(payee)) else payee)
    return any(all(is_another(one, name) for one in names) for names in sources)


@lru_cache(maxsize=8_192)
def is_another(named: str, name: str) -> bool:
    """Return whether ``name`` is plainly not the party ``named``, which a clerk may have shortened."""
    return all(_is_another(*pair) for pair in {(named, name), (legal_person(named), legal_person(name))})


def _is_another(named: str, name: str) -> bool:
    if not named or not name or is_go_between(name) or f"({plain(name)})" in plain(named):
        return False
    if _UNREAD.search(name):
        return bool(party_of(name).isalpha()) and set(name).isdisjoint(named)
    if _BY_POST.fullmatch(named) and name[0] == named[0] and not is_office(name):
        return False
    if any(local.search(named) and head.search(name) for local, head in _HEAD_OFFICES):
        return False
    ours, theirs = _own_part(named), _own_part(name)
    # Words of the summary may stand before a shortened name.
    if ours in theirs or theirs in ours or ours.endswith((theirs[:2], theirs[:3], theirs[:4])):
        return False
    if _TRADE.fullmatch(ours.removesuffix("所").removesuffix("局")):
        return "公司" in named and not is_firm(name)
    if not is_firm(name):
        return True
    shared = sum(block.size for block in SequenceMatcher(None, ours, theirs).get_matching_blocks())
    return 2 * shared <= len(ours) and shared < len(theirs)


def _own_part(name: str) -> str:
    return _PLACE_OR_FORM.sub("", party_of(name))


class _Name(NamedTuple):
    """示范县宏达建材有限公司 has a place, the body 宏达建材 and a form; words in brackets count as places."""

    places: tuple[str, ...]
    body: str
    form: str


@lru_cache(maxsize=8_192)
def _parts(name: str) -> _Name:
    text = re.sub("村?村民委员会$", "村委会", plain(name).replace("有限责任", "有限"))
    places, text = re.findall(r"\(([^()]+)\)", text), re.sub(r"\([^()]*\)|\W", "", text)
    form = found[0] if (found := _LAST_FORM.search(text, 2)) else ""
    body = text.removesuffix(form) if form else party_of(text)
    while place := _PLACE.match(body):
        places.append(place[0])
        body = body[place.end() :]
    return _Name(tuple(places), re.sub("^[县镇乡](?=..)", "", body) if form else body, form)


@lru_cache(maxsize=8_192)
def is_same(named: str, name: str) -> bool:
    """Return whether two names are equal, or one only omits what the other has.

    Where both state a place, a trade or a legal form and these differ, they are not. Many are neither the
    same nor plainly another.
    """
    if not named or not name or _UNREAD.search(name):
        return False
    short, long = sorted((_parts(named), _parts(name)), key=lambda one: len(one.body))
    less, more = sorted((short.form, long.form), key=len)
    is_shortened = less in ("公司", "合作社", "酒店", "饭店") and more.endswith(less)
    # Without a form, two or three characters are a person.
    is_omitted = not less and len((long if short.form else short).body) > 3
    if not (less == more or is_shortened or is_omitted):
        return False
    if short.places and not long.places and long.body == short.places[-1][:-1] + short.body:
        return True
    if not ({*short.places} <= {*long.places} or {*long.places} <= {*short.places}):
        return False
    if not (rest := long.body.removeprefix(short.body)):
        return bool(short.body)
    # What is omitted is a trade, in words of two characters, and not a branch or a union of the firm.
    is_trade = rest != long.body and len(rest) % 2 == 0 and not re.search(f"{_FORM}|[分支]$", rest)
    # 华安建筑 and 华安建筑劳务 are two firms, and a name with 有限 is written in full.
    is_bare = (len(short.body) <= _LONGEST_BARE_NAME or rest == "工程") and "有限" not in short.form
    return is_trade and is_bare and bool(long.form) and not _TRADE.fullmatch(short.body)


def stands_in(name: str, text: str) -> bool:
    """Return whether a known ``name`` stands in ``text``; a firm may lack its place and legal form there."""
    body = _parts(legal_person(name)).body
    own = plain(name) if _TRADE.fullmatch(body) else body
    return len(own) > 1 and own in plain(text)


def omitted_trade(named: str, name: str) -> str:
    """Return how the trade of ``name`` begins, if ``named`` has none: 珠宝 of 鑫隆珠宝, for 鑫隆公司."""
    ours, theirs = _parts(named).body, _parts(name).body
    return theirs[len(ours) :][:2] if len(ours) <= _LONGEST_BARE_NAME and theirs.startswith(ours) else ""


def has_same_body(named: str, name: str) -> bool:
    """Return whether two names are equal but for place, legal form and branch."""
    return _parts(legal_person(named)).body == _parts(legal_person(name)).body


def may_be(named: str, name: str) -> bool:
    """Return whether ``name`` is the party ``named``, or of its kind where that is only 保险公司."""
    if trade := _trade_of(named, name):
        if _UTILITY.search(named) and not _CONTRACTOR.search(named):
            is_grid = trade != "供电" or re.search("国网|电网|供电", name)
            if _CONTRACTOR.search(name) or not is_grid:
                return False
        return bool(re.search(trade + _AFTER_TRADE, _as_supplier(re.sub(r"\([^()]*\)", "", plain(name)))))
    return is_same(named, name) and not (has_aside(named, name) or has_aside(name, named))


def _trade_of(named: str, name: str) -> str:
    """Return the word that the firm ``name`` must have, if ``named`` is only a kind of firm."""
    ours = _parts(named)
    is_kind = not ours.places and _TRADE.fullmatch(ours.body)
    return _as_supplier(ours.body)[-2:] if is_kind and is_firm(name) and not _UNREAD.search(name) else ""


def _as_supplier(name: str) -> str:
    return re.sub("电[力网]", "供电", name)


def is_named(summary: str, payee: str, name: str) -> bool:
    """Return whether a row names ``name``, in each place where it names anybody."""
    if sources := _sources(summary, payee):
        return all(any(is_same(one, name) for one in names) for names in sources)
    before, body, _after = plain(summary).partition(_parts(name).body or "\n")
    return bool(body) and not _TRADE.fullmatch(body) and is_same(_BEFORE_NAME.sub("", before) + body, name)


def is_other_seller(summary: str, payee: str, seller: str) -> bool:
    """Return whether a row names another firm; a person who is paid may have bought for the village."""
    is_business = is_firm(payee) or _WITHOUT_FORM.fullmatch(party_of(payee))
    firm = payee if is_business else ""
    return names_another(summary, firm, seller) and not _is_shortened(summary, firm, seller)


def _is_shortened(summary: str, payee: str, seller: str) -> bool:
    """Return whether a row names ``seller`` by some of its characters in order, as 中石化加油站 does."""

    def is_within(named: str) -> bool:
        name, rest = _parts(named), iter(plain(seller))
        own = "".join(name.places) + _OUTLET.sub("", name.body)
        return len(own) > 1 and all(character in rest for character in own)

    return all(any(map(is_within, names)) for names in _sources(summary, payee))


def is_unlike_in_full(summary: str, payee: str, seller: str) -> bool:
    """Return whether a row gives a firm's registered name, and ``seller`` has a like one that differs."""
    names = (name for names in _sources(summary, payee) for name in names)
    return (
        any("有限" in name for name in names)
        and is_unlike_seller(summary, payee, seller)
        and not _is_shortened(summary, payee, seller)
    )


def is_shown_seller(summary: str, payee: str, seller: str) -> bool | None:
    """Return whether ``seller`` is whom a row names, in each place; None if it names nobody."""
    if holds_more(payee, seller):
        return False
    if is_named(summary, payee, seller):
        return True
    if not (sources := _sources(summary, payee)):
        return None
    return all(
        any(may_be(one, seller) or may_be(legal_person(one), legal_person(seller)) for one in names)
        for names in sources
    )


def lacks_seller(summary: str, payee: str, sellers: Sequence[str]) -> bool:
    """Return whether a row names a firm that none of ``sellers`` is shown to be, by its trade too."""
    return any(
        not any(
            (is_same(name, one) and omitted_trade(name, one) in summary + payee)
            or (not is_same(name, one) and is_shown_seller("", name, one))
            for one in sellers
        )
        for names in _sources(summary, payee)
        for name in names
    )


def is_unlike_seller(summary: str, payee: str, seller: str) -> bool:
    """Return whether a row names a firm that ``seller`` is not shown to be, however like it."""
    if not seller or is_go_between(seller):
        return False

    def fits(named: str) -> bool:
        # Other words of a summary may stand before a name.
        starts = range(1, len(named) - 3) if named not in plain(payee) and not _parts(named).places else ()
        return any(
            (trade in _as_supplier(theirs) if (trade := _trade_of(ours, theirs)) else is_same(ours, theirs))
            or any(is_same(ours[at:], theirs) for at in starts)
            for ours, theirs in {(named, seller), (legal_person(named), legal_person(seller))}
        )

    sources = _sources(summary, payee if is_firm(payee) else "")
    return is_other_seller(summary, payee, seller) or any(not any(map(fits, names)) for names in sources)
