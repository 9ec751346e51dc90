# 谁可以改哪些村的文件。改完运行 cunwu owners --output CODEOWNERS。
# name 是密钥在 allowed_signers 里的名称，role 是对外显示的身份（不写姓名），
# places 是 content 下面的文件夹（整个乡镇写乡镇的文件夹，全部写一个点），accounts 是代码托管平台上的账号。
# 代码托管平台只在合并请求里查这份名单：主分支要设成不许直接推送。
#
# 编制：谁可以交哪些村的表。
# editors:
#   - {name: qingshi-baozhang, role: 青石村报账员, places: [qingxi/qingshi], accounts: ["@qingshi"]}
# 管理员：谁可以改公开项目、设置和流水线。
# keepers:
#   - {name: county-admin, role: 县农经科管理员, accounts: ["@county-admin"]}
# 审核：谁用自己的密钥通过哪些村的公开。放在最后，填报台登记时接着往下写。
reviewers:
