# Currencies other than the yuan. A value is an ISO 4217 code, or a word in the English names of all the
# currencies that the phrase may mean. Other codes and all signs are recognised without being listed.
en:
  words: {
    us dollar: USD, us dollars: USD, u.s. dollar: USD, u.s. dollars: USD, american dollars: USD, usd: USD,
    united states dollars: USD, us$: USD, hong kong dollar: HKD, hong kong dollars: HKD, hk dollars: HKD,
    hk$: HKD, hkd: HKD, canadian dollars: CAD, australian dollars: AUD, aud: AUD, singapore dollars: SGD,
    sgd: SGD, new zealand dollars: NZD, nzd: NZD, taiwan dollars: TWD, nt$: TWD, twd: TWD,
    dollar: dollar, dollars: dollar, euro: EUR, euros: EUR, eur: EUR,
    pounds: pound, sterling: GBP, pound sterling: GBP, pounds sterling: GBP, british pound: GBP,
    british pounds: GBP, gbp: GBP, pence: GBP, yen: JPY, japanese yen: JPY, jpy: JPY, korean won: KRW,
    in won: KRW, krw: KRW, swiss francs: CHF, chf: CHF, franc: franc, francs: franc, rupee: rupee,
    rupees: rupee, inr: INR, rupiah: IDR, ringgit: MYR, baht: THB, thb: THB, peso: peso, pesos: peso,
    rouble: ruble, roubles: ruble, ruble: ruble, rubles: ruble, krone: kron, kroner: kron, krona: kron,
    kronor: kron, pataca: MOP, patacas: MOP, vietnamese dong: VND, vnd: VND, kyat: MMK, kyats: MMK,
    lao kip: LAK, tenge: KZT, tugrik: MNT, dirham: dirham, dirhams: dirham, dinar: dinar, dinars: dinar,
    riyal: riyal, riyals: riyal, lira: lira, shilling: shilling, shillings: shilling, naira: NGN, rand: ZAR,
    reais: BRL, zloty: PLN, forint: HUF, shekels: ILS, taka: BDT, foreign currency: ""}
  except: [pounds of, pounds per, in weight pounds, dollar store, dollar shop]
zh:
  words: {
    美元: USD, 美金: USD, 美圆: USD, 欧元: EUR, 英镑: GBP, 日元: JPY, 日币: JPY, 日圆: JPY, 港币: HKD, 港元: HKD,
    澳门元: MOP, 澳门币: MOP, 葡币: MOP, 台币: TWD, 新台币: TWD, 韩元: KRW, 韩币: KRW, 澳元: AUD, 澳币: AUD,
    澳大利亚元: AUD, 加元: CAD, 加币: CAD, 加拿大元: CAD, 新加坡元: SGD, 新币: SGD, 新西兰元: NZD, 纽币: NZD,
    瑞士法郎: CHF, 法郎: franc, 卢布: ruble, 卢比: rupee, 泰铢: THB, 越南盾: VND, 缅币: MMK, 缅元: MMK,
    林吉特: MYR, 马币: MYR, 比索: peso, 克朗: kron, 坚戈: KZT, 图格里克: MNT, 外币: ""}
  except: [日元旦, 日元宵, 参加元]
