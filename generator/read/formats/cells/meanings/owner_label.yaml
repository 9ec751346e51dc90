# A label that introduces the owner of a table, as in "Account holder: Qingshi Village".
en:
  words: [village, village name, community, parish, organisation, organization, entity, body, owner,
    account holder, account name, name of account, issued by, reporting unit, prepared for, accounts of]
zh:
  words: [单位, 单位名称, 村名, 村别, 行政村, 户名, 账套, 帐套, 主体]
  except: [金额单位, 计量单位, 监督单位, 代理单位, 审核单位, 货币单位]
