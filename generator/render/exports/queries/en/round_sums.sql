-- Round sums: payments in whole thousands of yuan that reach the limit (in WHERE, in fen), with the largest first.
-- Officials' pay is left out, because it is usually round.
-- This is a rough search. The flag round-sum of cunwu flags leaves out those that the records explain.
SELECT village_name, date, voucher_number, description, expense
FROM finance
JOIN row_kinds USING (village, period, slug, position)
WHERE source = 'finance' AND expense_fen >= @least@ AND expense_fen % 100000 = 0
  AND kind != 'passing' AND standard_category IS NOT 'Officials'' pay'
ORDER BY expense_fen DESC, date, village, finance.line;
