# Words that name a count in a tally only if they are its whole label. Beside other words, they may be part
# of a person's name, as in Ann Blank or "Other: Ed Lake".
en:
  words: [
    other, others, write in, write ins, scattering, scattered, miscellaneous, none, above, blank, void,
    informal, invalid, rejected, spoilt, spoiled, unmarked, exhausted, valid, issued, returned, unreturned,
    unused, uncounted, counted, damaged, destroyed, discarded, illegible, doubtful, disputed, tendered,
    set aside, present, absent, attended, postal, proxy, absentee, provisional, re open nominations, nota]
  fillers: [all, and, or, in, of, the, not, by]
zh:
  words: [
    其他, 其它, 另选, 无效, 有效, 发出, 收回, 应到, 实到, 未到, 出席, 缺席, 签到, 请假, 外出, 委托, 代投, 污损,
    剩余]
  fillers: [他, 人, 员, 未, 已, 共, 和, 及]
