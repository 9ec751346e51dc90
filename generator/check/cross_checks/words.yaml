# Words in a ledger entry that may raise a red flag or suggest a link. No word ever dismisses a flag.
# If a wording is not recognised, add it here.

# The bodies whose minutes are disclosed.
meeting: [代表会, 村民会议, 居民会议, 村民大会, 成员大会, 小组会]

# A payment with a word from both of these lists is compared with the table of pay, whatever its category.
paid_posts: [干部, 两委, 支书, 村主任, 组长]
allowances: [报酬, 工资, 补贴, 补助, 津贴, 奖金, 绩效, 误工, 值班费, 通讯费, 过节费]

# A list called not_X has longer words inside which the words of the list X mean something else.
treat: [接待, 招待, 宴请, 宴席, 请客, 酒席, 烟酒, 香烟, 卷烟, 买烟, 购烟, 用烟, 条烟, 白酒, 红酒, 啤酒, 酒水, 买酒, 购酒, 用酒,
  茅台, 五粮液, 芙蓉王, 中华烟, 送礼, 礼金, 土特产, ktv, 足浴]
not_treat: [接待室, 接待站, 接待中心, 接待大厅, 接待日, 信访接待, 游客接待, 接待游客, 招待所, 烟花, 烟苗, 烟叶, 烟雾, 酒精]
meal: [餐费, 用餐, 就餐, 聚餐, 工作餐, 便餐, 午餐, 晚餐, 夜宵, 吃饭, 盒饭, 便饭, 午饭, 晚饭, 饭钱, 饭费, 伙食]
not_meal: [误餐, 助餐, 伙食补助]
caterer: [饭店, 饭馆, 饭庄, 酒店, 酒楼, 酒家, 餐馆, 餐厅, 餐饮, 食府, 菜馆, 农家乐, 火锅, 烧烤, 排档, 烟酒]
meal_is_due: [防汛, 抗洪, 抗旱, 防火, 扑火, 抢险, 抢修, 救灾, 值守, 出工, 民工, 工人, 志愿, 选举, 老人, 老年, 敬老, 重阳, 学生]

festival_money: [过节费, 过年费, 过节钱, 过年钱, 节日补, 节日津贴, 节日福利, 购物卡, 购物券, 超市卡, 红包]
festival: [春节, 过年, 过节, 节日, 元旦, 端午, 中秋, 国庆, 五一]
allowance: [补贴, 补助, 津贴, 奖金, 福利, 慰问金, 值班费, 加班费, 辛苦费]
post: [干部, 两委, 班子, 书记, 支书, 主任, 委员, 会计, 出纳, 文书, 报账员, 组长]
not_post: [老干部, 老村干部, 离任干部, 离任村干部, 退休干部, 老书记, 老支书, 委员会]
in_need: [老人, 老年, 老党员, 高龄, 困难, 低保, 五保, 学生, 军, 残疾, 住院, 儿童, 保洁]

# Two payments that differ in these words do not count as having the same description.
instalment: [首付, 首期, 首笔, 定金, 订金, 预付, 先付, 进度款, 尾款, 余款, 付清, 结清, 一期, 二期, 三期, 一批, 二批, 三批,
  第一, 第二, 第三, 春, 夏, 秋, 冬, 端午]
advance: [预支, 暂借, 借支, 借给, 借出]
repayment: [归还, 偿还, 退还, 报销]
refund: [退]
fixed_deposit: [定期, 存单]
own_people: [本村, 本组, 自建, 自行, 村民, 投工]

# These words are looked for in the caption of an attachment.
bill: [发票, 收据, 收条, 领条]
standing_paper: [合同, 协议, 纪要, 决议, 通知, 文件, 方案]
not_standing_paper: [合同款]
other_paper: [验收, 照片, 回单, 清单, 审批, 申请, 说明, 证明, 货单, 库单, 报价, 白条, 欠条, 借条, 截图]
