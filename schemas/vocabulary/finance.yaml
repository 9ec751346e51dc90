# Words by which cunwu recognises the files and questions of ../finance.yaml. See ../README.md.
fields:
  日期:  # Date
    aliases: [
      日, 记录日期, 记账时间, 记账日期, 时间, 发生日期, 发生时间, 业务日期, 入账日期, 入账时间, 交易日期,
      交易时间, 收支日期, 收支时间, 支付日期, 年月日, date, day, transaction date, entry date, posting date]
    fillers: [收入, 支出, 收款, 付款]
  凭证号:  # Voucher number
    aliases: [
      凭证编号, 字号, 凭证字号, 凭证, 记账凭证号, 凭单号, 凭证号码, 凭证号数, 凭证种类及号数, 凭证种类和号数,
      voucher, voucher no, voucher number, ref, ref no, reference, receipt, receipt no, receipt number]
  摘要:  # Description
    aliases: [
      明细, 事情, 业务说明, 收入名称, 支出名称, 款项名称, what for, 事由, 开支项目, 用途, 收支事由, 支出事由,
      收入事由, 开支事由, 收入项目, 支出项目, 收支项目, 收入来源, 来源, 收入内容, 支出内容, 开支内容,
      收支内容, 款项用途, 业务内容, 内容, 项目, 事项, 收支摘要, 业务摘要, 交易摘要, 摘要说明, 项目名称,
      经济业务内容, 开支项目及事由, 事由及说明, 事由说明, 收支说明, 款项内容, 交易说明, 用途说明, 支出用途,
      收支项目及摘要, 附言, 交易附言, description, desc, summary, item, particulars, purpose, transaction,
      narrative]
    fillers: [或, 及, 来源, 收入, 支出, 收支, 开支, 具体, 主要, 款项, 业务, 内容, 名称, 明细, 说明]
  主体:  # Entity
    aliases: [核算主体, 核算单位, entity]
    spellings:
      村委会: [village committee, committee]
      村集体: [village collective, collective, cooperative]
  账户:  # Account
    aliases: [资金账户, 账户类型, 结算方式, 支付方式, 付款方式, 收付方式, account]
    spellings:
      现金: [库存现金, 备用金, cash, petty cash]
      银行: [银行存款, 基本户, 专户, 代管户, 农商行, 农商银行, 信用社, bank, bank account]
  类别:  # Category
    aliases: [收支类别, 分类, 费用类别, 收支分类, category]
  收入:  # Income
    aliases: [
      收入金额, 进, 增加, 本期收入, 收入数, 收方, 收方金额, 借方, 借方金额, 存入, 存入金额, 转入, 进账,
      收入额, 收, 借方发生额, 本月收入, income, income amount, amount in, amount received, received, deposits]
  支出:  # Expense
    aliases: [
      支出金额, 出, 减少, 本期支出, 支出数, 付方, 付方金额, 贷方, 贷方金额, 支取, 支取金额, 转出, 出账, 开支,
      开支金额, 支出额, 支, 付, 贷方发生额, 本月支出, expense, expense amount, amount out, amount paid, paid,
      withdrawals]
  结余:  # Balance
    aliases: [
      余额, 期末余额, 账面余额, 账户余额, 结余金额, 结存, 结存金额, 结余数, 本期结余, 当前余额, 余, 余额数,
      本月结余, 可用余额, 存, 还剩, balance, running balance, running total]
  备注:  # Remarks
    aliases: [附注, note, notes, remark, remarks, comment, comments]
  决议:  # Resolution
    aliases: [审议会议]
# Columns or keys that are left off the site without a warning.
unshown: [
  数量, 单价, 结算方式, 支付方式, 付款方式, 收付方式, payment method, 理财人, quantity, qty, unit price,
  recorded by, prepared by, entered by, checked by, reviewed by, verified by, witness, cashier, accountant,
  invoice, invoice no]
# Descriptions of year-end closing entries and yearly totals. Such rows move no money, and are reported.
moves_no_money: [
  结转收入, 结转支出, 结转收支, 结转费用, 结转成本, 结转损益, 结转收益, 结转利润, 结转收益分配,
  结转未分配收益, 收入结转, 支出结转, 收支结转, 损益结转, 收益结转, 结转经营收入, 结转投资收益, 结转补助收入,
  结转其他收入, 结转发包及上交收入, 结转经营支出, 结转税金及附加, 结转管理费用, 结转公益支出, 结转其他支出,
  结转所得税费用, 提取公积公益金, 提取公积金, 提取公益金, 提取盈余公积, 提取应付福利费, 计提公积公益金,
  计提折旧, 计提固定资产折旧, 本年收入, 本年支出, 本年收支, 本年收益, 本年合计, 本年发生额]
