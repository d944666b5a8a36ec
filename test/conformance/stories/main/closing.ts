import type { ChannelRef, Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  foreignAddress,
  reverseHex,
  text,
  unb64,
  unknownHash,
  url64,
} from "../values.ts";
import type { Shared } from "./shared.ts";

export async function closing(s: Story, v: Shared): Promise<void> {
  const close = (channel: ChannelRef, query = "") => `/v1/channels/${channel.path}${query}`;
  await s.streamed("unknown channel", alice, "DELETE", `/v1/channels/${unknownHash}/0`);
  await s.streamed("bad txid", alice, "DELETE", "/v1/channels/xyz/0");
  await s.streamed("wrong index", alice, "DELETE", `/v1/channels/${v.ab.txid}/7`);
  await s.streamed(
    "force with a rate",
    alice,
    "DELETE",
    close(v.ab, "?force=true&sat_per_vbyte=5"),
  );
  await s.streamed(
    "bad delivery address",
    alice,
    "DELETE",
    close(v.ab, "?delivery_address=nonsense"),
  );
  await s.delete("abandon without consent", alice, `/v1/channels/abandon/${v.ab.path}`);
  const events = await s.subscribe(bob, "/v1/channels/subscribe");
  const stream = s.open(alice, "DELETE", close(v.ab, "?sat_per_vbyte=4"));
  s.name(
    "tx:close-ab",
    reverseHex(
      unb64(text(await s.take("cooperative", stream, { count: 1 }), "0.result.close_pending.txid")),
    ),
  );
  await s.pause(1.5);
  await s.get("waiting at the closer", alice, "/v1/channels/pending");
  await s.get("waiting at the other end", bob, "/v1/channels/pending");
  await s.get("listed while closing", alice, "/v1/channels", { query: { public_only: "true" } });
  await s.get("wallet while closing", alice, "/v1/balance/blockchain");
  await s.get("channel balance while closing", alice, "/v1/balance/channels");
  await s.streamed("close twice", alice, "DELETE", close(v.ab), { seconds: 3 });
  await s.mine(1);
  await s.get("after one block", alice, "/v1/channels/pending");
  await s.get("edge after one block", carol, `/v1/graph/edge/${v.ab.id}`);
  await s.mine(5);
  await s.take("end of the stream", stream, { close: true });
  await s.take("kinds of events", events, {
    count: 3,
    close: true,
    view: (lines) =>
      lines.map((line) => at(line, "result.type")).filter((type) => type !== "CHANNEL_UPDATE"),
  });
  await s.get("closed at the closer", alice, "/v1/channels/closed");
  await s.get("closed at the other end", bob, "/v1/channels/closed");
  await s.get("closing transaction", bob, "/v1/transactions", {
    query: { start_height: s.height - 5, end_height: -1 },
  });
  await s.get("wallet after close", alice, "/v1/balance/blockchain");
  await s.streamed("close what is closed", alice, "DELETE", close(v.ab), { seconds: 3 });
}

export async function forcing(s: Story, v: Shared): Promise<void> {
  const stream = s.open(bob, "DELETE", `/v1/channels/${v.bc.path}?force=true`);
  s.name(
    "tx:force-bc",
    reverseHex(
      unb64(text(await s.take("force", stream, { count: 1 }), "0.result.close_pending.txid")),
    ),
  );
  await s.pause(1.5);
  await s.get("waiting at the closer", bob, "/v1/channels/pending");
  await s.get("other end before a block", carol, "/v1/channels", {
    query: { public_only: "true" },
    only: ["channels.0.active", "channels.0.chan_status_flags"],
  });
  await s.streamed("force twice", bob, "DELETE", `/v1/channels/${v.bc.path}?force=true`, {
    seconds: 3,
    count: 1,
  });
  await s.mine(1);
  await s.pause(1);
  await s.get("after one block", bob, "/v1/channels/pending");
  await s.mine(1);
  await s.mine(1);
  await s.pause(1.5);
  await s.take("end of the stream", stream, { seconds: 5, close: true });
  await s.get("after three blocks", bob, "/v1/channels/pending");
  await s.get("other end after three blocks", carol, "/v1/channels/pending");
  await s.get("wallet of other end after three blocks", carol, "/v1/balance/blockchain", {
    only: ["confirmed_balance"],
  });
  await s.get("closed after three blocks", bob, "/v1/channels/closed", {
    query: { local_force: "true" },
  });
  await s.get("pending sweeps", bob, "/v2/wallet/sweeps/pending", { ignore: ["output_index"] });
  for (let block = 0; block < 4; block++) await s.mine(1);
  await s.get("other end after seven blocks", carol, "/v1/channels/pending");
  await s.get("closed at the other end", carol, "/v1/channels/closed", {
    query: { remote_force: "true" },
  });
  await s.mine(135);
  await s.get("shortly before maturity", bob, "/v1/channels/pending");
  for (let block = 0; block < 8; block++) await s.mine(1);
  await s.get("after maturity", bob, "/v1/channels/pending");
  await s.get("closed after maturity", bob, "/v1/channels/closed", {
    query: { local_force: "true" },
  });
  await s.get("sweeps", bob, "/v2/wallet/sweeps");
  await s.get("wallet after the sweep", bob, "/v1/balance/blockchain");
  await s.get("graph at the end", alice, "/v1/graph", { ignore: ["features", "alias"] });
}

