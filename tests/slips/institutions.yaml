# 各项制度里报账员、文书最常见的笔误：把 file 里第一处 old 换成 new，只多出一条 code 的提示，指在 line 行 column 列。row 是它所属制度的行号。
- row: "1"
  file: content/qingxi/qingshi/election/2026-04-18.yaml
  old: '收回选票: "700", 有效票: "688"'
  new: '收回选票: "700", 有效票: "698"'
  code: ballots-split
  line: "19"
  column: 有效票
- row: "1"
  file: content/baiyun/shiqiao/election/2026-04-25.yaml
  old: '姓名: 壬氏长桥, 性别: 男, 得票: "302"'
  new: '姓名: 壬氏长桥, 性别: 男, 得票: "202"'
  code: majority-elected
  line: "22"
  column: 得票
- row: "1"
  file: content/baiyun/shiqiao/election/2026-04-25.yaml
  old: '选民名单公布日: "2026-04-01"'
  new: '选民名单公布日: "2026-04-11"'
  code: gap-short
  line: "7"
  column: 选民名单公布日
- row: "2"
  file: content/qingxi/qingshi/election_openness/2026-04-18.yaml
  old: "  - {事项: 提名办法, 公开日: \"2026-03-28\", 地点: 村委会公开栏和六个组公示点, 说明: 由选民直接提名，一人一票，当日计票}\n"
  new: ""
  code: stage-missing
  line: "9"
  column: 事项
- row: "2"
  file: content/qingxi/qingshi/election_openness/2026-04-18.yaml
  old: '事项: 候选人名单, 公开日: "2026-04-10"'
  new: '事项: 候选人名单, 公开日: "2026-03-10"'
  code: stage-order
  line: "11"
  column: 公开日
- row: "3"
  file: content/baiyun/shiqiao/election/2026-09-05.yaml
  old: "  - {轮次: 首次投票, 职务: 委员, 姓名: 卯氏石榴, 性别: 男, 得票: \"11\", 结果: 未当选}\n"
  new: ""
  code: candidates-few
  line: "19"
  column: 姓名
- row: "3"
  file: content/qingxi/qingshi/election_meeting/2026-04-18.yaml
  old: '秘密写票处: "6"'
  new: '秘密写票处: "0"'
  code: required-when
  line: "5"
  column: 秘密写票处
- row: "3"
  file: content/qingxi/qingshi/election/2026-04-18.yaml
  old: '姓名: 辛氏小溪, 性别: 女, 得票: "210"'
  new: '姓名: 辛氏小溪, 性别: 女, 得票: "310"'
  code: ballots-ceiling
  line: "31"
  column: 得票
- row: "4"
  file: content/qingxi/qingshi/election_meeting/2026-04-18.yaml
  old: '工作人员数: "9"'
  new: '工作人员数: "8"'
  code: counts
  line: "6"
  column: 工作人员数
- row: "4"
  file: content/qingxi/qingshi/election_meeting/2026-04-18.yaml
  old: "来自: 四组选民, 会场: 四组投票站}"
  new: "来自: 四组选民, 会场: 四组投票站, 候选人或近亲属: 是}"
  code: forbidden
  line: "28"
  column: 候选人或近亲属
- row: "4"
  file: content/qingxi/qingshi/election_meeting/2026-04-18.yaml
  old: '环节: 公开唱票计票, 日期: "2026-04-18"'
  new: '环节: 公开唱票计票, 日期: "2026-04-17"'
  code: stage-order
  line: "13"
  column: 日期
- row: "5"
  file: content/_county/election_pilot/2026-06-18.csv
  old: "2026-03-16,2026-05-20,2026-06-12,家人带信"
  new: "2026-03-16,2025-05-20,2026-06-12,家人带信"
  code: date-order
  line: "4"
  column: 结束日
- row: "6"
  file: content/qingxi/_township/election_survey/2026-02-10.csv
  old: "2026-01-12,2026-01-22,2026-01-27"
  new: "2026-01-12,2026-01-22,2026-01-17"
  code: date-order
  line: "2"
  column: 复核日
- row: "8"
  file: content/qingxi/_township/election_bodies/2026-02-02.csv
  old: "受理反映,2026-02-05,2026-06-30"
  new: "受理反映,2026-06-30,2026-02-05"
  code: date-order
  line: "6"
  column: 结束日
- row: "9"
  file: content/qingxi/_township/election_bulletin/2026-05-17.csv
  old: "7,2026-04-20,2026-04-26,青石村,另行选举,公章、账目、档案移交，结果报镇备案；确定另行选举日,重新办理委托\n"
  new: ""
  code: sequence-gap
  line: "8"
  column: 周
- row: "9"
  file: content/qingxi/_township/election_bulletin/2026-05-17.csv
  old: "2026-04-05,青石村,提名候选人"
  new: "2026-04-05,青石村,推选选举委员会"
  code: not-ascending
  line: "5"
  column: 阶段
- row: "9"
  file: content/qingxi/_township/election_bulletin/2026-05-17.csv
  old: "5,2026-04-06,2026-04-12"
  new: "5,2026-04-06,2026-04-02"
  code: date-order
  line: "6"
  column: 止
- row: "12"
  file: content/qingxi/qingshi/team_structure/2026-05-10.csv
  old: "第十二届,4,2,2,3"
  new: "第十二届,4,2,3,3"
  code: sums
  line: "3"
  column: 人数
- row: "12"
  file: content/qingxi/qingshi/team_structure/2026-05-10.csv
  old: "村务监督委员会,本届,3,1,2,2"
  new: "村务监督委员会,本届,3,1,2,22"
  code: limits
  line: "5"
  column: 党员
- row: "13"
  file: content/qingxi/_township/qualification_review/2026-06-12.csv
  old: "村民委员会成员候选人,9,8,1"
  new: "村民委员会成员候选人,9,9,1"
  code: sums
  line: "4"
  column: 送审
- row: "14"
  file: content/baiyun/shiqiao/election/2026-09-05.yaml
  old: '任期止: "2031-04-24"'
  new: '任期止: "2031-09-04"'
  code: term-differs
  line: "10"
  column: 任期止
- row: "14"
  file: content/baiyun/hexin/election/2026-05-30.yaml
  old: '得票: "14", 结果: 未当选'
  new: '得票: "14", 结果: 当选'
  code: ballots-seats
  line: "19"
  column: 结果
- row: "15"
  file: content/baiyun/shiqiao/election/2026-04-25.yaml
  old: '参选率: "81.88"'
  new: '参选率: "88.18"'
  code: ratio
  line: "17"
  column: 参选率
- row: "15"
  file: content/baiyun/hexin/election/2026-05-30.yaml
  old: '登记选民: "38", 参加投票: "33"'
  new: '登记选民: "83", 参加投票: "33"'
  code: majority-turnout
  line: "15"
  column: 参加投票
- row: "16"
  file: content/qingxi/qingshi/roster/2026.yaml
  old: '总人数: "11"'
  new: '总人数: "31"'
  code: counts
  line: "3"
  column: 总人数
- row: "16"
  file: content/qingxi/qingshi/roster/2026.yaml
  old: '任职日: "2026-04-04", 届满日: "2031-04-17"}'
  new: '任职日: "2026-04-04", 届满日: "2029-04-17"}'
  code: term-differs
  line: "24"
  column: 届满日
- row: "16"
  file: content/qingxi/qingshi/roster/2026.yaml
  old: '任职日: "2026-01-16", 届满日: "2031-01-15"'
  new: '任职日: "2026-01-16", 届满日: "2013-01-15"'
  code: date-order
  line: "13"
  column: 届满日
- row: "17"
  file: content/qingxi/qingshi/supervision_committee/2026.yaml
  old: '事项: 审 5 月份账, 提出意见: "1", 已改: "1"'
  new: '事项: 审 5 月份账, 提出意见: "1", 已改: "11"'
  code: limits
  line: "16"
  column: 已改
- row: "17"
  file: content/qingxi/qingshi/supervision_committee/2026.yaml
  old: '成员数: "3"'
  new: '成员数: "5"'
  code: counts
  line: "3"
  column: 成员数
