# All the rows of a table together. A label names a total only if it says nothing else, as "All households" does.
en:
  words: [
    all, whole, entire, everyone, everybody, everything, overall, combined, aggregate, together, sum, summary,
    village wide]
  fillers: [
    the, of, for, to, in, above, village, list, group, groups, household, households, families, farmers, people,
    villagers, residents, recipients, scheme, schemes, subsidies, programs, programmes, grants, payments, items,
    rows, amount, amounts, paid]
zh:
  words: [计, 全村, 全组, 全部, 全体, 所有, 以上, 各项, 各户, 各组, 总体]
  fillers: [农户, 村民, 人员, 户, 人, 补贴, 项目, 发放, 金额]
