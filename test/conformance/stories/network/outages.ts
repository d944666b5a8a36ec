import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, url64 } from "../values.ts";
import { connect, outcomes, resetMissionControl, type Shared } from "./shared.ts";

export async function offline(s: Story, v: Shared): Promise<void> {
  const [first, second] = [
    await s.invoice("first", carol, { value: 1000, private: true }),
    await s.invoice("second", carol, { value: 1000, private: true }),
  ];
  await connect(s, "peer without a channel", alice, carol);
  await s.untilPeers(alice, 2);
  const events = await s.subscribe(bob, "/v1/peers/subscribe");
  await s.stop(carol);
  await s.take("peer offline", events, { count: 1 });
  await s.get("counts", bob, "/v1/getinfo", {
    only: ["num_peers", "num_active_channels", "num_inactive_channels", "synced_to_graph"],
  });
  await s.pay("payee offline, two hops", alice, { payment_request: first.request });
  await s.pay("payee offline, one hop", bob, { payment_request: second.request });
  await s.get("route to an offline peer", bob, `/v1/graph/routes/${s.key.carol}/1000`);
  await connect(s, "connect to an offline node", alice, carol);
  await s.post("enable an inactive channel", bob, "/v2/router/updatechanstatus", {
    chan_point: v.bc.point,
    action: "ENABLE",
  });
  await s.start(carol);
  await s.untilActive(v.bc, [bob, carol]);
  await s.take("peer online", events, { count: 1, close: true, view: (lines) => lines.at(-1) });
  await s.pause(3);
  await s.get("peers after the restart", carol, "/v1/getinfo", {
    only: ["num_peers", "synced_to_graph"],
  });
  await resetMissionControl(s);
  await s.pay("payee is back", alice, { payment_request: first.request }, { view: outcomes });
  // lnd saves mission control once a second.
  await s.pause(2);
  await s.stop(alice);
  await s.get(
    "route over an offline node's channel",
    carol,
    `/v1/graph/routes/${s.key.alice}/1000`,
  );
  await s.start(alice);
  await s.untilActive(v.ab, [alice, bob]);
  await s.get("mission control after a restart", alice, "/v2/router/mc");
}

export async function restarts(s: Story, v: Shared): Promise<void> {
  const held = await s.hold("held", carol, { value: 4000, private: true });
  const payment = s.open(alice, "POST", "/v2/router/send", {
    payment_request: held.request,
    fee_limit_sat: 100,
    no_inflight_updates: true,
  });
  await s.settleHtlcs(4);
  await s.until(
    carol,
    `/v1/invoice/${held.hash}`,
    (invoice) => at(invoice, "state") === "ACCEPTED",
  );
  payment.close();
  await s.stop(alice);
  await s.start(alice);
  await s.untilActive(v.ab, [alice, bob]);
  const tracked = s.open(alice, "GET", `/v2/router/track/${url64(held.hash)}`);
  await s.take("in flight after the payer's restart", tracked, { count: 1, view: outcomes });
  await s.stop(bob);
  await s.get("without peers", alice, "/v1/getinfo", { only: ["num_peers", "synced_to_graph"] });
  await s.post("settle while the forwarder is offline", carol, "/v2/invoices/settle", {
    preimage: b64(held.preimage),
  });
  await s.take("payer while the forwarder is offline", tracked, { seconds: 2, view: outcomes });
  await s.get("payee's channel while the forwarder is offline", carol, "/v1/channels", {
    only: ["channels.0.unsettled_balance", "channels.0.active"],
  });
  await s.start(bob);
  await s.take("payer after the forwarder is back", tracked, { view: outcomes, seconds: 60 });
  await s.untilActive(v.ab, [alice, bob]);
  await s.untilActive(v.bc, [bob, carol]);
  await s.settleHtlcs();
  await s.get("alias after a restart", bob, "/v1/getinfo", { only: ["alias"] });
  await s.delete("disconnect with a channel", carol, `/v1/peers/${s.key.bob}`);
  await s.pause(0.5);
  await s.until(carol, "/v1/getinfo", (info) => at(info, "num_active_channels") === 1, 90);
  await s.get("the peer reconnects", carol, "/v1/getinfo", {
    only: ["num_peers", "num_active_channels"],
  });
  await s.untilActive(v.bc, [bob, carol]);
  await s.pause(2);
}
