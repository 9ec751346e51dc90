-- Late corrections: records that were corrected after their display period, with the longest delay first.
-- This is a rough search. The flag late-correction of cunwu flags asks only about those that involve money.
SELECT c.village_name, p.name AS record, r.posted_from, r.posted_until, c.correction_date,
       CAST(julianday(c.correction_date) - julianday(r.posted_from) AS INTEGER) AS days_later, c.role, c.reason
FROM (SELECT DISTINCT village, village_name, item, period, slug, correction_date, role, reason FROM corrections) AS c
JOIN (SELECT village, item, period, slug, min(posted_from) AS posted_from, min(posted_until) AS posted_until
      FROM publications WHERE type = 'Disclosure' GROUP BY village, item, period, slug) AS r
  USING (village, item, period, slug)
JOIN periods AS p USING (village, item, period, slug)
WHERE c.correction_date > r.posted_until
ORDER BY days_later DESC, c.village, p.name;
