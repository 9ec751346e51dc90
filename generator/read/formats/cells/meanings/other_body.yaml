# An organisation in a village that keeps its own money, apart from the village's.
en:
  words: [association, society, club, foundation, charity, charitable trust, trade union, labour union,
    labor union, federation, league, guild, team accounts, choir, troupe, church, chapel, mosque, temple,
    monastery, ancestral hall, kindergarten, nursery school, primary school, middle school, secondary school,
    high school, school cash book, school accounts, school ledger, PTA, clinic, canteen, care home,
    nursing home, company, Ltd, limited company, LLC, Inc, corporation, factory, forest farm, tea farm,
    growers' cooperative, growers cooperative, growers' co-operative, farmers' cooperative, farmers cooperative,
    producers' cooperative, specialised cooperative, specialized cooperative, mutual aid, funeral council,
    party dues, party branch, personal account, household accounts, women's group, youth group, youth committee,
    seniors' group, dance group, parents' committee, parent-teacher, users' cooperative, users' group,
    township government, county government]
  except: [building society, cooperative society, co-operative society, bank ltd, bank co, bank corporation,
    banking corporation, clinic repair, clinic repairs, temple repair, temple repairs]
zh:
  words: [协会, 理事会, 基金会, 互助会, 互助社, 促进会, 联谊会, 商会, 业委会, 业主委员会, 俱乐部, 舞蹈队, 腰鼓队,
    专业合作社, 工会, 妇联, 团支部, 党费, 幼儿园, 小学, 中学, 卫生室, 卫生站, 食堂, 养老院, 敬老院, 公司, 林场,
    茶场, 水厂, 电厂, 加工厂, 祠堂, 宗祠, 教堂, 活动中心, 镇政府, 乡政府, 寺, 庙]
  except: [银行股份有限公司, 银行有限责任公司, 小学维修, 卫生室维修, 卫生室建设, 中小学, 小学生, 中学生]
