# An entry, a sheet or a file that was cancelled, and no longer counts.
en:
  words: [
    void, voided, voiding, cancelled, canceled, annulled, nullified, null and void,
    entered in error, recorded in error, posted in error, booked in error, written in error, issued in error,
    entered by mistake, recorded by mistake, posted by mistake, entered twice, recorded twice, posted twice,
    duplicate entry, wrong entry, erroneous entry, do not count, don't count, does not count, not to be counted, do not include, do not publish, do not use, struck out, struck off, crossed out,
    payment reversed, duplicate of,
    stopped cheque, stopped check, cheque stopped, check stopped, payment stopped, spoilt cheque, spoiled cheque,
  ]
  alone: [
    not counted, cancel, deleted, delete, removed, invalid, not valid, ignore, ignored, disregard, duplicate, duplicated,
    error, in error, mistake, spoilt, spoiled, rescinded, revoked, retracted, superseded, called off, stopped,
  ]
  except: [
    void fill, void filling, void filler, void space, void detection, void survey,
    void period, void former, floor void, roof void,
    the void, a void, for void, of void, for voided, of voided, the voided, a voided,
    the cancelled, a cancelled, for cancelled, of cancelled, on cancelled, from cancelled, after cancelled,
    the canceled, a canceled, for canceled, of canceled, on canceled, from canceled, after canceled,
    cancelled concert, cancelled event, cancelled festival, cancelled fair, cancelled show, cancelled meeting,
    cancelled trip, cancelled class, cancelled match, cancelled booking, cancelled wedding,
    concert cancelled, event cancelled, festival cancelled, fair cancelled, show cancelled, meeting cancelled,
    trip cancelled, class cancelled, match cancelled, wedding cancelled,
  ]
  fillers: [
    this, the, a, it, entry, row, line, item, record, payment, transaction, transfer, cheque, check, chq,
    receipt, invoice, voucher, "no", is, was, has been, now, later, since, marked, as, please,
    "on", by, bank, clerk, treasurer, supplier, and, reissued,
    january, february, march, april, may, june, july, august, september, october, november, december,
    jan, feb, mar, apr, jun, jul, aug, sep, sept, oct, nov, dec,
  ]
zh:
  words: [
    作废, 不算数, 不作数, 不计入, 不入账, 重复录入, 重复登记, 重复记账, 重复入账, 录入错误, 误录, 录错,
    已取消, 已撤销, 取消支付, 取消付款, 付款取消, 交易取消, 止付, 订单取消, 退单, 重复申报,
  ]
  alone: [无效, 不算, 不计, 取消, 撤销, 撤回, 删除, 划掉, 划销, 重复, 误记, 错记, 记错, 记重, 重记, 写错, 填错, 已冲销]
  except: [
    票作废, 据作废, 证作废, 明作废, 作废发票, 作废票据, 作废章, 作废声明, 作废公告, 作废证,
    演出已取消, 活动已取消, 会议已取消, 已取消的, 已撤销的, 作废的,
  ]
  fillers: [此, 本, 该, 这, 一, 笔, 行, 条, 项, 单, 张, 已, 经, 款, 了, 请, 于, 年, 月, 日, 号, 记录, 凭证, 支票, 交易, 重开]
