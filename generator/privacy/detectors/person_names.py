"""Recognises persons' names in cells and sentences, and the headings of columns that list persons."""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.surnames import DISTINCTIVE_COMPOUND_SURNAMES, STEMS, SURNAMES
from generator.privacy.detectors.normalise import normalise

# With the rare characters that names are written with: 䶮, 𬱖.
_HAN = "\u3400-\u4dbf\u4e00-\u9fff\U00020000-\U000323af"
_COMPOUND = "|".join(sorted(DISTINCTIVE_COMPOUND_SURNAMES))
_GIVEN_NAME = rf"某[某{STEMS}]?|[*]{{1,3}}[{_HAN}]?|[{_HAN}]{{1,2}}?"
# Words that begin like a name.
_NAME_LIKE_WORDS = (
    "周[一二三四五六日末边期转报]|方[案式向便法面]|金[额融属]|高[龄中效温压速]|白[云天]|江边|余[额款粮]|"
    "马[路上]|毛[竹利]|万元|施[工肥]|"
    "石[料桥]|田[间块地]|任[务期何]|时[间限]|包[括村]|路[面灯]|安[全装置]|文[化明书件]|党[员委]|简[易章]|"
    "应[当付]|全[部县体年村]|易地|向[上下]|"
    "柏[油树]|康[养复]|温[度室]|季度|关[于爱]|左右|章程|齐全|管[理护道]|庄稼|梅雨|纪[律检念]|范围|"
    "夏[季收天]|付[款清给]|龙头|严[格禁]|程[序度]|"
    "叶片|杜绝|陆续|池塘|左侧|何[时地种]|许[可多]|林[地业木]|杨树|张[贴数]|孙[子女]|胡同|曾[经祖]|董事|"
    "黄[豆牛金]|李子|陈旧|宁静|段落|顾问|"
    "于[是20一]|单元|单位|华侨|贺年|雷雨"
)
# Words that may directly precede a name, such as 村民 (villager), 患者 (patient) and 付给 (paid to).
_ROLES = (
    "村民|居民|户主|申请人|组员|社员|老人|学生|儿童|同学|同志|患者|病人|孤儿|其子|其女|之子|之女|儿子|"
    "女儿|孙子|孙女|丈夫|妻子|父亲|母亲|"
    "监护人|户|慰问|看望|资助|救助|发给|付给|支付|走访|姓名[:：]?"
)
# What may directly follow a name: punctuation, a particle, a title, or a word about age or health.
_AFTER = (
    r"$|[\s,;:.。、()（）]|[因患系的为于家之和与住男女在有是已正0-9一二三四五六七八九十]|"
    "同志|先生|女士|老人|大爷|大妈|奶奶|爷爷|夫妇|出生|生于|今年|现年|确诊|就读|年龄|突发|长期|"
    "癌|肿瘤|糖尿|高血压|白血|尿毒|心脏|残疾|重病|大病|住院|手术|脑|肺|肝|肾|瘫|失明|聋|精神|肢体|视力|听力"
)
_PERSON = lazy_regex(
    rf"(?:^|(?<=[\s,;:。、()\x1f0-9])|(?:{_ROLES}) ?)(?!{_NAME_LIKE_WORDS})"
    rf"(?P<name>(?:{_COMPOUND}|[{SURNAMES}])(?:{_GIVEN_NAME}))(?<![村镇乡县市组社区队会局站所院校店厂])(?={_AFTER})"
)
# A whole cell that is a short name, or a longer one with a middle dot, as minority names have.
_CELL = lazy_regex(rf"(?:(?:{_COMPOUND}|[{_HAN}])(?:{_GIVEN_NAME})|[{_HAN}]{{2,8}}·[{_HAN}·]{{2,12}})")
# Cells that have the shape of a name, such as 合计 (total) and 全村 (whole village).
_NOT_NAMES = lazy_regex(
    "[合小总]计|全村|全体|各[组户]|无|[村居]民|农户|老人|儿童|学生|其他|本村|(?:村)?集体|[村居]委会|户主|姓名"
)
_SURNAME = f"(?:{_COMPOUND}|[{SURNAMES}])"
_JOB_TITLES = "主任|书记|支书|会计|出纳|文书|组长|站长|所长|师傅|同志|先生|女士"
_SIGNATURE = lazy_regex(
    rf"(?:.*(?:员|长|{_JOB_TITLES}|干部|代表)[\s:、]*)?(?!{_NAME_LIKE_WORDS})"
    rf"(?:{_SURNAME}(?:{_JOB_TITLES})|{_SURNAME}[{_HAN}]{{1,2}}(?<![员会站所处室部组队村镇乡县市区委局院校店厂]))"
)


def is_person(text: str) -> bool:
    """Return whether a cell is the name of a person, whole or masked."""
    word = normalise(text.strip())
    return bool(_CELL.fullmatch(word)) and not _NOT_NAMES.fullmatch(word)


def named_persons(text: str) -> list[int]:
    """Return where the names of persons begin in a normalised text."""
    return [match.start("name") for match in _PERSON.finditer(text)]


def names_person(role: str) -> bool:
    """Return whether a text that should give a role names a person: 田某某, 报账员田某某, 田会计."""
    return bool(_SIGNATURE.fullmatch(normalise(role.strip())))
