import { unsupportedCommands } from "../../packages/lnd/lncli/src/commands/unsupported.ts";
import { unsimulatedValues } from "../../packages/lnd/node/src/config/unsimulated-flags.ts";
import { codeList } from "../reference/markdown.ts";
import type { Differences } from "./differences.ts";

/** Where our lnd differs from the real one. */
export const lndDifferences: Differences = {
  Peers:
    "There is no peer protocol, so nodes reach only other simulated nodes, and you cannot inject faults between them.",
  "Two leaders":
    "If two leaders share a wallet, the peers connect to the one that last started or paid. Real nodes keep taking the peers from each other.",
  "Watchdog and fence":
    "After a freeze, the simulated watchdog always kills lnd within 0.5 s. In a paused virtual machine, real lnd can run [much longer](reference/watchdog.md#limits).",
  "Chain backend":
    "A lab's nodes share its chain. A standalone node has no chain, even if it is configured for btcd or bitcoind. With neutrino, it stays in RPC_ACTIVE.",
  "A chain backend that lags":
    "Every node sees the whole chain. If a real successor's backend lacks the wallet's last blocks, lnd 0.22 rewinds the wallet and exits, and earlier releases wait in RPC_ACTIVE.",
  "An old chain tip":
    "A node stays synced however old the last block is. If that block is over two hours old, real lnd is not synced and opens no channels, even on regtest.",
  "A failover at a point":
    "In [`fail-at` and a sweep](reference/sweep.md#faults), only an `outage` lasts as long as the quickest real failover.",
  "Other faults at a point":
    "After a `disconnect`, the simulated node always notices that the caller has gone, and carries out the interrupted call before your app's retry. Real lnd guarantees neither, which can [cost a payment](guides/safe-payments.md#when-a-refund-is-safe). After an `abort`, your app gets an error in lnd's format, whereas a real proxy may send HTML.",
  SubscribeTransactions:
    "A confirmation has `num_confirmations` 1, except after a reorg. Real lnd can report more at any time, so test for at least 1.",
  Streams:
    "After SIGTERM, real lnd sometimes exits before it has sent a stream's last frame. Ours always sends it, so test your app with `kill` too.",
  Databases:
    "bolt, etcd and Postgres work, but in our own format, which lnd cannot open. sqlite is refused.",
  "The migration to native SQL":
    "Invoices and payments keep their indexes. Real lnd [numbers them again](guides/native-sql.md#migrate-to-native-sql), so rehearse the migration on real lnd.",
  "Native SQL's invoices and payments":
    "Judging by its source, real lnd can store concurrent payments out of order, and leaves a gap in an index when a transaction is rolled back. The simulation does neither.",
  "An outage of Postgres":
    "In a lab, it closes no channel, and no node misses a block. On real lnd, [both can happen](guides/operations.md#what-fails-over), although 0.22 retries a missed block.",
  "Postgres DSNs": "Kerberos and OAuth are not supported.",
  "Health checks": "Only the leader check runs, and in a lab also the check of the chain backend.",
  Wallet:
    "InitWallet refuses an extended key and watch-only accounts. An existing seed does not rescan the chain.",
  Configuration:
    "A node only warns of [the mistakes in lnd's election guide](guides/lnd-guide.md), unless it has `--sim.strict`.",
  "Refused flags": `A node refuses to start with these values, because they would change a payment's outcome and are not simulated: ${unsimulatedValues.map(({ name, range }) => `\`--${name}\` ${range}`).join(", ")}.`,
  lncli:
    `These commands are refused: ${codeList([...unsupportedCommands.keys()].sort())}. ` +
    "So are `--profile`, `--socksproxy`, the backup flags of `create`, and addresses other than regtest's in `wallet psbt fundtemplate`. The real lncli works too.",
};

/** Where payments differ from those between real nodes. */
export const paymentDifferences: Differences = {
  "Blinded paths": "Only simulated nodes can pay them, and they have at most 5 hops.",
  Onions: "There are none, so an interceptor's `onion_blob` is all zeros.",
  "Offline nodes":
    "An HTLC is resolved only while its payer and payee run, or on chain. A channel to an offline peer is never disabled in the graph, whereas lnd disables it after 20 minutes.",
  "Released invoices":
    "The [released stage](reference/payments.md#receive-a-payment) waits for a lookup, whereas on real lnd it takes an exchange of commitments. The payee's balances follow at its end, but the payer's change at once, and the payee can already spend the money. A cluster in memory skips the stage on a healthy channel.",
  "After a force close":
    "The other side still accepts payments for the channel until the close is final or it disconnects. lnd disconnects a minute after the first unanswered HTLC, and may leave later ones in flight.",
  "Fee exposure":
    "No HTLC fails because of lnd's limit on a channel's commitment fee and dust, which is 500,000 satoshis by default.",
  Limits:
    "A payment has at most 1,100 attempts, and an invoice at most 2,000 HTLCs. ForwardingHistory has the latest 100,000 forwards of the whole lab.",
};

/** Where channels differ from those between real nodes. */
export const channelDifferences: Differences = {
  Updates:
    "Both sides agree instantly. A channel keeps the commitment fee rate that it was opened with.",
  Openings:
    "A node that is killed while it opens a channel has its coins back at once. By its source, lnd keeps them leased for ten minutes. A channel cannot be force closed before its funding transaction is in the mempool.",
  "Cooperative closes":
    "If the two sides cannot agree on a fee, and the funder cannot pay the estimate either, the close is refused. By its source, lnd retries until someone force closes the channel.",
  "On-chain sweeps":
    "They confirm in the next block, so their fee rate never rises. A real node can need one more block.",
  Backups:
    "They contain no keys, so they restore only channels of the same lab, and a real lnd cannot use them.",
};

/** Where the lab's chain and its JSON-RPC differ from Bitcoin Core 30 on regtest. */
export const bitcoindDifferences: Differences = {
  Evidence:
    "Our bitcoind follows Bitcoin Core's source and recordings of Bitcoin Knots. It has not been compared with a running Bitcoin Core.",
  Chain:
    "The chain ends at 100,000 blocks. One call mines at most 10,000, and `leaderlab mine` at most 1,000.",
  Network: "There are no peers and no ZMQ. A real lnd cannot use the chain as a backend.",
  Fees: "The estimate for every target is the lab's fee rate, whereas bitcoind has none on regtest.",
  Wallets:
    'The wallet `""` owns the blocks that the lab mines, and serves every request until you create another. Watch-only, blank and encrypted wallets and `avoid_reuse` are refused. The change of a payment is always its last output, whereas bitcoind puts it anywhere.',
  Faucet:
    "If there are too few mature coins, `leaderlab fund` and the default wallet spend immature ones, which software that validates blocks rejects. Mine 100 blocks before you take 50 BTC or more.",
  "Raw transactions":
    "`sendrawtransaction` and lnd's PublishTransaction refuse OP_CODESEPARATOR, reserved opcodes, taproot annexes and more than 250 signatures in an input. `sendrawtransaction` also refuses version 3.",
  Methods: "[Some methods](reference/bitcoind.md#methods) are not simulated.",
};
