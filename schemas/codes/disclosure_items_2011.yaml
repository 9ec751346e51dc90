# What the rules on financial disclosure (2011) require, and which of our items publishes each entry. The
# wording comes from a secondary source, and was not checked against the original.
# 《农村集体经济组织财务公开规定》（农经发〔2011〕13号，2012-01-01 起施行）列出的公开内容：8 类，编号的共 44 项；
# 第五类（各类资源）和第八类（其他）不编号。
# 出处：条目文字录自二手资料，没有同原文逐字核对过；各类的项数（7＋11＋10＋6＋4＋6＝44）与官方报道的「8 大类 44 小项」相符。
# items 是公开这一项的公开项目（schemas/*.yaml 的 name），categories 是财务收支「类别」一列里记它的写法。
source: 农经发〔2011〕13号，条目文字录自二手资料，以原文为准
classes: {一: 财务计划, 二: 各项收入, 三: 各项支出, 四: 各项资产, 五: 各类资源, 六: 债权债务, 七: 收益分配, 八: 其他}
entries:
  - {class: 一, number: "1", title: 财务收支计划, items: [finance_plan]}
  - {class: 一, number: "2", title: 固定资产购建计划, items: [finance_plan, projects]}
  - {class: 一, number: "3", title: 农业基本建设计划, items: [finance_plan, projects, village_plan]}
  - {class: 一, number: "4", title: 公益事业建设及“一事一议”筹资筹劳计划, items: [one_matter, projects]}
  - {class: 一, number: "5", title: 集体资产经营与处置、资源开发利用、对外投资等计划, items: [finance_plan, meeting]}
  - {class: 一, number: "6", title: 收益分配计划, items: [distribution]}
  - {class: 一, number: "7", title: 经成员（代表）会议讨论确定的其他财务计划, items: [meeting, finance_plan]}
  - {class: 二, number: "1", title: 产品销售、租赁、服务等集体经营收入, items: [finance, finance_summary, contracts], categories: [经营收入, 租赁收入]}
  - {class: 二, number: "2", title: 发包及上交收入, items: [finance, finance_summary, contracts], categories: [发包收入]}
  - {class: 二, number: "3", title: 投资收入, items: [finance, finance_summary, distribution], categories: [投资收益]}
  - {class: 二, number: "4", title: “一事一议”筹资及以资代劳款项, items: [one_matter, finance], categories: [其他收入]}
  - {class: 二, number: "5", title: 村级组织运转经费财政补助款项, items: [operating_funds, finance], categories: [财政补助]}
  - {class: 二, number: "6", title: 上级专项补助款项, items: [special_funds, finance], categories: [财政补助]}
  - {class: 二, number: "7", title: 征占土地补偿款项, items: [land_compensation, finance], categories: [其他收入]}
  - {class: 二, number: "8", title: 救济扶贫款项, items: [relief_funds, finance], categories: [财政补助]}
  - {class: 二, number: "9", title: 社会捐赠款项, items: [donations, finance], categories: [社会捐赠]}
  - {class: 二, number: "10", title: 资产处置收入, items: [finance, assets], categories: [其他收入]}
  - {class: 二, number: "11", title: 其他收入, items: [finance, finance_summary], categories: [利息, 其他收入]}
  - {class: 三, number: "1", title: 集体经营支出, items: [finance, finance_summary, distribution], categories: [误工补贴, 水电费, 维修养护, 税费, 其他支出]}
  - {class: 三, number: "2", title: 村组（社）干部报酬, items: [cadre_pay, finance], categories: [干部报酬, 误工补贴]}
  - {class: 三, number: "3", title: 报刊费支出, items: [finance], categories: [办公费]}
  - {class: 三, number: "4", title: 办公费、差旅费、会议费、卫生费、治安费等管理费支出, items: [finance, operating_funds], categories: [办公费, 水电费, 会议学习, 环境卫生]}
  - {class: 三, number: "5", title: 集体公益福利支出, items: [finance, finance_summary], categories: [公益事业, 福利慰问]}
  - {class: 三, number: "6", title: 固定资产购建支出, items: [finance, projects, assets], categories: [工程建设]}
  - {class: 三, number: "7", title: 征占土地补偿支出, items: [land_compensation, finance], categories: [其他支出]}
  - {class: 三, number: "8", title: 救济扶贫专项支出, items: [relief_funds, finance], categories: [维修养护, 福利慰问, 其他支出]}
  - {class: 三, number: "9", title: 社会捐赠支出, items: [donations, finance], categories: [公益事业, 福利慰问, 其他支出]}
  - {class: 三, number: "10", title: 其他支出, items: [finance, finance_summary], categories: [分红, 其他支出]}
  - {class: 四, number: "1", title: 现金及银行存款, items: [finance, balance_sheet, inventory]}
  - {class: 四, number: "2", title: 产品物资, items: [balance_sheet, inventory]}
  - {class: 四, number: "3", title: 固定资产, items: [assets, balance_sheet, inventory]}
  - {class: 四, number: "4", title: 农业资产, items: [balance_sheet, inventory]}
  - {class: 四, number: "5", title: 对外投资, items: [balance_sheet]}
  - {class: 四, number: "6", title: 其他资产, items: [balance_sheet, inventory]}
  - {class: 五, title: 集体所有的耕地、林地、草地、园地、滩涂、水面、“四荒地”、集体建设用地等, items: [resources, contracts]}
  - {class: 六, number: "1", title: 应收单位和个人欠款, items: [receivables, debts]}
  - {class: 六, number: "2", title: 银行（信用社）贷款, items: [debts]}
  - {class: 六, number: "3", title: 欠单位和个人款, items: [debts]}
  - {class: 六, number: "4", title: 其他债权债务, items: [debts]}
  - {class: 七, number: "1", title: 收益总额, items: [distribution]}
  - {class: 七, number: "2", title: 提取公积公益金数额, items: [distribution]}
  - {class: 七, number: "3", title: 提取福利费数额, items: [distribution]}
  - {class: 七, number: "4", title: 外来投资分利数额, items: [distribution]}
  - {class: 七, number: "5", title: 成员分配数额, items: [distribution]}
  - {class: 七, number: "6", title: 其他分配数额, items: [distribution]}
  - {class: 八, title: 其他需要公开的事项, items: [notice]}
