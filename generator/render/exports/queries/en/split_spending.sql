-- Split spending: payments of one category within seven days that exceed the limit only when added together.
-- The limit is in rule, in fen.
-- This is a rough search. The flag split-spending of cunwu flags leaves out those that the records explain.
WITH rule(limit_fen) AS (VALUES (@line@)),
spent AS (
  SELECT village, village_name, entity, category, date,
         count(*) OVER near AS payments, sum(expense_fen) OVER near AS total_fen,
         group_concat(description, '; ') OVER near AS descriptions
  FROM finance
  JOIN row_kinds USING (village, period, slug, position), rule
  WHERE source = 'finance' AND expense_fen > 0 AND expense_fen <= limit_fen
    AND kind != 'passing' AND standard_category IS NOT 'Officials'' pay'
  WINDOW near AS (PARTITION BY village, entity, category ORDER BY julianday(date)
                  RANGE BETWEEN CURRENT ROW AND 7 FOLLOWING)
)
SELECT village_name, entity, category, date AS first_payment, payments,
       printf('%.2f', total_fen / 100.0) AS total, descriptions
FROM spent, rule
WHERE payments > 1 AND total_fen > limit_fen
ORDER BY total_fen DESC, village, date;
