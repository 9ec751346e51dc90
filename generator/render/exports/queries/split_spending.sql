-- 化整为零：同一类支出七天内有几笔，每笔都不超过限额，加起来超过。限额写在 rule 里，单位是分。
-- 这是粗查；cunwu flags 的 split-spending 排除了记录里说得清的。
WITH rule(限额) AS (VALUES (@line@)),
spent AS (
  SELECT 村标识, 村名, 主体, 类别, 日期, count(*) OVER near AS 笔数, sum(支出_分) OVER near AS 合计_分,
         group_concat(摘要, '；') OVER near AS 哪几笔
  FROM rule, finance
  JOIN row_kinds ON (village, period, slug, source, position) = (村标识, 期间, 分表, 'finance', 表内次序)
  WHERE 支出_分 > 0 AND 支出_分 <= 限额 AND kind != 'passing' AND standard_category IS NOT '干部报酬'
  WINDOW near AS (PARTITION BY 村标识, 主体, 类别 ORDER BY julianday(日期)
                  RANGE BETWEEN CURRENT ROW AND 7 FOLLOWING)
)
SELECT 村名, 主体, 类别, 日期 AS 第一笔, 笔数, printf('%.2f', 合计_分 / 100.0) AS 合计, 哪几笔
FROM spent, rule
WHERE 笔数 > 1 AND 合计_分 > 限额
ORDER BY 合计_分 DESC, 村标识, 日期;