export async function forcingWithHtlc(s: Story, v: Shared): Promise<void> {
  const held = await s.hold("caught", carol, { value: 20_000 });
  const payment = s.open(alice, "POST", "/v2/router/send", {
    payment_request: held.request,
    timeout_seconds: 15,
    no_inflight_updates: true,
  });
  await s.until(
    carol,
    `/v1/invoice/${held.hash}`,
    (invoice) => text(invoice, "state") === "ACCEPTED",
  );
  await s.settleHtlcs(2);
  const stream = s.open(alice, "DELETE", `/v1/channels/${v.ac.path}?force=true`);
  s.name(
    "tx:force-ac",
    reverseHex(
      unb64(
        text(
          await s.take("force", stream, { count: 1, close: true }),
          "0.result.close_pending.txid",
        ),
      ),
    ),
  );
  for (let block = 0; block < 3; block++) await s.mine(1);
  await s.pause(1.5);
  const outcome = (lines: readonly unknown[]) =>
    lines.map((line) => [at(line, "result.status"), at(line, "result.failure_reason")]);
  await s.take("payer after three blocks", payment, { seconds: 1, view: outcome });
  await s.get("invoice after three blocks", carol, `/v1/invoice/${held.hash}`, { only: ["state"] });
  await s.get("htlc in limbo", alice, "/v1/channels/pending", {
    only: ["pending_force_closing_channels.0.pending_htlcs", "total_limbo_balance"],
  });
  await s.post("settle on the chain", carol, "/v2/invoices/settle", {
    preimage: b64(held.preimage),
  });
  for (let block = 0; block < 7; block++) await s.mine(1);
  await s.streamed(
    "payer in the end",
    alice,
    "GET",
    `/v2/router/track/${url64(held.hash)}?no_inflight_updates=true`,
    { seconds: 5, view: outcome },
  );
}

/** Requests that would change every later step if they wrongly succeeded. */
export async function last(s: Story): Promise<void> {
  const order = {
    node_pubkey: b64(s.key.carol),
    local_funding_amount: 100_000,
    sat_per_vbyte: 2,
    private: true,
  };
  await s.post("one more channel", alice, "/v1/channels", order);
  await s.post("second pending channel", alice, "/v1/channels", {
    ...order,
    spend_unconfirmed: true,
  });
  await s.mine(1);
  const funded = await s.ask(bob, "POST", "/v2/wallet/psbt/fund", {
    raw: { outputs: { [foreignAddress]: 20_000 } },
    sat_per_vbyte: 2,
  });
  const raw = unb64(
    text(
      await s.ask(bob, "POST", "/v2/wallet/psbt/finalize", {
        funded_psbt: text(funded, "funded_psbt"),
      }),
      "raw_final_tx",
    ),
  );
  // Lowers the output from 20,000 to 19,000 satoshis, in little-endian hex.
  const altered = raw.replace("204e000000000000", "384a000000000000");
  await s.post(
    "publish with a signature that does not fit",
    bob,
    "/v2/wallet/tx",
    { tx_hex: b64(altered) },
    { ignore: ["message"] },
  );
  await s.post("send without rate or target", alice, "/v1/transactions", {
    addr: foreignAddress,
    amount: 10_000,
  });
  await s.mine(1);
  await s.post("send at an absurd rate", alice, "/v1/transactions", {
    addr: foreignAddress,
    amount: 50_000,
    sat_per_vbyte: 5000,
  });
  await s.post("send all", carol, "/v1/transactions", {
    addr: foreignAddress,
    send_all: true,
    sat_per_vbyte: 2,
  });
  await s.pause(1);
  await s.get("wallet after send all", carol, "/v1/balance/blockchain", {
    only: ["confirmed_balance", "unconfirmed_balance", "reserved_balance_anchor_chan"],
  });
  await s.delete("disconnect with open channel", alice, `/v1/peers/${s.key.carol}`);
}
