"""Infers a transaction's category from keywords in its description or its counter account.

A summary is a transaction's description (摘要), a side is "income" or "expense", and a counter account is the
bookkeeping account (科目) on the other side of the entry. Cadres (干部) are village officials.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from generator.core.config.catalogue.chart import CHART, Effect, meaning_of
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem
from generator.importer.recognise.filling.whole_words import has_ideographs, has_phrase, whole_words
from generator.read.formats.cells.normalise_label import normalise_label

Keywords = Mapping[str, Sequence[str]]
# Words that say that somebody was paid, and not who.
PAY_WORDS = ("工资", "报酬", "绩效", "薪酬", "薪金", "津贴", "奖金", "劳务", "工钱", "人工")
_GENERAL = frozenset((*PAY_WORDS, "补贴", "补助", "劳务费", "人工费", "用工", "务工", "餐费", "伙食"))
# Officials' pay and hospitality: an overstated total in these categories would suggest misconduct.
_SENSITIVE = lazy_regex("干部|误工|报酬|招待|接待")
# An office together with a word for pay, in either order: 村主任工资 or 工资-村干部.
_CADRE_PAY = lazy_regex(
    "(?:干部|书记(?!员)|支书|主任|村长|[两三]委|村委(?!会)|支委|委员|组长|社长|文书|会计|出纳|报账员|[三四五]职|专干)"
    ".{0,16}(?:工资|报酬|绩效|薪|津贴|补贴|奖金)"
    "|(?:工资|报酬|绩效|津贴)[-—:(]+村?(?:干部|书记|支书|主任|两委|组长|文书|会计)"
)
# Beside these words, an office may only say who handed the money on.
_OTHER_PAYEES = lazy_regex(
    "保洁|清洁|环卫|护林|护路|水管|管水|管护|门卫|保安|炊事|[民小零普电瓦木雇用]工|工人|临时|师傅|公益性?岗|非村?干部|垫|经手|代[领发付理]|转[发付]"
)
# Accounts that span several categories and mean none by themselves.
WIDE_ACCOUNTS = tuple(
    name
    for name, account in CHART.items()
    if any(
        meaning and meaning.narrower and not meaning.category for meaning in (account.income, account.expense)
    )
)
_TRANSFER = "内部转账"
_FIXED_DEPOSIT = lazy_regex("[转存]入?.{0,4}定期|定期(?:存款)?(?:到期|转|支取)|定期存款$")
_PAID_IN = lazy_regex("存入|缴存|存现")
_LOAN = lazy_regex("[借贷]款|还[贷本]|付息")
# Money that the village only holds, or hands on, is not what its other words say.
_HELD_IN_TRUST = lazy_regex("(?<!质量)保证金|押金|征[地收用]|拆迁|代[收缴扣]|暂[收存付]")
# Money that is neither income nor cost, whatever its other keywords: 退回多缴电费 is a refund, not a grant,
# and 上缴医保款 and 水电站入股款 are not purchases.
_NOT_INCOME_OR_COST = {
    "income": lazy_regex("退[回还款来]|(?:借|贷款|周转金)(?!.*息)|上[缴解]|代办|转交"),
    "expense": lazy_regex("上[缴交解]|入股|投资|出资|股金"),
}
# What follows a keyword that is only part of the payee's name: 水电站, 卫生院, 养老服务中心.
_ORGANISATION_SUFFIX = lazy_regex("(?:服务|管理|有限)?(?:[站院所厂店局]|中心|公司|协会|合作社)")
_INTEREST = lazy_regex("(?<![及和与、本])[利贴]息")
_CADRE_INSURANCE = lazy_regex("(?:干部|书记|支书|主任|两委).{0,8}(?:保险|社保|医保|养老金)")
_AND = lazy_regex("[及和与、]")
_SEPARATORS = lazy_regex(r"[\W\d_]+")


@dataclass(frozen=True, slots=True)
class CategorySpan:
    """The categories that a counter account leaves, and the one that it means by itself ("" for none)."""

    categories: tuple[str, ...]
    default_category: str = ""


def accuses(category: str) -> bool:
    """Return whether an entry that is wrongly put into ``category`` would cast suspicion on somebody."""
    return _SENSITIVE.search(category) is not None


def decisive_words(category: str, words: Sequence[str]) -> Sequence[str]:
    """Return the keywords that may decide for ``category``; a county's own list may hold general ones."""
    return [word for word in words if word not in _GENERAL] if accuses(category) else words


