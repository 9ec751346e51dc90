# A list of people who were not paid, or who paid in.
en:
  words: [applications, application list, applicants, waiting list, wait list, waitlisted, shortlist,
    shortlisted, candidates, candidate list, nominees, nominated, nominations, requests, requested, pending,
    awaiting, unsuccessful, ineligible, not eligible, disqualified, unpaid, not paid, not yet paid,
    not been paid, not yet been paid, unclaimed,
    uncollected, failed, bounced, returned payments, suspended, stopped, on hold, withheld, discontinued,
    terminated, removed, struck off, arrears, overdue, dues, fees collected, contributions collected,
    overpayments, not qualify, not qualified, none of these households has been paid, none of them has been paid,
    nobody has been paid, bank returned]
  except: [unpaid carer, unpaid carers, unpaid care, approved applications, approved applicants]
zh:
  words: [取消, 停发, 停保, 缓发, 退出, 退保, 退回, 清退, 核减, 追回, 追缴, 不符合, 不合格, 不予, 未发, 未领, 未到账,
    欠发, 发放失败, 打卡失败, 收缴, 缴费明细, 缴费名单, 缴费情况, 缴费登记, 缴费表, 缴款, 缴纳, 待审核, 待审批, 待发, 待发放, 待付, 待领,
    待补, 待支付, 待兑付, 待打卡, 待拨付, 待认定, 申请名单, 申请人, 申请户, 申请表, 申请汇总, 申请情况, 申报名单,
    申报表, 申报汇总, 申报人员, 候选, 候补, 轮候, 摸底, 推荐名单, 初审名单]
  except: [优待, 接待, 招待]
