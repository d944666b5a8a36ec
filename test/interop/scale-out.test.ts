import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { test } from "node:test";
import { longTtl } from "../harness/lab-leases.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { startRealEtcdCluster } from "../harness/real-etcd-cluster.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const skip = needs(parts.etcd).skip || needs(parts.postgres).skip;

interface ReadyNode {
  readonly restAddress: string;
  readonly tlsCertPath: string;
  readonly macaroonPath: string;
}

/** Sends a REST request to a node and parses the JSON response. */
function ask(node: ReadyNode, macaroonPath: string, path: string, body?: object) {
  const headers = { "Grpc-Metadata-macaroon": readFileSync(macaroonPath).toString("hex") };
  return new Promise<Record<string, unknown>>((resolve, reject) => {
    const options = { headers, ca: readFileSync(node.tlsCertPath), method: body ? "POST" : "GET" };
    const asked = request(`https://${node.restAddress}${path}`, options, (response) => {
      let text = "";
      response.on("data", (part) => {
        text += part;
      });
      response.on("end", () => resolve(JSON.parse(text)));
    });
    asked.on("error", reject);
    asked.end(body && JSON.stringify(body));
  });
}

test("docs/guides/scale-out.md: three real etcd members with TLS and users, and a real PostgreSQL; both fail for a while", {
  skip,
  timeout: 180_000,
}, async () => {
  using folder = temporaryFolder();
  await using postgres = await startRealPostgres(folder.path);
  await using etcd = await startRealEtcdCluster(folder.path);
  const ports = ["--port", "0", "--rest-port", "0", "--rpc-port", "0"];
  const [user = "", password = ""] = etcd.user.split(":");
  await using up = leaderlab(
    [
      "up",
      "--json",
      ...ports,
      ...etcd.members.flatMap(({ endpoint }) => ["--etcd", endpoint]),
      ...["--etcd-user", user, "--etcd-insecure-skip-verify"],
      ...["--postgres", postgres.dsn, "--ttl", longTtl],
    ],
    { env: { ETCDCTL_PASSWORD: password } },
  );
  const { nodes } = JSON.parse(await up.line(/"kind":"ready"/));
  const [first, second] = nodes as readonly ReadyNode[];
  assert.ok(first !== undefined && second !== undefined);
  await up.line(/"kind":"state","node":"lnd-1","state":"SERVER_ACTIVE"/);
  const { macaroonPath } = first;
  const added = await ask(first, macaroonPath, "/v1/invoices", { value: "21", memo: "kept" });

  // Without its etcd member, the first node's lease expires, and the second node takes over its
  // state.
  await etcd.members[0]?.process.kill("SIGKILL");
  await up.line(/"kind":"state","node":"lnd-2","state":"SERVER_ACTIVE"/);
  const memos = async () => {
    const { invoices } = await ask(second, macaroonPath, "/v1/invoices");
    return (invoices as readonly { readonly memo: string }[]).map(({ memo }) => memo);
  };
  assert.deepEqual(await memos(), ["kept"]);

  await postgres.restart();
  // As in lnd, each of the two idle connections fails one call if it was used in the last second.
  for (let call = 0; call < 2; call++) {
    const reply = await ask(second, macaroonPath, "/v1/invoices");
    if ("message" in reply) {
      assert.match(String(reply["message"]), /cannot get macaroon: (.*57P01\)|unexpected EOF)$/);
    }
  }
  assert.deepEqual(await memos(), ["kept"]);
  const later = await ask(second, macaroonPath, "/v1/invoices", { value: "42" });
  assert.notEqual(later["payment_request"], added["payment_request"]);
  // The lab learns of the expiry from another member, which can take longer than the failover.
  await up.line(/"kind":"leaseExpired","node":"lnd-1"/);
  assert.deepEqual(await up.kill("SIGINT"), { code: 0, signal: null });
});
