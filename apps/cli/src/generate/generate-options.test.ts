import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { generatorNames, generators } from "@leaderlab/check-formats";
import { UsageError } from "@leaderlab/options";
import { readCommandLine } from "../command-line/command-line.ts";
import { generateCommandLine } from "./generate-options.ts";

function generate(...argv: string[]) {
  const request = readCommandLine(generateCommandLine, argv);
  assert.ok(request !== "help");
  const text = generators[request.target](request.options);
  // A comment that only admits to ignoring a flag does not count as using it.
  return { text: text.replace(/^# Envoy matches.*\n/m, ""), warnings: request.warnings };
}

test("nodes, addresses and ports are parsed", () => {
  const argv =
    "haproxy --node a=10.0.0.1 --node b=lnd-b:10010:8081 --listen 127.0.0.1:9 --proxy-address p.local:1:2";
  const request = readCommandLine(generateCommandLine, argv.split(" "));
  assert.ok(request !== "help");
  const { nodes, listen, leaderProxy } = request.options;
  assert.deepEqual(nodes, [
    { name: "a", host: "10.0.0.1", grpcPort: 10_009, restPort: 8080 },
    { name: "b", host: "lnd-b", grpcPort: 10_010, restPort: 8081 },
  ]);
  assert.deepEqual(listen, { host: "127.0.0.1", grpcPort: 9, restPort: 8080 });
  assert.deepEqual(leaderProxy, { host: "p.local", grpcPort: 1, restPort: 2, adminPort: 9110 });
  const ports = readCommandLine(generateCommandLine, ["nginx", "--listen", "10009:8080"]);
  assert.ok(ports !== "help" && ports.options.listen.host === "");
});

test("each flag either changes a target's configuration or gets a warning", () => {
  const samples: { readonly [flag: string]: readonly string[] } = {
    node: ["--node=a=one", "--node=b=two", "--node=c=three"],
    listen: ["--listen=10009:2"],
    "proxy-address": ["--proxy-address=other:1:2"],
    "proxy-admin": ["--proxy-admin=1"],
    "bitcoin-network": ["--bitcoin-network=signet"],
    "no-fence": ["--no-fence"],
    "no-etcd-tls": ["--no-etcd-tls"],
    contract: ["--contract=leader"],
  };
  // `--fence` names the default.
  const flags = Object.keys(generateCommandLine.flags).filter((name) => name !== "fence");
  assert.deepEqual([...Object.keys(samples), "json"], flags);
  for (const target of generatorNames) {
    const plain = generate(target);
    assert.deepEqual(plain.warnings, []);
    for (const [name, argv] of Object.entries(samples)) {
      const { text, warnings } = generate(target, ...argv);
      const isWarned = warnings.some((warning) => warning.includes(`--${name} `));
      assert.equal(isWarned, text === plain.text, `${target} --${name}`);
    }
  }
});

test("an invalid request is refused with the valid values", () => {
  const wrong = [
    ["", /expected one of haproxy, nginx/],
    ["squid", /expected one of haproxy, nginx/],
    ["haproxy --node a=x", /at least two/],
    ["haproxy --node a=x --node a=y", /the same name/],
    ["haproxy --node a=", /\[NAME=\]HOST/],
    ["haproxy --node a;b=x", /letters, digits/],
    ["haproxy --listen 10.0.0.1", /\[HOST:\]GRPC/],
    ["haproxy --proxy-admin 0", /is not a valid port/],
    ["haproxy --contract maybe", /serving or leader/],
    ["haproxy --node x:1:2:0", /0 is not a valid port/],
    ["haproxy --node x:1:2:3:4", /REST\[:PEER/],
    ["haproxy --listen 1:2:2", /the proxy, 2, is also used by the proxy/],
    ["haproxy --node x:1:2 --node x:3:4 --listen 5:6:7", /lnd-1, 9735, is also used by lnd-2/],
    ["envoy --node localhost:1:2 --node localhost:3:4:5", /the proxy, 9735, is also used by lnd-1/],
    ["nginx --proxy-address x:1:2:3", /takes no peer port/],
    ["kubernetes --bitcoin-network main", /takes mainnet, testnet/],
    ["haproxy --frob", /frob/],
  ] as const;
  for (const [argv, message] of wrong) {
    const parse = () =>
      readCommandLine(
        generateCommandLine,
        argv.split(" ").filter((word) => word !== ""),
      );
    assert.throws(
      parse,
      (error) => error instanceof UsageError && message.test(error.message),
      argv,
    );
  }
});

test("the peer ports can be chosen, and every target says what to announce", () => {
  const flags = ["--node=a=127.0.0.1:1:2:3", "--node=b=127.0.0.1:4:5:6", "--listen=7:8:9"];
  const unrouted = /externalip=<public address of a>:3\n.*of b>:6\n/;
  const routed: Partial<Record<string, RegExp>> = {
    haproxy: /externalip=<[^>]+>:9\n.*bind :9\n.*server b 127.0.0.1:6 track lnd_grpc\/b/s,
    envoy:
      /externalip=<[^>]+>:9\n.*port_value: 9 .*port_value: 6 }\s+health_check_config: { port_value: 5 /s,
    kubernetes:
      /port: 3, targetPort: peer.*--listen=:3\n.*externalip=<[^>]+>:3\n.*peer, containerPort: 3 /s,
  };
  for (const target of generatorNames) {
    const { text, warnings } = generate(target, ...flags);
    assert.match(text, routed[target] ?? unrouted);
    assert.equal(/peer port in --listen/.test(warnings.join()), !(target in routed));
  }
});

test("a proxy that may run next to a node does not take port 9735 unasked", () => {
  for (const flags of [
    "--listen=11009:8090",
    "--listen=10.0.0.9:10009",
    "--node=x:1:2 --node=x:3:4",
  ]) {
    for (const target of ["haproxy", "envoy"]) {
      const { text, warnings } = generate(target, ...flags.split(" "));
      assert.doesNotMatch(text, /lnd_peer/);
      assert.match(warnings.join(), /the peer port is not routed/);
    }
  }
});

test("a manifest is for the chosen network", () => {
  const { text } = generate("kubernetes", "--bitcoin-network=signet");
  assert.match(text, /- --bitcoin\.signet\n.*\n.*bitcoind:38332\n/);
});

test("a manifest gives up a protection only for the flag that names it", () => {
  const listProtections = (...flags: string[]) =>
    generate("kubernetes", ...flags).text.match(/name: lnd-fence|db\.etcd\.cert_file/g);
  assert.deepEqual(listProtections(), ["db.etcd.cert_file", "name: lnd-fence"]);
  assert.deepEqual(listProtections("--fence"), listProtections());
  assert.deepEqual(listProtections("--no-fence"), ["db.etcd.cert_file"]);
  assert.deepEqual(listProtections("--no-etcd-tls"), ["name: lnd-fence"]);
  assert.throws(() => listProtections("--fence", "--no-fence"), /contradict each other/);
});

test("a fenced manifest has the shipped scripts, and as many logins as pods", () => {
  const { text } = generate("kubernetes", "--node=a", "--node=b");
  for (const name of ["fence.sql", "watchdog.sh", "pod-wallet.sh", "create-wallet.sh"]) {
    const file = new URL(`../../../../examples/cluster/${name}`, import.meta.url);
    assert.ok(text.replace(/^ {4}/gm, "").includes(readFileSync(file, "utf8")), name);
  }
  assert.match(text, /replicas: 2\n.*replicas: "2"\n/s);
  assert.match(generate("haproxy", "--fence").warnings.join(), /--fence is ignored/);
});

test("the Job comes after its ConfigMaps, so that an upgrade cannot run the previous fence.sql", () => {
  const { text } = generate("kubernetes");
  const objects = text.matchAll(/^kind: (?:ConfigMap|Job)\nmetadata:\n {2}name: (.*)/gm);
  assert.deepEqual(
    Array.from(objects, ([, name]) => name),
    ["lnd-settings", "lnd-scripts", "lnd-fence"],
  );
});