def recognise_category(summary: str, keywords: Keywords, among: Collection[str] | None = None) -> str:
    """Return the category with the longest keyword in ``summary``, "" if it has none.

    Of equally long keywords the later wins: 村办公室电费.
    """
    text = normalise_label(summary)
    cadres = next((kind for kind in keywords if "干部" in kind), "")
    # Each match is the keyword's length, its position and its category.
    matches = []
    for kind, words in keywords.items():
        for word in words:
            if word not in text or not decisive_words(kind, [word]):
                continue
            if has_ideographs(word) or has_phrase(summary, word):
                matches.append((len(word), text.rfind(word), kind))
    if cadres and (pay := _CADRE_PAY.search(text)):
        has_other = any(kind != cadres and start >= pay.start() for _length, start, kind in matches)
        if not has_other:
            matches.append((len(pay[0]), pay.start(), cadres))
    if _TRANSFER in keywords and not matches and _FIXED_DEPOSIT.search(text):
        matches = [(0, 0, _TRANSFER)]
    if _OTHER_PAYEES.search(text):
        matches = [(length, start, kind) for length, start, kind in matches if kind != cadres]
    if among is not None:
        matches = [(length, start, kind) for length, start, kind in matches if kind in among]
    if not matches:
        return ""
    _length, _start, category = max(matches, key=lambda match: match[:2])
    return category


def likely_nature(summary: str, item: DisclosureItem, side: str) -> str:
    """Return the category of borrowed or passed-on money that a summary suggests, or ""."""
    rules = item.category_rules
    if has_ideographs(summary):
        return recognise_category(summary, rules.suggested.get(side, {}), rules.natures)
    categories = whole_words(item, side).categories_in(summary)
    return next((category for category in categories if category in rules.natures), "")


def is_fixed_deposit(summary: str, category: str) -> bool:
    """Return whether what was recognised as a transfer goes to or comes from a fixed deposit."""
    return category == _TRANSFER and bool(_FIXED_DEPOSIT.search(normalise_label(summary)))


def has_misleading_keyword(summary: str, keywords: Keywords, side: str) -> bool:
    """Return whether a summary has a category's keyword, but its other words speak against that category."""
    text = normalise_label(summary)
    if (pay := _CADRE_PAY.search(text)) and _AND.search(text[: pay.end()]) and _OTHER_PAYEES.search(text):
        return True  # 村干部及保洁员工资
    may_be_interest = side == "income" or "利息" in keywords
    is_loan = _LOAN.search(text) and not (may_be_interest and _INTEREST.search(text))
    is_insurance = side == "expense" and _CADRE_INSURANCE.search(text)
    is_held = _HELD_IN_TRUST.search(text) or _NOT_INCOME_OR_COST[side].search(text)
    # For example, 归还修路借款 repays a loan and repairs no road, and a cadre's pension is not welfare.
    return bool((is_loan or is_insurance or is_held) and recognise_category(text, keywords))


def income_paid_in(summary: str, keywords: Keywords) -> str:
    """Return the category of income that only reads like a transfer, such as rent paid in at the bank."""
    text = normalise_label(summary)
    if not _PAID_IN.search(text) or recognise_category(text, keywords) != _TRANSFER:
        return ""
    return recognise_category(text, {kind: words for kind, words in keywords.items() if kind != _TRANSFER})


def without_names(text: str, keywords: Keywords) -> str:
    """Return ``text`` without the keywords that begin the name of a firm or an office."""
    for name in reversed(list(_ORGANISATION_SUFFIX.finditer(text))):
        before = text[: name.start()]
        endings = (keyword for words in keywords.values() for keyword in words if before.endswith(keyword))
        word = max(endings, key=len, default="")
        text = before.removesuffix(word) + text[name.start() :]
    return text


def category_of_the_rest(keywords: Keywords) -> str:
    """Return the catch-all category: the first that has no keywords and is not sensitive."""
    return next((kind for kind, words in keywords.items() if not words and not accuses(kind)), "")


def span_of(account: str, side: str, keywords: Keywords, spelt: Mapping[str, str]) -> CategorySpan | None:
    """Return the categories that a counter account such as 5201 管理费用—办公费 allows; None if unknown.

    ``spelt`` maps alternative spellings to categories.
    """
    parts = [part for part in _SEPARATORS.split(account.replace("其它", "其他")) if part]
    for number, part in reversed(list(enumerate(parts))):
        meaning = meaning_of(part, side)
        if meaning is None or meaning.nature is Effect.TRANSFER:
            default_category = spelt.get(part, part)
            others: tuple[str, ...] = ()
        else:
            default_category = meaning.category
            others = meaning.narrower
        if number and not others and default_category not in keywords:
            default_category = recognise_category(part, keywords)
        categories = tuple(kind for kind in (default_category, *others) if kind in keywords)
        if categories:
            return CategorySpan(categories, default_category if default_category in keywords else "")
    return None
