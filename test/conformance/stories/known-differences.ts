import type { Recording } from "./recording.ts";

/** Steps that differ from their recording for one reason. */
export interface KnownDifference {
  readonly reason: string;
  /** The release in whose recording they differ. Default: every one. */
  readonly release?: string;
  readonly steps: readonly string[];
}

const skippedChannels = {
  reason: "`GetNetworkInfo` counts every channel. Before 0.22, lnd skips some of them at random.",
  release: "0.21.8",
};

const lateDustFailure = {
  reason:
    "A payment that succeeded has no `failure_reason`. In lnd it keeps one if a part that was lost as dust failed first, and that loss can make the next payment find no route.",
  steps: ["dust_lost/payer"],
};

/** The steps of each story that differ from the real network. minor-differences.md lists them. */
const knownDifferences: Readonly<Record<string, readonly KnownDifference[]>> = {
  network: [
    {
      reason: "Announcements are not signed, so an edge has no `auth_proof`.",
      steps: ["views/edge with proof"],
    },
    {
      reason:
        "A peer always redials a node whose address was announced to it. In lnd that depends on races, and real runs differed from each other.",
      steps: ["offline/peers after the restart"],
    },
  ],
  apps: [
    {
      reason:
        "The fee estimate is the same for every confirmation target. In the recording, it was 2 sat/vbyte for a target of three blocks.",
      steps: ["deposits/quote"],
    },
    { ...skippedChannels, steps: ["operating/network"] },
  ],
  main: [{ ...skippedChannels, steps: ["graph/network info"] }],
  payments: [{ ...skippedChannels, steps: ["setup/network info"] }],
  "release-changes": [
    {
      reason: "An account's addresses are listed by path. lnd 0.21 lists them by their hashes.",
      release: "0.21.8",
      steps: ["accounts/spent: addresses"],
    },
  ],
  "wallet-errors": [
    {
      reason: "A PSBT that spends a coin twice is refused on every release. lnd 0.21 funds it.",
      release: "0.21.8",
      steps: ["wallet/FundPsbt: a coin twice"],
    },
  ],
  "invoice-states": [lateDustFailure],
  "pending-settle": [lateDustFailure],
  "channel-types": [
    {
      reason:
        "Dust outputs are rejected, as bitcoind does. The recording's btcd relays them on regtest.",
      steps: ["publishing/dust"],
    },
    {
      reason:
        "Any unconfirmed transaction can be replaced, as in bitcoind, so a conflict fails for its fee. The recording's btcd calls it a double spend.",
      steps: ["publishing/double spend"],
    },
    {
      reason:
        "The unconfirmed balance has only a sweep's latest version. Until that confirms, lnd 0.21 counts every version, and 0.22 none.",
      steps: ["bumping/again: balance", "bumping/too little: balance"],
    },
  ],
  lifecycle: [
    {
      reason:
        "An anchor is not swept once its commitment has confirmed. lnd 0.22 swept one in both recordings, and gained 147 sat.",
      release: "0.22.0",
      steps: [
        "both_directions/end: closed at bob",
        "both_directions/end: wallet of bob",
        "recovery/wallet",
      ],
    },
    {
      reason:
        "The peer of an abandoned channel lists it as inactive at once, and a backup restores it, so that a recovery can be rehearsed. lnd restores only into a database that has never had the channel.",
      steps: ["recovery/peer", "recovery/restore"],
    },
  ],
  "bitcoind-rpc": [
    {
      reason:
        "Results lack the fields that only Knots has or that Core 30 has dropped, and [those that the lab leaves out](#bitcoind). Only these steps compare such fields.",
      steps: [
        "empty_chain/getblockchaininfo: every field",
        "empty_chain/getmempoolinfo: every field",
        "empty_chain/getnetworkinfo: every field",
        "mining/getblock: every field",
        "wallets/getwalletinfo: every field",
        "wallets/getaddressinfo: every field",
        "deposit/getmempoolentry: every field",
        "deposit/gettransaction: every field",
      ],
    },
    {
      reason: "A method that is not simulated is refused, with a message that says so.",
      steps: [
        "protocol/unknown method",
        "other/getreceivedbyaddress: unused address",
        "other/listsinceblock: tip",
        "other/createrawtransaction: no input",
      ],
    },
    {
      reason: "Transactions of version 3 are refused as not simulated.",
      steps: ["raw/testmempoolaccept: version 3", "raw/sendrawtransaction: version 3"],
    },
    {
      reason:
        "The minimum relay fee is 1 sat/vbyte, not 0.1, and `estimatesmartfee` has an estimate from the start.",
      steps: [
        "empty_chain/estimatesmartfee: 6 blocks",
        "raw/testmempoolaccept: no fee",
        "raw/sendrawtransaction: no fee",
      ],
    },
    {
      reason:
        "Help has only the usage line, and the error for dust does not mention that a transaction without a fee may have some.",
      steps: [
        "empty_chain/getblockhash: no argument",
        "empty_chain/help: known",
        "raw/testmempoolaccept: dust",
        "raw/sendrawtransaction: dust",
      ],
    },
    {
      reason:
        'A request with `"jsonrpc": "1.1"` is refused, as in the source of Core 30. Knots answers it.',
      steps: ["protocol/version 1.1"],
    },
  ],
  "bitcoin-cli": [
    {
      reason:
        "bitcoin-cli prints the lab's version and relay fee. Its errors name a method that is not simulated, and a missing cookie instead of `bitcoin.conf`.",
      steps: [
        "command_line/-getinfo",
        "command_line/nosuch",
        "command_line/-rpccookiefile=missing getblockcount",
      ],
    },
  ],
};

export function listKnownDifferences({ story, release }: Recording): readonly KnownDifference[] {
  return (knownDifferences[story] ?? []).filter((known) => (known.release ?? release) === release);
}
