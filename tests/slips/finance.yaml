# 报账员常见的笔误：把 file 里第一处 old 换成 new，只多出一条 code 的提示。row 是它所属制度的行号。供 tests/ 逐条试。
- row: "56"
  item: agency_list
  file: content/qingxi/_township/agency_list/2026.csv
  old: 示范县残〔2026〕1 号,1000.00
  new: 示范县残〔2026〕1 号,0.00
  code: required-when
  line: "5"
  column: 工作经费
- item: agency_list
  file: content/qingxi/_township/agency_list/2026.csv
  old: "8,就业信息发布"
  new: "9,就业信息发布"
  code: sequence-gap
  line: "9"
  column: 序号
- row: "77"
  item: agri_associations
  file: content/qingxi/qingshi/agri_associations/2026.csv
  old: 市场监管登记,93999900MA0003021T
  new: 市场监管登记,
  code: required-when
  line: "5"
  column: 统一社会信用代码
- item: assets
  file: content/qingxi/qingshi/assets/2025.csv
  old: "65000.00,39000.00,26000.00,自用"
  new: "65000.00,39000.00,26000.00,处置中"
  code: required-when
  line: "8"
  column: 处置决议
- item: assets
  file: content/qingxi/qingshi/assets/2025.csv
  old: "9600.00,7680.00,1920.00"
  new: "9600.00,7680.00,19200.00"
  code: sums
  line: "12"
  column: 净值
- item: balance_sheet
  file: content/qingxi/qingshi/balance_sheet/2025.yaml
  old: "年末货币资金: \"592337.47\""
  new: "年末货币资金: \"592373.47\""
  code: part-totals
  line: "10"
  column: 年末货币资金
- item: balance_sheet
  file: content/qingxi/qingshi/balance_sheet/2025.yaml
  old: "截止日: \"2025-12-31\""
  new: "截止日: \"2026-12-31\""
  code: date-outside
  line: "3"
  column: 截止日
- item: balance_sheet
  file: content/qingxi/qingshi/balance_sheet/2025.yaml
  old: "  - {项目: 长期借款及应付款, 年初数: \"80000.00\", 年末数: \"60000.00\""
  new: "  - {项目: 其中：欠文印店, 年初数: \"0.00\", 年末数: \"96000.00\"}\n  - {项目: 长期借款及应付款, 年初数: \"80000.00\", 年末数: \"60000.00\""
  code: of-which
  line: "25"
  column: 年末数
- item: balance_sheet
  file: content/qingxi/qingshi/balance_sheet/2025.yaml
  old: "年末数: \"60000.00\", 备注: 光伏"
  new: "年末数: \"6.00\", 备注: 光伏"
  code: part-totals
  line: "8"
  column: 年末负债合计
- item: balance_sheet
  file: content/qingxi/qingshi/balance_sheet/2025.yaml
  old: "年末应收款: \"24200.00\""
  new: "年末应收款: \"2.42\""
  code: part-totals
  line: "11"
  column: 年末应收款
- item: balance_sheet
  file: content/qingxi/qingshi/balance_sheet/2025.yaml
  old: "年末货币资金: \"592337.47\"\n年末应收款: \"24200.00\"\n年末固定资产净值: \"736640.00\"\n年末未分配收益: \"8820.60\"\n说明: 货币资金与 12 月财务收支的年末结余一致，固定资产净值与固定资产登记一致。负债增加，是因为 2025 年的成员分红已经定下、还没有发放。\n资产:\n  - {项目: 货币资金, 年初数: \"474657.47\", 年末数: \"592337.47\", 备注: 全部是银行存款}\n  - {项目: 应收款, 年初数: \"28600.00\", 年末数: \"24200.00\", 备注: 逐笔见债权债务表}\n  - {项目: 库存物资, 年初数: \"6840.00\", 年末数: \"7960.00\""
  new: "年末货币资金: \"592237.47\"\n年末应收款: \"24200.00\"\n年末固定资产净值: \"736640.00\"\n年末未分配收益: \"8820.60\"\n说明: 货币资金与 12 月财务收支的年末结余一致，固定资产净值与固定资产登记一致。负债增加，是因为 2025 年的成员分红已经定下、还没有发放。\n资产:\n  - {项目: 货币资金, 年初数: \"474657.47\", 年末数: \"592237.47\", 备注: 全部是银行存款}\n  - {项目: 应收款, 年初数: \"28600.00\", 年末数: \"24200.00\", 备注: 逐笔见债权债务表}\n  - {项目: 库存物资, 年初数: \"6840.00\", 年末数: \"8060.00\""
  code: cross-total
  ledgers: all
  line: "10"
  column: 年末货币资金
- row: "68"
  item: building_groups
  file: content/baiyun/hexin/building_groups/2026.csv
  old: "2024-09-10,2027-09-09"
  new: "2024-09-10,2026-09-09"
  code: row-overdue
  line: "7"
  column: 届满日
- row: "47"
  item: central_projects
  file: content/_county/central_projects/2026.csv
  old: "96500.00"
  new: "296500.00"
  code: budget-exceeded
  line: "5"
  column: 已使用
- item: central_projects
  file: content/_county/central_projects/2026.csv
  old: "200000.00,50000.00"
  new: "200000.00,5.00"
  code: sums
  line: "3"
  column: 总资金
- item: central_projects
  file: content/_county/central_projects/2026.csv
  old: "52999900MA0001077B"
  new: "52999900MA00017773"
  code: reference-missing
  line: "5"
  column: 统一社会信用代码
- row: "72"
  item: clues
  file: content/_county/clues/2026.csv
  old: "公开不及时,5,5,0,4,5,2026-09-30\n"
  new: "公开不及时,5,5,0,4,5,2026-09-30\n其中：公开栏,5,3,2,0,3,2026-09-30\n"
  code: of-which
  line: "8"
  column: 正在办理
- item: collective_registration
  file: content/qingxi/qingshi/collective_registration/2026.csv
  old: "2031-05-19,941,1036.00,2026-04-30"
  new: "2031-05-19,941,1036.00,2026-05-30"
  code: date-order
  line: "5"
  column: 登记日
