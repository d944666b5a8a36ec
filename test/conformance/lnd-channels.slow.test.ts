import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { request } from "node:https";
import { test } from "node:test";
import { type Network, startNetwork } from "@leaderlab/cluster-core/standalone";
import { type ChannelExchange, differences, readChannelExchanges } from "./recorded-channels.ts";

const timeout = 120_000;
const names = ["alice", "bob", "carol"] as const;
type Name = (typeof names)[number];
type Json = Readonly<Record<string, unknown>>;

interface Reply {
  readonly status: number;
  readonly replies: readonly Json[];
}

/** Three nodes, and the values that earlier requests returned. */
class RecordedLab {
  readonly network: Network;
  readonly keys = {} as Record<Name, string>;
  address = "";
  invoice: Json = {};
  route: unknown = null;
  preimage: Buffer = Buffer.alloc(0);
  /** Requests whose streams are still open. */
  readonly open: Promise<Reply>[] = [];

  constructor(network: Network) {
    this.network = network;
  }

  async learnKeys(): Promise<void> {
    for (const name of names) {
      const { replies } = await this.ask(name, "GET /v1/getinfo");
      this.keys[name] = String(replies[0]?.["identity_pubkey"]);
    }
  }

  base64(name: Name): string {
    return Buffer.from(this.keys[name], "hex").toString("base64");
  }

  /** Replaces our nodes' public keys with the recording's placeholders. */
  named(text: string): string {
    return names.reduce(
      (left, name) =>
        left
          .replaceAll(this.keys[name], `PUB_${name}`)
          .replaceAll(this.base64(name), `PUB64_${name}`),
      text,
    );
  }

  ask(node: string, line: string, body?: unknown): Promise<Reply> {
    const [method = "", path = ""] = line.split(" ");
    const { restUrl, cert, macaroon } = this.network.node(node);
    const headers = { "Grpc-Metadata-macaroon": macaroon, "Content-Type": "application/json" };
    return new Promise((resolve, reject) => {
      const asked = request(`${restUrl}${path}`, { method, ca: cert, headers }, (response) => {
        let text = "";
        response.on("data", (part) => (text += part));
        response.on("end", () => {
          const lines = text.trim().split("\n");
          const replies = lines.map((one) => {
            const parsed = JSON.parse(one) as Json;
            return (parsed["result"] ?? parsed) as Json;
          });
          resolve({ status: response.statusCode ?? 0, replies });
        });
      });
      asked.on("error", reject);
      asked.end(body === undefined ? undefined : JSON.stringify(body));
    });
  }
}

const hashOf = (preimage: Buffer) => createHash("sha256").update(preimage).digest("base64");

