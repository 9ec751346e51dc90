"""Red flags for hospitality and festival money at the village's expense."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from functools import lru_cache
from itertools import pairwise

from generator._internal.audit.flags.evidence.shown_payees import shown_payees
from generator._internal.audit.flags.payments.likeness import (
    PAY,
    POST,
    equal_amounts,
    is_decided,
    marks_of,
    total_of,
)
from generator._internal.audit.flags.payments.repeats import equal_payments
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.officers import may_be_in_office
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import are_alike, plain, subject_of
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_COUNT = r"[\d一二两三四五六七八九十]+"
_BESIDE = "(?:门[前口]|旁|附近|至)"
_TREAT = (
    f"烟酒(?!店{_BESIDE})|香烟|卷烟|[条包买购用]烟(?![花雾苗叶囱]|酒店{_BESIDE})|中华烟|[白红啤名]酒|酒水|酒席|"
    "[瓶箱买购用]酒(?!精)|宴请|宴席|请客|送礼|礼金|土特产|ktv|足浴|"
    f"[软硬]盒?中华|中华{_COUNT}[条包](?![街路])|{_COUNT}[条包]中华|(?<![烤晒种])烟[款钱]|"
    f"[烟酒]{_COUNT}[条包瓶箱件]|酒[款钱]|[黄米洋烧]酒|葡萄酒|"
    f"(?:天子|娇子|利群|玉溪|南京|白沙|双喜|黄金叶|七匹狼|荷花){_COUNT}条(?![街路])|"
    "(?:江小白|二锅头|牛栏山|古井贡|水井坊|茅台|五粮液|芙蓉王|黄鹤楼|利群烟|玉溪烟|苏烟|红塔山|剑南春|泸州老窖|国窖|[汾郎习]酒|[海天梦]之蓝)"
    "(?![组村街路])"
)
_GUESTS = "(?<!访)(?<!游客)(?<!群众)[接招]待(?!室|站|中心|大厅|日|窗口|台|"
_GUESTS += "(?:群众|游客|[上来信]访)(?![局办]|.{0,6}(?:领导|检查|督[查导])))"
_MEAL = (
    "(?<![误助])餐[费饮]|[用就聚桌便简围]餐|工作餐|[吃盒便]饭|饭[钱费]|伙食|[饭酒][店馆楼庄]|餐[馆厅]|农家乐"
)
_MEAL += "|农庄消费|酒家|食府|[菜面茶]馆|[鱼渔]庄|私房菜|火锅|烧烤|排档|小吃|[快早午晚]餐|夜宵"
_MEAL += "|饭菜|[酒炒]菜|[用管请午晚]饭|[客桌]饭|[中加订供]餐|餐[食票券标]|宵夜|食宿|[用午晚]膳|膳[食费]"
# A 馆 is an eating house after food, or as a payee or creditor, unless it is one of the public ones.
_MEAL += "|[肉鱼羊牛鸡鸭鹅虾粉线饺汤锅粥味食]子?馆|下馆子"
_MEAL += r"|\w(?<![书化史物案育览展念技术仪相宾旅场医泳])馆(?=$|\(|的?(?:[欠结][账帐款]|消费))"
_TAB = "挂[账帐]|签单|赊[账帐]"
# What else a village buys on account.
_GOODS = affirmed(
    "五金|建材|材料|水泥|砂石|农资|肥|农药|文具|用品|[打复]印|广告|油|[电水]费|修|配件|工程|工资|往来|历史|核销"
)
_VISITORS = lazy_regex(
    "领导|上级|来[客宾人村]|下[村乡]|[县镇乡]干部|客[人商]|检查|迎检|考核|[督视考]察|督[查导]|调研|验收|陪"
)
# Food and drink that are hospitality only where there are visitors.
_PROVISIONS = lazy_regex(
    "生活(?:费|开支)|[买购]土?[菜鸡鸭鱼肉](?![苗籽种饲药])|菜[款钱金]|食[材品]|水果|茶叶|饮料"
    "|土[鸡鸭](?![苗养场舍])|[猪牛羊腊]肉|[山农]庄|后勤"
)
_HOSPITALITY = lazy_regex(
    f"(?P<treat>{_TREAT})|(?P<inn>招待所)|(?P<guests>{_GUESTS})|{_MEAL}|(?P<tab>{_TAB})"
)
_MEALS_ARE_DUE = affirmed(
    "[防抗][汛洪旱火疫]|汛期|抢[险修]|救[灾火援]|[扑灭]火|扑救|火灾|巡堤|转移群众|老[人年]|助餐|敬老|幼儿|学生"
)
_IS_A_BUILDING = lazy_regex(
    f"(?:[店馆楼厅]|农家乐)(?:[^费款]{{0,4}}|{_BESIDE}[^费款/]*)(?:路|水[沟渠]|维修|改造|建设|屋顶|装修)"
)

_FESTIVAL_MONEY = lazy_regex(
    "过[节年][费钱]|节日?[费礼]|节日(?:补[贴助]|津贴|福利)|(?:购物|超市|提货)[卡券]|红包|辛苦费"
)
_ALLOWANCE = lazy_regex(f"补[贴助]|津贴|奖|福利|慰问|[值加]班|值守|误工|劳务|{_FESTIVAL_MONEY.pattern}")
_SPENT = affirmed("[购买订]|培训|差旅|报销|保险|体检|[借支]款|预支|暂借")
_OTHERS = affirmed(
    "老[人年党兵干]|[高敬][龄老]|困|[低五]保|学|军|残|病|儿童|保洁|志愿|群众|农户|居民|村民(?!小组|委)"
)
_WORK_OR_WAGE = affirmed(r"工资|报酬|\d(?:个工|工日|天|人次)")
_FESTIVAL = lazy_regex("[过春]节|节[日前]|过年|年[终底关]|元旦|端午|中秋|国庆|五一")
_FESTIVE_ALLOWANCE = lazy_regex(f"(?:{_FESTIVAL.pattern})节?(?:[补津]贴|福利)")
_PER_HEAD = lazy_regex(r"每人|各\d|[\d两三四五六七八九][人名]")
_SHARES = lazy_regex(rf"人均|每位|{_COUNT}[人名位]")
# What is paid for officers by head and is no gift, or only passes through their hands.
_NO_GIFT = affirmed(
    "培训|学习|会议|开会|差旅|出差|[车路]费|保险|社保|体检|[借支]款|预支|暂借|经[手办]|代[发领]|看望|走访|住院|丧"
)


class Hospitality(RedFlag):
    """A payment for guests, meals, tobacco or drink."""

    name = "hospitality"
    kind = N_("公款吃喝")
    title = N_("接待、吃饭、烟酒")
    question = N_("这笔钱招待了谁，为什么由村里出？")
    rule = N_(
        "一笔不少于 {least} 元的支出，摘要、备注或收款方里有接待、宴请、餐费、饭店、烟酒这一类词。"
        "抢险救灾的人和老人、学生吃的饭，不超过 {most} 元的，列为没有比对；"
        "写着接待、烟酒、宴请，或者有领导、检查这类来客的，总是算。误餐补助不算。"
        "有这类来客时，生活费、买菜、水果、茶叶也算，慰问困难户、老人的除外。"
        "酒家、食府、某某馆（文化馆、宾馆这类除外）这类店名，和没有写买了什么的挂账、签单，也算；只写字号、看不出是饭馆的，查不出来。"
        "只写着招待所、没有饭钱也没有来客的，列为没有比对。"
        "烟酒的牌子只认得常见的，后面跟着组、村、街、路的当作地名。"
        "这一条只认字眼：换了说法的吃喝送礼（只写酒的香型、度数，只写买了什么土产）查不出来，也不列为没有比对，要翻票据。"
        "只凭字面就不算的：接待信访、游客、群众，接待室的开支，和店名后面写着修路、水沟、维修、装修的。"
        "这时另有饭钱的字眼，或者收款方是饭馆的，仍然算。"
        "所附发票的销售方、对账单上的户名，也当作收款方；发票上的货物不读。"
    )
    why = N_("很多地方规定村级零招待；吃喝常常记在办公费、会议费或其他支出里。")
    innocent = N_("给防汛抢险的人管饭。")
    look_at = N_("菜单或购物小票、用餐人的名单，那一天村里有什么事。")
    needs = (LEDGER,)
    parties_ahead = 0

    least: Decimal = Decimal(50)
    most: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment."""
        due: list[tuple[Row, Decimal]] = []
        lodged: list[tuple[Row, Decimal]] = []
        shown = books.once(shown_payees)
        for entry in books.payments:
            if entry.amount < self.least:
                continue
            words, found = _hospitality_in(entry.summary, entry.remark, parties_of(books, entry).payee)
            source = ""
            for other in shown.get(entry, ()):
                if not found:
                    (words, found), source = (
                        _hospitality_in(entry.summary, entry.remark, other.name),
                        other.source,
                    )
            if not found:
                continue
            found = tuple(match for match in found if match.lastgroup != "inn") or found
            kinds = {match.lastgroup for match in found}
            if kinds == {"tab"} and _GOODS.search(words):
                continue
            is_meal = kinds <= {None, "tab"} and not _VISITORS.search(words)
            if kinds == {"inn"} and not _VISITORS.search(words):
                lodged.append((entry.row, entry.amount))
            elif is_meal and entry.amount <= self.most and _MEALS_ARE_DUE.search(words):
                due.append((entry.row, entry.amount))
            elif not (kinds == {None} and _is_landmark(entry.summary, found)):
                message = _("{day} 付了 {amount} 元，{source}里有「{word}」。")
                source = source or _("摘要、备注或收款方")
                word = next((match for match in found if match.lastgroup), found[0])[0]
                yield self.flag(
                    [entry.row],
                    entry.amount,
                    message.format(day=entry.day, amount=money(entry.amount), source=source, word=word),
                )
        reason = _("有的饭钱写着是给抢险的人、老人或学生的，谁吃的从记录里无法核对。")
        yield from self.unproved(books, reason, due)
        reason = _("有的支出只是摘要、备注或收款方里有「招待所」，看不出是不是招待。")
        yield from self.unproved(books, reason, lodged)