# A cell that consists of one of these English words is read as the Chinese word.
glossary:
  序号: ["no", "#", id, number, serial, serial no, serial number, seq, index]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  合计: [total, totals, grand total, sum]
  小计: [subtotal]
  电话: [phone, phone number, telephone, mobile]
  身份证号: [id card, id number, id card number, national id]
  银行账号: [account number, card number, bank card]
  金额: [amount, value]
  类型: [type, kind, direction, transaction type, entry type, in/out, income/expense]
  说明: [details, detail, memo, explanation]
  收入: [income, revenue, receipt, receipts, in, money in, cash in, paid in, inflow]
  支出: [
    expense, expenses, expenditure, spending, spent, payment, payments, out, money out, cash out, paid out,
    outflow]
  借方: [debit]
  贷方: [credit]
  上月结转: [
    opening, start, starting, beginning, initial, opening balance, beginning balance, starting balance,
    start balance, initial balance, balance start, balance beginning, previous balance, prior balance,
    last balance, balance last, balance previous, balance forward, brought forward, balance brought forward,
    b/f, balance b/f, balance b/d, carryover, carried over, balance carried over]
  结转: [carried forward, carry forward, balance carried forward, c/f, balance c/f, balance c/d]
  余额: [balance, cash on hand, cash in hand]
  本月结余: [
    closing, end, ending, closing balance, ending balance, end balance, balance end, final balance,
    remaining balance, net]
  收入合计: [total income, income total, total revenue, total receipts]
  支出合计: [total expense, total expenses, expense total, total expenditure, total payments]
  本年累计: [year to date, ytd]
