import { unsupportedCommands } from "../../packages/lnd/lncli/src/commands/unsupported.ts";
import { unsimulatedValues } from "../../packages/lnd/node/src/config/unsimulated-flags.ts";
import { codeList } from "../reference/markdown.ts";
import type { Differences } from "./differences.ts";

/** Where our lnd differs from lnd master of August 2026 (0.21.99-beta). */
export const lndDifferences: Differences = {
  Peers:
    "There is no peer protocol, so nodes reach only other simulated nodes. ConnectPeer [ignores the host](reference/payments.md#connect-peers).",
  "Two leaders":
    "If two leaders share a wallet, the peers connect to the one that last started or paid. Real nodes keep taking the peers from each other, with a backoff. An old leader makes late writes only for payments. You cannot inject faults between a node and its peers. Instead, a node that is partitioned from etcd also fails to notice that its peers have disconnected.",
  "Watchdog and fence":
    "The simulated [watchdog](reference/watchdog.md#in-a-lab) has no setting for its start timeout. After a freeze, lnd always runs for 0.5 s before the kill; in a paused virtual machine it can run [much longer](reference/watchdog.md#limits). While the watchdog waits for etcd, a simulated node reports `WAITING_TO_START`, and exits with 1 if it is stopped. The real script has not started lnd at that point, and exits with 0. The simulated fence waits 3 s for the old leader only if the lab has a watchdog too, and the real one always does. In a handover, the simulated watchdog never dies with lnd, and its calls to etcd take milliseconds because it starts no etcdctl. It always knows lnd's lease, whereas the real one leaves a lease to expire until it has found the key. If another process has joined with the same ID, it leaves the lease only while that key exists, and a planned stop still kills lnd. It never turns the handover off, for example for a wrapper or a read-only etcd role.",
  "Chain backend":
    "A lab's nodes share its chain. A standalone node behaves as with `nochainbackend`, even if it is configured for btcd or bitcoind. With neutrino, it stays in RPC_ACTIVE.",
  "A lost chain backend":
    "While [bitcoind is stopped](reference/lab.md#a-lost-chain-backend), every version follows one recording of lnd 0.21.2, and lnd's source for related calls. Other calls answer as usual, and a node still sees the transactions that its peers publish. A waiting call goes on as soon as bitcoind is back. Real lnd waits for its next retry, and can then get bitcoind's error -28 while that starts.",
  "An old chain tip":
    "A node stays synced however old the last block is, so that an idle lab keeps working. lnd counts a tip older than two hours as not synced, also on regtest: until the next block, `synced_to_chain` is false, it neither opens nor accepts channels, and a starting node stays in RPC_ACTIVE.",
  "A failover at a point":
    "[`fail-at` and a sweep](reference/sweep.md#points) skip the wait for the lease and the successor's startup, so the outage lasts about 0.1 s unless you set `outage`. A real cluster is down for seconds or minutes.",
  "Other faults at a point":
    "A [`reboot`](reference/sweep.md#faults) answers with lnd's startup errors, but the node keeps running, and its port never closes. After a `disconnect`, the simulated node always notices that the caller has gone, and carries out the interrupted call before your app's retry. Real lnd guarantees neither, which can [cost a payment](guides/safe-payments.md#when-a-refund-is-safe). That fault is not injected into `SettleInvoice` and `CancelInvoice`, which real lnd also finishes without their caller. The error of an `abort` has the format of lnd's own errors, whereas a real proxy may send a REST client a page of HTML, or close that connection.",
  "Chain notifier":
    "RegisterConfirmationsNtfn and RegisterSpendNtfn stay open after their event. lnd ends them with status OK 144 blocks later.",
  SubscribeTransactions:
    "The event for a confirmation always has `num_confirmations` 1. If blocks arrive in a burst, lnd can report 2 or more, so test for at least 1. Whether lnd's event already has the transaction's label is a race. A block reward is always announced twice, first as unconfirmed. lnd with bitcoind does so only sometimes.",
  GetTransactions:
    "A node's own force close stays listed as unconfirmed. By its source, lnd drops it when it restarts after the confirmation. The transactions of a block are always in the block's order. By its source, lnd can shuffle them if a response has more than 12.",
  GetNetworkInfo:
    "Every channel counts. lnd skips some at random, so its counts and sums can be too low.",
  QueryProbability:
    "With `--direct-payments`, any pair of nodes starts at 0.6. lnd returns 0 for a pair without a channel.",
  VerifyMessageWithAddr:
    "A 65-byte signature that yields no key, or an address of an unsupported type, gives `valid: false` where lnd returns an error.",
  Databases:
    "bolt, etcd and Postgres work, in our own format, which lnd cannot open. Only etcd's key layout and Postgres' table names are lnd's. sqlite is refused.",
  "Lease IDs":
    "On real sockets, a node chooses a lease ID that begins with `1ead1ab0`, where lnd lets etcd choose. On an external etcd, it first makes a few reads, to [look for a real node's data](reference/simulated-lnd.md#a-real-nodes-data).",
  "Calls to etcd":
    "Outside the start, the shutdown and GetInfo, a node makes fewer reads than lnd, over three connections instead of six.",
  Postgres:
    "Transactions have fewer statements than lnd's, so a restart of Postgres under traffic shuts a node down with a different probability. With `--db.use-native-sql`, invoices and payments are in one key-value table, `nativesql_kv`, instead of lnd's relational tables, and the graph stays in `channeldb_kv`. The Postgres of a lab without a folder (PGlite) runs one transaction at a time. In a stored lab, each node's writing transactions take turns, so they never conflict.",
  "The migration to native SQL":
    "It keeps every index of an invoice or a payment. Real lnd [numbers them again](guides/native-sql.md#migrate-to-native-sql), and restarts `settle_index` at 1, so rehearse the migration on real lnd.",
  "Native SQL's invoices and payments":
    "Every simulated release has [the behaviour of 0.21.2](reference/simulated-lnd.md#native-sql) for whatever data it keeps in native SQL. AMP payments are replayed in the order of their settlement, where lnd's query defines no order. Judging by lnd's source, a transaction that Postgres rolls back also leaves a gap in `add_index` or `payment_index`, and concurrent payments can be stored out of order. Neither happens here. lnd also sends new AMP payments to a stream whose `settle_index` is too high, which a simulated node does not.",
  "An outage of Postgres":
    "It closes no channel, and a node misses no block. On real lnd, [both happen](guides/operations.md#what-fails-over).",
  "Postgres DSNs":
    "Kerberos and OAuth are not supported. `channel_binding=require` acts like `prefer`, and `sslsni` and the protocol versions have no effect. A URL may list several IPv6 addresses, which lnd 0.21 refuses.",
  Startup:
    "Nodes in labs, tests and version 1 scenarios start much faster than lnd, unless they have `--sim.kdf-time=2.4s`. In `timing`, `check`, `sim`, version 2 scenarios and `leaderlab lnd` with leader election, they take [as long as lnd](#startup-costs).",
  "etcd lost during a start":
    "Once its wallet is loaded, a starting node gives up at the first 30 s timeout. lnd can keep going through more than three such timeouts.",
  "Health checks":
    "Only the leader check runs, and in a lab the chain backend's. With an interval of 0, the leader check runs continuously. Judging by its source, real lnd would panic.",
  Wallet:
    "Passwords are hashed at a lower scrypt cost than lnd's. InitWallet refuses an extended key and watch-only accounts, and an existing seed does not rescan the chain. The only account besides the default one is `imported`, for ImportTapscript. Coin leases, labels, imported scripts and changes to the node announcement are kept by the lab, not in the database.",
  Signer:
    "Schnorr signatures are valid, but not byte for byte lnd's. Without `key_loc`, SignOutputRaw finds only the keys of the wallet's addresses and about the last 250 derived keys. DeriveSharedKey searches 200 keys of a family.",
  Files:
    "A node does not write lnd's log files, and GetDebugInfo returns the last 1,000 lines. In a stored lab's cluster, it reports `db.backend` as `shared`, a value that lnd does not have.",
  gRPC: "Only the first 64 KiB of a message are read before the state and macaroon checks. A client that offers only HTTP/1.1 is rejected during the TLS handshake, not after it.",
  REST: "A body has at most 1,000,000 JSON values. `--http-header-timeout` applies only to a connection's first request. SubscribeState ends without the error line that lnd often sends.",
  "Integer overflow":
    "Responses may differ where a negative number, NaN or a value above 2^53 makes lnd's arithmetic wrap around or lose precision.",
  Configuration:
    "`--db.etcd.certfile` and `--db.etcd.keyfile` (as lnd's election guide spells them), the flags of lnd's test builds and a missing network only cause a warning; `--sim.strict` rejects them. Host names are not resolved while flags are parsed.",
  "Refused flags":
    `These values would change the outcome of a payment, and are not simulated, so a node refuses to start with them: ${unsimulatedValues.map(({ name, range }) => `\`--${name}\` ${range}`).join(", ")}. ` +
    "A lab that was stored with one runs without it, and says so. A setting of mission control that is out of range is refused at once; lnd exits after it is unlocked. Any other flag without effect only prints a notice.",
  lncli:
    `These commands are refused: ${codeList([...unsupportedCommands.keys()].sort())}. ` +
    "So are `--profile`, `--socksproxy`, the backup flags of `create`, and addresses other than regtest's in `wallet psbt fundtemplate`. The help and the PSBT prompts are our own. The spacing of its JSON does not follow the version, so read it with `jq`. The real lncli works too, but 0.18 reports every refused call as `Wallet is encrypted`.",
};

/** Where payments differ from those between real nodes. */
export const paymentDifferences: Differences = {
  Onions: "There are none. `onion_blob` and the signatures of channel updates are zeros.",
  "Blinded paths":
    "They are masked, not encrypted, so only simulated nodes can pay them. They have at most 5 hops, and the shortest are offered instead of the most probable. A payment over a path that [states too low a fee](reference/payments.md#send-a-payment) fails at once; on lnd it stayed in flight.",
  "Offline nodes":
    "An HTLC is resolved only while its payer and payee (or their successors) run, or on chain. A channel to an offline peer is never disabled in the graph; lnd disables it after 20 minutes.",
  "Repeated forwards":
    "An interceptor gets [a repeat](reference/payments.md#repeated-forwards) of an HTLC only while the outgoing HTLC is pending. Without an interceptor, a reconnect never fails an HTLC that is close to its expiry. Every simulated version offers pending HTLCs to the interceptor again after a force close; real lnd behaves this way only since 0.20.2 and 0.21.1. If the interceptor fails or settles a repeat and the payer then restarts, the outgoing HTLC stays pending, whatever the payee does.",
  "After a force close":
    "The other side still accepts payments for the channel until the close is final or it disconnects. lnd disconnects a minute after the first unanswered HTLC, and may leave later ones in flight.",
  "After a restart":
    "Mission control is rebuilt from the stored payments, so it forgets deleted ones.",
  "Mission control":
    "QueryMissionControl lists its pairs in a fixed order. By its source, lnd's order varies.",
  "Fee exposure":
    "No HTLC fails because a channel's commitment fee and dust HTLCs add up to too much. lnd's default limit is 500,000 satoshis.",
  Limits:
    "A payment has at most 1,100 attempts, and an invoice at most 2,000 HTLCs. ForwardingHistory has the latest 100,000 forwards of the whole lab.",
};

/** Where channels differ from those between real nodes. */
export const channelDifferences: Differences = {
  Updates:
    "Both sides agree instantly, without per-hop delays. A channel keeps the commitment fee rate that it was opened with: 500 sat per 1,000 weight units, unless the lab has a fee rate.",
  Openings:
    "A node that is killed while its peer considers a channel has its coins back at once. lnd still has them leased after its restart, by its source for ten minutes. A channel whose funding transaction is not in the mempool cannot be force closed; abandon it instead.",
  Aliases:
    "Both sides of a zero-conf channel use the same alias, and routes keep using it. A private channel that leaderlab 0.9.0 or earlier opened also forwards by its real ID, so that its invoices stay payable.",
  "Cooperative closes":
    "After [a failed negotiation](reference/payments.md#a-close-that-fails-still-closes), the peers reconnect in one second, and lnd can take longer. If the funder cannot pay the estimate either, the close is refused and the channel stays open; by its source, lnd retries until someone force closes it. A close to an address that is not segwit stalls only that channel; in lnd, the peers also keep disconnecting. If a close pays both shares into one node's wallet, that node's `settled_balance` has only its own; lnd adds both. With rbf-coop-close, only the closing side publishes a transaction; in lnd its peer does too, if it can pay the fee. Between different lnd versions, the closing side decides when the close is final.",
  "Force closes":
    "Taproot commitments are spent by key path, so their claims show no preimage. A node that has settled an HTLC waits for its offline peer even past the expiry; lnd force closes shortly before. When a dust HTLC fails before a route's last hop, the rest of the route fails too; by its source, lnd leaves that pending.",
  "On-chain sweeps":
    "They confirm in the next block, so their fee rate never rises, and `--sweeper.*` has no effect. A sweep's fee can differ by a few satoshis. Nodes react to each block before the next is mined; a real node's sweep during `generate 150` needs one more block.",
  Backups:
    "They contain no keys, so they restore only channels of the same lab, and a real lnd cannot use them.",
};

/** Where the lab's chain and its JSON-RPC differ from Bitcoin Core 30 on regtest. */
export const bitcoindDifferences: Differences = {
  Evidence:
    "Our bitcoind follows Bitcoin Core's source and recordings of Bitcoin Knots. It has not been compared with a running Bitcoin Core.",
  Chain:
    "The chain ends at 100,000 blocks, and one call mines at most 10,000. Nodes count as synced at height 0. In an old stored lab, some blocks have no witness commitment.",
  Network:
    "There are no peers and no ZMQ, and `addnode` has no effect. The cookie file works beside the password; bitcoind writes none if it has `-rpcpassword`. A real lnd cannot use the chain as a backend, and Core Lightning is untested.",
  Fees: "The estimate for every target is the lab's fee rate, 1 sat/vbyte by default; bitcoind has none on regtest. The minimum relay fee is 1 sat/vbyte, not 0.1. A block takes up to 2,000 transactions, oldest first.",
  Wallets:
    'The wallet `""` owns the blocks that the lab mines, at first 5,000 BTC or more, and serves every request until you create another. `listwallets` omits it, so that a set-up script goes on to create its own. With `--empty`, calls that name no wallet fail with `No wallet is loaded` until this wallet has coins, or an address from `getnewaddress` or `-generate`. Watch-only, blank and encrypted wallets and `avoid_reuse` are refused. A payment takes the largest coins first, and its change is the last output; bitcoind puts it anywhere.',
  Faucet:
    "On an empty chain, `leaderlab fund` first mines 100 blocks. If there are too few mature coins, `fund` and the default wallet spend immature block rewards. Software that validates blocks will reject the resulting block. Mine 100 blocks before you take 50 BTC or more. The faucet's own change does not count towards [the limit on unconfirmed chains](reference/bitcoind.md#unconfirmed-chains), and no closing transaction is refused because of that limit.",
  "Raw transactions":
    "`sendrawtransaction` and lnd's PublishTransaction run scripts, but refuse OP_CODESEPARATOR, reserved opcodes, taproot annexes and more than 250 signatures in an input. `sendrawtransaction` also refuses version 3. Only sweeps and rbf-coop-close transactions can be replaced, even though a payment of the wallet signals that it can. Signature operations do not count towards the size.",
  Results:
    "Descriptors, key paths and the dates of keys are left out. `keypoolsize` is always 4,000, and `unbroadcast` and `initialblockdownload` are always false. `size_on_disk` is 0, and the mempool's `usage` is its serialized size. `validateaddress` locates one mistyped character, not two. `help` prints only usage lines, and the error for dust does not mention that a transaction without a fee may have some. [Some methods](reference/bitcoind.md#methods) are not simulated.",
};
