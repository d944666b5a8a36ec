/**
 * The ISO 4217 codes that lnd accepts, past and present, in lower case. It lacks those assigned since
 * 2018. `xxx` is a real code, for transactions without a currency.
 */
export const currencyCodes: readonly string[] = `
  adp aed afa afn alk all amd ang aoa aok aon aor ara arl arm arp ars ats aud awg azm azn bad bam
  ban bbd bdt bec bef bel bgl bgm bgn bgo bhd bif bmd bnd bob bol bop bov brb brc bre brl brn brr
  brz bsd btn buk bwp byb byn byr bzd cad cdf che chf chw cle clf clp cnh cnx cny cop cou crc csd
  csk cuc cup cve cyp czk ddm dem djf dkk dop dzd ecs ecv eek egp ern esa esb esp etb eur fim fjd
  fkp frf gbp gek gel ghc ghs gip gmd gnf gns gqe grd gtq gwe gwp gyd hkd hnl hrd hrk htg huf idr
  iep ilp ilr ils inr iqd irr isj isk itl jmd jod jpy kes kgs khr kmf kpw krh kro krw kwd kyd kzt
  lak lbp lkr lrd lsl ltl ltt luc luf lul lvl lvr lyd mad maf mcf mdc mdl mga mgf mkd mkn mlf mmk
  mnt mop mro mtl mtp mur mvp mvr mwk mxn mxp mxv myr mze mzm mzn nad ngn nic nio nlg nok npr nzd
  omr pab pei pen pes pgk php pkr pln plz pte pyg qar rhd rol ron rsd rub rur rwf sar sbd scr sdd
  sdg sdp sek sgd shp sit skk sll sos srd srg ssp std stn sur svc syp szl thb tjr tjs tmm tmt tnd
  top tpe trl try ttd twd tzs uah uak ugs ugx usd usn uss uyi uyp uyu uzs veb vef vnd vnn vuv wst
  xaf xag xau xba xbb xbc xbd xcd xdr xeu xfo xfu xof xpd xpf xpt xre xsu xts xua xxx ydd yer yud
  yum yun yur zal zar zmk zmw zrn zrz zwd zwl zwr
`
  .trim()
  .split(/\s+/);
