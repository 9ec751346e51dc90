# In a list of households or a column of statuses: the payment was refused, stopped or sent back.
# These words add to those of "void" and "unpaid". In a ledger's description they would name a purpose.
en:
  words: [
    account closed, closed account, account frozen, account invalid, invalid account, wrong account,
    not eligible, ineligible, no longer eligible, does not qualify, did not qualify, disqualified,
    not approved, not granted, not awarded, not claimed, unclaimed, did not collect, did not receive,
    application rejected, application refused, application denied, application withdrawn,
    on hold, held pending, pending review, pending appeal, suspended pending, withdrawn from, returned to county,
    returned to the county, returned to treasury, no bank account, awaiting bank details, did not turn up,
    payment suspended, payment refused, money returned, funds returned, removed from list, removed from the list,
  ]
  alone: [
    deceased, died, dead, passed away, moved away, moved out, left village, left the village, emigrated, withdrew, withdrawn,
    suspended, terminated, discontinued, denied, waived, forfeited, reversed, held, held back, under review,
    waiting list, waitlisted, not entitled, card expired, no account,
  ]
  fillers: [
    this, the, payment, application, applicant, recipient, head of household, household, is, was, has, has been,
    now, since, "on", in, before, by, bank,
    january, february, march, april, may, june, july, august, september, october, november, december,
    jan, feb, mar, apr, jun, jul, aug, sep, sept, oct, nov, dec,
  ]
zh:
  words: [
    退回, 停发, 缓发, 未领, 未领取, 没领, 没有领, 无法领取, 无法打卡, 停止发放, 暂停发放, 暂缓发放, 不再发, 不予发, 不发放,
    停止享受, 不再享受, 不予享受, 停止补贴, 不再补贴, 不予补贴, 取消资格, 资格取消, 待重发, 取消发放, 起取消, 起退出, 停保, 清退,
    下月发, 下月补发, 下月再发, 下月一并, 下季度发, 下季度补发, 下季度一并, 下次发, 下次补发, 下批发, 下批补发, 待补发, 另行发放, 另行补发,
    不批, 未批, 待批, 不予批准, 未获批, 不同意, 未同意, 不通过, 未通过, 没通过, 没有通过, 不符合, 不合格, 不属实,
    不予认定, 未认定, 不予纳入, 不予救助, 不予受理, 未受理, 待审, 审批中, 审核中, 否决, 驳回, 拒绝, 自愿放弃,
  ]
  alone: [
    去世, 死亡, 已故, 亡故, 病故, 过世, 迁出, 迁走, 注销, 销户, 冻结, 放弃, 退出, 暂停, 暂缓, 冲正, 失败, 不成功, 未成功, 异常,
    不发, 不付, 不领, 待领, 待领取, 拟发, 拟付, 拟发放, 拟支付, 未入账, 未处理, 待处理, 未审核, 未享受, 不享受, 未纳入, 不纳入,
  ]
  fillers: [
    此, 本, 该, 人, 户, 户主, 户口, 已, 经, 被, 暂, 于, 年, 月, 日, 因病, 了, 银行, 卡, 账户, 账号,
    发放, 支付, 打款, 打卡, 到账, 领取, 兑付, 交易, 入账, 付款, 转账, 汇款, 代发, 拨付, 结算, 审核, 处理,
  ]
