import { close, connect, recordPending } from "../chain/steps.ts";
import type { ChannelRef, Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  type Fields,
  foreignAddress,
  list,
  type NodeName,
} from "../values.ts";
import { deposit, type OnChain, recordWallet, skipEvents } from "./lnd-steps.ts";

/** Opens and confirms a channel from alice to bob, at the estimated fee rate. */
async function open(s: Story, v: OnChain, name: string, fields: Fields = {}): Promise<ChannelRef> {
  const order = {
    node_pubkey: b64(s.key.bob),
    local_funding_amount: 1_000_000,
    push_sat: 200_000,
    ...fields,
  };
  const channel = s.point(
    name,
    await s.post(`open ${name}`, alice, "/v1/channels", order, { ignore: ["output_index"] }),
  );
  await recordWallet(s, v, `${name} opening`);
  await s.mine(6);
  await s.untilActive(channel, [alice, bob]);
  await skipEvents(s, v);
  return channel;
}

/** Confirms a cooperative close, and records its end. */
async function finish(s: Story, v: OnChain, name: string): Promise<void> {
  await s.mine(1);
  await recordWallet(s, v, `${name} confirmed`);
  await s.mine(5);
  await s.pause(1);
  const view = (reply: unknown) =>
    list(reply, "channels").find((channel) => at(channel, "close_height") === s.height - 5);
  for (const node of [alice, bob])
    await s.get(`${name} closed at ${node}`, node, "/v1/channels/closed", { view });
}

/** Cooperative closes on which both sides agree. */
export async function agreed(s: Story, v: OnChain): Promise<void> {
  await deposit(s, v, alice, 1);
  await connect(s, alice, bob);
  await skipEvents(s, v);
  const queries = {
    estimate: "",
    cheap: "sat_per_vbyte=10",
    dear: "sat_per_vbyte=200",
    "raised-limit": "sat_per_vbyte=2&max_fee_per_vbyte=30",
    elsewhere: `delivery_address=${foreignAddress}`,
  };
  for (const [name, query] of Object.entries(queries)) {
    const updates = await close(s, alice, await open(s, v, name), query);
    await recordWallet(s, v, `${name} closing`);
    await finish(s, v, name);
    await s.take(`${name} final update`, updates, { ignore: ["pk_script"] });
  }
}

/** Negotiations that break off, after which the two sides close at the estimate. */
export async function brokenOff(s: Story, v: OnChain): Promise<void> {
  const cases: Readonly<Record<string, readonly [NodeName, string]>> = {
    "too-cheap": [alice, "sat_per_vbyte=2"],
    "low-limit": [
      alice,
      `sat_per_vbyte=10&max_fee_per_vbyte=12&delivery_address=${foreignAddress}`,
    ],
    unaffordable: [alice, "sat_per_vbyte=5000"],
    "peer-too-dear": [bob, "sat_per_vbyte=500"],
  };
  for (const [name, [closer, query]] of Object.entries(cases)) {
    const channel = await open(s, v, name);
    const peerEvents = await s.subscribe(alice, "/v1/peers/subscribe");
    const updates = s.open(closer, "DELETE", `/v1/channels/${channel.path}?${query}`);
    await s.poll(() => peerEvents.lines.length > 0, 10, 20);
    // Whether the closing transaction exists yet is a race with the reconnect.
    const ignore = ["closing_txid"];
    for (const node of [alice, bob])
      await s.get(`${name} waits at ${node}`, node, "/v1/channels/pending", { ignore });
    await s.get(`${name} is not listed`, alice, "/v1/channels");
    await s.until(
      alice,
      "/v1/channels/pending",
      (reply) => at(reply, "waiting_close_channels.0.closing_txid") !== "",
      90,
    );
    // If both sides dial at once, lnd reports a change twice.
    const view = (lines: readonly unknown[]) => [
      ...new Set(lines.map((line) => at(line, "result.type"))),
    ];
    await s.take(`${name} peer events`, peerEvents, { count: 2, view, close: true });
    await recordWallet(s, v, `${name} closing`);
    await finish(s, v, name);
    await s.take(`${name} updates`, updates, { seconds: 2, close: true });
  }
}

/** A force close by alice, until she has swept her balance. */
export async function forced(s: Story, v: OnChain): Promise<void> {
  const updates = await close(
    s,
    alice,
    await open(s, v, "forced", { private: true }),
    "force=true",
  );
  await recordWallet(s, v, "published");
  await recordPending(s, "published", [alice]);
  let confirmations = 0;
  for (const blocks of [1, 1, 1, 1, 139, 1, 1, 1]) {
    await s.mine(blocks);
    confirmations += blocks;
    await recordWallet(s, v, `block ${confirmations}`);
    await recordPending(s, `block ${confirmations}`, [alice, bob]);
  }
  await s.mine(6);
  await s.take("final update", updates);
  for (const node of [alice, bob]) {
    const view = (reply: unknown) =>
      list(reply, "channels").filter((channel) => /FORCE/.test(String(at(channel, "close_type"))));
    await s.get(`closed at ${node}`, node, "/v1/channels/closed", {
      view,
      ignore: ["output_index"],
    });
    await s.get(`wallet of ${node}`, node, "/v1/balance/blockchain");
  }
}
