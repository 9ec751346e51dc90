"""Chinese keywords that indicate sensitive facts: an illness, welfare status, or being a minor.

In the names of this module, a "fact" is one occurrence of such a keyword.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.keywords import may_have_keyword
from generator.privacy.detectors.word_search import by_rare_char
from generator.privacy.leaks import HEALTH, MINOR, WELFARE, Match, warning

_CHILD_AGE = "(?:1[0-7]|[0-9]|十[一二三四五六七]?|[一二两三四五六七八九])"
_WORDS = {
    HEALTH: (
        "[大重]病|病(?![虫害险毒死猪牛羊树媒])|癌|瘤|(?<!对)症|患(?<![隐水忧]患)(?!难)|瘫|残(?![膜值次留渣余枝联墙垣])|聋|哑巴|"
        "盲(?![区道目点])|失[明聪能智]|智障|弱智|痴呆|癫痫|抑郁|自闭|唐氏|艾滋|HIV|梅毒|[戒吸]毒|[乙丙]肝|肝硬化|"
        "[肝肺肾胃肠膜节管]炎|结核|尘肺|矽肺|肺气肿|哮喘|[脑心]梗|脑[溢出]血|胃出血|血栓|中风|高血压|糖尿|尿毒|"
        "[肾心]衰|透析|[化放治]疗|手术|开刀|[住出]院|就医|送医|救治|抢救|确诊|医[药疗]费|医疗救助|"
        "截肢|假肢|骨折|[工烧烫摔撞砸重受]伤|卧床|轮椅|助听器|白内障|青光眼|帕金森|阿尔茨海默|狼疮|甲亢|风湿|"
        "痛风|结石|椎间盘|心脏|贫血|重疾|疾|精神(?:障碍|分裂|失常|异常)|先天性|怀孕|孕妇|[流难早]产|不孕|新冠|"
        "腹水|梗[死塞阻]|慢阻肺|大出血|坏死|衰竭|[捐换][肾肝]|植物人|侏儒|畸形|中毒|车祸"
    ),
    MINOR: (
        "孤儿|儿童|[男女幼学][童孩]|[幼婴患]儿|[弃男女]婴|新生儿|未成年|少[年女]|小孩|孩子|小朋友|娃娃|无人抚养|"
        "服刑人员子女|[辍休失]学|(?<!大)学生|同学|就读|入[园托]|助学|保教费|学费|上学|(?<=\\()(?:小学|[初高]中)|"
        "[上读念](?:小学|初中|高中|中学|职[中高])|[初高]中生|[一二三四五六七八九1-9]年级|"
        "(?<![年月期最提增加])[初高][一二三](?![十百千万0-9米层级])|[一二三四五六1-6]\\([0-9]{1,2}\\)班|"
        f"(?<![0-9一二三四五六七八九十百.~至到-]){_CHILD_AGE} ?周?岁(?!以[上下]|及以|[至到~-])"
    ),
    WELFARE: (
        "低保|最低生活保障|五保|特困|[贫解济]困|[脱扶返致]贫|建档立卡|建卡户|监测(?:户|对象)|边缘户|低收入|"
        "(?<!克服|用水|资金|出行|实际|施工|交通|存在)困难|救助|救济|供养|孤寡|优抚|抚恤|两项补贴|高龄[补津]贴|帮扶对象|兜底|危房改造"
    ),
}
_KEYWORD = lazy_regex("|".join(f"(?P<{kind}>{words})" for kind, words in _WORDS.items()))
# The prefilter: each keyword contains one of these substrings, which are searched far faster.
_TRACES = (
    "病 癌 瘤 症 患 瘫 残 聋 哑 盲 痴 癫 抑 艾 肝 炎 肺 哮 梗 栓 尿 衰 疗 肢 伤 椅 障 疮 亢 "
    "痛 椎 脏 贫 疾 孕 孤 童 孩 婴 娃 岁 辍 困 救 抚 寡 兜 殘 傷 療 癱 聾 貧 歲 難 術 腦 腎 "
    "級 唐氏 青光眼 帕金 阿尔茨 风湿 腹水 坏死 捐肾 换肾 植物人 侏儒 畸形 中毒 车祸 学费 上学 (小学 "
    "（小学 (初中 （初中 (高中 （高中 失明 失聪 失能 失智 失学 失常 弱智 自闭 HIV hiv 梅毒 戒毒 "
    "吸毒 结核 结石 溢血 出血 中风 血压 透析 手术 开刀 住院 出院 就医 送医 确诊 医药费 骨折 卧床 助听 "
    "精神分 精神异 先天 流产 难产 早产 新冠 幼儿 生儿 未成年 少年 少女 小朋友 服刑 休学 同学 助学 学生 "
    "學生 就读 入园 入托 保教 上初 上高 上中学 上小学 上职 读小 读初 读高 读中 读职 念 中生 年级 初一 "
    "初二 初三 高一 高二 高三 )班 ）班 低保 五保 生活保障 立卡 建卡 监测户 监测对 边缘户 低收入 供养 "
    "两项补 高龄 帮扶对 危房改 "
)
_TRACE = lazy_regex(by_rare_char(_TRACES.split()))
# A public programme or a place (防治, 之家): a keyword before it does not describe a person.
_PUBLIC_CONTEXT = lazy_regex(
    "[^,;。 ()]{0,3}?(?:防治|预防|防控|筛查|宣传|宣讲|知识|讲座|义诊|体检|科普|培训|疫苗|接种|政策|保险|比例|"
    "公示[栏表牌]|之家|乐园|活动|工作|专干|协理|咨询|保护|教育|车间|项目|资产|基地|坡道|滑梯|辅导员|接送|工程)"
    "|节|园(?!.{0,3}(?:费|补助|[大中小]班))"
)
_PERSONAL_PAYMENT = lazy_regex(".{0,8}(?:报销|理赔|赔付|阳性)")


def may_state_facts(text: str) -> bool:
    """Return whether a text, even a whole file, may contain a keyword of either language."""
    return _TRACE.search(text) is not None or may_have_keyword(text)


def lines_with_facts(text: str) -> list[str]:
    """Return the lines of a file that may contain a keyword of either language."""
    if may_have_keyword(text):
        # A phrase may be broken over the lines of a quoted cell, so those lines are returned too.
        lines = (f"{line}\n" for line in text.split("\n"))
        return [line for line in lines if may_state_facts(line) or line.count('"') % 2]
    fact_lines = []
    end = 0
    while match := _TRACE.search(text, end):
        start = text.rfind("\n", 0, match.start()) + 1
        end = text.find("\n", match.end()) + 1 or len(text)
        fact_lines.append(text[start:end])
    return fact_lines


def stated_facts(text: str) -> Iterator[Match]:
    """Yield a match for each keyword in a normalised text that may describe a person."""
    for match in _KEYWORD.finditer(text):
        is_public = _PUBLIC_CONTEXT.match(text, match.end())
        if not is_public or _PERSONAL_PAYMENT.match(text, match.end()):
            yield warning(match.lastgroup or "", *match.span())
