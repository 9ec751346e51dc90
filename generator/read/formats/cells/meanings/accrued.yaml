# At the start of a ledger's description: a debt, a plan or a book entry, for which no money has moved.
en:
  words: [
    accounts payable, accounts receivable, payable, receivable, accrued, accrual, owed to, owed by, owing to,
    planned, plan to, will pay, to pay, depreciation, amortisation, amortization,
  ]
  except: [planned maintenance, payable to]
zh:
  words: [
    应收, 应付, 应交, 应缴, 应发, 计划, 拟, 待, 欠, 预计, 准备, 打算, 将付, 将收, 将购, 将买, 将要,
    未收, 未交, 未到, 未结, 未给, 没交, 没结, 没给, 赊, 挂账, 挂帐, 计提, 摊销, 提折旧, 折旧, 固定资产折旧,
    下月再, 下月要, 下月将, 下月应, 下月拟, 下月需, 下个月再, 下个月要, 明年再, 明年要, 明年将, 年底再, 年底要, 年底应,
  ]
  except: [计划生育, 计划免疫, 拟制, 拟稿, 拟任, 待遇, 待业, 欠薪, 欠款, 欠费, 准备金]
  fillers: [暂, 尚]