- row: "50"
  item: collective_registration
  file: content/qingxi/qingshi/collective_registration/2026.csv
  old: 示范县清溪镇青石村集体经济组织,N2999901MF2000017H
  new: 示范县清溪镇青石村集体经济组织,N2999901MF20000I7H
  code: credit-code
  line: "5"
  column: 统一社会信用代码
- row: "42"
  item: community_building
  file: content/baiyun/hexin/community_building/2026.csv
  old: "24000.00,0.00,5260.00,5260.00,18740.00"
  new: "5000.00,0.00,5260.00,5260.00,-260.00"
  code: budget-exceeded
  line: "5"
  column: 累计已用
- item: community_fund
  file: content/baiyun/hexin/community_fund/2025.csv
  old: "009,2025-11-14"
  new: "009,2025-10-14"
  code: not-ascending
  line: "10"
  column: 日期
- item: community_fund
  file: content/baiyun/hexin/community_fund/2025.csv
  old: "011,2025-12-31"
  new: "012,2025-12-31"
  code: sequence-gap
  line: "12"
  column: 序号
- row: "40"
  item: community_fund
  file: content/baiyun/hexin/community_fund/2025.csv
  old: 管理费,,150.00,14058.72
  new: 管理费,,15000.00,-791.28
  code: not-negative
  line: "12"
  column: 结余
- item: community_fund
  file: content/baiyun/hexin/community_fund/2025.csv
  old: "011,2025-12-31"
  new: "011,2026-12-31"
  code: date-outside
  line: "12"
  column: 日期
- item: community_fund
  file: content/baiyun/hexin/community_fund/2025.csv
  old: "县慈善会专账管理费,管理费,,150.00,14058.72,,\n"
  new: "县慈善会专账管理费,管理费,,150.00,14058.72,,\n012,2025-12-31,河心微基金,县慈善会专账管理费,管理费,,150.00,13908.72,,\n"
  code: repeated
  line: "13"
  column: 支出
- row: "59"
  item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: "2024-08-20,2024-09-01,2029-08-31"
  new: "2024-08-20,2024-09-01,2026-08-31"
  code: row-overdue
  line: "4"
  column: 到期日
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: 一组上堰塘,一组养殖户,无
  new: 二组鱼塘,一组养殖户,无
  code: overlap
  line: "4"
  column: 开始日
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: 镇粮食合作社,无,,
  new: 镇粮食合作社,村干部,,
  code: required-when
  line: "6"
  column: 决议
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: 肆万贰仟元整
  new: 肆仟贰佰元整
  code: sum-in-words
  line: "2"
  column: 年租金大写
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: 集体机动地,镇粮食合作社
  new: 机动地,镇粮食合作社
  code: reference-missing
  line: "6"
  column: 标的
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: "9.50,亩,400.00,3800.00,,3800.00"
  new: "9.50,亩,400.00,38000.00,,3800.00"
  code: product
  line: "10"
  column: 年租金
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: "15600.00,15600.00,0.00,,执行中"
  new: "15600.00,13000.00,0.00,,执行中"
  code: sums
  line: "5"
  column: 欠收
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: "2021-09-28 村民代表会议"
  new: ""
  code: required-when
  line: "2"
  column: 决议
- item: contracts
  file: content/qingxi/qingshi/contracts/2026.csv
  old: "2025-05-16,2025-06-01,2027-05-31"
  new: "2025-05-16,2027-06-01,2027-05-31"
  code: date-order
  line: "6"
  column: 到期日
- row: "34"
  item: directories
  file: content/qingxi/qingshi/directories/2026.yaml
  old: "经费: \"1200.00\""
  new: "经费: \"0.00\""
  code: required-when
  line: "27"
  column: 经费
- item: directories
  file: content/qingxi/qingshi/directories/2026.yaml
  old: "用印事项数: \"5\""
  new: "用印事项数: \"15\""
  code: counts
  line: "5"
  column: 用印事项数
- item: directories
  file: content/qingxi/qingshi/directories/2026.yaml
  old: "{序号: \"5\", 事项: 村务公开和档案管理"
  new: "{序号: \"6\", 事项: 村务公开和档案管理"
  code: sequence-gap
  line: "13"
  column: 序号
- item: directories
  file: content/qingxi/qingshi/directories/2026.yaml
  old: '事项: 民主协商,'
  new: '事项: 公共事务和公益事业,'
  code: repeated
  line: "11"
  column: 事项
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "提取比例: \"40\""
  new: "提取比例: \"30\""
  code: ratio
  line: "25"
  column: 提取比例
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "方案公布日: \"2026-03-08\""
  new: "方案公布日: \"2026-03-18\""
  code: gap-short
  line: "5"
  column: 方案公布日
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "同意人数: \"702\""
  new: "同意人数: \"502\""
  code: share-reached
  line: "7"
  column: 同意人数
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "{组: 六组, 份额: \"149\", 金额: \"7450.00\", 每份: \"50.00\"}"
  new: "{组: 六组, 份额: \"149\", 金额: \"7450.00\", 每份: \"55.00\"}"
  code: ratio
  line: "39"
  column: 每份
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "其他支出: \"4864.30\""
  new: "其他支出: \"-4864.30\""
  code: sums
  line: "18"
  column: 收益总额
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "发放起: \"2026-10-25\""
  new: "发放起: \"2026-02-25\""
  code: date-order
  line: "31"
  column: 发放起
- item: distribution
  file: content/qingxi/qingshi/distribution/2025.yaml
  old: "同意人数: \"702\""
  new: "同意人数: \"1702\""
  code: limits
  line: "7"
  column: 同意人数
- row: "54"
  item: facilities
  file: content/qingxi/qingshi/facilities/2026.yaml
  old: "运行经费: \"31800.00\""
  new: "运行经费: \"38100.00\""
  code: part-totals
  line: "4"
  column: 运行经费
- item: facilities
  file: content/qingxi/qingshi/facilities/2026.yaml
  old: "儿童设施数: \"2\""
  new: "儿童设施数: \"21\""
  code: counts
  line: "3"
  column: 儿童设施数