/** Request bodies that use our keys and invoices instead of the recorded ones. */
const bodies: Record<string, (lab: RecordedLab, exchange: ChannelExchange) => unknown> = {
  "POST /v1/transactions": ({ address }) => ({
    addr: address,
    amount: "5000000",
    sat_per_vbyte: "2",
  }),
  "POST /v1/peers": ({ keys }, { node }) => ({
    addr: { pubkey: node === "alice" ? keys.bob : keys.carol, host: "127.0.0.1:9735" },
  }),
  "POST /v1/channels": ({ keys }) => ({
    node_pubkey_string: keys.carol,
    local_funding_amount: "2000000",
  }),
  "POST /v1/invoices": (_lab, { step }) =>
    step.startsWith("pay ")
      ? { value: "10000", memo: "coffee" }
      : { value: step.startsWith("too large") ? "1500000" : "2000" },
  "POST /v2/router/route/estimatefee": (lab, { run }) =>
    run === 1
      ? { dest: lab.base64("carol"), amt_sat: "10000" }
      : { payment_request: lab.invoice["payment_request"], timeout: 10 },
  "POST /v2/router/send": (lab, { step }) => {
    if (step.startsWith("Probe")) {
      const payment_hash = randomBytes(32).toString("base64");
      return {
        dest: lab.base64("carol"),
        amt: "100",
        payment_hash,
        timeout_seconds: 10,
        fee_limit_sat: "10",
      };
    }
    if (step !== "keysend") {
      return {
        payment_request: lab.invoice["payment_request"],
        timeout_seconds: 10,
        fee_limit_sat: "10000",
      };
    }
    const preimage = randomBytes(32);
    return {
      dest: lab.base64("carol"),
      amt: "50",
      payment_hash: hashOf(preimage),
      dest_custom_records: { "5482373484": preimage.toString("base64") },
      timeout_seconds: 20,
      fee_limit_sat: "10",
    };
  },
  "POST /v1/switch": () => ({ start_time: "0", end_time: "1999999999", num_max_events: 10 }),
  "POST /v2/router/route": (lab) => ({
    amt_msat: "2000000",
    hop_pubkeys: [lab.base64("bob"), lab.base64("carol")],
    final_cltv_delta: 80,
    payment_addr: lab.invoice["payment_addr"],
  }),
  "POST /v2/router/route/send": (lab, { step }) => ({
    payment_hash: /probe/i.test(step) ? randomBytes(32).toString("base64") : lab.invoice["r_hash"],
    route: lab.route,
  }),
  "POST /v2/invoices/hodl": ({ preimage }) => ({ hash: hashOf(preimage), value: "3000" }),
  "POST /v2/invoices/settle": ({ preimage }) => ({ preimage: preimage.toString("base64") }),
  "POST /v2/invoices/cancel": ({ preimage }) => ({ payment_hash: hashOf(preimage) }),
  "POST /v1/chanpolicy": () => ({
    global: true,
    base_fee_msat: "1000",
    fee_rate_ppm: 250,
    time_lock_delta: 80,
  }),
};

const channelOf = async (lab: RecordedLab, node: Name): Promise<string> => {
  const { replies } = await lab.ask(node, "GET /v1/channels");
  const channels = (replies[0]?.["channels"] ?? []) as readonly Json[];
  return String(channels[0]?.["channel_point"]).replace(":", "/");
};

/** Polls until a request on another stream has taken effect. */
async function until(lab: RecordedLab, node: Name, line: string, effect: RegExp): Promise<void> {
  for (let tries = 0; tries < 500; tries++) {
    const { replies } = await lab.ask(node, line);
    if (effect.test(JSON.stringify(replies))) return;
  }
  throw new Error(`${line} never has ${effect}`);
}

