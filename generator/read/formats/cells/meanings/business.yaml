# A recipient that is a business, and so may well be paid as much as all the households of a list.
en:
  words: [farm, farms, cooperative, co-operative, co-op, company, ltd, limited, llc, inc, association, orchard]
zh:
  words: [合作社, 农场, 公司, 协会, 大户, 养殖场, 基地, 厂]