- row: "17"
  file: content/qingxi/qingshi/supervision_committee/2026.yaml
  old: "懂工程量, 与村（居）委会成员近亲属: 否"
  new: "懂工程量, 与村（居）委会成员近亲属: 是"
  code: forbidden
  line: "12"
  column: 与村（居）委会成员近亲属
- row: "18"
  file: content/qingxi/qingshi/supervision_network/2026.csv
  old: "2026-05-12,8,6,5"
  new: "2026-05-12,8,5,6"
  code: limits
  line: "6"
  column: 已改
- row: "19"
  file: content/qingxi/qingshi/appraisal/2025.csv
  old: "2025-12-26,42,39,6,14,15,4"
  new: "2025-12-26,42,39,6,14,15,14"
  code: sums
  line: "5"
  column: 参评
- row: "19"
  file: content/qingxi/qingshi/appraisal/2025.csv
  old: "18,18,3,0,称职,称职,"
  new: "0,3,18,18,不称职,不称职,"
  code: required-when
  line: "6"
  column: 说明
- row: "20"
  file: content/qingxi/qingshi/audit_result/2026-03-04.yaml
  old: '涉及金额: "3860.00"'
  new: '涉及金额: "3680.00"'
  code: part-totals
  line: "11"
  column: 涉及金额
- row: "20"
  file: content/qingxi/qingshi/audit_result/2026-03-04.yaml
  old: '公布日: "2026-03-06"'
  new: '公布日: "2026-04-26"'
  code: too-late
  line: "8"
  column: 公布日
- row: "20"
  file: content/qingxi/qingshi/audit_result/2026-03-04.yaml
  old: '报告日: "2026-03-04"'
  new: '报告日: "2026-03-14"'
  code: date-order
  line: "8"
  column: 公布日
- row: "21"
  file: content/qingxi/qingshi/publications.csv
  old: "2025-12-05,2025-12-09,2025-12-24"
  new: "2025-12-15,2025-12-19,2026-01-09"
  code: publication-late
  ledgers: all
  line: "3"
  column: 张贴起
- row: "21"
  file: content/qingxi/qingshi/publications.csv
  old: "2026-03-11,2026-03-13,2026-03-28"
  new: "2026-03-11,2026-03-13,2026-03-18"
  code: display-short
  ledgers: all
  line: "9"
  column: 张贴止
- row: "21"
  file: content/qingxi/qingshi/publications.csv
  old: "通知公告,2025-12-22--insurance,1,公开"
  new: "通知公告,2025-12-23,1,公开,文书,村务监督委员会,2025-12-21,2025-12-23,2026-01-07,村委会公开栏,\n通知公告,2025-12-22--insurance,1,公开"
  code: register-stray
  ledgers: all
  line: "4"
  column: 期间
- row: "22"
  file: content/qingxi/qingshi/meeting/2026-06-26.yaml
  old: '实到: "39", 同意: "36"'
  new: '实到: "39", 同意: "26"'
  code: votes-split
  line: "12"
  column: 同意
- row: "22"
  file: content/qingxi/qingshi/meeting/2026-01-15.yaml
  old: '实到: "37", 同意: "31"'
  new: '实到: "27", 同意: "21"'
  code: majority-attendance
  line: "11"
  column: 实到
- row: "22"
  file: content/qingxi/qingshi/meeting/2026-06-26.yaml
  old: '同意: "36", 反对: "2", 弃权: "1"'
  new: '同意: "19", 反对: "12", 弃权: "8"'
  code: majority-passed
  line: "12"
  column: 同意
- row: "23"
  file: content/qingxi/zhuyuan/village_rules/2023.yaml
  old: "  - 步骤: 提请审核\n    日期: \"2023-08-08\"\n    说明: 报清溪镇人民政府审核\n"
  new: ""
  code: stage-missing
  line: "35"
  column: 步骤
- row: "23"
  file: content/qingxi/zhuyuan/village_rules/2023.yaml
  old: '日期: "2023-07-10"'
  new: '日期: "2023-01-10"'
  code: stage-order
  line: "35"
  column: 日期
