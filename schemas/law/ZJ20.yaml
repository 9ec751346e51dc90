# Provisions of the Zhejiang Regulations on Rural Collective Assets (2020).
id: ZJ20
title: 浙江省农村集体资产管理条例（2020 年）
short: 浙江省农村集体资产管理条例
valid_from: "2020-01-01"
province: zhejiang
articles:
  "25": {title: 第二十五条, summary: 财务情况逐月或逐季公开明细，重大财务事项发生后五日内公开}
