# The 42 accounts of the accounting system for rural collectives (2024), with their former names. The list
# comes from a secondary source, and was not checked against the original.
# 《农村集体经济组织会计制度》（财会〔2023〕14号，2024-01-01 起施行）的 42 个会计科目。
# 出处：科目表录自一处自称照抄官方科目表的公开程序源码（二手资料），没有同原文逐字核对过；lines 和 formerly、retired 有一部分凭记忆。
# formerly 是这个科目以前的写法，一个旧写法只对应一个科目；
# retired 是已经取消、又不能一对一改名的旧科目：goes_to 是可能归入的新科目，要由会计看内容定，程序不替人改；
# lines 是资产负债表里由几个科目合成的行：of 是合成它的科目。
source: 财会〔2023〕14号，科目表录自二手资料，以原文为准
classes: {asset: 资产类, liability: 负债类, equity: 所有者权益类, cost: 成本类, profit: 损益类}
accounts:
  - {code: "101", name: 库存现金, class: asset, formerly: [现金]}
  - {code: "102", name: 银行存款, class: asset}
  - {code: "111", name: 短期投资, class: asset}
  - {code: "112", name: 应收款, class: asset}
  - {code: "113", name: 内部往来, class: asset}
  - {code: "121", name: 库存物资, class: asset, formerly: [产品物资]}
  - {code: "131", name: 消耗性生物资产, class: asset}
  - {code: "132", name: 生产性生物资产, class: asset}
  - {code: "133", name: 生产性生物资产累计折旧, class: asset}
  - {code: "134", name: 公益性生物资产, class: asset}
  - {code: "141", name: 长期投资, class: asset}
  - {code: "151", name: 固定资产, class: asset}
  - {code: "152", name: 累计折旧, class: asset, formerly: [固定资产累计折旧]}
  - {code: "153", name: 在建工程, class: asset}
  - {code: "154", name: 固定资产清理, class: asset}
  - {code: "161", name: 无形资产, class: asset}
  - {code: "162", name: 累计摊销, class: asset}
  - {code: "171", name: 长期待摊费用, class: asset}
  - {code: "181", name: 待处理财产损溢, class: asset}
  - {code: "201", name: 短期借款, class: liability}
  - {code: "211", name: 应付款, class: liability}
  - {code: "212", name: 应付工资, class: liability}
  - {code: "213", name: 应付劳务费, class: liability}
  - {code: "214", name: 应交税费, class: liability, formerly: [应交税金]}
  - {code: "221", name: 长期借款及应付款, class: liability, formerly: [长期借款, 长期应付款]}
  - {code: "231", name: 一事一议资金, class: liability}
  - {code: "241", name: 专项应付款, class: liability}
  - {code: "301", name: 资本, class: equity}
  - {code: "311", name: 公积公益金, class: equity, formerly: [公积金, 公益金]}
  - {code: "321", name: 本年收益, class: equity}
  - {code: "322", name: 收益分配, class: equity}
  - {code: "401", name: 生产（劳务）成本, class: cost}
  - {code: "501", name: 经营收入, class: profit, formerly: [发包及上交收入]}
  - {code: "502", name: 投资收益, class: profit}
  - {code: "503", name: 补助收入, class: profit, formerly: [农业税附加返还收入]}
  - {code: "504", name: 其他收入, class: profit}
  - {code: "511", name: 经营支出, class: profit}
  - {code: "512", name: 税金及附加, class: profit}
  - {code: "513", name: 管理费用, class: profit}
  - {code: "514", name: 公益支出, class: profit}
  - {code: "515", name: 其他支出, class: profit}
  - {code: "521", name: 所得税费用, class: profit}
retired:
  - {name: 牲畜（禽）资产, goes_to: ["131", "132"], note: 育肥的归消耗性生物资产，产仔、役用的归生产性生物资产}
  - {name: 林木资产, goes_to: ["131", "132", "134"], note: 用材林归消耗性，经济林归生产性，防护林归公益性}
  - {name: 农业资产, goes_to: ["131", "132", "134"], note: 按用途分别归入}
  - {name: 应付福利费, goes_to: ["311", "514"], note: 不再提取；旧余额怎样转由会计定，新发生的支出记公益支出}
  - {name: 对外投资, goes_to: ["111", "141"], note: 按持有时间分别归入}
lines:
  - {name: 货币资金, of: ["101", "102"]}
  - {name: 应收款项, of: ["112", "113"]}
  - {name: 存货, of: ["121", "401"]}
  - {name: 生产性生物资产净值, of: ["132", "133"]}
  - {name: 固定资产净值, of: ["151", "152"]}
  - {name: 无形资产净值, of: ["161", "162"]}
  - {name: 应付款项, of: ["211", "113"]}
  - {name: 未分配收益, of: ["321", "322"]}
