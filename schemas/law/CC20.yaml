# Provisions of the Civil Code of the People's Republic of China.
# The article numbers and figures were not checked against the original, and are used only for warnings.
# 条号和数字没有再对照原文，只用于提醒。
id: CC20
title: 中华人民共和国民法典
short: 民法典
valid_from: "2021-01-01"
articles:
  "278-turnout": {title: 第二百七十八条, summary: 业主共同决定事项，应当由人数占比三分之二以上的业主参与表决, share: 2/3}
  "278-passed": {title: 第二百七十八条, summary: 业主共同决定一般事项，应当经参与表决人数过半数的业主同意, share: 1/2, strict: "1"}
  "705": {title: 第七百零五条, summary: 租赁期限不得超过二十年, years: "20"}
