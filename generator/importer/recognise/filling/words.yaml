# Words in a description that suggest a category, for languages that put spaces between words.
#
# They are not in the schema's vocabulary, because the reader and the checks use those keywords too, and match
# them inside longer words. These only ever fill in an empty category during an import.
#
# A wrong category is a false figure, so list a word only if it can hardly mean anything else: "wages" does not
# say whose, and "tax" is also in "chairs including tax". A longer phrase overrides the words inside it.

income:
  发包收入: [contract fee, contract fees, contracting fee, contract income]  # Contract income
  租赁收入: [rent, rents, rental, rentals, lease, hall hire, room hire, stall fee, stall fees]  # Rental income
  经营收入: [  # Operating income
    sales, produce sold, sale of produce, sale of crops, service fee, service fees, processing fee,
    processing fees, operating income]
  投资收益: [dividend, dividends, investment income, investment earnings]  # Investment earnings
  财政补助: [  # Fiscal subsidy
    subsidy, subsidies, transfer payment, fiscal transfer, government grant, county grant, township grant,
    operating grant, grant from the government, grant from the county, grant from the township,
    grant from county, grant from township]
  社会捐赠: [donation, donations, donated, sponsorship]  # Public donations
  利息: [interest, deposit interest, interest on deposit, interest on deposits, loan interest]  # Interest
  借入款: [loan, loans, borrowed, borrowing, overdraft]  # Borrowed
  收回借款: [repaid, repayment, loan repaid, loan repayment, loan recovered]  # Loan recovered
  押金: [security deposit, rent deposit, rental deposit, bid bond]  # Security deposits
  代收代付: [on behalf of, collected for]  # Collected and passed on
  存款投资: [fixed deposit, term deposit, matured]  # Fixed deposits and investments

expense:
  干部报酬: [  # Officials' pay
    officials' pay, officials' wages, officials' salaries, officials' allowances, cadre pay, cadre wages,
    cadre salaries, cadres' pay, cadres' wages, cadres' salaries]
  误工补贴: [lost work, lost wages, compensation for lost work]  # Compensation for lost work
  办公费: [  # Office costs
    office supplies, office costs, office expenses, office paper, printer paper, copy paper, stationery, toner,
    printer ink, ink cartridge, ink cartridges, printing, photocopying, photocopies, postage, courier,
    phone bill, telephone bill, internet, broadband, newspaper, newspapers, bank charge, bank charges, bank fee,
    bank fees, account fee, account fees]
  水电费: [  # Water and electricity
    electricity, electric bill, power bill, water bill, water bills, water charges, water rates, gas bill,
    water and electricity, electricity and water, utilities, utility bill, utility bills]
  维修养护: [  # Repairs and upkeep
    repair, repairs, repaired, repairing, maintenance, upkeep, patching, repainting, dredging, desilting]
  工程建设: [construction, building works, paving]  # Construction
  公益事业: [  # Public welfare
    public welfare, flood control, flood prevention, fire prevention, cultural event, cultural activities,
    sports day]
  环境卫生: [  # Environment and sanitation
    sanitation, rubbish, garbage, litter, refuse collection, waste collection, waste removal, waste disposal,
    street sweeping, street cleaning, cleaning, cleaner, cleaners, public toilet, public toilets]
  会议学习: [  # Meetings and study
    training, seminar, study trip, meeting costs, meeting expenses, meeting refreshments]
  福利慰问: [  # Welfare and visits
    welfare visit, welfare visits, hardship aid, hardship relief, scholarship, scholarships,
    gifts for the elderly, visits to the elderly]
  利息: [interest, loan interest, interest on loan, interest on the loan]  # Interest
  税费: [  # Taxes
    tax payment, tax paid, taxes paid, property tax, income tax, land tax, land use tax, stamp duty, vat payment]
  分红: [dividend, dividends]  # Dividend
  归还借款: [loan, loans, repaid, repay, repayment, principal, debt]  # Loan repaid
  借出款: [lent, loan to]  # Lent
  押金: [security deposit, bid bond]  # Security deposits
  代收代付: [on behalf of, passed on]  # Collected and passed on
  存款投资: [fixed deposit, term deposit, investment, shares]  # Fixed deposits and investments

# Beside these words, the money may not be what a description's other words suggest.
doubtful: [
  refund, refunds, refunded, returned, reversal, reversed, cancelled, canceled, overpaid, overpayment, deposit,
  deposits, advance, transfer from, transfer to, withdrawal, petty cash, insurance, compensation, fine, penalty,
  not, interest free, expression of interest, donation, donations, subsidy, subsidies, asset sales, land sales,
  training room, training centre, training center]

# A keyword directly before one of these is part of a name, as in "Riverside Construction Ltd".
name_endings: [ltd, limited, co, company, inc, llc, plc, corp, corporation, group, bank, bureau, department]

# These join the things that one entry paid for, as in "Wages and electricity".
joiners: [and, plus, "&", "+", "/", ";"]
