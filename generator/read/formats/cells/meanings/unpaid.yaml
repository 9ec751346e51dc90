# Money that has not been paid or received, or that the bank sent back.
en:
  words: [
    unpaid, not paid, not yet paid, not paid yet, not paid out, never paid, not been paid, not yet been paid,
    hasn't been paid, haven't been paid, wasn't paid, isn't paid, could not be paid, cannot be paid,
    to be paid, will be paid, not to be paid, do not pay, yet to pay, still to pay, no payment made,
    payment not made, not received, not yet received, not received yet, never received, to be received,
    not been received, not collected, not yet collected, uncollected, to be collected, not yet settled,
    not disbursed, not yet disbursed, not transferred, not yet transferred, did not go through, never went through,
    awaiting payment, waiting for payment, payment pending, pending payment, payment outstanding, payment withheld,
    payment on hold, still owed, still owing, still outstanding, still due, not yet due,
    payment due, has not paid, have not paid, hasn't paid, did not pay, bounced back,
    payment failed, transfer failed, transaction failed, failed payment, failed transfer, payment declined,
    payment rejected, transfer rejected, payment returned, transfer returned, cheque returned, check returned,
    returned cheque, returned check, returned payment, returned by bank, returned by the bank,
    rejected by bank, rejected by the bank, bounced, dishonoured, dishonored, never cashed,
  ]
  alone: [
    pending, outstanding, owed, owing, payable, receivable, accrued, on credit, on hold, withheld,
    deferred, postponed, to pay, not sent, not issued, not made, not settled, unsettled, no payment, nothing paid,
    failed, unsuccessful, declined, rejected, refused, returned, sent back, insufficient funds,
    planned, proposed, promised, pledged, expected, scheduled, awaiting approval, awaiting funds, not approved,
  ]
  except: [
    unpaid leave, unpaid volunteer, unpaid volunteers, unpaid work, unpaid carer, unpaid carers, unpaid helpers,
    the unpaid, an unpaid, for unpaid, of unpaid, on unpaid, from unpaid, for bounced, a bounced, the bounced,
    for returned, a returned, the returned, for failed, a failed, the failed,
  ]
  fillers: [
    this, the, it, entry, payment, money, amount, funds, transaction, transfer, cheque, check, invoice, bill,
    is, was, are, has, has been, remains, still, yet, so far, as of, as at, currently, marked, as, status,
    "on", in, by, until, bank, next, later, week, month, quarter, year, end,
    january, february, march, april, may, june, july, august, september, october, november, december,
    jan, feb, mar, apr, jun, jul, aug, sep, sept, oct, nov, dec,
  ]
zh:
  words: [
    未付, 未付款, 未支付, 未实际支付, 未兑付, 未兑现, 未拨付, 未转账, 未汇款, 未打款, 未打卡, 未结账, 未结算, 未给钱,
    未收到, 未收款, 未到账, 未到帐, 未交款, 未缴款, 未缴纳, 未发, 未发放, 未能支付, 未能发放, 未能到账,
    没付, 没付款, 没付钱, 没有付, 没支付, 没有支付, 没给钱, 没收到, 没有收到, 没到账, 没有到账, 没发, 没有发, 没打款,
    待付, 待付款, 待支付, 待收款, 待发, 待发放, 待拨付, 暂不支付, 暂不发放, 暂缓支付, 无法支付, 无法发放,
    支付未成功, 货款未结, 对方未交, 欠款未还,
    支付失败, 付款失败, 转账失败, 汇款失败, 交易失败, 打款失败, 打卡失败, 发放失败, 代发失败, 银行退回, 被退回, 退票, 退汇,
  ]
  alone: [
    未收, 没收款, 没有收, 待收, 未交, 没交, 没有交, 待交, 未缴, 没缴, 待缴, 未交钱, 没交钱, 未给, 没给, 没有给, 未结, 没结, 待结, 未结帐,
    没结账, 待结算, 待到账, 挂账, 挂帐, 欠付, 欠着, 尚欠, 暂欠, 仍欠, 还欠着, 赊, 赊账, 赊帐, 赊欠, 赊购, 赊销, 应收, 应付,
    欠条, 白条, 缓付, 拒付, 下月付, 下月再付, 下个月付, 下个月再付, 下月支付, 下月再支付, 下月交, 下月收, 下月给, 下月结,
    下月结账, 下月结算, 年底付, 年底再付, 年底支付, 年底交, 年底收, 年底给, 年底结, 年底结账, 年底结算, 以后付, 以后再付, 以后再给,
  ]
  except: [未发生, 未发现, 没发生, 没发现, 没有发生, 没有发现, 没发票, 没有发票, 待发票, 退票费, 退票款, 退票手续费, 招待付, 接待付, 优待发]
  fillers: [此, 本, 该, 这, 一, 笔, 行, 条, 项, 单, 款, 钱, 实际, 暂, 暂时, 尚, 还, 仍, 先, 已, 至今, 目前, 打, 的, 了]
