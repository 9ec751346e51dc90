# Words by which cunwu recognises the files and questions of ../debts.yaml. See ../README.md.
fields:
  种类:  # Kind
    aliases: [类别, 类型, 款项性质, 债务类型, 债权债务类型, 科目, 科目名称, 会计科目]
  对方:  # Other party
    aliases: [
      单位名称, 债权人, 债务人, 对方单位, 单位(个人), 单位或个人名称, 往来单位, 单位或个人, 往来单位或个人,
      姓名或单位, 户名]
  事由:  # Cause
    aliases: [摘要, 用途, 欠款事由, 欠款原因, 形成原因, 借款用途, 款项内容, 项目]
  期初余额:  # Opening balance
    aliases: [年初余额, 上期余额, 年初数, 期初数]
  本期增加:  # Added this period
    aliases: [本年增加, 本季增加]
  本期减少:  # Reduced this period
    aliases: [本年减少, 本季减少, 本年收回, 本年归还]
  期末余额:  # Closing balance
    aliases: [
      年末余额, 年末数, 期末数, 本期余额, 余额, 金额, 欠款金额, 欠款余额, 尚欠金额, 未还金额, 债务金额,
      债权金额]
  约定日:  # Agreed date
    aliases: [到期日]
disclosure:
  # Other titles that clerks give this record.
  called: [往来款, 往来明细, 债权, 债务, 欠款情况, 欠款明细, 应付款, 借款情况, 贷款情况]
  answers:
    owed:
      asked: [
        村里一共欠了多少钱, 村里一共欠外面多少钱, 村里欠了多少钱，欠谁的, 欠谁的钱, 一共有多少外债,
        村里欠了多少债, 村里还有多少外债, 村里拉了多少饥荒, 还有多少钱要还, 还有多少账要还, 还有多少钱没还,
        还要还多少钱, 要还多少钱]
    due:
      asked: [
        别人一共欠村里多少钱, 别人欠多少钱, 欠村里多少钱, 欠集体多少钱, 别人一共欠集体多少钱, 谁欠集体的钱,
        谁欠村里的钱, 谁欠村里的钱没还, 村里的钱谁欠着, 还有多少钱没收回来, 还有多少钱要收, 有多少钱要收,
        还有多少欠款没收, 债权有多少]
    loans:
      asked: [村里有多少贷款, 贷款还有多少钱, 贷款还有多少钱没还, 贷款还欠多少钱, 贷款还完没有]
    entity_owes:
      asked: ["{主体}欠了多少钱", "{主体}一共欠了多少钱"]
    creditor:
      asked: ["欠{对方}多少钱", "{对方}的钱什么时候还", "{事由:list}还欠多少钱"]
    debtor:
      asked: ["{对方}欠多少钱", "{对方}欠村里多少钱"]
    repaid:
      asked: ["欠{对方}多少钱", "{对方}的钱还完没有"]
