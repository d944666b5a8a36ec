import { outcomes, resetMissionControl } from "../network/shared.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, type Fields, unknownHash } from "../values.ts";
import { htlcEvents, type Shared, startPayment } from "./shared.ts";

export async function intercepting(s: Story): Promise<void> {
  const intercept = async (title: string, respond: (preimage: string) => Fields) => {
    const client = await s.websocket(bob, "/v2/router/htlcinterceptor");
    const invoice = await s.invoice(title, carol, { value: 2500 });
    const payment = startPayment(s, { payment_request: invoice.request, max_parts: 1 });
    await s.poll(() => client.lines.length > 0, 20);
    client.taken = 1;
    client.send({
      incoming_circuit_key: at(client.lines, "0.result.incoming_circuit_key"),
      ...respond(invoice.preimage),
    });
    await s.take(`client after ${title}`, client, {
      seconds: 1,
      close: true,
      view: (lines) => lines.map((line) => at(line, "error.message", "forward")),
    });
    await s.take(`payer after ${title}`, payment, { view: outcomes });
    await s.settleHtlcs();
    await s.get(`payee after ${title}`, carol, `/v1/invoice/${invoice.hash}`, {
      only: ["state", "amt_paid_msat", "htlcs.0.custom_records"],
    });
    await resetMissionControl(s);
  };
  await intercept("settle", (preimage) => ({ action: "SETTLE", preimage: b64(preimage) }));
  await intercept("wrong preimage", () => ({ action: "SETTLE", preimage: b64(unknownHash) }));
  await intercept("default failure", () => ({ action: "FAIL" }));
  await intercept("onion failure", () => ({ action: "FAIL", failure_code: "INVALID_ONION_HMAC" }));
  await intercept("unsupported failure", () => ({
    action: "FAIL",
    failure_code: "FEE_INSUFFICIENT",
  }));
  await intercept("modified", () => ({
    action: "RESUME_MODIFIED",
    out_amount_msat: 2_500_500,
    out_wire_custom_records: { 70000: b64("02") },
  }));
  await intercept("reduced", () => ({ action: "RESUME_MODIFIED", out_amount_msat: 2_400_000 }));
  await intercept("no key", () => ({ action: "RESUME", incoming_circuit_key: undefined }));
}

export async function forwarding(s: Story, v: Shared): Promise<void> {
  // lnd enforces the minimum that it announces only after a policy update or a restart.
  await s.ask(bob, "POST", "/v1/chanpolicy", {
    chan_point: v.bc.point,
    base_fee_msat: 1000,
    fee_rate_ppm: 1,
    time_lock_delta: 80,
  });
  const [sent, forwarded] = [
    await s.subscribe(alice, "/v2/router/htlcevents"),
    await s.subscribe(bob, "/v2/router/htlcevents"),
  ];
  const build = async (amt_msat: number) =>
    at(
      await s.ask(alice, "POST", "/v2/router/route", {
        amt_msat,
        hop_pubkeys: [b64(s.key.bob), b64(s.key.carol)],
      }),
      "route",
    ) as Fields;
  const route = await build(1_000_000);
  const withHops = (first: Fields, second: Fields = {}) => ({
    ...route,
    hops: [first, second].map((changes, index) => ({
      ...(at(route, `hops.${index}`) as Fields),
      ...changes,
    })),
  });
  const send = async (title: string, changed: Fields) => {
    await s.post(
      title,
      alice,
      "/v2/router/route/send",
      { payment_hash: b64(s.secret(title).hash), route: changed },
      { only: ["status", "failure"] },
    );
    await s.settleHtlcs();
    await s.take(`payer's events of ${title}`, sent, { seconds: 0.2, view: htlcEvents });
    await s.take(`forwarder's events of ${title}`, forwarded, { seconds: 0.2, view: htlcEvents });
    await resetMissionControl(s);
  };
  await send("half the fee", { ...route, total_amt_msat: "1000500" });
  await send(
    "below the minimum",
    withHops({ amt_to_forward_msat: "500" }, { amt_to_forward_msat: "500" }),
  );
  await send("above the maximum", {
    ...withHops({ amt_to_forward_msat: "599000000" }),
    total_amt_msat: "599100000",
  });
  await send("above the balance", await build(590_000_000));
  await send("too soon", withHops({ expiry: s.height + 1 }, { expiry: s.height + 1 }));
  await send("short delta", { ...route, total_time_lock: Number(route["total_time_lock"]) - 1 });
  await send("wrong payee", withHops({}, { pub_key: s.key.alice }));
  await send("less than the onion says", withHops({}, { amt_to_forward_msat: "1000001" }));
  await send("unknown channel", withHops({}, { chan_id: "12345" }));
  await send(
    "back over the same channel",
    withHops({}, { chan_id: at(route, "hops.0.chan_id"), pub_key: s.key.alice }),
  );
  await send("unknown first channel", withHops({ chan_id: "12345" }));
  for (const stream of [sent, forwarded]) stream.close();
}

export async function policies(s: Story, v: Shared): Promise<void> {
  const update = (title: string, fields: Fields) =>
    s.post(title, carol, "/v1/chanpolicy", { base_fee_msat: 10, time_lock_delta: 50, ...fields });
  await update("global", { global: true, fee_rate: 0.0025, max_htlc_msat: 100_000_000 });
  await s.get("report after global", carol, "/v1/fees");
  await update("global false", { global: false });
  await update("foreign channel", { chan_point: v.ab.point });
  await update("negative rate", { chan_point: v.bc.point, fee_rate: -1 });
  await update("minimum of zero", { chan_point: v.bc.point, min_htlc_msat_specified: true });
  await update("bad txid", { chan_point: { funding_txid_str: "zz" } });
  await update("missing edge", { chan_point: v.bc.point, create_missing_edge: true });
  const status = (title: string, action: string) =>
    s.post(title, bob, "/v2/router/updatechanstatus", { chan_point: v.bc.point, action });
  const edge = (title: string) =>
    s.get(title, bob, `/v1/graph/edge/${v.bc.id}`, { ignore: ["fee_base_msat"] });
  await status("disable", "DISABLE");
  await s.untilKnown(v.bc, [alice], (policy) => at(policy, "disabled") === true);
  const invoice = await s.invoice("disabled", carol, { value: 1000 });
  await s.pay(
    "over a disabled channel",
    alice,
    { payment_request: invoice.request },
    { view: outcomes },
  );
  await s.pay(
    "over an own disabled channel",
    bob,
    { payment_request: invoice.request },
    { view: outcomes },
  );
  await status("auto", "AUTO");
  await s.pause(1);
  await edge("edge after auto");
  await status("enable", "ENABLE");
  await s.pause(1);
  await edge("edge after enable");
  const announce = (title: string, fields: Fields) =>
    s.post(title, carol, "/v2/peers/nodeannouncement", fields);
  await announce("color", {
    color: "#FF0000",
    address_updates: [{ action: "ADD", address: "192.0.2.1" }],
  });
  await s.until(
    alice,
    `/v1/graph/node/${s.key.carol}`,
    (info) => at(info, "node.color") === "#ff0000",
  );
  await s.get("node with a new color", alice, `/v1/graph/node/${s.key.carol}`, {
    only: ["node.color", "node.addresses"],
  });
  await announce("bad color", { color: "red" });
  await announce("long alias", { alias: "a".repeat(33) });
  await announce("remove an unknown address", {
    address_updates: [{ action: "REMOVE", address: "192.0.2.9:1" }],
  });
}
