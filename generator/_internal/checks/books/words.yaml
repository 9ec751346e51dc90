# Words in a ledger's entry that may raise a question or propose a link. None of them excuses anything.
# A wording that is missed is mended here.

# The bodies whose minutes are disclosed.
meeting: [代表会, 村民会议, 居民会议, 村民大会, 成员大会, 小组会]

# A payment with a word of each of these two is held against the table of pay, whatever its category.
paid_posts: [干部, 两委, 支书, 村主任, 组长]
allowances: [报酬, 工资, 补贴, 补助, 津贴, 奖金, 绩效, 误工, 值班费, 通讯费, 过节费]
