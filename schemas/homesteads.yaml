# Homestead approvals. The households whose homesteads the township approved, with the location, area and
# dates of discussion, display and approval; house numbers, family members and reasons for applying are not
# published.
# The display period and the area are not checked: the law sets no period, and area limits vary by province.
name: homesteads
title: 宅基地审批
description: 乡镇批准了哪些户的宅基地：在哪里，多大，哪天讨论、公示和批准；不写门牌、家庭成员和申请理由
vocabulary: vocabulary/homesteads.yaml
fields:
  - {name: 编号, title: Reference, type: string, example: "001", constraints: {required: true, unique: true, pattern: "[0-9]{3,6}"}}
  - {name: 组, title: Group, type: string, example: 一组, role: group}
  - {name: 申请人, title: Applicant, type: string, example: 田某甲, role: person, constraints: {required: true, maxLength: 20}}
  # 新建 = New building, 原址翻建 = Rebuilt on its site, 改扩建 = Altered or extended,
  # 异址新建 = Built on a new site
  - {name: 建房类型, title: Kind of building, type: string, example: 原址翻建, role: category, constraints: {enum: [新建, 原址翻建, 改扩建, 异址新建]}}
  - {name: 位置, title: Position of plate, type: string, example: 大田坎, description: 写小地名，不写门牌, constraints: {maxLength: 40}}
  - {name: 申请面积, title: Area applied for, type: number, unit: 平方米, step: "0.01", example: "120.00", constraints: {minimum: "0"}}
  - {name: 批准面积, title: Area approved, type: number, unit: 平方米, step: "0.01", example: "120.00", constraints: {required: true, minimum: "0"}}
  # 建设用地 = Building land, 未利用地 = Unused land, 农用地 = Farmland
  - {name: 地类, title: Class of land, type: string, example: 建设用地, constraints: {enum: [建设用地, 未利用地, 农用地]}}
  - {name: 转用文号, title: Conversion permit, type: string, example: 示范府地〔2026〕4 号, description: 占农用地的，写批准转用的文件, constraints: {maxLength: 40}}
  - {name: 讨论日, title: Discussed on, type: date, example: "2026-05-06", description: 村民集体讨论通过的日子}
  - {name: 公示起, title: Displayed from, type: date, example: "2026-05-08"}
  - {name: 公示止, title: Displayed until, type: date, example: "2026-05-18"}
  - {name: 批准日, title: Approval date, type: date, example: "2026-06-15", role: date, constraints: {required: true}}
  - {name: 批准书号, title: Permit number, type: string, example: 农宅字 2026-011, constraints: {maxLength: 40}}
primaryKey: [编号]
row: {title: 申请人, amount: 批准面积, notes: [组, 建房类型]}
disclosure:
  category: services
  question: 宅基地怎么批，批给了谁，批了多大？
  layout: list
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
