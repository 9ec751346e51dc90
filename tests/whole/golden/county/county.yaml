county: {name: 样张县, code: "999800000000"}
title: 样张县村务公开
demo: "true"
profile: chongqing
content: content
private_content: content_private
as_of: "2026-10-20"
disclosure_start: "2026-07-01"
suggested_days: "15"
categories:
  finance: 财务
  welfare: 补贴救助
  election: 选举与班子
  rules: 村规民约
  projects: 工程项目
  assets: 资产资源
  services: 办事与服务
  supervision: 监督评议
  community: 邻里互助
  affairs: 通知与登记
contacts:
  - {title: 样张县农业农村局 农经科, phone: 000-20000001, hours: 周一至周五 9:00–17:00}
