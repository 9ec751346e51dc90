-- Shared payees: in how many villages a contractor or provider works, and for how much, with the most villages first.
-- This is a rough search. The flag shared-payee of cunwu flags leaves out those that the records explain.
WITH paid(village, village_name, payee, amount_fen) AS (
  SELECT village, village_name, contractor, contract_price_fen FROM projects
  UNION ALL SELECT village, village_name, contractor, settlement_fen FROM courtyard_project
  UNION ALL SELECT village, village_name, provided_by, contract_amount_fen FROM purchase
)
SELECT payee, count(DISTINCT village) AS villages, count(*) AS contracts,
       printf('%.2f', sum(amount_fen) / 100.0) AS total, group_concat(DISTINCT village_name) AS village_names
FROM paid
WHERE amount_fen > 0
GROUP BY payee
HAVING contracts > 1
ORDER BY villages DESC, sum(amount_fen) DESC, payee;
