# Provisions of the Shandong Regulations on Village Disclosure (2018).
# The date on which the revision took effect was not found, so it is applied from 2019.
# 2018 年修订，施行的日子没有查到；从 2019 年起算，不会说早。
id: SD18
title: 山东省村务公开条例（2018 年）
short: 山东省村务公开条例
valid_from: "2019-01-01"
province: shandong
articles:
  "8": {title: 第八条, summary: 十分之一以上的村民或者五分之一以上的村民代表要求公开的，应当公开, share: 1/10}
  "12": {title: 第十二条, summary: 财务收支逐项逐笔按月公开}
  "13": {title: 第十三条, summary: 公开栏的内容至少保留五日, display_days: "5", extends: [VC18-30]}
  "14": {title: 第十四条, summary: 村务监督委员会由三人或者五人组成，村民委员会成员及其近亲属、财会人员、文书和集体负责人不得担任, least: "3", most: "5", odd: "1"}
  "16": {title: 第十六条, summary: 五日内提出异议，五日内答复, most_days: "5"}
  "16-reply": {title: 第十六条, summary: 对村务公开方案有异议，在公布后五日内直接向村民委员会提，或者请村务监督委员会转达；村民委员会收到后五日内答复, most_days: "5"}