- row: "23"
  file: content/qingxi/zhuyuan/village_rules/2023.yaml
  old: "  - 条: \"8\"\n"
  new: "  - 条: \"9\"\n"
  code: sequence-gap
  line: "28"
  column: 条
- row: "24"
  file: content/qingxi/qingshi/one_matter/2026-09-22.yaml
  old: '人均筹资: "30.00"'
  new: '人均筹资: "3.00"'
  code: product
  line: "9"
  column: 筹资
- row: "24"
  file: content/qingxi/qingshi/one_matter/2026-09-22.yaml
  old: '总投资: "68000.00"'
  new: '总投资: "6.80"'
  code: sums
  line: "5"
  column: 总投资
- row: "24"
  file: content/qingxi/qingshi/one_matter/2026-09-22.yaml
  old: "赞成: \"47\"\n反对: \"3\""
  new: "赞成: \"25\"\n反对: \"25\""
  code: share-exceeded
  line: "19"
  column: 赞成
- row: "25"
  file: content/qingxi/qingshi/group_council/2026.csv
  old: "7,5,1,4,0,1"
  new: "7,5,1,5,0,1"
  code: sums
  line: "7"
  column: 实到
- row: "25"
  file: content/qingxi/qingshi/group_council/2026.csv
  old: "清淤停水怎样安排,7,6,4"
  new: "清淤停水怎样安排,5,6,4"
  code: limits
  line: "6"
  column: 实到
- row: "26"
  file: content/baiyun/hexin/council/2026.yaml
  old: '赞成: "25", 反对: "5"'
  new: '赞成: "24", 反对: "6"'
  code: share-reached
  line: "12"
  column: 赞成
- row: "26"
  file: content/baiyun/hexin/council/2026.yaml
  old: '未通过项目数: "1"'
  new: '未通过项目数: "2"'
  code: counts
  line: "6"
  column: 未通过项目数
- row: "27"
  file: content/baiyun/hexin/courtyard_project/2026-09-28.yaml
  old: '节约: "1500.00"'
  new: '节约: "-1500.00"'
  code: sums
  line: "15"
  column: 节约
- row: "27"
  file: content/baiyun/hexin/courtyard_project/2026-09-28.yaml
  old: '赞成: "25"'
  new: '赞成: "24"'
  code: share-reached
  line: "11"
  column: 赞成
- row: "27"
  file: content/baiyun/hexin/courtyard_project/2026-09-28.yaml
  old: '提交日: "2026-05-20"'
  new: '提交日: "2026-05-18"'
  code: gap-short
  line: "4"
  column: 公示日
- row: "28"
  file: content/qingxi/zhuyuan/special_funds/2026Q2.csv
  old: "0.00,27000.00,9000.00,18000.00"
  new: "0.00,27000.00,9000.00,180000.00"
  code: period-balance
  line: "2"
  column: 结余
- row: "28"
  file: content/baiyun/shiqiao/special_funds/2026Q3.csv
  old: "10220.00,0.00,5240.00,4980.00"
  new: "12020.00,0.00,5240.00,6780.00"
  code: continuity
  line: "2"
  column: 上期结转
- row: "29"
  file: content/qingxi/qingshi/three_matters/2026.yaml
  old: '小事数: "4"'
  new: '小事数: "5"'
  code: counts
  line: "4"
  column: 小事数
- row: "29"
  file: content/qingxi/qingshi/three_matters/2026.yaml
  old: "谁来办: 政府部门, 具体承办: 供电所"
  new: "谁来办: 自己办, 具体承办: 供电所"
  code: cell-enum
  line: "9"
  column: 谁来办
- row: "30"
  file: content/qingxi/qingshi/consultation/2026.csv
  old: "2026-08-20,2026-08-30,14"
  new: "2026-08-30,2026-08-20,14"
  code: date-order
  line: "7"
  column: 协商日
- row: "30"
  file: content/qingxi/qingshi/consultation/2026.csv
  old: "已落实,2026-07-10,"
  new: "已落实,,"
  code: required-when
  line: "4"
  column: 落实日
