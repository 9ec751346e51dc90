# A note that a record was checked, approved or made in the usual way. It is routine unless it is negated.
en:
  words: [reviewed, checked, audited, verified, inspected, examined, approved, adopted, passed, agreed, agrees, agree,
    confirmed, confirm, confirms, certified, certify, reconciled, reconciles, matches, match, tallies, correct,
    accurate, true, valid, signed, witnessed, supervised, announced, filed, published, posted, printed, exported,
    generated, compiled, prepared, paid, received, held in public, in yuan, in RMB, in CNY, include, includes,
    within, covers, funded]
zh:
  words: [审核, 审查, 审签, 审计, 审议, 核对, 核实, 复核, 一致, 相符, 无误, 属实, 真实, 同意, 通过, 批准, 确认, 有效, 签字,
    备案, 公布, 公告, 打印, 导出, 已发放, 已到账, 已入账, 发放到位, 发放到户, 发放完毕, 当场, 当众, 包括, 包含,
    预算内, 计划内, 单位为元, 以元为单位]