/** The setup for each recorded step, by step name. */
const steps: Record<string, (lab: RecordedLab) => void | Promise<void>> = {
  "mine 1 confirm SendCoins": ({ network }) => network.mine(1),
  async "open alice→bob"(lab) {
    const amounts = { local_funding_amount: "1000000", push_sat: "200000" };
    const order = { node_pubkey: lab.base64("bob"), ...amounts };
    lab.open.push(lab.ask("alice", "POST /v1/channels/stream", order));
    await until(lab, "alice", "GET /v1/channels/pending", /pending_open_channels":\[\{/);
  },
  "mine 1 confirm channel (defaultchanconfs=1)": ({ network }) => network.mine(1),
  "mine 6 6 more: channels announced": ({ network }) => network.mine(6),
  async "peer goes and comes"(lab) {
    await lab.ask("bob", `DELETE /v1/peers/${lab.keys.carol}`);
    assert.deepEqual((await lab.ask("carol", "GET /v1/peers")).replies, [{ peers: [] }]);
    assert.deepEqual((await lab.ask("carol", "GET /v1/channels?active_only=true")).replies, [
      { channels: [] },
    ]);
  },
  async "cooperative close alice→bob"(lab) {
    const addr = { pubkey: lab.keys.carol, host: "127.0.0.1:9735" };
    assert.equal((await lab.ask("bob", "POST /v1/peers", { addr })).status, 200);
    await until(lab, "carol", "GET /v1/channels", /"active":true/);
    lab.open.push(lab.ask("alice", `DELETE /v1/channels/${await channelOf(lab, "alice")}`));
    await until(lab, "alice", "GET /v1/channels/pending", /waiting_close_channels":\[\{/);
  },
  "mine 1 confirm close": ({ network }) => network.mine(1),
  async "force close bob→carol"(lab) {
    const channel = await channelOf(lab, "bob");
    lab.open.push(lab.ask("bob", `DELETE /v1/channels/${channel}?force=true`));
    await until(lab, "bob", "GET /v1/channels", /"channels":\[\]/);
  },
  "mine 1 confirm force close": ({ network }) => network.mine(1),
  "mine 2 sweep": ({ network }) => network.mine(152),
};

/** Saves the parts of a response that later requests need. */
function remember(lab: RecordedLab, line: string, reply: Json): void {
  if (line.startsWith("GET /v1/newaddress")) lab.address = String(reply["address"]);
  if (line === "POST /v1/invoices") lab.invoice = reply;
  if (line === "POST /v2/router/route") lab.route = reply["route"] ?? null;
}

async function repeat(lab: RecordedLab, exchange: ChannelExchange): Promise<void> {
  const { node, request: line, replies: recorded, status } = exchange;
  if (line === "POST /v2/invoices/hodl") lab.preimage = randomBytes(32);
  const own = line
    .replace("?peer=PUB_carol", `?peer=${Buffer.from(lab.keys.carol, "hex").toString("base64url")}`)
    .replace(/PUB_(\w+)/, (_text, name: Name) => lab.keys[name])
    .replace("ADDRESS", lab.address);
  const answered = await lab.ask(node, own, bodies[line]?.(lab, exchange));
  remember(lab, line, answered.replies[0] ?? {});
  if (line === "POST /v2/invoices/hodl") {
    const payment_request = answered.replies[0]?.["payment_request"];
    const order = { payment_request, timeout_seconds: 30, fee_limit_sat: "100" };
    lab.open.push(lab.ask("alice", "POST /v2/router/send", order));
    await until(lab, "carol", "GET /v1/invoices?reversed=true&num_max_invoices=1", /ACCEPTED/);
  }
  const replies = JSON.parse(lab.named(JSON.stringify(answered.replies)));
  assert.deepEqual(differences(recorded, replies), []);
  assert.equal(answered.status, status);
}

for (const run of [1, 2] as const) {
  test(`three nodes with channels respond as real lnd nodes did, run ${run}`, {
    timeout,
  }, async (t) => {
    await using network = await startNetwork({
      nodes: names,
      lndFlags: [
        "--sim.version=0.21.8",
        "--accept-keysend",
        "--bitcoin.defaultchanconfs=1",
        "--protocol.option-scid-alias",
      ],
      channels:
        run === 1
          ? []
          : [
              { from: "alice", to: "bob", capacity: 1_000_000, pushed: 200_000 },
              { from: "bob", to: "carol", capacity: 2_000_000 },
            ],
    });
    const lab = new RecordedLab(network);
    await lab.learnKeys();
    if (run === 1) {
      // Fees depend on the output type, and the recorded node's UTXOs were P2WPKH.
      const { replies } = await lab.ask("alice", "GET /v1/newaddress?type=WITNESS_PUBKEY_HASH");
      await network.fund(String(replies[0]?.["address"]), 20_000_000);
    }
    let step = "";
    for (const exchange of readChannelExchanges().filter((one) => one.run === run)) {
      if (exchange.step !== step) await steps[exchange.step]?.(lab);
      step = exchange.step;
      const { node, request: line } = exchange;
      await t.test(`${step}: ${node} ${line.slice(0, 60)}`, () => repeat(lab, exchange));
    }
    network.mine(6);
    await Promise.all(lab.open);
  });
}