disclosure:
  # Other titles that clerks give this record.
  called: [
    现金收支, 银行收支, 收支明细, 收支账, 收支公开, 收支公示, 日记账, 流水账, 收支流水, 流水明细, 现金账,
    银行账, 存款账, 财务公开, 财务公示, 财务明细, 财务流水, 收入明细, 支出明细, 开支公示, 开支明细, 收支情况,
    收支一览, 收支登记, 收支公布, 收支台账, 流水, 明细账]
  # Words in a description that suggest a category. The category without words takes the rest.
  suggested:
    income:
      发包收入: [承包费, 承包款, 承包金, 发包, 上交款]
      租赁收入: [租金, 出租, 租赁, 房租, 摊位费]
      经营收入: [销售, 卖, 售, 经营收入, 服务费, 加工费, 水费收入, 管护费, 发电]
      投资收益: [分红, 股金, 投资收益, 入股]
      财政补助: [财政, 拨款, 拨付, 转移支付, 上级, 补助, 奖补, 补贴, 运转经费, 办公经费, 镇拨, 县拨, 以奖代补]
      社会捐赠: [捐赠, 捐款, 捐, 赞助]
      利息: [利息, 结息]
      内部转账: [
        备用金, 提库存现金, 提现, 取现, 提取现金, 存现, 现金存入, 现金缴存, 存入银行, 银行转入, 账户互转,
        内部转账]
      借入款: [借款, 贷款, 借入, 暂借]
      收回借款: [收回借款, 归还借款, 还借款, 还来借款, 收回借支, 还款, 归还]
      押金: [押金, 保证金]
      代收代付: [代收, 代扣, 暂收]
      存款投资: [定期到期, 定期存款到期, 收回投资, 赎回]
      其他收入: []
    expense:
      干部报酬: [干部报酬, 干部工资, 干部补贴, 组长补贴, 组长报酬]
      误工补贴: [误工]
      办公费: [
        办公, 打印, 复印, 纸, 墨盒, 硒鼓, 文具, 报刊, 报纸, 订报, 邮寄, 快递, 电话费, 话费, 网费, 宽带,
        通讯费, 印刷, 印制, 差旅, 刻章, 资料费, 手续费, 工本费, 账户管理费, 短信, 年费, 桶装水, 饮用水, 党报,
        党刊, 杂志, 耗材, 碳粉]
      水电费: [水电, 电费, 水费, 灯泡, 燃气费]
      维修养护: [
        维修, 修理, 修缮, 养护, 管护, 维护, 修补, 更换, 疏通, 清淤, 修水渠, 水渠, 修路, 修, 补修, 检修]
      工程建设: [工程, 建设, 施工, 硬化, 新建, 修建, 扩建, 水泥, 砂石, 设计费, 监理费, 路灯安装]
      公益事业: [公益, 文化活动, 广场舞, 体育, 坝坝会, 防汛, 抗旱, 防火, 消防, 巡逻, 公墓, 宣传, 警示牌, 横幅]
      环境卫生: [保洁, 垃圾, 清扫, 环境, 卫生, 清运, 公厕, 扫帚, 消杀]
      会议学习: [会议, 开会, 培训, 学习, 会务, 座谈]
      福利慰问: [慰问, 看望, 福利, 困难补助, 救助, 重阳, 春节, 老年人, 高龄, 奖学, 助学, 抚恤, 养老, 医保]
      内部转账: [
        备用金, 提库存现金, 提现, 取现, 提取现金, 存现, 现金存入, 现金缴存, 存入银行, 存银行, 存信用社,
        存入信用社, 送存, 转入银行, 账户互转, 内部转账]
      利息: [利息, 付息, 贷款利息, 借款利息]
      税费: [税费, 税款, 税金, 缴税, 增值税, 印花税, 房产税, 所得税, 土地使用税]
      分红: [分红, 收益分配]
      归还借款: [归还, 偿还, 还借款, 还贷, 还本, 借款本金, 贷款本金]
      借出款: [借出, 借给, 出借, 借支]
      押金: [押金, 履约保证金, 投标保证金]
      代收代付: [代缴, 代付, 代交, 转付, 代收]
      存款投资: [转定期, 存定期, 定期存款, 入股, 投资款, 出资]
      其他支出: []
  # Words in a village's custom category that suggest a standard one.
  proposed:
    上月结转: [结转, 结余, 余额, 期初, opening, balance, forward, carried, carryover]
    内部转账: [转账, 互转, 划转, 调拨, 取款, 存款, 存取, 现金, transfer, withdrawal]
    借入款: [融资, 垫款, 垫资, loan, borrow]
    归还借款: [借款, 贷款, 还款, 还债, 债务, loan, repay, debt]
    借出款: [垫付, 暂付, lending]
    押金: [保证金, deposit]
    代收代付: [往来, 应收款, 应付款, 代管, 代发]
    存款投资: [理财]
    利息: [interest]
    财政补助: [专项应付款, transfer payment, fiscal transfer, government transfer]
  answers:
    balance:
      asked: [村里一共还有多少钱, 村里一共有多少钱]
    month:
      asked: [
        "{when}一共收了多少钱", "{when}一共花了多少钱", "{when}的账", "{when}收支情况", "{when}收支怎么样",
        "{when}花了些什么钱", "{when}赚了多少钱"]
    largest:
      asked: ["{when}最大的一笔支出是什么，多少钱", "{when}最大的支出是什么", "{when}哪笔钱花得最多"]
    year:
      asked: [
        "{when}一共收多少钱花多少钱", "{when}收多少花多少，比去年呢", "{when}的收支怎么样", "{when}收支情况",
        "{when}的账", "{when}是赚了还是亏了", "{when}收支比上一年怎么样", "{when}收入比上一年多还是少",
        "{when}支出比上一年多还是少", "{when}一共赚了多少钱", "{when}盈利多少"]
    income:
      asked: ["{when}一共收了多少钱", "{when}收入怎么样", 村里靠什么挣钱]
    spending:
      asked: [
        "{when}村里花了多少钱", "{when}一共支出多少钱", "{when}钱都花到哪里了", "{when}钱花在哪里"]
    year_largest:
      asked: ["{when}最大的一笔支出是什么，多少钱", "{when}最大的支出是什么", "{when}哪笔钱花得最多"]
    large:
      asked: ["{when}有哪些大额支出", "{when}过万的支出有几笔", "{when}过万的支出开过会吗", 大笔的钱花在哪里]
    entity_income:
      asked: ["{entity}{when}一共收入多少钱", "{entity}{when}赚了多少钱"]
    entity_spending:
      asked: ["{entity}{when}一共花了多少钱"]
    entity_balance:
      asked: ["{entity}一共还有多少钱", "{entity}有多少钱"]
    account_balance:
      asked: [
        "{account}有多少钱", "{account}里有多少钱", "{account}里还有多少钱", "村里还有多少{account}",
        "村里有多少{account}"]
    part_of_year:
      asked: ["{when}一共收了多少钱", "{when}一共花了多少钱", "{when}收支情况"]
    income_of:
      asked: ["{when}{category}一共有多少", "{when}{category}一共收了多少钱"]
    spending_on:
      asked: ["{when}{category}一共有多少", "{when}{category}一共花了多少钱"]
