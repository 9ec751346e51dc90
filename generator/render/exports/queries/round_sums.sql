-- 整数支出：一笔不少于下限（写在 WHERE 里，单位是分）、又正好是整千元的支出，金额大的在前。报酬本来就是整数，不列。
-- 这是粗查；cunwu flags 的 round-sum 排除了记录里说得清的。
SELECT 村名, 日期, 凭证号, 摘要, 支出
FROM finance
JOIN row_kinds ON (village, period, slug, source, position) = (村标识, 期间, 分表, 'finance', 表内次序)
WHERE 支出_分 >= @least@ AND 支出_分 % 100000 = 0 AND kind != 'passing' AND standard_category IS NOT '干部报酬'
ORDER BY 支出_分 DESC, 日期, 村标识, 行号;
