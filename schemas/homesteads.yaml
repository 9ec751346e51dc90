# 法律没有规定公示几天，面积标准各省不同，所以这两样不检查。
name: homesteads
title: 宅基地审批
description: 乡镇批准了哪些户的宅基地：在哪里，多大，哪天讨论、公示和批准；不写门牌、家庭成员和申请理由
fields:
  - {name: 编号, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 组, type: string, example: 一组, role: group, aliases: [组别, 村民小组, 村组, 社, 小组, 所在组]}
  - {name: 申请人, type: string, example: 田某甲, role: person, aliases: [申请户主, 申请人姓名, 建房户, 建房人, 户主, 户主姓名], constraints: {required: true, maxLength: 20}}
  - {name: 建房类型, type: string, example: 原址翻建, role: category, aliases: [建设类型, 建房性质, 建设性质], constraints: {enum: [新建, 原址翻建, 改扩建, 异址新建]}}
  - {name: 位置, type: string, example: 大田坎, description: 写小地名，不写门牌, aliases: [用地位置, 建房位置, 建房地点, 宅基地位置, 小地名], constraints: {maxLength: 40}}
  - {name: 申请面积, type: number, unit: 平方米, step: "0.01", example: "120.00", aliases: [申请用地面积, 拟用地面积], constraints: {minimum: "0"}}
  - {name: 批准面积, type: number, unit: 平方米, step: "0.01", example: "120.00", aliases: [批准用地面积, 宅基地面积, 审批面积], constraints: {required: true, minimum: "0"}}
  - {name: 地类, type: string, example: 建设用地, aliases: [用地类型, 土地类型], constraints: {enum: [建设用地, 未利用地, 农用地]}}
  - {name: 转用文号, type: string, example: 示范府地〔2026〕4 号, description: 占农用地的，写批准转用的文件, aliases: [农转用批文, 农转用文号], constraints: {maxLength: 40}}
  - {name: 讨论日, type: date, example: "2026-05-06", description: 村民集体讨论通过的日子, aliases: [讨论日期, 讨论通过日期]}
  - {name: 公示起, type: date, example: "2026-05-08", aliases: [公示开始日期]}
  - {name: 公示止, type: date, example: "2026-05-18", aliases: [公示结束日期]}
  - {name: 批准日, type: date, example: "2026-06-15", role: date, aliases: [批准日期, 批准时间, 审批日期, 审批时间], constraints: {required: true}}
  - {name: 批准书号, type: string, example: 农宅字 2026-011, aliases: [批准文号, 宅基地批准书号], constraints: {maxLength: 40}}
primaryKey: [编号]
row: {title: 申请人, amount: 批准面积, notes: [组, 建房类型]}
disclosure:
  category: services
  question: 宅基地怎么批，批给了谁，批了多大？
  layout: list
  called: [宅基地批准, 宅基地台账, 建房审批, 农房审批]
  cadence: event
  applies_to: [village]
  basis: {village: [VC18-30, VC25-35, LA19-62, LR21-34]}
  private: true
  privacy: {申请人: surname, 位置: hidden, 批准书号: hidden}
  reminders:
    - {until: display, say: "看{title}名单，有意见就提"}
  guides:
    apply:
      asked: [宅基地怎么申请，谁来批？, 宅基地怎么批, 想盖房子找谁批, 建房要什么手续, 批地基带什么材料, 宅基地怎么申请]
      articles: {village: [LR21-34-apply, LR21-34, LA19-62, LA19-62-refused]}
      rows: {item: service_hall, about: 宅基地, show: [窗口, 材料, 承诺时限, 收费]}
  answers:
    summary:
      question: 这一批宅基地批了几户？
      asked: [宅基地, 宅基地批了多少, 宅基地批了几户, 批了几户宅基地, 最近批了几户宅基地]
      counts: 户
      having: 批准面积
      say: "这一批批准宅基地 {count}，合计 {批准面积:sum}。"
      remark: 批给了谁，只在公示期内显示。
      closed: 批给了谁，只在公示期内显示。
      heading: 批准宅基地
      figure: count
  laws:
    limits: {rules: [{less: 批准面积, more: 申请面积}]}
    date_order: {rules: [{dates: [讨论日, 公示起, 公示止, 批准日]}]}
    requires: {rules: [{filled: [讨论日, 公示起], articles: {village: [LR21-34]}}, {filled: [转用文号], where: {地类: [农用地]}, articles: {village: [LR21-34]}}]}
    repeated: {rules: [{columns: [组, 申请人]}]}