- row: "78"
  item: fee_reduction
  file: content/_county/fee_reduction/2025.csv
  old: 合计,,,,,572,163300.00
  new: 合计,,,,,572,163030.00
  code: total
  line: "8"
  column: 减免金额
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: "040,2026-09-27,记-035,六组山坪塘排水涵管疏通,组级集体,银行,维修养护,,760.00,12052.48,,\n041,2026-09-28,记-036,六组抽水电费,组级集体,银行,水电费,,204.80,11847.68,"
  new: "040,2026-09-27,记-035,六组山坪塘排水涵管疏通,组级集体,银行,维修养护,,760.00,12052.48,,\n041,2026-09-28,记-036,六组抽水电费,组级集体,银行,水电费,,204.80,11874.68,"
  code: running-balance
  line: "42"
  column: 结余
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: "041,2026-09-28,记-036"
  new: "041,2026-10-28,记-036"
  code: date-outside
  line: "42"
  column: 日期
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: "040,2026-09-27,记-035"
  new: "040,2026-09-02,记-035"
  code: not-ascending
  line: "41"
  column: 日期
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: "008,2026-09-06,记-004"
  new: "008,2026-09-05,记-004"
  code: not-ascending
  line: "9"
  column: 日期
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: "042,2026-09-28,记-037"
  new: "042,2026-09-28,记-038"
  code: sequence-gap
  line: "43"
  column: 凭证号
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: "12000.00,613860.89,2026-03-28 村民代表会议"
  new: "12000.00,613860.89,"
  code: required-when
  line: "27"
  column: 备注
- item: finance
  file: content/qingxi/qingshi/finance/2026-09.csv
  old: 村委会,现金,内部转账,1000.00,,1173.40,
  new: 村委会,现金,内部转账,,1000.00,1173.40,
  code: running-balance
  line: "18"
  column: 结余
- item: finance
  file: content/qingxi/zhuyuan/finance/2026-08.csv
  old: 办公费,,42.00,140.50,
  new: 办公费,,242.00,-59.50,
  code: not-negative
  line: "14"
  column: 结余
- item: finance
  file: content/qingxi/zhuyuan/finance/2026-08.csv
  old: 购复写纸和印油,村委会,现金,办公费,,42.00,140.50,
  new: 收残疾人就业补助,村委会,现金,其他收入,6000.00,,6182.50,
  code: threshold-exceeded
  line: "14"
  column: 结余
- item: finance
  file: content/qingxi/zhuyuan/finance/2026-08.csv
  old: "012,2026-08-27,记-009,保洁员 8 月工资 2 人,村集体,银行,环境卫生,,1200.00,106548.73,\n"
  new: "012,2026-08-27,记-009,保洁员 8 月工资 2 人,村集体,银行,环境卫生,,1200.00,106548.73,\n0121,2026-08-27,记-009,保洁员 8 月工资 2 人,村集体,银行,环境卫生,,1200.00,105348.73,\n"
  code: repeated
  line: "14"
  column: 支出
- item: finance
  file: content/qingxi/zhuyuan/finance/2026-08.csv
  old: 村委会,银行,财政补助,4800.00,,26689.98,
  new: 村委会,银行,经营收入,4800.00,,26689.98,
  code: required-when
  line: "5"
  column: 备注
- item: finance
  file: content/qingxi/zhuyuan/finance/2026-08.csv
  old: "013,2026-08-31,记-010,"
  new: "013,2026-08-31,,本月合计,村集体,银行,其他支出,,4036.50,106548.73,\n014,2026-08-31,记-010,"
  code: running-balance
  line: "14"
  column: 结余
- item: finance
  file: content/qingxi/zhuyuan/finance/2026-08.csv
  old: 记-005,抗旱抽水电费,村集体,银行,水电费,,836.50,102948.73,
  new: 记-005,抗旱抽水电费,村集体,银行,水电费,836.50,,102948.73,
  code: running-balance
  line: "9"
  column: 结余
- item: finance_plan
  file: content/qingxi/qingshi/finance_plan/2026.csv
  old: "5,村委会,支出,环境卫生,1900.00,0.00,1900.00,1379.00,"
  new: "5,村委会,支出,环境卫生,1900.00,0.00,1900.00,1379.00,\n51,村委会,支出,其中：垃圾清运,1900.00,0.00,1900.00,1400.00,"
  code: of-which
  line: "7"
  column: 已完成
- item: finance_plan
  file: content/qingxi/qingshi/finance_plan/2026.csv
  old: "6,村委会,支出,其他支出,5400.00,0.00,5400.00,4007.00,\n7,村委会,支出,福利慰问,1300.00,0.00,1300.00,960.00,"
  new: "6,村委会,支出,其他支出,5400.00,0.00,5400.00,3507.00,\n7,村委会,支出,福利慰问,1300.00,0.00,1300.00,1460.00,"
  code: budget-exceeded
  line: "8"
  column: 已完成
- item: finance_plan
  file: content/qingxi/qingshi/finance_plan/2026.csv
  old: "38,组级集体,支出,合计,12700.00,0.00,12700.00,9459.80"
  new: "38,组级集体,支出,合计,12700.00,0.00,12700.00,9459.08"
  code: total
  line: "39"
  column: 已完成
- item: finance_summary
  file: content/qingxi/qingshi/finance_summary/2026Q3.csv
  old: "13,村委会,支出,会议学习,842.00,共 3 笔\n14,村委会,支出,其他支出,1456.00,共 4 笔"
  new: "13,村委会,支出,会议学习,842.00,共 3 笔\n14,村委会,支出,其他支出,1356.00,共 4 笔\n141,村委会,支出,劳务费,100.00,"
  code: cross-total
  ledgers: all
  line: "15"
  column: 金额
- item: finance_summary
  file: content/qingxi/qingshi/finance_summary/2026Q3.csv
  old: "15,村委会,支出,合计,45368.10,"
  new: "15,村委会,支出,合计,45386.10,"
  code: total
  line: "16"
  column: 金额
- item: finance_summary
  file: content/qingxi/qingshi/finance_summary/2026Q3.csv
  old: "14,村委会,支出,其他支出,1456.00,共 4 笔\n"
  new: "14,村委会,支出,其他支出,1456.00,共 4 笔\n141,村委会,支出,其中：招待,1500.00,\n"
  code: of-which
  line: "16"
  column: 金额
