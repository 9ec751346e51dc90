"""Recognises the words beside a number, or above its column, that say what kind of number it is.

SOCIAL is a social-security or health-insurance card. CREDIT is an organisation's unified credit code,
DOCUMENT is the number of a voucher, contract or the like, and PLACE is a coordinate. Those last three are
not personal.
"""

from __future__ import annotations

import re
from enum import Enum, auto
from functools import lru_cache

from generator.core.config.catalogue.forbidden_columns import is_money_heading
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.normalise import normalise


class NumberLabel(Enum):
    """What a heading or a word says that a number is."""

    ID = auto()
    SOCIAL = auto()
    ACCOUNT = auto()
    PASSPORT = auto()
    PHONE = auto()
    CREDIT = auto()
    DOCUMENT = auto()
    PLACE = auto()
    NONE = auto()


_LABEL_SUFFIX = r"(?:的?(?:号码|编号|代码|号|NO))?"
_WORDS: dict[NumberLabel, str] = {
    NumberLabel.ID: (
        "身份证件?|公民身份|身份号|证件号|身份编号|居住证|居留证|居留身份|残疾人?证|户口簿|IDCARD|ID CARD|SFZ"
    ),
    NumberLabel.SOCIAL: "社保卡?|社会保障卡?|医保卡|医保号|医疗证",
    NumberLabel.ACCOUNT: (
        "账号|帐号|账户|帐户|卡号|一卡通|一折通|存折|银行卡|储蓄卡|借记卡|工资卡|惠农卡|开户行?|收款人?|"
        "转入|打入|汇入|打款|"
        "农商行|信用社|邮储|农行|工行|建行|中行|交行|招行|银行|ACCOUNT|CARD"
    ),
    NumberLabel.PASSPORT: "护照|通行证|回乡证|台胞证|旅行证|PASSPORT",
    NumberLabel.PHONE: (
        "电话(?!费|会议|线|机)|手机(?!信号|费)|联系方式|联系|座机|宅电|致电|拨打|来电|短信|微信|热线|"
        "TELEPHONE|TEL|PHONE|MOBILE|CALL|WECHAT"
    ),
    NumberLabel.CREDIT: "统一社会信用|信用代码|组织机构|机构代码|税号|纳税人识别|税务登记",
    NumberLabel.DOCUMENT: (
        "凭证|合同|协议|编号|编码|文号|发票|票据|票号|收据|回单|流水|单号|订单|运单|快递|批号|批次|代码|"
        "许可证?|执照|"
        "登记证|登记号|证书|备案|注册号|不动产|权证|产权|宗地|地块|图斑|单元号|条码|条形码|设备|序列|"
        "型号|版本|校验|哈希|SHA|MD5|"
        "回执|受理|案号|档案|标段|招标|采购|验收|指标|交易|追溯|溯源|耳标|防伪|区划|户号|表号|电表|水表|"
        "车架|发动机|"
        "凭单|传票|申请号|专利|图号|序号|时间戳|标识|提交|公证|判决|裁定|(?<![A-Z])NO(?![A-Z])"
    ),
    NumberLabel.PLACE: "经度|纬度|坐标|经纬|GPS|LATITUDE|LONGITUDE|LAT|LON|LNG",
}
_ANY_LABEL = lazy_regex(
    "|".join(f"(?P<{label.name}>(?:{words}){_LABEL_SUFFIX})" for label, words in _WORDS.items())
)
_IN_HEADING = {label: lazy_regex(words) for label, words in _WORDS.items()}
# A heading that does not say what its column holds: 备注, 列3, or none.
FREE_HEADING = re.compile(
    r"(?:备注|说明|摘要|内容|其他|附注|正文|列|栏|第)?[0-9一二三四五六七八九十A-Z]{0,2}列?"
)
# What may separate a label from its number: a few letters, signs, or words for "number" and "is".
_NEXT_TO = re.compile(r"[A-Z号码为是第:：#.\s(\[（\-/'\"]{0,6}")
# How many characters before a number are searched for a label.
_WINDOW_LENGTH = 24
# A longer label inside a word is part of a compound, such as WorkPhoneNo.
_LONGEST_ACCIDENTAL_LABEL = 4


@lru_cache(maxsize=4096)
def label_of_heading(heading: str) -> NumberLabel:
    """Return the label of a column heading or key; of two labels the more sensitive wins."""
    if not heading:
        return NumberLabel.NONE
    word = normalise(heading[:200])
    label = next((label for label, pattern in _IN_HEADING.items() if pattern.search(word)), NumberLabel.NONE)
    if label in (NumberLabel.ACCOUNT, NumberLabel.SOCIAL) and is_money_heading(word):
        # Card, identity and phone numbers in such a column are still recognised by their digits.
        return NumberLabel.NONE
    return label


def label_before(text: str, start: int) -> NumberLabel:
    """Return the last label between the previous number and ``start``, in a normalised text."""
    window = text[max(0, start - _WINDOW_LENGTH) : start]
    label = NumberLabel.NONE
    since = _since_last_number(window)
    end = 0
    for match in _ANY_LABEL.finditer(since):
        if match.lastgroup == NumberLabel.PHONE.name and _is_inside_word(match):
            continue
        label = NumberLabel[match.lastgroup or "NONE"]
        end = match.end()
    # 项目合同负责人张三 before a number does not make it the contract's.
    if label is NumberLabel.DOCUMENT and not _NEXT_TO.fullmatch(since, end):
        return NumberLabel.NONE
    return label


def _is_inside_word(match: re.Match[str]) -> bool:
    """Return whether a label is only the middle of a longer word, as "tel" is in "satellite"."""
    if len(match[0]) > _LONGEST_ACCIDENTAL_LABEL:
        return False
    widened = match.string[max(0, match.start() - 1) : match.end() + 1]
    return len(widened) == len(match[0]) + 2 and widened.isascii() and widened.isalpha()


def _since_last_number(window: str) -> str:
    for index in range(len(window) - 1, -1, -1):
        if window[index].isdigit():
            return window[index + 1 :]
    return window
