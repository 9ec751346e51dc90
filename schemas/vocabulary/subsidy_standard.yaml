# Words by which cunwu recognises the files and questions of ../subsidy_standard.yaml. See ../README.md.
fields:
  年龄起:  # From age
    aliases: [起始年龄, 最低年龄]
  年龄止:  # To age
    aliases: [截止年龄, 最高年龄]
  发放时间:  # When it is paid
    aliases: [发放时限, 兑付时间]
  怎样申请:  # How to apply
    aliases: [申请方式, 办理方式, 申领流程]
  带什么:  # What to bring
    aliases: [申请材料, 所需材料]
disclosure:
  answers:
    all:
      asked: [有哪些补贴, 可以领什么补贴, 县里的补贴政策]
    pay_days:
      asked: [补贴什么时候到账]
    scheme:
      asked: [
        "{项目}多少钱", "{项目}每{单位}多少钱", "{项目}能领多少钱", "{项目}谁能领", "{项目}怎么补",
        "{项目}怎么办", "{项目}什么时候发", "{项目}要带什么", "{项目}带什么去办"]
    graded_scheme:
      asked: [
        "{项目}多少钱", "{项目}每{单位}多少钱", "{项目}能领多少钱", "{项目}谁能领", "{项目}怎么补",
        "{项目}怎么办", "{项目}什么时候发", "{项目}要带什么", "{项目}带什么去办"]
    from_age:
      asked: ["多少岁能领{项目}", "{项目}几岁开始领", "{项目}要满多少岁"]
