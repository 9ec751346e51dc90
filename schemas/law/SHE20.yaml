# Provisions of the Shanghai Measures for Villagers' Committee Elections (2020).
# The date on which the revision took effect was not found, so it is applied from 2021. Provisions whose
# article numbers were not found are omitted.
# 上海的选举办法：2020 年修订，施行的日子没有查到；从 2021 年起算，不会说早。没有查到条号的规定不写。
id: SHE20
title: 上海市村民委员会选举办法（2020 年）
short: 上海市村民委员会选举办法
valid_from: "2021-01-01"
province: shanghai
articles:
  "19": {title: 第十九条, summary: 收回的选票等于或者少于投票人数，选举有效}
  "20": {title: 第二十条, summary: 票数相等不能确定当选人的，对得票相等的人再次投票}
  "21": {title: 第二十一条, summary: 另行选举在三十日内举行, most_days: "30"}