- row: "49"
  file: content/qingxi/qingshi/org_code/2026.csv
  old: "2026-05-12,示范县清溪镇青石村村民委员会,54999901MF1000015G"
  new: "2026-05-12,示范县清溪镇青石村村民委员会,54999901MF10000I5G"
  code: credit-code
  line: "5"
  column: 统一社会信用代码
- row: "49"
  file: content/qingxi/qingshi/org_code/2026.csv
  old: "2026-05-12,示范县清溪镇青石村村民委员会,54999901MF1000015G"
  new: "2026-05-12,示范县清溪镇青石村村民委员会,N2999901MF2000017H"
  code: credit-code-kind
  line: "5"
  column: 统一社会信用代码
- row: "49"
  file: content/qingxi/qingshi/org_code/2026.csv
  old: "2026-05-12,示范县清溪镇青石村村民委员会,54999901MF1000015G,甲氏青松"
  new: "2026-05-12,示范县清溪镇青石村村民委员会,54999901MF1000015G,卯氏长青"
  code: reference-missing
  line: "5"
  column: 法定代表人
- row: "51"
  file: content/qingxi/_township/boundary/2026.csv
  old: "2025-11-23,2025-12-24"
  new: "2025-12-23,2025-12-24"
  code: date-order
  line: "5"
  column: 批准日
- row: "51"
  file: content/qingxi/_township/boundary/2026.csv
  old: "青石村五组,,2022-10-16"
  new: "青石村五组,,"
  code: required-when
  line: "3"
  column: 会议同意日
- row: "52"
  file: content/qingxi/qingshi/cadre_pay/2026Q2.csv
  old: "6,300.00,月,3,5400.00"
  new: "6,300.00,月,4,5400.00"
  code: product
  line: "4"
  column: 发放金额
- row: "63"
  file: content/qingxi/qingshi/donations/2026Q2.csv
  old: "0.00,260.00,212.00,48.00"
  new: "0.00,260.00,212.00,84.00"
  code: sums
  line: "3"
  column: 结存
- row: "63"
  file: content/qingxi/qingshi/relief_funds/2026Q3.csv
  old: "0,90,76.5,13.5"
  new: "0,90,7.65,13.5"
  code: sums
  line: "5"
  column: 结存
- row: "67"
  file: content/qingxi/qingshi/committees/2026.csv
  old: 人民调解委员会,村委会副主任,5
  new: 人民调解委员会,村委会副主任,15
  code: members-number
  line: "2"
  column: 成员数
- row: "70"
  file: content/qingxi/_township/training/2026.csv
  old: "46,44,44,42"
  new: "46,44,42,44"
  code: limits
  line: "2"
  column: 合格
- row: "70"
  file: content/qingxi/_township/training/2026.csv
  old: "11,10,10,4"
  new: "11,10,11,4"
  code: budget-exceeded
  line: "6"
  column: 参加考试
- row: "75"
  file: content/qingxi/zhuyuan/operating_funds/2026Q2.csv
  old: "14400.00,14400.00,12750.55,22392.88"
  new: "-14400.00,14400.00,12750.55,22392.88"
  code: cell-minimum
  line: "2"
  column: 计划拨付
- row: "75"
  file: content/baiyun/hexin/operating_funds/2026Q2.csv
  old: "3226.00,0.00,0.00,3160.00,66.00"
  new: "3226.00,0.00,0.00,3160.00,660.00"
  code: period-balance
  line: "4"
  column: 结余
- row: "80"
  file: content/qingxi/qingshi/party_link/2026.yaml
  old: "书记: 甲氏青松"
  new: "书记: 寅氏春禾"
  code: reference-missing
  line: "4"
  column: 书记
- row: "80"
  file: content/qingxi/qingshi/party_link/2026.yaml
  old: "公开单位: 青石村党支部\n"
  new: "公开单位: 青石村党支部\n网址: 青石村党支部公众号\n"
  code: cell-pattern
  line: "4"
  column: 网址
- row: "36"
  file: content/qingxi/qingshi/plates/2026.csv
  old: "农民夜校,二楼走廊,否,2026-03-09,已摘除,2026-03-16"
  new: "农民夜校,二楼走廊,是,2026-03-09,保留,"
  code: members-number
  line: "5"
