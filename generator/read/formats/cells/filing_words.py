"""The words that the title or the file name of any table may have. They do not say what is paid."""

from __future__ import annotations

import re

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.date_parser import MONTH_NAME

NUMERALS = "0-9〇○零一二三四五六七八九十"
GROUP = re.compile(f"第?[{NUMERALS}]{{1,3}}(?:村民)?小?组")
# What may differ between the parts of one table.
OF_SPLIT_TABLES = lazy_regex(
    rf"(?i){GROUP.pattern}|第?[{NUMERALS}]+[社队]|[第共]?[{NUMERALS}]+页|续[表页]?|接上页|附[件表]|(?:工作)?[表簿]格?"
    r"|sheet|book|page|[村居]?民?委员?会|名单|花?名册|清[册单]|明细|发放|的|(?:金额)?单位|[百千万亿]*元"
    rf"|(?<![^\W_])[一二三四五六七八九十]+(?![^\W_])|(?<![a-z])[a-z](?![a-z])|[0-9]+"
)
# Words that fit any table, although they may distinguish two versions of it.
OF_ANY_TABLE = lazy_regex(
    r"(?i)已?(?:公[开示布告]|[归存]档|上报|打印)[版稿栏]?|最终版?|[定终]稿|电子版|副本|备份|copy|[盖公]章|关于"
    r"|[和及与]|(?<!截)至"
    r"|村务|财务|会计|[资材]料|档案|文件夹?|数据|报表|登记|一览|情况|统计|汇总|[旧老台]?[账帐][本目簿]?|[历往]年(?=资料|[账帐])"
    r"|[月季年][度报]|[各全本](?:县|乡镇|[乡镇村组])|[村分]组"
    rf"|^[^\W{NUMERALS}]{{2}}组$"
    r"|村级?|社区|农村|集体|(?:股份)?经济(?:合作社|组织)|[本当][年月期]"
)
OF_ANY_LIST = ("village", "community", "list", "recipients", "payments", "paid", "q")
PARTICLES = ("of", "for", "the")
# The English words that describe a list, its place or its time, as the alternatives of a pattern.
BESIDE_SCHEME = (
    rf"{MONTH_NAME}|{'|'.join(OF_ANY_LIST)}|county|township|group|households?|beneficiaries|receiving"
    r"|register|(?:(?:first|second|third|fourth) )?(?:quarter|half|batch)|in|to"
)
