import { csvDelay } from "./actions/channels.ts";
import { Dice } from "./dice.ts";

/** A real network replaces the DSN with that of each node. */
const postgres = ["--db.backend=postgres", "--db.postgres.dsn=postgres://127.0.0.1/lnd"];

/** Consecutive seeds alternate between bolt and native SQL. */
const databases = [[...postgres, "--db.use-native-sql"], []];

/** Each seed gets some of these. */
const optionalFlags = [
  "--accept-positive-inbound-fees",
  "--allow-circular-route",
  "--bitcoin.basefee=0",
  "--bitcoin.defaultchanconfs=3",
  "--bitcoin.feerate=400",
  "--bitcoin.minhtlc=2000",
  "--bitcoin.minhtlcout=5000",
  "--bitcoin.timelockdelta=40",
  "--gc-canceled-invoices-on-startup",
  "--gc-canceled-invoices-on-the-fly",
  "--invoices.holdexpirydelta=20",
  "--keep-failed-payment-attempts",
  "--max-cltv-expiry=300",
  "--protocol.option-scid-alias",
  "--protocol.no-anchors",
  "--routerrpc.usestatusinitiated",
  "--store-final-htlc-resolutions",
];

/** Returns the lnd flags of a seed's nodes. */
export function chooseFlags(seed: number): readonly string[] {
  const dice = new Dice(seed, -1);
  return [
    ...["--accept-keysend", "--accept-amp", `--bitcoin.defaultremotedelay=${csvDelay}`],
    ...(databases[seed % databases.length] ?? []),
    ...optionalFlags.filter(() => dice.chance(0.25)),
  ];
}
