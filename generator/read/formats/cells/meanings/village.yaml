# A word for a village, which follows its name. The fillers may precede that word without being a name.
en:
  words: [village, community, parish]
  fillers: [the, a, an, our, my, your, this, that, each, every, all, whole, entire, one, per, own, of, for, by,
    in, to, at, from, and, with, "on", as, new, old, final, draft, proposed, revised, amended, updated, corrected,
    approved, adopted, audited, official, general, public, main, local, rural, urban, natural, administrative,
    model, beautiful, clean, tidy, green, safe, civilised, civilized, annual, yearly, monthly, quarterly, weekly,
    daily, current, latest, complete, full, detailed, itemised, itemized, simplified, standard, basic,
    neighbouring, neighboring, combined, consolidated, summary, special, regular, open,
    quarter, month, year, term, half, first, second, third, fourth, fifth, sixth, seventh, eighth, ninth, tenth,
    eleventh, twelfth, thirteenth, fourteenth, st, nd, rd, th, q, h, fy, spring, summer, autumn, winter, report,
    results, result, election, ledger, accounts, book, cash, bank, finance, finances, financial, income, expenses,
    payments, list, subsidy, allowance, grant, totals, rules, export, statement, name, township, town, county,
    committee, office, council, collective, chair, deputy, signed, elect, electing, s]
zh:
  words: [村, 社区, 嘎查]
  # In these, 村 begins a word of its own, so what comes before it may not be a name.
  except: [村民, 村委, 村两委, 村规, 村务, 村主任, 村长, 村监, 村党, 村支, 村干部, 村级, 乡村, 村庄, 社区居, 社区公约]
