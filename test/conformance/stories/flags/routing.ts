import { outcome, pick } from "../bug-reports/shared.ts";
import { failures } from "../chain/line-network.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, carol, list, url64 } from "../values.ts";

const round = (value: unknown) => Number(value).toFixed(3);

/** Records how likely alice thinks it is that bob can forward each of a few amounts. */
async function recordEstimates(s: Story, title: string): Promise<void> {
  const pairs = { onward: [s.key.bob, s.key.carol], back: [s.key.bob, s.key.alice] };
  for (const sat of [1000, 60_000, 150_000, 300_000, 450_000]) {
    for (const [name, keys] of Object.entries(pairs)) {
      const path = `/v2/router/mc/probability/${keys.map(url64).join("/")}/${sat * 1000}`;
      await s.get(`${title}: ${sat} ${name}`, alice, path, {
        view: (reply) => round(at(reply, "probability")),
      });
    }
    const routes = `/v1/graph/routes/${s.key.carol}/${sat}?use_mission_control=true`;
    await s.get(`${title}: route for ${sat}`, alice, routes, {
      view: (reply) => at(reply, "message") || round(at(reply, "success_prob")),
    });
  }
}

/** The estimator's settings, and the routes that `--routerrpc.minrtprob` rules out. */
export async function estimates(s: Story): Promise<void> {
  await s.get("settings", alice, "/v2/router/mccfg");
  await recordEstimates(s, "untried");
  const pay = async (name: string, value: number) => {
    const { request } = await s.invoice(name, carol, { value });
    await s.pay(name, alice, { payment_request: request, max_parts: 1 }, failures);
  };
  await pay("unlikely", 450_000);
  await pay("likely", 50_000);
  await recordEstimates(s, "after a success");
  // bob spends so much that alice's next payment fails at him.
  const { request } = await s.invoice("drain", carol, { value: 330_000 });
  await s.pay("drain", "bob", { payment_request: request }, failures);
  const { hash } = s.secret("too large");
  const order = { amt_msat: 140_000_000, hop_pubkeys: [s.key.bob, s.key.carol].map(b64) };
  const route = at(await s.ask(alice, "POST", "/v2/router/route", order), "route");
  await s.post(
    "too large",
    alice,
    "/v2/router/route/send",
    { payment_hash: b64(hash), route },
    {
      only: ["failure.code", "failure.failure_source_index"],
    },
  );
  await s.settleHtlcs();
  await recordEstimates(s, "after a failure");
}

/** The blinded paths of an invoice follow `--routing.blinding.*`, unless the request overrides it. */
export async function blindedPaths(s: Story): Promise<void> {
  const view = (reply: unknown) =>
    list(reply, "blinded_paths").map((path) => [
      ...pick(path, "base_fee_msat proportional_fee_rate total_cltv_delta"),
      ...pick(path, "htlc_min_msat htlc_max_msat blinded_path.introduction_node"),
      list(path, "blinded_path.blinded_hops").length,
    ]);
  const configs = { flags: undefined, overridden: { num_hops: 1 } };
  for (const [name, blinded_path_config] of Object.entries(configs)) {
    const body = { value: 2000, is_blinded: true, blinded_path_config };
    const { request } = await s.invoice(name, carol, body);
    await s.get(name, alice, `/v1/payreq/${request}`, { view });
    // The fees of three hops overflow, so that path cannot be paid.
    if (blinded_path_config)
      await s.pay(`pay ${name}`, alice, { payment_request: request }, outcome);
  }
}
