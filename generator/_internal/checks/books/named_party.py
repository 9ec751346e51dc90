"""Says whether a name from outside the ledger is the party that a row names, or plainly is not."""

from __future__ import annotations

import re
from difflib import SequenceMatcher
from functools import lru_cache

from generator._internal.checks.books.wording import party_of, plain, same_party
from generator._internal.system.lazy_regex import lazy_regex

_FORM = "公司|(?<!经济)合作社|商行|商店|经营部|门市部|事务所|超市|酒店|饭店|厂(?![房区])|店(?![面铺])"
_FIRM = lazy_regex(f"{_FORM}|[局所院站队社行部会]$|中心|政府|学校|小学")
# Words up to a firm's form, unless the firm is only where something was done.
_NAMED = lazy_regex(
    rf"(\w{{2,30}}?)((?:{_FORM})(?:(?:管理)?有限(?:责任)?公司)?+)"
    r"(?!门[口前]|旁|附近|屋顶|捐赠的|注册|(?<=厂)(?:[水电]+费|维修|修缮|改造|建设))"
)
_SHORT_NAME = lazy_regex(
    r"(?:^|[付购向给(])(?![付购买])(\w{2}(?:建材|商贸))(?![款费等及和]|采?购|材料|运|\W|$)"
)
_BEFORE_NAME = lazy_regex(
    r"^(?:.*(?:[付给款费]|[向从](?=..)|(?<!收)购[买置入]?|\d[年月日][份度]?)|收[到取]?|转|报销|买|在)"
)
_OCCASION = lazy_regex("^[到往修]|[去赴]|接待|招待|参观|考察|陪同|成立|集体")
_PLACE_OR_FORM = lazy_regex(rf"^\w{{1,9}}[省市县区镇乡](?=\w{{4}})|^[县镇乡村]|有限|责任|股份|专业|{_FORM}")
# A kind of firm, which is no firm's name.
_TRADE = lazy_regex(
    "(?:中国|国家|南方)?(?:供电|电力|电网|供水|自来水|燃气|电信|移动|联通|网络|保险|广告|建筑|施工|监理|设计|保洁|物业|劳务"
    "|水泥|砂石|建材|五金|文具|打印|复印|文印|印刷|修理|加工|农资|百货)?"
)
# Money and invoices pass through these on another's behalf.
_GO_BETWEEN = lazy_regex("财政|国库|税务|银行|信用社|联社|支付|财付通|银联|代[发付收理]|批量|清算|过渡")
_UNREAD = lazy_regex("[…*＊?？□\ufffd\ue000-\uf8ff]")
_SEVERAL = lazy_regex(r"[等各、,\d]|[员户工人]$|[村居农]民$")
_FOR_MANY = lazy_regex("工资|补贴|补助|分红|误工|慰问|报酬")
_TOWNSHIP = lazy_regex("(?:[镇乡]|街道|办事处|苏木)$")
_COUNTY = lazy_regex("[县旗]|(?<!自治|开发|管理|.[新社园地])区")
_OWN_BODY = (
    r"(?:^|[省市县区旗镇乡道木处共(（]){}(?:村|社区|嘎查)?(?:$|[)）]|[村居]民?委|委员?会|股份|经济|经联|集体|党|总?支部"
    r"|[村居]务|第?[\d一二三四五六七八九十]+[组社村]|\w{{0,5}}(?:小组|经济合作社))"
)


def is_own_body(name: str, village: str) -> bool:
    """Return whether ``name`` is the village's committee, collective, party branch or one of its groups."""
    return bool(re.search(_OWN_BODY.format(re.escape(_stem(village))), name))


def _stem(village: str) -> str:
    return re.sub("(?<=.)(?:村|社区|嘎查)$", "", village)


def lies_elsewhere(name: str, village: str, township: str, county: str) -> bool:
    """Return whether ``name`` puts another township or county before the village's; "" is not known.

    A 市 may be the city above the county, and so tells nothing.
    """
    above = name.rpartition(_stem(village))[0]
    if _TOWNSHIP.search(above):
        own = _proper_name(township)
        if own not in above:
            return True
        above = above.rpartition(own)[0] if own else ""
    return bool(_COUNTY.search(above)) and _proper_name(county) not in above


def _proper_name(place: str) -> str:
    """Return what is left of a county's or township's name however it is shortened."""
    name = re.sub("^..+[省市](?=..)", "", place)
    return name[:2] if "族" in name else re.sub("(?<=..)(?:[县区旗市镇乡]|街道.*|苏木)$", "", name)


def is_firm(name: str) -> bool:
    """Return whether a name is an organisation's."""
    return bool(_FIRM.search(name))


def is_for_many(text: str) -> bool:
    """Return whether words speak of money that usually goes to many persons."""
    return bool(_FOR_MANY.search(text))


def is_go_between(name: str) -> bool:
    """Return whether money passes through ``name`` on another's behalf."""
    return bool(_GO_BETWEEN.search(name))


@lru_cache(maxsize=8_192)
def parties_named(summary: str, payee: str = "") -> tuple[str, ...]:
    """Return a row's one payee, or else the firms that its summary names anywhere."""
    if payee and (is_firm(payee) or not _SEVERAL.search(plain(payee))):
        return (plain(payee),)
    if is_for_many(summary):
        return ()
    text = plain(summary)
    if not re.search(_FORM, text):
        return tuple(_SHORT_NAME.findall(text))
    found = ((_BEFORE_NAME.sub("", words), form) for words, form in _NAMED.findall(text))
    return tuple(name + form for name, form in found if len(name) > 1 and not _OCCASION.search(name))


def names_another(summary: str, payee: str, name: str) -> bool:
    """Return whether a row names parties, and ``name`` is plainly none of them."""
    named = parties_named(summary, payee)
    return bool(named) and all(is_another(one, name) for one in named)


@lru_cache(maxsize=8_192)
def is_another(named: str, name: str) -> bool:
    """Return whether ``name`` is plainly not the party ``named``, which a clerk may have shortened."""
    if not named or not name or is_go_between(name):
        return False
    if _UNREAD.search(name):
        return bool(party_of(name).isalpha()) and set(name).isdisjoint(named)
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


@lru_cache(maxsize=8_192)
def is_same(named: str, name: str) -> bool:
    """Return whether ``name`` is read in full and is the party ``named``. Many are neither it nor another."""
    ours, theirs = _own_part(named), _own_part(name)
    if _UNREAD.search(name) or _TRADE.fullmatch(theirs):
        return bool(name) and plain(named) == plain(name) and not _UNREAD.search(name)
    if same_party(named, name):
        return True
    if len(ours) < 2 or not is_firm(name):
        return False
    if _TRADE.fullmatch(trade := ours.removesuffix("所").removesuffix("局")):
        return trade[-2:] in re.sub("电[力网]", "供电", theirs)
    return ours == theirs or ("公司" in named and "公司" in name and theirs.startswith(ours))


def is_named(summary: str, payee: str, name: str) -> bool:
    """Return whether a row names ``name``; a summary may have the first four characters of a firm's own."""
    if named := parties_named(summary, payee):
        return any(is_same(one, name) for one in named)
    own = _own_part(name)[:4]
    return len(own) > 1 + is_firm(name) and not _TRADE.fullmatch(own) and own in plain(summary)


def is_other_seller(summary: str, payee: str, seller: str) -> bool:
    """Return whether a row names another firm; a person who is paid may have bought for the village."""
    return names_another(summary, payee if is_firm(payee) else "", seller)