- item: finance_summary
  file: content/qingxi/qingshi/finance_summary/2026Q3.csv
  old: "7,村委会,支出,干部报酬,30600.00,共 6 笔\n"
  new: "7,村委会,支出,干部报酬,30600.00,共 6 笔\n71,村委会,支出,小计,30600.00,\n"
  code: total
  line: "17"
  column: 金额
- item: finance_summary
  file: content/qingxi/qingshi/finance_summary/2026Q3.csv
  old: "17,村委会,本期结余,现金,650.40,\n"
  new: "17,村委会,本期结余,现金,600.40,\n171,村委会,本期结余,备用金,50.00,\n"
  code: cross-total
  line: "18"
  column: 金额
- row: "31"
  item: forum
  file: content/qingxi/qingshi/forum/2026.csv
  old: "32,8,6"
  new: "32,8,16"
  code: limits
  line: "9"
  column: 已解决
- item: forum
  file: content/qingxi/qingshi/forum/2026.csv
  old: "2026-08-14,堂屋会"
  new: "2026-05-14,堂屋会"
  code: not-ascending
  line: "8"
  column: 日期
- item: forum
  file: content/qingxi/qingshi/forum/2026.csv
  old: "2026-02-26,院坝会"
  new: "2025-02-26,院坝会"
  code: date-outside
  line: "2"
  column: 日期
- row: "57"
  item: grid
  file: content/qingxi/qingshi/grid/2026.yaml
  old: '网格: 第四网格, 范围: 六组'
  new: '网格: 第四网格, 范围: 三组'
  code: repeated
  line: "10"
  column: 范围
- item: grid
  file: content/qingxi/qingshi/grid/2026.yaml
  old: "发现日: \"2026-07-19\""
  new: "发现日: \"2026-06-19\""
  code: not-ascending
  line: "16"
  column: 发现日
- row: "45"
  item: incubator
  file: content/_county/incubator/2025.csv
  old: 合计,,868.50,15,34,852,11,
  new: 合计,,868.50,15,34,825,11,
  code: total
  line: "6"
  column: 培训
- item: inventory
  file: content/qingxi/qingshi/inventory/2025.csv
  old: "80,76,-4,"
  new: "80,76,4,"
  code: sums
  line: "7"
  column: 差数
- item: inventory
  file: content/qingxi/qingshi/inventory/2025.csv
  old: 捐书未登记,补登记
  new: ',补登记'
  code: required-when
  line: "10"
  column: 原因
- item: inventory
  file: content/qingxi/qingshi/inventory/2025.csv
  old: "120.40,120.40,0.00"
  new: "120.04,120.04,0.00"
  code: cross-total
  ledgers: all
  line: "3"
  column: 账面数
- item: inventory
  file: content/qingxi/qingshi/inventory/2025.csv
  old: "592337.47,592337.47,0.00"
  new: "59.23,59.23,0.00"
  code: cross-total
  ledgers: all
  line: "2"
  column: 账面数
- row: "64"
  item: joint_building
  file: content/baiyun/hexin/joint_building/2026.csv
  old: 学校门口早高峰护学岗,X-2026-06
  new: 学校门口早高峰护学岗,X-2026-60
  code: reference-missing
  line: "6"
  column: 对应需求
- item: joint_building
  file: content/baiyun/hexin/joint_building/2026.csv
  old: "2026-03-31,2026-03-14,已完成"
  new: "2026-03-31,,已完成"
  code: required-when
  line: "4"
  column: 完成日
- item: joint_building
  file: content/baiyun/hexin/joint_building/2026.csv
  old: "2026-02-26,2026-11-30,,进行中"
  new: "2026-02-26,2026-09-30,,进行中"
  code: row-overdue
  line: "2"
  column: 约定完成日
- item: joint_building
  file: content/baiyun/hexin/joint_building/2026.csv
  old: G-2026-07,
  new: G-2026-08,
  code: sequence-gap
  line: "8"
  column: 编号
- row: "62"
  item: key_help
  file: content/qingxi/qingshi/key_help/2026.csv
  old: "2026-08-25,2026-08-28,,帮扶中"
  new: ',2026-08-28,,帮扶中'
  code: required-when
  line: "7"
  column: 研究日
- item: key_help
  file: content/qingxi/qingshi/key_help/2026.csv
  old: B-2026-07,2026-10-09
  new: B-2026-08,2026-10-09
  code: sequence-gap
  line: "8"
  column: 编号
- item: key_help
  file: content/qingxi/qingshi/key_help/2026.csv
  old: B-2026-01,2026-01-15
  new: B-2026-01,2025-01-15
  code: date-outside
  line: "2"
  column: 发现日
- item: land_compensation
  file: content/qingxi/qingshi/land_compensation/2025-10-09.csv
  old: "937,688,留用三成"
  new: "937,588,留用三成"
  code: share-reached
  line: "2"
  column: 同意人数
- item: land_compensation
  file: content/qingxi/qingshi/land_compensation/2025-10-09.csv
  old: "23,5843.48"
  new: "23,5834.48"
  code: ratio
  line: "2"
  column: 户均
- item: land_compensation
  file: content/qingxi/qingshi/land_compensation/2025-10-09.csv
  old: "192000.00,57600.00,134400.00,0.00"
  new: "192000.00,57600.00,134400.00,2300.00"
  code: sums
  line: "2"
  column: 收到
- item: land_compensation
  file: content/qingxi/qingshi/land_compensation/2025-10-09.csv
  old: "1.20,30000.00,"
  new: "1.20,3.00,"
  code: ratio
  line: "6"
  column: 每亩标准
- item: land_compensation
  file: content/qingxi/qingshi/land_compensation/2025-10-09.csv
  old: "937,688,留用三成"
  new: "937,1688,留用三成"
  code: limits
  line: "2"
  column: 同意人数
- row: "73"
  item: law_popularisation
  file: content/qingxi/qingshi/law_popularisation/2026.yaml
  old: "日期: \"2026-03-15\""
  new: "日期: \"2025-03-15\""
  code: date-outside
  line: "7"
  column: 日期
- row: "53"
  item: meal_subsidy
  file: content/baiyun/hexin/meal_subsidy/2026.csv
  old: "7,2026-07,70 岁以上老人就餐补贴,河心社区食堂,65,886,人次,2.00,1772.00,洪水后停餐 6 天\n"
  new: ""
  code: sequence-gap
  line: "8"
  column: 月份
