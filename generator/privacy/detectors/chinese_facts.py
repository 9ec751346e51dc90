"""Decides which of the people named in a Chinese text its sensitive keywords are about.

A "fact" is one such keyword. In 看望患病的张三 (visiting Zhang San, who is ill) it is about the named
person. In 李四主任看望患病村民 (Director Li Si visits ill villagers) it is not, because he acts in office.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence

from generator.core.names.find_names import doubtful_among, find_names
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.fact_words import stated_facts
from generator.privacy.detectors.normalise import plain_text
from generator.privacy.detectors.text_analysis import Span, TextAnalysis, most_sensitive
from generator.privacy.leaks import Match

_JOB_TITLES = (
    "主任|书记|支书|委员|会计|出纳|文书|[组站所镇乡县村校院局队]长|干部|医生|村医|大夫|护士|老师|律师|警官|"
    "民警|师傅|老板|经理|网格员|社工|志愿者|专干|干事|主席|协理员|报账员"
)
# What officers do with a list or an application.
_OFFICE_WORK = (
    "审[核批查议定]|[复初会]审|复[核查]|核[对查实验定]|评[议审]|批准|监督|签[发批]|[制填]表|编制|整理|汇总"
)
# Words just before a name, and just after it, which show that the person acts in office or as a donor.
_OFFICIAL_BEFORE = lazy_regex(
    rf"(?:{_JOB_TITLES}|(?:{_OFFICE_WORK}|经[办手]|联系|负责|责任|主持|记录|证明|填报|捐[款赠]|主讲)"
    r"(?:人员?|员|小?组)?|(?:组|会|班子)成员|[家商]|乡贤|爱心人士|[由经])[: (]{0,2}$"
)
_OFFICIAL_AFTER = lazy_regex(
    f"{_JOB_TITLES}|等?(?:带队|带领|一行|陪同|入户|上门)|"
    # A person who goes somewhere is on duty only if they visit somebody: 到医院治疗 describes a patient.
    r"等?(?:到|赴|前往)[^,;。]{0,12}?(?:走访|[看探]望|慰问|入户|调研|检查工作|核[实查]|宣[传讲]|送|家[中里]?)|"
    r"等?(?:走访|看望|探望|慰问|资助|帮扶|照[顾料护])"
    r"(?![金品费款物资])[^,;。()0-9]{2}|捐(?![肾肝])|垫付|负责|"
    r"(?:首先|随后|接着|最后|在?会上|重点|还)?"
    r"(?:主持|主?讲|介绍|汇报|通报|传达|宣[读讲布]|提[出议]|建议|部署|布置|强调|指出|总结|安排了)|"
    r"经办|记录|打印|印[制刷]|制作|运送|搬运|"
    # 张三审核通过 and 张三经评议纳入低保 are said of the applicant.
    rf"(?:等|[两二三四五]人|同志|共同|[已于对]|[0-9年月日]){{0,12}}(?:{_OFFICE_WORK})(?![后未不]|通过|合格|符合)|"
    rf"[^,;。]{{0,3}}?对[^,;。]{{1,20}}?(?:{_OFFICE_WORK})"
)
# In 付张三修五保户房屋 and 张三为困难户捐款, the fact is about those whom the named person serves.
_SERVES = lazy_regex("维?修|[运拉]送?|接送|护送")
_SERVICE = lazy_regex(".{1,2}(?:修|捐|送|买|建房|理发|服务)")
# 张三带队清淤，她患……: a pronoun that can mean nobody else.
_OF_SAME_PERSON = lazy_regex(
    "(?:(?!走访|[看探]望|慰问|资助|帮扶|照[顾料护]|某)[^。;]){0,20},(?:[他她]|本人)身?患?有?"
)
# What separates the names of a list: a comma or "and", perhaps after a note in brackets.
_JOINER = lazy_regex(r"(?:\([^()]{0,12}\))?[、,和与及 \n]{1,3}")
_SENTENCE_END = lazy_regex("[。;!?\n]")
# The start of a sentence that continues about the same person: "he", "because", "suffers from", an age.
_SAME_SUBJECT = lazy_regex(
    r"\s*(?:[其该他她因患系现属是为]|家|本人|身患|确诊|长期|目前|今年|[0-9]{1,2}周?岁)"
)
# A keyword before a count is a statistic, and says nothing of the people in an earlier sentence.
_COUNTED = lazy_regex("[户人员]{0,2}[0-9]+[户人名]")
# A colon, "as follows" or "list", after which every name shares the keyword.
_LIST_FOLLOWS = lazy_regex(r"(?::|如下[:。]?|名单[:。]?)\s*(?:[0-9]{1,2}[.、] ?)?$")
# A word within this many characters of a name, in its sentence, is taken to be about that person.
_MAX_DISTANCE = 40
_ADJACENT_DISTANCE = 2


def analyse_chinese(original: str) -> TextAnalysis:
    """Return the Chinese keywords and names of a text."""
    text = plain_text(original)
    facts = tuple(stated_facts(text))
    starts = [fact.start for fact in facts]
    fact_spans = [(fact.start, fact.end) for fact in facts]
    spans = find_names(text, fact_spans)
    names: list[tuple[Span, str]] = []
    for group in _groups(text, spans):
        start = group[0][0]
        end = group[-1][1]
        lowest = bisect_left(starts, start - 2 * _MAX_DISTANCE)
        highest = bisect_left(starts, end + _MAX_DISTANCE)
        nearby = facts[lowest:highest]
        acts_officially = _OFFICIAL_AFTER.match(text, end) and not _is_helped(text, start, end)
        if acts_officially or _OFFICIAL_BEFORE.search(text, max(0, start - 8), start):
            nearby = tuple(fact for fact in nearby if _is_about_official(text, start, end, fact))
            if not nearby:
                continue
        kind = most_sensitive([fact.kind for fact in nearby if _is_about(text, start, end, fact)])
        names += [(span, kind) for span in group]
    # A name that is linked to a fact once is linked to it wherever it recurs in the text.
    kinds = {text[start:end]: kind for (start, end), kind in names if kind}
    linked = tuple((span, kind or kinds.get(text[slice(*span)], "")) for span, kind in names)
    return TextAnalysis(facts, linked, doubtful_among(text, spans, fact_spans))


def _groups(text: str, spans: Sequence[Span]) -> Iterator[list[Span]]:
    """Yield the names that are listed one after the other: a fact about one is about all."""
    group: list[Span] = []
    for span in spans:
        if group and not _JOINER.fullmatch(text, group[-1][1], span[0]):
            yield group
            group = []
        group.append(span)
    if group:
        yield group


def _is_helped(text: str, start: int, end: int) -> bool:
    """Return whether something is done for the person named, as in 为张三捐款, and not by them."""
    return text.endswith(("为", "给", "向", "替"), 0, start) and text.startswith(("捐", "垫付", "安排"), end)


def _is_about_official(text: str, start: int, end: int, fact: Match) -> bool:
    """Return whether a fact is about an official, and not about those whom they look after."""
    if fact.end <= start:
        is_adjacent = start - fact.end <= _ADJACENT_DISTANCE
        return is_adjacent and not _OFFICIAL_BEFORE.search(text, max(0, start - 8), start)
    between = text[end : fact.start]
    if _OF_SAME_PERSON.fullmatch(between) or (between.startswith(("的", "之")) and between.isalpha()):
        return True
    # 因 means "because of", so the keyword gives the official's own reason.
    if between.endswith("因"):
        return True
    return len(between) <= _ADJACENT_DISTANCE + 2 and not _OFFICIAL_AFTER.match(text, end)


def _is_about(text: str, start: int, end: int, fact: Match) -> bool:
    if fact.start >= start:
        stops = list(_SENTENCE_END.finditer(text, end, max(end, fact.start)))
        is_served = _SERVES.fullmatch(text, end, fact.start)
        if is_served or (text[end : fact.start] in ("为", "给", "向") and _SERVICE.match(text, fact.end)):
            return False
        if stops and _COUNTED.match(text, fact.end):
            return False
        return all(_SAME_SUBJECT.match(text, stop.end()) for stop in stops)
    between = text[fact.end : start]
    if _LIST_FOLLOWS.search(between):
        return True
    return len(between) <= _MAX_DISTANCE and not _SENTENCE_END.search(between)
