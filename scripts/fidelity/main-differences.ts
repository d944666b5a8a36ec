import type { Differences } from "./differences.ts";

/**
 * The differences that are most likely to mislead, starting with those that can cost money.
 * Each says what the lab does, what the real program does, and what to do about it.
 */
export const mainDifferences: Differences = {
  "Split brain":
    "In the lab, an old leader's [late write](reference/payments.md#split-brain) force closes the channel at once, and the nodes run on. Real lnd can also panic, fail to restart, or show no harm until its next restart, and its open transaction can block the failover. [Install the watchdog and the fence](split-brain.md#what-prevents-it).",
  "Shutdown without etcd":
    "A simulated leader exits within 65 s of its failed leader check, as a real one without channels does. With a channel and its data in etcd, lnd was [active for minutes](evidence.md#a-partitioned-leader), so a real split brain can outlast a simulated one. `timing` allows for that. Don't rely on the TTL alone: run [the watchdog](reference/watchdog.md).",
  "Peers after a failover":
    "A successor gets all peers at once, or within 2 s in a sweep or with `--lag`. A real peer that accepts no inbound connections keeps dialling the dead leader's address. A peer that opened the connection [stays with the old leader](split-brain.md#which-node-a-peer-keeps). [Route the peer port to the leader](guides/one-node-to-cluster.md#the-peer-port), and drill with a channel.",
  "Interrupted payments":
    "A simulated successor resumes each payment, and sends its missing parts. lnd only waits for the parts already sent, and after a freeze under load it [often left payments `IN_FLIGHT`](evidence.md#a-frozen-leader). Test your app with [a payment that hangs](reference/counterparty.md#stuck-payments). Follow [the rule for refunds](guides/safe-payments.md#when-a-refund-is-safe).",
  "Old channel states":
    "The lab has no breaches or justice transactions. A real node that publishes a revoked state can lose the channel's funds. Never start lnd on a database backup or a lagging replica; keep [channel backups](guides/one-node-to-cluster.md#channel-backups) as a last resort.",
  Confirmations:
    "The lab mines transactions whatever their fee, and refuses a reorg or a replacement that reaches a channel's. On a real chain, a funding or a close can be undone, and a cheap sweep can miss its deadline. Test those with real lnd and bitcoind.",
  "Instant updates":
    "By default, balances, blocks and gossip are visible at once. Real nodes lag, and a new leader fails payments until its channels are active, which by default only [a sweep and `fail-at`](reference/sweep.md#inactive-channels) show. Run your tests with [`--lag`](reference/payments.md#lag) too.",
  "Failover time":
    "A lab fails over in seconds, because its TTL is 3 s and its nodes start quickly. lnd's default TTL is 90 s, and its takeover grows with the graph, its channels and its history, which `timing`, `check` and scenarios do not model. [Estimate your takeover](guides/native-sql.md#estimate-your-takeover), and test your app's timeouts with your real `--ttl`.",
  Certificates:
    "The nodes of a lab's cluster share one TLS certificate. Real nodes each generate their own, so clients reject the new leader. [Share a certificate](guides/proxies.md#share-a-certificate) in your deployment.",
};
