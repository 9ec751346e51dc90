# The past of the sample county. A record is committed on the last day of posting that its register names, and on
# `last_day` if it names none. A corrected file is first committed with `was` in the place of each `now`.
first_day: "2025-08-01"
last_day: "2026-10-20"
role: 报账员
founding: 建立演示县的公开仓库
posting: "公开 {day} 的记录"
editing: 修改记录
corrections:
  - file: content/qingxi/qingshi/finance/2026-05.csv
    day: "2026-06-18"
    message: "更正青石村五月的账\n\n更正原因: 5 月 11 日办公用品原写 380.00 元，更正为 308.00 元；票据录入错误\n审核: 村务监督委员会"
    changes:
      - {now: "办公用品,村委会,银行,办公费,,308.00", was: "办公用品,村委会,银行,办公费,,380.00"}
      - {now: ",46298.76,", was: ",46226.76,"}
      - {now: ",50298.76,", was: ",50226.76,"}
      - {now: ",48918.76,", was: ",48846.76,"}
      - {now: ",40518.76,", was: ",40446.76,"}
      - {now: ",38718.76,", was: ",38646.76,"}
      - {now: ",38598.76,", was: ",38526.76,"}
      - {now: ",38279.56,", was: ",38207.56,"}
  - file: content/qingxi/qingshi/finance/2026-09.csv
    day: "2026-10-16"
    message: "更正青石村九月的账\n\n更正原因: 录入时两个数字写反了，已和发票核对\n审核: 村务监督委员会"
    changes:
      - {now: "垃圾清运费,村集体,银行,环境卫生,,850.00", was: "垃圾清运费,村集体,银行,环境卫生,,580.00"}
      - {now: ",612903.18,", was: ",613173.18,"}
  - file: content/yunling/meiling/finance/2026-07.csv
    day: "2026-09-02"
    message: "Correct Meiling's July ledger\n\nCorrection-Reason: The payment for 2500 kg of plums had not been entered"
    changes:
      - {now: "Operating income,44800.00", was: "Operating income,24800.00"}
      - {now: ",398656.40,", was: ",378656.40,"}
  - file: content/yunling/meiling/village_rules/2026.yaml
    day: "2026-10-17"
    message: "Correct article 2 of Meiling's rules\n\nCorrection-Reason: The hour was miscopied from the adopted text"
    changes:
      - {now: "after 10 pm", was: "after 11 pm"}
  - file: content/yunling/fengxiang/subsidy_totals/2026Q3.yaml
    day: "2026-10-18"
    message: "Correct Fengxiang's subsidy totals\n\nCorrection-Reason: A digit was mistyped; checked against the bank's payment order"
    changes:
      - {now: "amount: 25830", was: "amount: 25330"}
  - file: content/riverside/willow/finance/2026-09.csv
    day: "2026-10-19"
    message: "Correct Willow's September ledger\n\nCorrection-Reason: Two digits were swapped; checked against the invoice"
    changes:
      - {now: "Repairs and upkeep,,2300", was: "Repairs and upkeep,,3200"}
      - {now: ",111886,", was: ",110986,"}
  - file: content/riverside/willow/finance_summary/2026Q3.csv
    day: "2026-10-19"
    message: "Correct Willow's quarterly statement\n\nCorrection-Reason: Two digits were swapped; checked against the invoice"
    changes:
      - {now: "Repairs and upkeep,2300", was: "Repairs and upkeep,3200"}
      - {now: ",111886", was: ",110986"}