- item: meal_subsidy
  file: content/baiyun/hexin/meal_subsidy/2026.csv
  old: "21,21,人,300.00,6300.00"
  new: "20,21,人,300.00,6300.00"
  code: budget-exceeded
  line: "11"
  column: 数量
- item: meal_subsidy
  file: content/baiyun/hexin/meal_subsidy/2026.csv
  old: "1263,人次,2.00,2526.00"
  new: "1263,人次,2.00,0.25"
  code: product
  line: "10"
  column: 金额
- item: meal_subsidy
  file: content/baiyun/hexin/meal_subsidy/2026.csv
  old: "10,2026-09,80 岁"
  new: "101,2026-09,70 岁以上老人就餐补贴,河心社区食堂,66,1263,人次,2.00,2526.00,\n10,2026-09,80 岁"
  code: repeated
  line: "11"
  column: 月份
- row: "32"
  item: mediation
  file: content/qingxi/qingshi/mediation/2026.csv
  old: 没有调成,2026-09-22,
  new: 没有调成,,
  code: required-when
  line: "8"
  column: 办结日
- item: mediation
  file: content/qingxi/qingshi/mediation/2026.csv
  old: 正在调,,2026-11-07
  new: 正在调,,2026-10-15
  code: row-overdue
  line: "9"
  column: 期限
- item: mediation
  file: content/qingxi/qingshi/mediation/2026.csv
  old: "2026-07,2026-09-01"
  new: "2026-07,2026-06-01"
  code: not-ascending
  line: "8"
  column: 受理日
- item: mediation
  file: content/qingxi/qingshi/mediation/2026.csv
  old: "2026-08,2026-10-08"
  new: "2026-09,2026-10-08"
  code: sequence-gap
  line: "9"
  column: 编号
- item: mediation
  file: content/qingxi/qingshi/mediation/2026.csv
  old: "2026-01,2026-01-19"
  new: "2026-01,2025-01-19"
  code: date-outside
  line: "2"
  column: 受理日
- row: "43"
  item: micro
  file: content/baiyun/hexin/micro/2026.yaml
  old: "组织数: \"5\""
  new: "组织数: \"98\""
  code: counts
  line: "3"
  column: 组织数
- item: micro
  file: content/baiyun/hexin/micro/2026.yaml
  old: "日期: \"2026-03-21\""
  new: "日期: \"2025-03-21\""
  code: date-outside
  line: "18"
  column: 日期
- row: "65"
  item: needs
  file: content/baiyun/hexin/needs/2026.csv
  old: "96,季度义诊,2026-02-26"
  new: "96,,2026-02-26"
  code: required-when
  line: "3"
  column: 对应项目
- item: needs
  file: content/baiyun/hexin/needs/2026.csv
  old: "2026-02-26,2026-11-30,,办理中"
  new: "2026-02-26,2026-08-30,,办理中"
  code: row-overdue
  line: "3"
  column: 承诺完成日
- item: needs
  file: content/baiyun/hexin/needs/2026.csv
  old: X-2026-10,2026-09-20
  new: X-2026-11,2026-09-20
  code: sequence-gap
  line: "11"
  column: 编号
- item: needs
  file: content/baiyun/hexin/needs/2026.csv
  old: X-2026-10,2026-09-20
  new: X-2026-10,2026-06-20
  code: not-ascending
  line: "11"
  column: 提出日
- item: needs
  file: content/baiyun/hexin/needs/2026.csv
  old: X-2026-01,2026-01-14
  new: X-2026-01,2025-01-14
  code: date-outside
  line: "2"
  column: 提出日
- row: "76"
  item: overview
  file: content/_county/overview/2026.csv
  old: 合计,3,1,4,15,9,24,2144,5631,34.95
  new: 合计,3,1,4,15,9,24,2144,5613,34.95
  code: total
  line: "4"
  column: 常住人口
- item: owners_committee
  file: content/baiyun/hexin/owners_committee/2026.csv
  old: "2024-06-15,2024-07-02"
  new: "2024-06-15,"
  code: required-when
  line: "3"
  column: 备案日
- row: "69"
  item: owners_committee
  file: content/baiyun/hexin/owners_committee/2026.csv
  old: "2026-04-12,2026-04-24,2028-04-11"
  new: "2026-04-12,2026-04-24,2026-08-11"
  code: row-overdue
  line: "4"
  column: 届满日
- item: owners_committee
  file: content/baiyun/hexin/owners_committee/2026.csv
  old: "210,163,121"
  new: "210,136,121"
  code: share-reached
  line: "3"
  column: 参加表决
- row: "11"
  item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: "2026-01-15,2026-01-13,已办结"
  new: "2026-01-12,2026-01-13,已办结"
  code: date-order
  line: "2"
  column: 限办日
- item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: "2026-08-20,2026-08-20,已办结"
  new: "2026-08-28,2026-08-26,已办结"
  code: gap-long
  line: "9"
  column: 答复日
- item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: "2026-10-12,2026-10-10,办理中"
  new: "2026-10-12,,办理中"
  code: row-overdue
  line: "11"
  column: 限办日
- item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: 已办结,换灯泡 3 个、线路 1 处,
  new: 已办结,,
  code: required-when
  line: "5"
  column: 办理情况
- item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: Q-2026-012,2026-10-16
  new: Q-2026-013,2026-10-16
  code: sequence-gap
  line: "13"
  column: 编号
- item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: Q-2026-009,2026-09-10,来访,其他,要求把集体仓库低价长期租给个人,村集体经济组织,2026-09-13,2026-09-12
  new: Q-2026-009,2026-08-10,来访,其他,要求把集体仓库低价长期租给个人,村集体经济组织,2026-08-13,2026-08-12
  code: not-ascending
  line: "10"
  column: 受理日
- item: petitions
  file: content/qingxi/qingshi/petitions/2026.csv
  old: Q-2026-001,2026-01-12,入户走访,饮水灌溉,四组蓄水池管子冻裂，早晚没水,村委会,2026-01-15,2026-01-13
  new: Q-2026-001,2025-01-12,入户走访,饮水灌溉,四组蓄水池管子冻裂，早晚没水,村委会,2025-01-15,2025-01-13
  code: date-outside
  line: "2"
  column: 受理日
