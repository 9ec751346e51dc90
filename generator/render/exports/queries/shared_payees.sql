-- 同一个收款方：在几个村（单位）承接工程、服务，一共多少钱；村最多的在前。
-- 这是粗查；cunwu flags 的 shared-payee 排除了记录里说得清的。
WITH paid(村标识, 村名, 收款方, 金额_分) AS (
  SELECT 村标识, 村名, 施工单位, 合同价_分 FROM projects
  UNION ALL SELECT 村标识, 村名, 施工单位, 结算_分 FROM courtyard_project
  UNION ALL SELECT 村标识, 村名, 承接单位, 合同金额_分 FROM purchase
)
SELECT 收款方, count(DISTINCT 村标识) AS 村数, count(*) AS 项数,
       printf('%.2f', sum(金额_分) / 100.0) AS 合计, group_concat(DISTINCT 村名) AS 哪些村
FROM paid
WHERE 金额_分 > 0
GROUP BY 收款方
HAVING 项数 > 1
ORDER BY 村数 DESC, sum(金额_分) DESC, 收款方;
