# Words in a ledger's entry that may raise a question or propose a link. None of them excuses anything.
# A wording that is missed is mended here.

# The bodies whose minutes are disclosed.
meeting: [代表会, 村民会议, 居民会议, 村民大会, 成员大会, 小组会]