- row: "36"
  item: plates
  file: content/qingxi/qingshi/plates/2026.csv
  old: 已摘除,2026-03-20,
  new: 已摘除,,
  code: required-when
  line: "7"
  column: 处理日
- row: "60"
  item: plots
  file: content/qingxi/qingshi/plots/2026-03-18.yaml
  old: "剩余面积: \"180.00\""
  new: "剩余面积: \"80.00\""
  code: sums
  line: "8"
  column: 剩余面积
- row: "37"
  item: points
  file: content/qingxi/qingshi/points/2025.csv
  old: J-0017,2025-09-05,QS-4-009,兑换,换电饭锅一个,,50,10,
  new: J-0017,2025-09-05,QS-4-009,兑换,换电饭锅一个,,80,-20,
  code: not-negative
  line: "10"
  column: 结余
- item: points
  file: content/qingxi/qingshi/points/2025.csv
  old: "10,,70,二组积分评议小组"
  new: "10,,70,"
  code: required-when
  line: "11"
  column: 审定
- item: points
  file: content/qingxi/qingshi/points/2025.csv
  old: J-0018,2025-09-28,QS-2-014,义务劳动,修补公示点雨棚,10,,70
  new: J-0018,2025-09-28,QS-2-014,义务劳动,修补公示点雨棚,10,,80
  code: running-balance
  line: "11"
  column: 结余
- item: points
  file: content/qingxi/qingshi/points/2025.csv
  old: J-0018,2025-09-28
  new: J-0018,2026-09-28
  code: date-outside
  line: "11"
  column: 日期
- item: points
  file: content/qingxi/qingshi/points/2025.csv
  old: J-0018,2025-09-28
  new: J-0018,2025-07-01
  code: not-ascending
  line: "11"
  column: 日期
- item: points
  file: content/qingxi/qingshi/points/2025.csv
  old: J-0018,2025-09-28
  new: J-0019,2025-09-28
  code: sequence-gap
  line: "11"
  column: 编号
- row: "79"
  item: policy_library
  file: content/_county/policy_library/2026.csv
  old: "2019-05-01,2026-01-31,已废止"
  new: "2019-05-01,,已废止"
  code: required-when
  line: "7"
  column: 失效日
- item: policy_library
  file: content/_county/policy_library/2026.csv
  old: "2019-05-01,2026-01-31,已废止"
  new: "2019-05-01,2026-01-31,有效"
  code: row-overdue
  line: "7"
  column: 失效日
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "132000.00,一事一议财政奖补 60000 元，其余村集体出,2026-03-28 村民代表会议,2026-06-03,"
  new: "132000.00,一事一议财政奖补 60000 元，其余村集体出,2026-03-28 村民代表会议,,"
  code: required-when
  line: "4"
  column: 开标日
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "2026-03-28 村民代表会议,2026-06-03,"
  new: "2026-03-28 村民代表会议,2026-06-30,"
  code: reference-missing
  line: "4"
  column: 开标日
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "62000.00,61500.00,59700.00"
  new: "62000.00,63500.00,59700.00"
  code: budget-exceeded
  line: "3"
  column: 结算价
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "62000.00,61500.00,59700.00,,2026-04-08,2026-05-24,2026-06-01"
  new: "62000.00,61500.00,59700.00,,2026-04-08,2026-05-24,"
  code: required-when
  line: "3"
  column: 验收日
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "65000.00,水利补助 30000 元，其余村集体出,2026-02-10 村民代表会议,"
  new: "65000.00,水利补助 30000 元，其余村集体出,,"
  code: required-when
  line: "3"
  column: 决议
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "74000.00,73600.00,69400.00"
  new: "74000.00,73600.00,74000.00"
  code: budget-exceeded
  line: "2"
  column: 已付
- item: projects
  file: content/qingxi/qingshi/projects/2026.csv
  old: "2025-08-11,2025-11-20,2025-12-02"
  new: "2025-08-11,2025-07-20,2025-12-02"
  code: date-order
  line: "2"
  column: 完工日
- row: "46"
  item: purchase
  file: content/_county/purchase/2026.csv
  old: "30000.00,12000.00,18000.00"
  new: "30000.00,32000.00,-2000.00"
  code: budget-exceeded
  line: "6"
  column: 已付
- item: purchase
  file: content/_county/purchase/2026.csv
  old: "2026-03-10,2026-10-31"
  new: "2026-03-10,2026-09-30"
  code: row-overdue
  line: "6"
  column: 结束日
- item: purchase
  file: content/_county/purchase/2026.csv
  old: "52999900MA0001077B,公开招标"
  new: "93999900MA00030130,公开招标"
  code: reference-missing
  line: "5"
  column: 统一社会信用代码
- item: receivables
  file: content/qingxi/qingshi/receivables/2025.csv
  old: （合同 2023-05）,2023-05,
  new: （合同 2023-05）,2023-50,
  code: reference-missing
  line: "3"
  column: 合同号
- item: receivables
  file: content/qingxi/qingshi/receivables/2025.csv
  old: "3200.00,2026-01-31"
  new: "3200.00,2025-01-31"
  code: row-overdue
  line: "3"
  column: 约定日
- item: receivables
  file: content/qingxi/qingshi/receivables/2025.csv
  old: "4200.00,0.00,4200.00"
  new: "4200.00,4200.00,4200.00"
  code: sums
  line: "5"
  column: 尚欠
- item: resources
  file: content/qingxi/qingshi/resources/2025.csv
  old: "17.50,13.00,0.00,4.50"
  new: "17.50,13.00,0.00,0.00"
  code: sums
  line: "10"
  column: 面积
- row: "7"
  item: responsibility
  file: content/qingxi/_township/responsibility/2026.csv
  old: 竹园村,防汛,副镇长（应急）,镇应急办,水利员
  new: 竹园村,防汛,水利员,镇应急办,水利员
  code: distinct
  line: "6"
  column: 驻村干部
