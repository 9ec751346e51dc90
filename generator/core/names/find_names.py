"""Finds personal names in running text by scoring their characters and their context.

Each candidate gets a *weight* from its surname, its given name and the words on either side, and needs
``_MIN_WEIGHT``. A *cue* is a word that often precedes a name, such as 村民 (villager). ``starts`` and
``ends`` are the offsets at which sensitive keywords begin and end.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.surnames import DISTINCTIVE_COMPOUND_SURNAMES, STEMS, SURNAMES

Span = tuple[int, int]

# Surnames that seldom begin another word, those that often do, and those that nearly always do.
_CLEAR_SURNAMES = frozenset(
    "王李张刘陈杨赵吴徐孙朱胡郭何罗郑梁谢宋唐韩冯邓曹彭曾肖董袁潘蒋蔡杜苏魏吕丁沈姚卢姜崔钟谭陆汪范廖贾韦"
    "邹孟熊秦邱尹薛闫阎侯陶黎郝龚邵覃莫孔冉牟殷滕傅鲁詹翁蒲穆柯阮邢倪葛岳樊霍裴翟祁鲍娄俞褚窦聂庞佟瞿靳"
)
_AMBIGUOUS_SURNAMES = frozenset(
    "黄周马高林许田于余叶程任金石夏方白江段雷龙史贺顾毛万钱严武戴向汤牛赖柳甘温康乔兰"
)
_WORDLIKE_SURNAMES = frozenset("付文安常包路时车成全明申关单管危解农水党房门花麦谷官海税植查储")
_RARE_SURNAMES = frozenset(
    "辜涂耿邝岑庹蹇卿冼邬邸苑亢揭盘蒙饶喻阙缑邰隋逢鄢郗郄谌蒿邴茆苌蔺蔚雒冀訾宿初国丛栗商银刁卜亓兀湛滑"
    "麻候母代豆普刀岩仵伦况励区南原厉呼奉姒宇寸展帅干平庾弋徭战扎承敬昂明智朴来楼漆游满濮牧玉琚"
    "禹禤竹粟红练羿胥臧舒艾芦花荚莱菅蒯衣补裘訚计诸贡资赫越邹郇鄞阿雍青革鹿黑"
)
_SURNAME_ONLY_CHARS = frozenset("邝岑庹蹇冼邬邸亢缑邰隋鄢郗郄谌邴茆蔺雒訾亓仵禤琚臧裘郇佘仝逯昝缪晏栾")
_SURNAMES = frozenset(SURNAMES) | _CLEAR_SURNAMES | _AMBIGUOUS_SURNAMES | _WORDLIKE_SURNAMES | _RARE_SURNAMES
_SURNAME = lazy_regex(
    "[{}]".format("".join(sorted(_SURNAMES | {name[0] for name in DISTINCTIVE_COMPOUND_SURNAMES})))
)
_GIVEN_NAME_CHARS = frozenset(
    "文国靖明华大家志子德建小平生军永光玉祥云春晓东英海金成元天林敏宝保新庆民忠长正世立学一士俊秀老龙道义"
    "昌山中丽伟安振三良仁贵兴清杰二荣芳福刚君先和宇克思宗武祖兵树飞继维强宏少守廷松美顺峰瑞兰康敬权亚凤玲"
    "景梅红方书广才心如诚若仲健南汉鹏鸿孝勇斌承铁嘉进章达奇贤燕珍胜辉宁恩洪真连波智利卫彦朝启应远锡希江耀"
    "延泉尚慧喜定治臣全可开善友爱高惠邦霞坚相本雪阳亮信传寿同桂绍铭青雄秋基有涛发堂自岩年萍石香超贞素锦川"
    "谦浩起升麟乐汝力培凯田剑炳业恒西霖泽吉崇旭佳莉勤鹤乾仙卿礼裕怀莲勋茂月毅修芬佩四龄政泰双奎阿九仪富雅"
    "楚常孟亦其梦济儒虎兆博森来群万翰昭秉根静威庭栋必存尧显星伦扬哲风亭婷厚初丹艳盛登科雷五齐京冬润冰琴琦"
    "蓉侠炎普献洁隆从佐琪锋得宪益禹迎逸晋柏望鸣岳百欣昆纯多焕源水淑银翠诗瑜木柳婉媛瑾柱娜跃钧轩卓灵花毓彬"
    "渊然纪娟宜河功怡满瑶久雯七钦千梁圣翔育仕琳柔朗留雨珠洲菊冠豪竹六凡震迪碧禄园允颖绪聪瑛余依品弘典彩桐"
    "薇运劲丰凌潮十旺茹鑫骏灿彪夏芝舒璐艺虹黎圆晶溪荫莹铎宽妹慈昕舟羽果招牛积硕湘纲露含晨神坤钰涵妮战玮锐"
    "妙增帆习亨倩枫巧悦蕾晖棠桦壮容枝娴啸展琛昊炜珊峻楠杏莎潇八梓萱诺浩娃娥娣姑妞丫婆婶翁姬荷桃腊仓粮财宾"
    "军兵伍启宣昂晴妍悦彤瑄歆煜睿宸熙航楷烨璇蕊苗芹芸菲萌莺蝶蛟鹰狗蛋栓锁墩毛细幺满菁琼璧珂玺淼焱磊垚犇婕"
    "娇姣嫦媚婧岚峥巍帅弟恺慎敦昱晗暖曦朋杭栗梨榕沐沛泓洋淳渝滨漫炯熹猛玥珺琨璞甜畅皓祺禄禧秒穗笑筱箐繁纬"
    "绮翊耕聚能胤艾芊芮苑茜莱菡蔚蔓虔裙誉谨豫贺赋赐辰邦钊钢铮锐闯雁霆韬韵顶颂飘馨驰骞魁鲜麒黛再会代付合想跳"
    "冲前遥重绪禹尉捷冶午椿俭谨嵩择皮选靓叶旦榕赛槐序述浚岱懿泊端策孚祯徽藻澄淞挺衍翊续垣朴葆默溥纶致凝横"
    "作通理直举注源甫乃念恭声鼎则掌尔伯太师公叔哥姐儿女娘爷郎田何李杨周林罗唐韩苏楼堆根苟牙旦头岐彬柯占"
)
# Characters that no given name has: grammar, and the words of ledgers.
_NON_NAME_CHARS = frozenset(
    "某的了等及与或在是为因患系被给把对于由将已未不无没各每该此这那些户组村镇乡县市区社队局所院校店厂站"
    "款费额补助救贴慰问病症残困孤低购买卖支收缴领转退票账单表册份个名位次笔件批岁级班号日员们委办部"
    "室馆场库池路街桥沟湾坝塘渠房屋车机料品物资券卡证税息薪酬租护疗医药工务项目活动议训查核评审报销"
)
# Words for a person, which a name follows; then other words that it often follows.
_PERSON_BEFORE = lazy_regex(
    "(?:村民|居民|户主|(?:申请|领款|领取|残疾|未成年|聋哑|[老病盲])人|社员|党员|群众|[学中]生|儿童|同学|患者|"
    "对象|人员|家属|姓名|小朋友|[儿孙妻]子|[女孤幼婴患]儿|孙女|丈夫|[父母]亲|[之其][子女妻夫父母]|"
    "[男女][孩童]|[保困贫难测卡病缘入]户)[: (]?$"
)
_BEFORE = lazy_regex(
    "(?:慰问|看望|探望|走访|资助|救助|补助|帮扶|奖励|同意|通过|取消|停发|核减|新增|关于|退回|收回|报销|发放|"
    "代[发领缴]|补发|转交|月份?|[0-9一二三四五六七八九十][组社队]|[户付给为对将帮送转支发收因和与及的村]"
    "|主任|书记|组长|会计)$"
)
# Words that follow only a person's name, such as 同志 (comrade); then other words that often follow a name.
_PERSON_AFTER = lazy_regex(
    "患(?![者儿病难])|因[病患残]|系(?![统列数])|身患|确诊|同志|先生|女士|夫妇|之[子女妻夫父母]|未满|现年|,[男女],"
)
_AFTER = lazy_regex(
    "[因患系的等家户之是于在已和与及为得]|同志|同学|先生|女士|老人|大[爷妈娘]|奶奶|爷爷|夫妇|一家|本人|"
    "[儿孙妻]子|女儿|孙女|丈夫|[父母]亲|爱人|老伴|申请|申报|享受|纳入|列[为入]|符合|领|代领|多领|办理|身患|"
    "确诊|突发|长期|今年|现年|就读|[上读][小初高中幼学]|未满|[男女][,0-9]|去世|[丧安]葬|慰问|补[助贴]|"
    "生活|医[疗药]|护理|治[疗病]|救助|资助|助学|给予|[两二三四五六七八九][户人]|.{1,3}[病癌瘤症炎]"
)
# After a candidate, these words make it the name of a place or a business.
_PLACE = lazy_regex(
    "[村镇乡县市区省州组湾坝沟坪岭坡庄屯寨洼路街巷桥店厂站]|社区|公司|集团|商[会店行场]|超市|药[房店]|"
    "学堂|.?基金会|基[金地]|养殖|种植|[苗种]木|合作社|院子|祠堂|水库|家园"
)
# These follow the name of a place, and that of a person who goes there.
_INSTITUTION = lazy_regex("医院|[小中大]学(?![生0-9一二三四五六])|学校|幼儿园|计划|工程|银行|保险|敬老院")
# After a surname, these words name a place, as in 李家湾.
_CLAN_PLACE = lazy_regex("家[村镇乡庄屯寨湾坝沟坪岭坡洼院祠河山桥塘冲堡营店台嘴垭岗]")
_LISTED_BEFORE = lazy_regex(r"\w{2,3}、$")
_LISTED_AFTER = lazy_regex(r"、\w{2,3}")
_DOTTED_NAME = lazy_regex("[\u4e00-\u9fff]{2,5}(?:·[\u4e00-\u9fff]{2,5}){1,2}")
# 张某甲 is how newspapers tell one 张某 from another: it singles a person out.
_ONE_OF_SEVERAL = frozenset(f"某{stem}" for stem in STEMS)
# Everyday words that the dictionary takes for names, or lacks.
_MORE_WORDS = (
    "楼栋 迟公 元一 元前 塌方 土方 石方 挖方 填方 "
    "张贴 张榜 李子 杨柳 杨梅 杨树 柳树 杜仲 杜绝 桂花 梅花 毛巾 毛竹 洪水 温馨 白云 白玉 金秋 金银 阳光 "
    "陈旧 陈列 陈述 雷雨 雷锋 顾问 高三 高二 高一 高峰 高龄 黄牛 孙女 孙子 岳母 岳父 康复 廉政 盖章 祝福 "
    "祝贺 许可 孔子 孟子 罗汉 叶子 田园 余粮 付清 周转 周六 周五 周四 周三 周二 周一 关怀 关爱 冷清 林木 "
    "松树 胡同 雨露 马鞍 文明 龙舟 本月 "
)
# Crops and goods that are written like names.
_GOODS = lazy_regex(
    "(?:杨[梅柳木]|李子|杜仲|金[银蝉]|白[菜茶芨术芷芍]|桂花|毛[竹豆]|黄[桃柏精芪连花]|林果|江米|陈[皮醋米]|苏子|"
    "丁香|胡[萝椒麻]|马铃|罗[非汉]|沙田|高粱|夏[玉粮]|鲁西|安全|全家)[苗树花园木果薯卜鱼柚米菜种月福]?"
)
# What neighbours call each other.
_NICKNAME = lazy_regex(
    "[老小][{0}]|[{0}](?:奶奶|爷爷|婆婆|大[爷妈娘婶叔伯]|老[汉太])".format(
        "".join(sorted(_CLEAR_SURNAMES)) + "黄周马"
    )
)
# Words of one character that join other words; they are surnames too, or occur in given names.
_JOINING_CHARS = frozenset("向于和其自")
# Any noun may follow these.
_LOOSE_CUES = frozenset("和与及的对因、")
_MIN_WEIGHT = 7
_MIN_NICKNAME_WEIGHT = 4
# The most that the context on one side can add: a word for a person, such as 村民 or 同志.
_PERSON_WORD_WEIGHT = 4


def find_names(text: str, fact_spans: Sequence[Span] = ()) -> list[Span]:
    """Return the names in a normalised text; 张某 and 张** are already masked, and are skipped.

    ``fact_spans`` are the spans of sensitive keywords: a name is likelier beside one, and never overlaps it.
    """
    starts = {start for start, _end in fact_spans}
    ends = {end for _start, end in fact_spans}
    weighed = sorted(_candidates(text, starts, ends), key=lambda pair: (-pair[0], pair[1][0] - pair[1][1]))
    accepted = [_trim_dotted_name(text, match.span(), starts, ends) for match in _DOTTED_NAME.finditer(text)]
    used = {index for start, end in (*accepted, *fact_spans) for index in range(start, end)}
    for _weight, (start, end) in weighed:
        if used.isdisjoint(range(start, end)) and _evidence(text, (start, end), starts, ends):
            used.update(range(start, end))
            accepted.append((start, end))
    return sorted({*accepted, *_listed_with(text, accepted, used)})


def has_clear_surname(name: str) -> bool:
    """Return whether ``name`` begins with a surname that seldom begins any other word."""
    return name[:1] in _CLEAR_SURNAMES


def may_be_name(text: str) -> bool:
    """Return whether a short text is a surname and a possible given name, or a usual given name alone."""
    surname = text[:2] if text[:2] in DISTINCTIVE_COMPOUND_SURNAMES else text[:1]
    given_name = text.removeprefix(surname)
    if not 0 < len(given_name) <= 2:
        return False
    if given_name.startswith("某"):
        return True
    # 方向 may be a name, but in 迟到 (late) a rare surname only begins a word.
    is_word = is_common_word(text) and surname not in _CLEAR_SURNAMES | _AMBIGUOUS_SURNAMES
    if (surname in _SURNAMES or len(surname) > 1) and not is_word:
        return _NON_NAME_CHARS.isdisjoint(given_name)
    return _GIVEN_NAME_CHARS.issuperset(text)


def doubtful_among(text: str, names: Sequence[Span], fact_spans: Sequence[Span]) -> frozenset[Span]:
    """Return the ``names`` that are also ordinary words, unless the text clearly uses them as names."""
    starts = {start for start, _end in fact_spans}
    ends = {end for _start, end in fact_spans}
    sure = {text[slice(*span)] for span in names if _evidence(text, span, starts, ends) > 1}
    return frozenset(span for span in names if text[slice(*span)] not in sure)


def _evidence(text: str, span: Span, starts: Container[int], ends: Container[int]) -> int:
    """Return 2 or more for a name, 1 for what may be one, and 0 for words in the run of a sentence."""
    start, end = span
    if text[start : start + 2] in DISTINCTIVE_COMPOUND_SURNAMES:
        return 2
    surname = text[start]
    before = text[max(0, start - 1) : start]
    is_seldom_surname = surname not in _CLEAR_SURNAMES and surname not in _AMBIGUOUS_SURNAMES
    # In 补助金和……, 金 ends the word before it.
    is_ending = surname == "金" and text[start + 1] in _JOINING_CHARS and _is_han(before)
    # The offsets that can be reached by reading the candidate as ordinary words instead.
    word_ends = {start, start + (is_ending or is_common_word(before + surname))}
    for index in range(start, end):
        # 林家 is a family, and 林家和 a name.
        may_be_word = index > start or text[index + 1] != "家" or is_seldom_surname
        is_word = may_be_word and is_common_word(text[index : index + 2])
        if index in word_ends:
            if text[index] in _JOINING_CHARS:
                word_ends.add(index + 1)
            if is_word:
                word_ends.add(index + 2)
    if max(word_ends) < end and not (is_seldom_surname and start + 2 in word_ends):
        return 2
    left = _left_weight(text, start, ends)
    right = _right_weight(text, end, starts)
    # A word that runs on past the end leaves no boundary there.
    has_right = right > 1 and max(word_ends) <= end and text[end - 1] not in _JOINING_CHARS
    if right == _PERSON_WORD_WEIGHT:
        return 2
    if is_ending or before in _LOOSE_CUES:
        return int(has_right or left > 1)
    if _has_cue(text, start):
        return 2
    return (left > 1) + has_right


def _listed_with(text: str, names: list[Span], used: set[int]) -> Iterator[Span]:
    """Yield what appears in one enumeration with a name: an unusual name is recognised by its neighbours."""
    pending = list(names) if "、" in text else []
    while pending:
        start, end = pending.pop()
        before = _LISTED_BEFORE.search(text, max(0, start - 4), start)
        after = _LISTED_AFTER.match(text, end)
        spans = [(n, start - 1) for n in range(before.start(), start - 2)] if before else []
        spans += [(end + 1, n) for n in range(after.end(), end + 2, -1)] if after else []
        for first, last in spans:
            is_whole = first > end or _left_weight(text, first, ()) > 1
            is_whole &= first < end or _right_weight(text, last, ()) > 0
            is_name = (
                text[first] in _SURNAMES and _name_weight(text[first], text[first + 1 : last]) is not None
            )
            if is_whole and is_name and used.isdisjoint(range(first, last)):
                used.update(range(first, last))
                pending.append((first, last))
                yield first, last


def _trim_dotted_name(text: str, span: Span, starts: Container[int], ends: Container[int]) -> Span:
    """Return a name with a dot, less the words around it that are surely no part of it."""
    start, end = span
    first = text.index("·", start)
    last = text.rindex("·", start, end)
    cues = (n for n in range(first - 2, start, -1) if n in ends or _has_cue(text, n))
    stops = (n for n in range(last + 3, end) if n in starts or _AFTER.match(text, n))
    return next(cues, start), next(stops, end)


def _candidates(text: str, starts: Container[int], ends: Container[int]) -> Iterator[tuple[int, Span]]:
    for match in _NICKNAME.finditer(text):
        if (
            _left_weight(text, match.start(), ends) + _right_weight(text, match.end(), starts)
            >= _MIN_NICKNAME_WEIGHT
        ):
            yield _MIN_WEIGHT, match.span()
    for match in _SURNAME.finditer(text):
        start = match.start()
        is_compound = text[start : start + 2] in DISTINCTIVE_COMPOUND_SURNAMES and text[start] != "百"
        if not (is_compound or match[0] in _SURNAMES) or _CLAN_PLACE.match(text, start + 1):
            continue
        for first in (start + 1, start + 2) if is_compound else (start + 1,):
            # Clerks space a name of two characters out to the width of three.
            gap = len(text[first : first + 2]) - len(text[first : first + 2].lstrip(" "))
            for end in range(first + gap + 1, min(first + max(gap + 1, 2), len(text)) + 1):
                name_weight = _name_weight(text[start:first], text[first + gap : end])
                if name_weight is None:
                    continue
                weight = name_weight + _right_weight(text, end, starts)
                # Skip the search of the left context if even the best context could not reach the minimum.
                if weight < _MIN_WEIGHT - _PERSON_WORD_WEIGHT:
                    continue
                weight += _left_weight(text, start, ends)
                if weight >= _MIN_WEIGHT:
                    yield weight, (start, end)


def _name_weight(surname: str, given_name: str) -> int | None:
    """Return how much the characters alone look like a name; None if they cannot be one."""
    if len(surname) > 1 or surname in _CLEAR_SURNAMES:
        weight = 4
    elif surname in _AMBIGUOUS_SURNAMES:
        weight = 3
    else:
        weight = 1
    weight += surname in _SURNAME_ONLY_CHARS
    is_wordlike = weight == 1
    if len(given_name) == 2:
        is_half_masked = given_name[0] in "*某" and given_name[1] in _GIVEN_NAME_CHARS
        if is_half_masked or given_name in _ONE_OF_SEVERAL:
            return weight + 2
    if not _NON_NAME_CHARS.isdisjoint(given_name) or not all(map(_is_han, given_name)):
        return None
    if given_name == "家" or _GOODS.fullmatch(surname + given_name):
        return None
    known = sum(char in _GIVEN_NAME_CHARS or _is_rare(char) for char in given_name)
    # The weight depends on how many of the given name's characters are usual in names.
    weight += (-1, 1)[known] if len(given_name) == 1 else (-2, 0, 3)[known]
    if is_common_word(surname[-1] + given_name[0]):
        if len(given_name) == 1:
            weight -= 4
        else:
            weight -= 1 if known == 2 else 3
    elif len(given_name) == 2 and (known < 2 or is_wordlike) and is_common_word(given_name):
        weight -= 1 if surname in _CLEAR_SURNAMES else 2
    return weight


def _left_weight(text: str, start: int, ends: Container[int]) -> int:
    if _PERSON_BEFORE.search(text, max(0, start - 5), start):
        return _PERSON_WORD_WEIGHT
    if not start or not _is_han(text[start - 1]):
        return 2
    is_in_word = is_common_word(text[start - 1 : start + 1])
    if start in ends or _has_cue(text, start):
        # 低保金, 救助金: this 金 ends the keyword and is not a surname.
        if text[start] == "金" and start in ends:
            return -3
        if not is_in_word:
            return 2
        return -1 if text[start] in _WORDLIKE_SURNAMES else 1
    return -3 if is_in_word else 0


def _has_cue(text: str, start: int) -> bool:
    return any(cue.search(text, max(0, start - 5), start) for cue in (_PERSON_BEFORE, _BEFORE))


def _right_weight(text: str, end: int, starts: Container[int]) -> int:
    if _PLACE.match(text, end) and not text.startswith(("村里", "路费", "组织"), end):
        return -6
    if _PERSON_AFTER.match(text, end):
        return _PERSON_WORD_WEIGHT
    if _INSTITUTION.match(text, end):
        return -1
    if end == len(text) or not _is_han(text[end]) or end in starts:
        return 2
    if _AFTER.match(text, end):
        return 2 if not is_common_word(text[end - 1 : end + 1]) or is_common_word(text[end : end + 2]) else 1
    if is_common_word(text[end : end + 2]):
        return 1
    return -3 if is_common_word(text[end - 1 : end + 1]) else 0


def _is_han(char: str) -> bool:
    return "\u4e00" <= char <= "\u9fff" or _is_rare(char)


def _is_rare(char: str) -> bool:
    """Return whether this is one of the rare characters that hardly anything but names is written with."""
    return "\u3400" <= char <= "\u4dbf" or "\U00020000" <= char <= "\U000323af"


def is_common_word(pair: str) -> bool:
    """Return whether two characters are an everyday word."""
    return len(pair) == 2 and pair[1] in _common_words().get(pair[0], "")


@cache
def _common_words() -> Mapping[str, str]:
    """Return for each character those that follow it in a common word of two."""
    lines = Path(__file__).with_name("common_words.txt").read_text(encoding="utf-8").splitlines()
    words = {line[0]: line[1:] for line in lines[1:]}
    for word in _MORE_WORDS.split():
        words[word[0]] = words.get(word[0], "") + word[1]
    return words
