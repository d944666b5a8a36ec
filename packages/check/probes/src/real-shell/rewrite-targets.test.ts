import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { describeVariant, execVariants } from "./exec-probe.ts";
import { lncliArgv } from "./lncli-argv.ts";
import { rewriteTargets } from "./rewrite-targets.ts";

const led = (text: string, known = { rest: 8080, rpc: 10_009 }) =>
  rewriteTargets(text, {
    node: { lndDir: "/tmp/node/.lnd" },
    ports: { rest: 30_001, rpc: 30_002 },
    known,
  });

const cases = [
  ["curl -k https://localhost:8080/v1/state", "curl -k https://127.0.0.1:30001/v1/state"],
  ["curl https://$HOSTNAME:8080/v1/state", "curl https://127.0.0.1:30001/v1/state"],
  ["curl https://\u0024{POD_IP}:8080/", "curl https://127.0.0.1:30001/"],
  ["curl https://$(hostname -i):8080/", "curl https://127.0.0.1:30001/"],
  ["curl https://lnd-0.lnd.default.svc.cluster.local:8080/", "curl https://127.0.0.1:30001/"],
  ["curl https://[::1]:8080/", "curl https://127.0.0.1:30001/"],
  ["until nc -z localhost 10009", "until nc -z 127.0.0.1 30002"],
  ["nc -z -w 2 lnd.btc 10009", "nc -z -w 2 127.0.0.1 30002"],
  ['nc -zv "$HOST" 10009', "nc -zv 127.0.0.1 30002"],
  ["</dev/tcp/lnd/10009", "</dev/tcp/127.0.0.1/30002"],
  ["PORT=8080; wait_for :10009", "PORT=30001; wait_for :30002"],
  ["lncli --rpcserver=localhost:10009 state", "lncli --rpcserver=127.0.0.1:30002 state"],
  ["/usr/local/bin/lncli state", "lncli state"],
  ["echo 18080 80801 1.8080.5 x8080", "echo 18080 80801 1.8080.5 x8080"],
  ["lncli --lnddir=/root/.lnd state", "lncli --lnddir=/tmp/node/.lnd state"],
  ["curl --cacert ~/.lnd/tls.cert", "curl --cacert /tmp/node/.lnd/tls.cert"],
  ["curl --cacert /home/lnd/.lnd/tls.cert", "curl --cacert /tmp/node/.lnd/tls.cert"],
  ["curl --cacert $LND_DIR/tls.cert", "curl --cacert $LND_DIR/tls.cert"],
  ["curl --cacert /secrets/tls.cert", "curl --cacert /tmp/node/.lnd/tls.cert"],
  [
    "xxd /data/.lnd/data/chain/bitcoin/mainnet/readonly.macaroon",
    "xxd /tmp/node/.lnd/data/chain/bitcoin/regtest/readonly.macaroon",
  ],
  ["ls /lndir /usr/lib/lnd-tools", "ls /lndir /usr/lib/lnd-tools"],
] as const;

for (const [given, expected] of cases) {
  test(`${given} is redirected to the node`, () => assert.equal(led(given), expected));
}

test("custom ports are redirected when they are configured", () => {
  assert.equal(
    led("nc -z lnd 8080; nc -z lnd 11009", { rest: 443, rpc: 11_009 }),
    "nc -z lnd 8080; nc -z 127.0.0.1 30002",
  );
});

test("lncli's flags for the user's node are replaced, and all others stay", () => {
  const node = { lndDir: "/absent", macaroonPath: "/absent/admin.macaroon" };
  const given =
    "--rpcserver a:1 -n simnet --no-macaroons --tlscertpath=/c --chain=b --macaroonpath /m state --lnddir x";
  assert.equal(
    lncliArgv(given.split(" "), { node, ports: { rest: 1, rpc: 2 } }).join(" "),
    "--rpcserver=127.0.0.1:2 --lnddir=/absent -n simnet --no-macaroons --chain=b --macaroonpath=/absent/admin.macaroon state --lnddir x",
  );
});

test("a command is run in each shell, and once more for the other build of lncli", {
  skip:
    posixOnly.skip || (spawnSync("bash", ["--version"]).status !== 0 && "bash is not installed"),
}, () => {
  const variants = (...command: string[]) =>
    execVariants(command, ["bash", "bash"], true).map(describeVariant);
  assert.deepEqual(variants("sh", "-c", "lncli state"), [
    "bash",
    "bash",
    "bash, lncli with one space",
  ]);
  assert.deepEqual(variants("lncli", "state"), ["", "lncli with one space"]);
  assert.deepEqual(variants("pidof", "lnd"), [""]);
  assert.throws(
    () => variants("sh", "/absent.sh"),
    /runs the script \/absent.sh, which this machine does not have/,
  );
  assert.throws(() => variants("/absent"), /runs \/absent, which this machine does not have/);
  assert.throws(() => variants("sh", "-c", "docker ps"), /calls docker/);
});