- row: "35"
  item: seal_log
  file: content/qingxi/qingshi/seal_log/2026.csv
  old: "4,村委会主任,报账员,村务监督委员会主任,2026-06-26 村民代表会议,"
  new: "4,村委会主任,报账员,村务监督委员会主任,,"
  code: required-when
  line: "6"
  column: 会议决议
- item: seal_log
  file: content/qingxi/qingshi/seal_log/2026.csv
  old: 居住情况证明,居住情况证明
  new: 居住情况证明,婚姻状况证明
  code: reference-missing
  line: "8"
  column: 名录事项
- item: seal_log
  file: content/qingxi/qingshi/seal_log/2026.csv
  old: "008,2026-09-29"
  new: "009,2026-09-29"
  code: sequence-gap
  line: "9"
  column: 编号
- item: seal_log
  file: content/qingxi/qingshi/seal_log/2026.csv
  old: "006,2026-07-21"
  new: "006,2026-07-01"
  code: not-ascending
  line: "7"
  column: 用印日
- item: seal_log
  file: content/qingxi/qingshi/seal_log/2026.csv
  old: "008,2026-09-29"
  new: "008,2027-09-29"
  code: date-outside
  line: "9"
  column: 用印日
- item: seal_log
  file: content/qingxi/qingshi/seal_log/2026.csv
  old: 村委会副主任,文书,村务监督委员会主任
  new: 村务监督委员会主任,文书,村务监督委员会主任
  code: distinct
  line: "8"
  column: 保管人
- row: "55"
  item: service_hall
  file: content/qingxi/qingshi/service_hall/2026.csv
  old: "20,15,不收费"
  new: "20,25,不收费"
  code: budget-exceeded
  line: "5"
  column: 承诺时限
- row: "58"
  item: smart_platform
  file: content/qingxi/_township/smart_platform/2026.csv
  old: "25800.00,12900.00,12900.00"
  new: "25800.00,29000.00,-3200.00"
  code: budget-exceeded
  line: "5"
  column: 已付
- row: "44"
  item: social_orgs
  file: content/_county/social_orgs/2025.csv
  old: "2015-02-10,2027-02-09"
  new: "2015-02-10,2025-02-09"
  code: row-overdue
  line: "10"
  column: 证书有效期止
- item: social_orgs
  file: content/_county/social_orgs/2025.csv
  old: 示范县民间文艺协会
  new: 示范县养蜂协会
  code: repeated
  line: "6"
  column: 名称
- row: "66"
  item: social_work_stage
  file: content/_county/social_work_stage/2025.csv
  old: "2025-12-18,县社会工作协会评估组,88.5,已结项"
  new: "2025-12-18,县社会工作协会评估组,,已结项"
  code: required-when
  line: "2"
  column: 得分
- item: social_work_stage
  file: content/_county/social_work_stage/2025.csv
  old: "38000.00,15200.00,22800.00"
  new: "38000.00,45200.00,-7200.00"
  code: budget-exceeded
  line: "6"
  column: 已付
- item: social_work_stage
  file: content/_county/social_work_stage/2025.csv
  old: "52999900MA00010856"
  new: "52999900MA00017773"
  code: reference-missing
  line: "4"
  column: 统一社会信用代码
- row: "71"
  item: standards
  file: content/qingxi/_township/standards/2026.csv
  old: "8,7,1,87.5"
  new: "8,7,1,78.5"
  code: ratio
  line: "3"
  column: 达标率
- item: standards
  file: content/qingxi/_township/standards/2026.csv
  old: "2026-09-17,2026-10-31,,两张票据"
  new: "2026-09-17,2026-09-30,,两张票据"
  code: row-overdue
  line: "9"
  column: 整改期限
- item: subsidy
  file: content_private/qingxi/qingshi/subsidy/2026Q1--farmland.csv
  old: "003,一组,牟某乙,5.75,亩,110.00,632.50,"
  new: "003,一组,牟某乙,5.75,亩,110.00,623.50,"
  code: product
  line: "4"
  column: 金额
- item: subsidy
  file: content_private/qingxi/qingshi/subsidy/2026Q1--farmland.csv
  old: "003,一组,牟某乙,5.75,亩,110.00,632.50,\n004,一组,牟某壬,3.38,亩,110.00,371.80,"
  new: "003,一组,牟某乙,1,户,632.50,632.50,\n004,一组,牟某乙,1,户,371.80,371.80,"
  code: repeated
  line: "5"
  column: 户主
- row: "18"
  item: supervision_network
  file: content/qingxi/qingshi/supervision_network/2026.csv
  old: "2026-05-12,8,6,5"
  new: "2026-05-12,8,5,6"
  code: limits
  line: "6"
  column: 已改
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: '中选单位: 川水建筑队'
  new: '中选单位: 河口建材施工部'
  code: reference-missing
  line: "12"
  column: 中选单位
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: '中选价大写: 壹拾贰万陆仟元整'
  new: '中选价大写: 壹拾贰万陆佰元整'
  code: sum-in-words
  line: "14"
  column: 中选价大写
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: "控制价: \"132000.00\""
  new: "控制价: \"123000.00\""
  code: budget-exceeded
  line: "13"
  column: 中选价
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: "报价家数: \"4\""
  new: "报价家数: \"5\""
  code: counts
  line: "11"
  column: 报价家数
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: '结果: 未中选, 原因: 没有提供施工资质和工伤保险材料}'
  new: '结果: 未中选}'
  code: required-when
  line: "23"
  column: 原因
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: "项目号: \"2026-02\""
  new: "项目号: \"2026-20\""
  code: reference-missing
  line: "2"
  column: 项目号
- item: tenders
  file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: "单位: 川水建筑队, 报价: \"126000.00\""
  new: "单位: 川水建筑队, 报价: \"12.60\""
  code: reference-missing
  line: "13"
  column: 中选价
- row: "33"
  item: three_lists
  file: content/qingxi/qingshi/three_lists/2026.yaml
  old: "委托部门: 镇林业站, 经费: \"8000.00\"}\n  - {事项: 汛期巡查和转移, 依据: 镇政府委托书 2026-05, 委托部门: 镇应急办, 经费: \"3000.00\"}"
  new: "委托部门: 镇林业站, 经费: \"11000.00\"}\n  - {事项: 汛期巡查和转移, 依据: 镇政府委托书 2026-05, 委托部门: 镇应急办, 经费: \"0.00\"}"
  code: required-when
  line: "19"
  column: 经费