class FestivalPayouts(RedFlag):
    """Equal allowances shortly before a public holiday."""

    name = "festival-payouts"
    kind = N_("违规津补贴")
    title = N_("过节费、辛苦费，或节前发的补贴")
    question = N_("这些补贴是按什么发的，谁出了工？")
    rule = N_(
        "法定节假日前 {days} 天内，或者摘要写着节日，"
        "发了三笔以上（写明给干部的，两笔以上）金额相同的补贴、奖金；"
        "或者一周内给了干部（看职务或姓名）两笔以上相同的钱，不是买东西、报销，不论叫什么名目；"
        "或者一笔按人头发的节日补贴、干部补贴。给老人、困难户、学生的，平时也照样发的，写明工数的，"
        "报酬表里列着或开会定过的，不算；过节费、辛苦费、购物卡总是算。"
        "发给谁、工数只看摘要的字面，不另行核对；写着工资、报酬的，和没有写给干部的慰问，一般也不算。"
        "一年以内才上任的也当作干部，因为可能是连任。"
        "各在不同月份的几笔不算。和报酬表里的一行只是钱数相同的，列为没有比对。"
        "摘要写着干部、写了人数或每人多少，又写着节日或记在福利慰问的，不论发的是什么都算；"
        "其中写着培训、开会、出差、保险、体检、借款、经手、看望的不算；已经作为吃喝提出的，并在那一条里问。"
        "写明给保洁员、志愿者、军属、病残人员、群众的，和给老人的一样。"
        "只有一笔、摘要写着节日的：直接写作某节补贴、津贴、福利的，和收款方是干部或写了人数的，也算；"
        "其余没有写给谁的补贴、奖金，列为没有比对。"
        "写着某月、某季度，又没有写节日的一笔不算。报酬表只看付款前 200 天到后 100 天内期满的。"
    )
    why = N_("真的出工，各人的天数多半不一样；节前人人一样的钱，常常是换了名目的过节费。")
    innocent = N_("节日真的排了值班；别的季度出的工，到节前才发。")
    look_at = N_("值班表、出工记录和领款人的签字，发放的标准是哪次会议或哪个文件定的。")
    needs = (LEDGER,)
    also_reads = ("cadre_pay", "meeting")

    days: int = 30

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each round of such payments."""
        workdays, ordinary = books.config.workdays, set()
        holidays = sorted(workdays.off)
        rounds: dict[object, list[LedgerEntry]] = {}
        unknown = set()
        named = {one for equal in books.once(equal_payments) for one in _to_officers(books, equal)}
        for entry in [
            one
            for one in books.payments
            if one in named
            or _is_allowance(one.summary, one.category)
            or _is_gift(one.summary, one.remark, one.category)
        ]:
            at = bisect_left(holidays, entry.day)
            is_near = at < len(holidays) and (holidays[at] - entry.day).days <= self.days
            if is_near or _FESTIVAL.search(entry.summary) or _FESTIVAL_MONEY.search(entry.summary):
                rounds.setdefault(_holiday_of(holidays, at) if is_near else entry.day.month, []).append(entry)
            elif entry.day.year in workdays.years:
                ordinary.add((entry.amount, subject_of(entry.summary)))
            else:
                unknown.add(entry.day.year)
        for year in sorted(unknown):
            yield self.not_compared(
                books, _("没有 {year} 年的放假安排，不知道哪些日子是节前。").format(year=year)
            )
        by_total: list[tuple[Row, Decimal]] = []
        lumps: list[tuple[Row, Decimal]] = []
        for entries in rounds.values():
            rare = [entry for entry in entries if (entry.amount, subject_of(entry.summary)) not in ordinary]
            payouts = list(_payouts(books, rare, named))
            taken = {entry for paid in payouts for entry in paid}
            lumps += (
                (one.row, one.amount)
                for one in rare
                if one not in taken and _is_festive_lump(books, one) and not _pay_rows(books, [one])
            )
            for paid in payouts:
                if _FESTIVAL_MONEY.search(plain(paid[0].summary)) or not (
                    _pay_rows(books, paid) or is_decided(books, paid[0], paid)
                ):
                    summary = plain(paid[0].summary)
                    word = _FESTIVAL_MONEY.search(summary) or _FESTIVAL.search(summary)
                    message = (
                        _("{day} 付了 {amount} 元，{sign}，看不出是按出工发的。")
                        if len(paid) == 1
                        else _(
                            "{day} 起付了 {count} 笔，每笔约 {each} 元，共 {amount} 元，"
                            "{sign}，看不出是按出工发的。"
                        )
                    ).format(
                        sign=_("摘要里有「{word}」").format(word=word[0])
                        if word
                        else _("在法定节假日前 {days} 天内").format(days=self.days),
                        day=paid[0].day,
                        count=len(paid),
                        each=money(paid[0].amount),
                        amount=money(total_of(paid)),
                    )
                    yield self.flag([entry.row for entry in paid], total_of(paid), message)
                elif (rows := _pay_rows(books, paid)) and not any(
                    are_alike(row.text("岗位"), paid[0].summary) for row in rows
                ):
                    by_total += ((entry.row, entry.amount) for entry in paid)
        reason = _("有的节前补贴和报酬表里的一行钱数相同，写的事却对不上，不能肯定是同一笔。")
        yield from self.unproved(books, reason, by_total)
        reason = _("有的补贴、奖金写着节日，记成一笔，看不出发给了几个人、是不是干部。")
        yield from self.unproved(books, reason, lumps)


def is_hospitality(books: Books, entry: LedgerEntry) -> bool:
    """Return whether an entry has a word for guests, meals, tobacco or drink."""
    return bool(_hospitality_in(entry.summary, entry.remark, parties_of(books, entry).payee)[1])


def is_caterer(payee: str) -> bool:
    """Return whether a name has a word for meals, tobacco or drink."""
    return bool(_hospitality_in(payee)[1])


@lru_cache(maxsize=8_192)
def _hospitality_in(*texts: str) -> tuple[str, tuple[re.Match[str], ...]]:
    words = plain("/".join(texts))
    found = tuple(_HOSPITALITY.finditer(words))
    if not found and _VISITORS.search(words):
        # Visitors may bring something for those in need.
        clauses = (one for one in re.split("[,;/]", words) if not (_OTHERS.search(one) and "慰问" in one))
        found = tuple(_PROVISIONS.finditer(",".join(clauses)))
    return words, found


def _is_landmark(summary: str, found: Sequence[re.Match[str]]) -> bool:
    """Return whether all the words ``found`` are the name of a house at which work was done."""
    house = _IS_A_BUILDING.search(plain(summary))
    return house is not None and all(one.start() <= house.start() <= one.end() for one in found)


def _holiday_of(holidays: Sequence[date], at: int) -> date:
    """Return the first day of the holiday that the day off ``at`` belongs to."""
    while at and (holidays[at] - holidays[at - 1]).days <= 3:
        at -= 1
    return holidays[at]


@lru_cache(maxsize=8_192)
def _is_allowance(summary: str, category: str) -> bool:
    words = plain(summary)
    if category not in PAY and not _ALLOWANCE.search(words):
        return False
    is_for_others = _OTHERS.search(words) and not POST.search(words)
    return not is_for_others and bool(_FESTIVAL_MONEY.search(words) or not _WORK_OR_WAGE.search(words))


@lru_cache(maxsize=8_192)
def _is_gift(summary: str, remark: str, category: str) -> bool:
    """Return whether officers get something by head, for a festival or as welfare, whatever it is called."""
    if not POST.search(summary):
        return False
    words, both, is_welfare = plain(summary), plain(f"{summary}/{remark}"), category == "福利慰问"
    is_by_head = (
        _PER_HEAD.search(both) or _SHARES.search(both) or (is_welfare and "份" in both.replace("月份", ""))
    )
    return bool(is_by_head and (is_welfare or _FESTIVAL.search(both))) and not any(
        other.search(words) for other in (_NO_GIFT, _OTHERS, _WORK_OR_WAGE)
    )


def _to_officers(books: Books, equal: Sequence[LedgerEntry]) -> list[LedgerEntry]:
    """Return those of some equal sums that go to officers within a week, by post or name, and buy nothing."""
    close = {one for a, b in pairwise(equal) if (b.day - a.day).days <= 7 for one in (a, b)}
    return [
        one
        for one in close
        if not (_SPENT.search(one.summary) or _WORK_OR_WAGE.search(plain(one.summary)))
        and (
            POST.search(one.summary)
            or may_be_in_office(books, f"{one.summary}，{parties_of(books, one).payee}", one.day)
        )
    ]


def _is_festive_lump(books: Books, entry: LedgerEntry) -> bool:
    """Return whether an allowance names a festival, and nothing shows that it is comfort money or others'."""
    words, payee = plain(entry.summary), parties_of(books, entry).payee
    return bool(_FESTIVAL.search(words) and _ALLOWANCE.search(words)) and not (
        "慰问" in words or _OTHERS.search(f"{entry.remark}/{payee}")
    )


