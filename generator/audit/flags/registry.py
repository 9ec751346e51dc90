"""Lists every red flag, in the order of the manual."""

from __future__ import annotations

from generator.audit.flags.balances.carried_balances import BalanceNotCarried
from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS
from generator.audit.flags.evidence import invoices
from generator.audit.flags.evidence.bank_statements import (
    BankBalanceDiffers,
    OnlyAtBank,
    OnlyInLedger,
)
from generator.audit.flags.evidence.overused_invoices import InvoiceOverused
from generator.audit.flags.income import debts, dividends, overpaid, pay, unbooked
from generator.audit.flags.income.other_payees import PaidToOther
from generator.audit.flags.land.cheap_leases import LongCheapLease
from generator.audit.flags.land.low_rent import LowRent
from generator.audit.flags.land.missing_contracts import LetWithoutContract
from generator.audit.flags.land.unpaid_rent import UnpaidRent
from generator.audit.flags.lists.areas import CollectiveFieldArea, GrowingArea, LargeArea
from generator.audit.flags.lists.high_rates import RateAboveStandard
from generator.audit.flags.lists.listed_twice import ListedTwice
from generator.audit.flags.lists.short_rates import RateBelowStandard
from generator.audit.flags.lists.two_villages import PaidInTwoVillages
from generator.audit.flags.lists.votes import VotesOutOfSight
from generator.audit.flags.meetings import undecided
from generator.audit.flags.officers.changed_parties import PartyChanged
from generator.audit.flags.officers.extra_months import ExtraMonthsPaid
from generator.audit.flags.officers.head_count import MoreOfficersPaid
from generator.audit.flags.officers.own_interest import (
    OfficerBuilder,
    OfficerOnWelfare,
    OfficerTenant,
)
from generator.audit.flags.officers.taken_money import HandlerApproves, OfficerDebtor
from generator.audit.flags.payments.cash import CashAboveLimit
from generator.audit.flags.payments.festival_payouts import FestivalPayouts
from generator.audit.flags.payments.no_receipt import NoReceipt
from generator.audit.flags.payments.open_advances import OpenAdvance
from generator.audit.flags.payments.perks import Hospitality
from generator.audit.flags.payments.receipts import ReceiptTwice
from generator.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator.audit.flags.payments.returned_payments import PaidAndReturned
from generator.audit.flags.payments.round_sums import RoundSum
from generator.audit.flags.payments.shared_payees import SharedPayee
from generator.audit.flags.payments.split_spending import SplitSpending
from generator.audit.flags.payments.transfers import TransferUnmatched
from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.auction_ends import AuctionWithoutContract, LetToOther
from generator.audit.flags.works.better_offers import BetterOfferLost, LetBelowOffer
from generator.audit.flags.works.overruns import ContractAboveOffer, SettlementAboveContract
from generator.audit.flags.works.split_works import SplitWorks
from generator.audit.flags.works.tenders import BuilderNotWinner, SoleValidOffer, StartBeforeTender

RED_FLAGS: tuple[type[RedFlag], ...] = (
    # Payments.
    PaidTwice,
    PaidAgain,
    ReceiptTwice,
    NoReceipt,
    RoundSum,
    Hospitality,
    FestivalPayouts,
    SplitSpending,
    OpenAdvance,
    PaidAndReturned,
    CashAboveLimit,
    TransferUnmatched,
    SharedPayee,
    #
    # Payments against other tables.
    undecided.NoMeetingNamed,
    undecided.MeetingNotOnRecord,
    undecided.MeetingOnOtherMatter,
    pay.PayAboveTable,
    overpaid.ProjectOverpaid,
    dividends.DividendDiffers,
    debts.DebtDiffers,
    BalanceNotCarried,
    #
    # Money outside the books.
    unbooked.IncomeNotBooked,
    unbooked.CompensationNotBooked,
    unbooked.FundNotBooked,
    unbooked.ProjectPaymentNotBooked,
    #
    # Works.
    SplitWorks,
    SoleValidOffer,
    BetterOfferLost,
    LetBelowOffer,
    LetToOther,
    AuctionWithoutContract,
    StartBeforeTender,
    BuilderNotWinner,
    PaidToOther,
    SettlementAboveContract,
    ContractAboveOffer,
    #
    # Land and ponds.
    LetWithoutContract,
    LongCheapLease,
    LowRent,
    UnpaidRent,
    #
    # Lists and votes.
    LargeArea,
    GrowingArea,
    CollectiveFieldArea,
    ListedTwice,
    PaidInTwoVillages,
    RateBelowStandard,
    RateAboveStandard,
    VotesOutOfSight,
    #
    # Officers.
    OfficerDebtor,
    HandlerApproves,
    PartyChanged,
    MoreOfficersPaid,
    ExtraMonthsPaid,
    OfficerBuilder,
    OfficerTenant,
    OfficerOnWelfare,
    #
    # The bank.
    OnlyAtBank,
    OnlyInLedger,
    BankBalanceDiffers,
    # Invoices.
    InvoiceOverused,
    invoices.InvoiceShort,
    invoices.InvoiceOtherBuyer,
    invoices.InvoiceOtherSeller,
    invoices.InvoiceLate,
    invoices.InvoiceInDoubt,
    #
    # Corrections.
    *CORRECTION_FLAGS,
)