- file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: "方式: 公开比选\n"
  new: "方式: 公开竞标\n"
  code: cell-enum
  line: "4"
  column: 方式
- file: content/qingxi/qingshi/contracts/2026.csv
  old: "2024-01-01,2028-12-31,4.00,季,4500.00"
  new: "2024-01-01,2048-12-31,4.00,季,4500.00"
  code: term-long
  line: "7"
  column: 到期日
- file: content/qingxi/qingshi/tenders/2026-06-03.yaml
  old: "报价家数: \"4\"\n中选单位: 川水建筑队\n中选价: \"126000.00\"\n中选价大写: 壹拾贰万陆仟元整\n合同价: \"126000.00\"\n评选办法: 资料齐全、不高于控制价的，价低者得\n到场监督: 村务监督委员会 3 人、三组村民代表 5 人\n说明: 控制价由镇里请的造价人员算出，开标时当场宣布。公示期内没有人提出不同意见。合同写明进场付七成，其余按进度付，留质量保证金。\n报价:\n  - {单位: 川水建筑队, 报价: \"126000.00\", 是否合格: 合格, 结果: 中选, 原因: 合格报价中最低}\n  - {单位: 示范县路桥养护社, 报价: \"129800.00\", 是否合格: 合格, 结果: 未中选}\n  - {单位: 白云镇石工队, 报价: \"131500.00\", 是否合格: 合格, 结果: 未中选}\n"
  new: "报价家数: \"2\"\n中选单位: 川水建筑队\n中选价: \"126000.00\"\n中选价大写: 壹拾贰万陆仟元整\n合同价: \"126000.00\"\n评选办法: 资料齐全、不高于控制价的，价低者得\n到场监督: 村务监督委员会 3 人、三组村民代表 5 人\n说明: 控制价由镇里请的造价人员算出，开标时当场宣布。公示期内没有人提出不同意见。合同写明进场付七成，其余按进度付，留质量保证金。\n报价:\n  - {单位: 川水建筑队, 报价: \"126000.00\", 是否合格: 合格, 结果: 中选, 原因: 合格报价中最低}\n"
  code: members-number
  line: "11"
  column: 报价家数
- file: content/baiyun/hexin/owners_committee/2026.csv
  old: "210,163,121"
  new: "210,163,81"
  code: share-exceeded
  line: "3"
  column: 同意
- row: "17"
  file: content/qingxi/qingshi/supervision_committee/2026.yaml
  old: '任期止: "2031-04-17"'
  new: '任期止: "2029-04-17"'
  code: term-differs
  line: "6"
  column: 任期止
- row: "25"
  file: content/qingxi/qingshi/group_council/2026.csv
  old: "清淤停水怎样安排,7,6,4,6,0,0"
  new: "清淤停水怎样安排,2,2,4,2,0,0"
  code: members-number
  line: "6"
  column: 应到
- row: "27"
  file: content/baiyun/hexin/courtyard_project/2026-09-28.yaml
  old: "验收日: \"2026-09-28\"\n预算: \"36000.00\"\n专项资金: \"18000.00\"\n居民自筹: \"18000.00\""
  new: "验收日: \"2026-09-28\"\n预算: \"36000.00\"\n专项资金: \"18000.00\"\n居民自筹: \"1.80\""
  code: sums
  line: "7"
  column: 预算
- file: content/qingxi/qingshi/contracts/2026.csv
  old: "2021-11-01,2031-10-31,84.00,亩,500.00,42000.00,肆万贰仟元整,21000.00,21000.00,0.00,,执行中,其他"
  new: "2021-11-01,2061-10-31,84.00,亩,500.00,42000.00,肆万贰仟元整,21000.00,21000.00,0.00,,执行中,耕地承包"
  code: term-long
  line: "2"
  column: 到期日
- file: content/qingxi/qingshi/assist_government/2026Q3.csv
  old: "6000.00,6320.00,0.00"
  new: "600.00,6320.00,0.00"
  code: budget-exceeded
  line: "2"
  column: 本年累计到账