- item: three_lists
  file: content/qingxi/qingshi/three_lists/2026.yaml
  old: "协助经费: \"21300.00\""
  new: "协助经费: \"2.13\""
  code: part-totals
  line: "6"
  column: 协助经费
- row: "29"
  item: three_matters
  file: content/qingxi/qingshi/three_matters/2026.yaml
  old: "大事数: \"4\""
  new: "大事数: \"19\""
  code: counts
  line: "3"
  column: 大事数
- item: three_matters
  file: content/qingxi/qingshi/three_matters/2026.yaml
  old: '进度: 长期办理, 说明: 有损失先拍照报林业站}'
  new: '进度: 长期办理}'
  code: required-when
  line: "10"
  column: 说明
- row: "10"
  item: training_materials
  file: content/_county/training_materials/2026-02-26.csv
  old: "1500,1462,38"
  new: "1500,1462,83"
  code: sums
  line: "3"
  column: 留存
- row: "41"
  item: venture
  file: content/baiyun/hexin/venture/2026-04-24.yaml
  old: "得分: \"90.7\", 申请: \"16000.00\""
  new: "得分: \"90.7\", 申请: \"15000.00\""
  code: budget-exceeded
  line: "11"
  column: 资助
- item: venture
  file: content/baiyun/hexin/venture/2026-04-24.yaml
  old: "{名次: \"7\""
  new: "{名次: \"6\""
  code: repeated
  line: "16"
  column: 名次
- item: venture
  file: content/baiyun/hexin/venture/2026-04-24.yaml
  old: "  - {名次: \"5\", 项目: 社区口述史, 申报单位: 河心文化站, 得分: \"83.1\", 申请: \"15000.00\", 资助: \"0.00\", 进度: 未入选}\n  - {名次: \"6\", 项目: 宠物文明角, 申报单位: 绿岸环保社, 得分: \"79.6\", 申请: \"8000.00\", 资助: \"0.00\", 进度: 未入选}"
  new: "  - {名次: \"6\", 项目: 社区口述史, 申报单位: 河心文化站, 得分: \"83.1\", 申请: \"15000.00\", 资助: \"0.00\", 进度: 未入选}\n  - {名次: \"5\", 项目: 宠物文明角, 申报单位: 绿岸环保社, 得分: \"79.6\", 申请: \"8000.00\", 资助: \"0.00\", 进度: 未入选}"
  code: not-ascending
  line: "15"
  column: 名次
- row: "74"
  item: village_plan
  file: content/qingxi/qingshi/village_plan/2026-09-06.yaml
  old: "完成时限: \"2026-12-20\""
  new: "完成时限: \"2026-09-20\""
  code: row-overdue
  line: "9"
  column: 完成时限
- item: village_plan
  file: content/qingxi/qingshi/village_plan/2026-09-06.yaml
  old: "进度: \"0\", 状态: 未开始}"
  new: "进度: \"0\", 状态: 已调整}"
  code: required-when
  line: "10"
  column: 说明
- item: volunteer
  file: content/baiyun/hexin/volunteer/2026.csv
  old: Z-08,2026-09-29
  new: Z-08,2026-08-29
  code: not-ascending
  line: "9"
  column: 日期
- row: "39"
  item: volunteer
  file: content/baiyun/hexin/volunteer/2026.csv
  old: "31,8.0,248.0"
  new: "31,8.0,284.0"
  code: product
  line: "6"
  column: 总时长
- item: volunteer
  file: content/baiyun/hexin/volunteer/2026.csv
  old: Z-08,2026-09-29
  new: Z-09,2026-09-29
  code: sequence-gap
  line: "9"
  column: 编号
- item: volunteer
  file: content/baiyun/hexin/volunteer/2026.csv
  old: Z-01,2026-01-25
  new: Z-01,2025-01-25
  code: date-outside
  line: "2"
  column: 日期
- row: "38"
  item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: A-0011,2025-09-17,V012,被服务,请人照看孙辈半天,,4,10.0
  new: A-0011,2025-09-17,V012,被服务,请人照看孙辈半天,,40,-26.0
  code: not-negative
  line: "12"
  column: 结余
- item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: "3,,14.0,网格员,社工"
  new: "3,,14.0,网格员,"
  code: required-when
  line: "11"
  column: 复核
- item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: "3,,14.0,网格员,社工"
  new: "3,,14.0,社工,社工"
  code: distinct
  line: "11"
  column: 复核
- item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: A-0011,2025-09-17
  new: A-0011,2025-06-01
  code: not-ascending
  line: "12"
  column: 日期
- item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: A-0011,2025-09-17
  new: A-0011,2026-09-17
  code: date-outside
  line: "12"
  column: 日期
- item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: A-0011,2025-09-17
  new: A-0012,2025-09-17
  code: sequence-gap
  line: "12"
  column: 编号
- item: volunteer_bank
  file: content/baiyun/hexin/volunteer_bank/2025.csv
  old: 请人照看孙辈半天,,4,10.0
  new: 请人照看孙辈半天,,4,11.0
  code: running-balance
  line: "12"
  column: 结余
- row: "61"
  item: welfare_list
  file: content_private/qingxi/qingshi/welfare_list/2026-10-08.csv
  old: "006,五组,殷某戊,特困供养"
  new: "006,四组,柏某辛,特困供养"
  code: repeated
  line: "7"
  column: 户主
- item: welfare_list
  file: content_private/qingxi/qingshi/welfare_list/2026-10-08.csv
  old: "1160.00,3480.00,2024-01"
  new: "1160.00,3480.00,"
  code: required-when
  line: "8"
  column: 起始年月
- row: "48"
  item: welfare_lottery
  file: content/_county/welfare_lottery/2026.csv
  old: "26000.00,9800.00,16200.00"
  new: "26000.00,29800.00,-3800.00"
  code: budget-exceeded
  line: "5"
  column: 已使用
- item: welfare_lottery
  file: content/_county/welfare_lottery/2026.csv
  old: "8800.00,2026-06-15,2026-08-10"
  new: "8800.00,2026-06-15,2026-05-10"
  code: date-order
  line: "4"
  column: 完工日
