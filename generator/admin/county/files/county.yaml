# 本县的设置。改完运行 cunwu check，写错了会指出是哪一行。
county: {name: @name@, code: "@code@"}
# 网站的名称。保持这个写法，别的语言的网页会自动翻译它；改成别的，各种语言都照写。
title: @title@
# 省级规定的公开期限：chongqing、shandong、shanghai、zhejiang，或 site_config/profiles 里的文件名。
profile: @profile@
content: content
# 列有个人的名单另放一个仓库，不进公开历史；它只能连到 private_hosts 里的主机。
private_content: @private@
# private_hosts: [git.example.gov.cn]
# 票据图像放在哪里：不进历史，随推送送到服务器。
receipts: receipts
# 从哪一天起的期间要公开。
disclosure_start: "@start@"
# 网站的地址：二维码、张贴页和搜索引擎用。不写就用 mkdocs.yml 里的，再没有就用服务器或 Pages 的。
# site_url: https://cunwu.example.gov.cn/
# 没有省级规定时，页面上写「建议公开日」：期末后多少天。
suggested_days: "15"
# 每份记录要不要登记谁审核、哪天张贴（cunwu register 或填报台）。要就写 required，没有登记的会提醒。
register: optional
# 公开要不要第二个人用密钥签名审核；每个提交、每条公开日志要不要签名。要就写 required。
# 在代码托管平台上，sign_off 不起作用，commit_signatures 只在合并请求里查。
sign_off: optional
commit_signatures: optional
log_signatures: optional
# 本县自己定的金额线，单位元；没写的就不按金额检查。去掉行首的 # 才算数。
# thresholds:
#   large_expense: "5000"
#   large_contract: "20000"
#   project_decision: "50000"
#   tender: "100000"
#   cash_limit: "5000"
# 各村必须公开的项目，只有它们会逾期。别的项目交了表就公开（cunwu items 列出全部）。
items: [@items@]
# 国家法律还要求公开别的项目。要各村都交，就用下面这一行换掉上面那一行：
# items: [@statutory_items@]
@categories@
# 村民可以打电话问的县级单位；只写单位，不写个人。
contacts: []
# filing_numbers: [某ICP备 00000000 号]
