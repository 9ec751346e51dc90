"""Patterns for status words that say whether a payment was really made."""

from __future__ import annotations

from collections.abc import Collection

from generator.core.system.lazy_regex import lazy_regex
from generator.read.grids.columns.unpaid_rows import CALLED_VOID, UNBOOKED

_PAYING = "(?:发放|支付|打款|打卡|到[账帐]|领取|兑付|交易|入账|付款|转账|汇款|代发|拨付|结算|审核|处理)"
_GRANTING = "(?:批准?|准予|同意|通过|符合|合格|属实|认定|享受|纳入|救助|受理)"
REFUSED = lazy_regex(
    rf"(?:[不未没待][予获能有经]?|无法|暂缓)(?:审[批核]?|复核)?{_GRANTING}|待审|审[批核]中|否决|驳回|拒绝"
)
FAILED = lazy_regex(
    rf"(?:^|(?<=[,;。(:]))(?:银行)?(?:已经?|被|暂)?(?:{_PAYING}?(?:失败|不成功|未成功|异常|未通过|不通过)|作废|退[回汇票]|停发|缓发|暂[停缓]{_PAYING}?"
    rf"|取消(?:资格|发放)?|撤销|冲正|驳回|[未待不拟](?:予?{_PAYING}|[发付领]))(?=$|[,(:;。])"
    "|^(?i:unpaid|not(?:yet)?paid|pending|void(?:ed)?|cancell?ed|failed|rejected|planned|proposed)$"
)
# In a title or a heading, these words say of all rows that the payment is still to come. 优待 is a benefit.
PROPOSED = lazy_regex(
    rf"(?:拟|(?<![优接招])待|预计)(?:{_PAYING}|{_GRANTING}|[补资][贴助偿]|奖[补励]|[发付领补批])"
    "|(?i:proposed|provisional|pending|tobepaid)"
)
# Phrases anywhere in a remark about a person that mean a payment was not made, such as "returned" or
# "deceased". Ledgers use UNBOOKED instead, which must match a whole clause.
UNPAID = lazy_regex(
    r"(?:[未没]有?能?|无法|暂不)(?:发放|支付|打[款卡]|到[账帐]|领取?|兑付|发(?![生现])|付)|退[回汇票]|(?:发放|打[款卡]|转账|代发)失败"
    r"|(?:下个?[月季期次批]度?|待|另行|以后)再?(?:一并)?[补重]?发放?|停发|缓发|(?:^|(?<=[,;。(已起]))(?:退出|停保|取消|清退)"
    r"|(?:停止|不再|不予)(?:发放?|享受|补贴)|去世|死亡|[已亡病]故|迁出|注销|放弃"
)
DONE = lazy_regex(
    rf"(?:已经?)?{_PAYING}?(?:成功|完成|完毕|正常|通过|是|√|✓|有效)|已(?:{_PAYING}|[发付领审]|[记过复][账核])"
    rf"|(?:情况属实,?|已|拟)?(?:审[批核])?{_GRANTING}[^不未没待]*"
    "|(?i:paid|received|approved|cleared|completed?|done|ok|yes|y)"
)
STATUS_HEADING = lazy_regex(
    rf"(?:状态|结果)$|{_PAYING}(?:情况|标[志识记]|进度|与?否)|是否已?(?:{_PAYING}|[发付领]|成功|有效)"
    rf"|(?:意见|结论)$|是否{_GRANTING}|(?i:status$|^(?:state|paid|approved|cleared)\??$)"
)
# Headings such as "void" or "reason for failure". Under these, any value but "no" marks a failed payment.
FAILURE_HEADING = lazy_regex(
    "(?i:^void|^cancel)|作废|冲正|抹账|(?:失败|退回|未发放?|停发)原因|^[未没](?:领取?|发放?|到[账帐]|付)$"
)
PERSONAL_STATUS_HEADING = lazy_regex("婚姻|就业|健康|身体|参保|政治|户|居住|在校")
# Words in a status or a remark that end an asset or a contract: sold, scrapped, written off, terminated.
DISPOSED = "出售|[变拍]卖|报废|处置|核销|下账|解除|终止"
_ENDED = f"(?:[结还付]清|{DISPOSED})"
WHETHER_SETTLED = lazy_regex(f"是否已?{_ENDED}")
SETTLED = lazy_regex(f"(?:^|已经?){_ENDED}")
NO = ("否", "×", "✗", "N", "未")


def questions_payment(heading: str, texts: Collection[str]) -> bool:
    """Return whether a column suggests that any row is unpaid, void, rejected or already settled."""
    if FAILURE_HEADING.search(heading) or WHETHER_SETTLED.search(heading):
        return any(text not in NO for text in texts)
    if STATUS_HEADING.search(heading) and not PERSONAL_STATUS_HEADING.search(heading):
        return not all(map(DONE.fullmatch, texts))
    return any(words.search(text) for text in texts for words in (FAILED, REFUSED, UNBOOKED, CALLED_VOID))
