-- 迟改：张贴期满以后才更正的内容，隔得最久的在前。
-- 这是粗查；cunwu flags 的 late-correction 只问涉及金额的。
SELECT c.村名, p.名称 AS 内容, r.张贴起, r.张贴止, c.更正日,
       CAST(julianday(c.更正日) - julianday(r.张贴起) AS INTEGER) AS 隔几天, c.角色, c.原因
FROM (SELECT DISTINCT 村标识, 村名, 项目, 期间, 分表, 更正日, 角色, 原因 FROM corrections) AS c
JOIN (SELECT 村标识, 项目, 期间, 分表, min(张贴起) AS 张贴起, min(张贴止) AS 张贴止
      FROM publications WHERE 类型 = '公开' GROUP BY 村标识, 项目, 期间, 分表) AS r
  USING (村标识, 项目, 期间, 分表)
JOIN periods AS p USING (村标识, 项目, 期间, 分表)
WHERE c.更正日 > r.张贴止
ORDER BY 隔几天 DESC, c.村标识, p.名称;