def _is_festival_money(books: Books, entry: LedgerEntry) -> bool:
    """Return whether such an allowance is for nothing but the festival, or for officers, or for several."""
    payee = parties_of(books, entry).payee
    return _is_festive_lump(books, entry) and bool(
        _FESTIVE_ALLOWANCE.search(entry.summary)
        or _PER_HEAD.search(payee)
        or POST.search(payee)
        or may_be_in_office(books, f"{entry.summary}，{payee}", entry.day)
    )


def _payouts(
    books: Books, entries: Sequence[LedgerEntry], named: set[LedgerEntry]
) -> Iterator[list[LedgerEntry]]:
    """Yield the sets of equal sums, and the single rows that pay a sum a head."""
    taken: set[LedgerEntry] = set()
    for equal in equal_amounts(entries, Decimal(1)):
        to_officers = sum(entry in named or bool(POST.search(entry.summary)) for entry in equal)
        is_monthly = len({entry.day.month for entry in equal}) == len(equal)
        # Comfort money goes to villagers, whose names may be all that the summaries say.
        others = sum("慰问" not in entry.summary for entry in equal)
        if not is_monthly and (to_officers >= 2 or others >= 3):
            taken.update(equal)
            yield equal
    for entry in entries:
        words = plain(entry.summary)
        to_officer, is_festive = POST.search(words), _FESTIVAL.search(words)
        is_per_head = _PER_HEAD.search(plain(f"{words}/{entry.remark}"))
        is_periodic = {"month", "quarter"} & marks_of(words).keys()
        signs = (
            to_officer,
            is_festive,
            is_per_head and not is_periodic and (to_officer or "慰问" not in words),
        )
        is_gift = not is_periodic and _is_gift(entry.summary, entry.remark, entry.category)
        is_gift = is_gift or _is_festival_money(books, entry)
        if entry not in taken and (is_gift or _FESTIVAL_MONEY.search(words) or sum(map(bool, signs)) >= 2):
            yield [entry]


def _pay_rows(books: Books, paid: Sequence[LedgerEntry]) -> list[Row]:
    """Return the rows of the pay tables of about that time that may list these sums."""
    first, total, found = paid[0], total_of(paid), []
    for row in books.rows("cadre_pay"):
        each = (row.number("标准") or 0) * (row.number("数量") or 0)
        is_close = -100 <= (first.day - row.resource.period.end).days <= 200
        if is_close and (
            row.number("发放金额") == total
            or (
                each == first.amount
                and len(paid) <= (row.number("人数") or 0)
                and are_alike(row.text("岗位"), first.summary)
            )
        ):
            found.append(row)
    return found
