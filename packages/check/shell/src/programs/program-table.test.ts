import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRows } from "@leaderlab/check-model/testing";
import { Machine } from "../machine/machine.ts";
import { type StubNode, stubNode } from "../testing/stub-node.ts";
import { parseGrep } from "./grep.ts";
import { parseLncli } from "./lncli.ts";
import { parseDurationMs, parseFlags } from "./parse-flags.ts";
import { programResult } from "./program.ts";
import { programs } from "./program-table.ts";
import { findUrl } from "./web-request.ts";
import { inlineScript, innerCommand } from "./wrappers.ts";

interface Scene {
  readonly node?: StubNode;
  readonly stdin?: string;
  readonly isAboutLnd?: boolean;
  /** What a program that it starts prints. */
  readonly printed?: string;
}

/** Calls a program without a shell. Words are separated by spaces; `~` is a space within one. */
async function call(line: string, scene: Scene = {}) {
  const { node = stubNode(), stdin = "", isAboutLnd = true, printed = "" } = scene;
  const [name = "", ...args] = line.split(" ").map((word) => word.replaceAll("~", " "));
  const machine = new Machine({ node, spaces: 2, unknownProgramsSucceed: true, isAboutLnd });
  const files = new Map(Object.entries({ "tls.cert": "CERT", other: "\x01z", "own.log": "" }));
  const started: string[] = [];
  const program = programs.get(name) ?? assert.fail(`no program ${name}`);
  const ended = await program({
    name,
    args,
    stdin,
    machine,
    env: new Map(),
    readFile: async (path) => files.get(path),
    writeFile: async (path, text) => void files.set(path, text),
    run: async (argv, limitMs) => {
      started.push(`${argv.join(" ")}${limitMs === undefined ? "" : ` for ${limitMs}`}`);
      return programResult(0, printed);
    },
    original: async (given) => programResult(0, `own ${given.join(" ")}`),
  });
  return { ...ended, machine, files, started, node };
}

/** `EXIT CODE|STDOUT|STDERR`, or `unknown`. */
const endAt = (scene: Scene) => async (line: string) => {
  const { exitCode, stdout, stderr, machine } = await call(line, scene);
  return machine.unknown.size > 0 ? "unknown" : `${exitCode}|${stdout}|${stderr}`;
};
const timeAt = (scene: Scene) => async (line: string) =>
  (await call(line, scene)).machine.time.nowMs;
const replying = (status: number, tookMs = 0) => ({
  node: stubNode("SERVER_ACTIVE", { status, headers: [], body: "B", tookMs }),
});
const gone = { node: stubNode("nothing-listening") };
const url = "https://lnd:8080/v1/state";

test("curl and wget have the exit codes and output that their manuals describe", async () => {
  await assertRows(endAt(replying(200)), [
    [`curl -kf ${url}`, "0|B|"],
    [`curl --cacert tls.cert --url ${url}`, "0|B|"],
    [`curl -s --cacert tls.key ${url}`, "60||"],
    [`curl -ki ${url}`, "0|HTTP/1.1 200 OK\r\n\r\nB|"],
    [`curl -k -o out -w %{http_code}\\n ${url}`, "0|200\n|"],
    ["curl lnd:8080/v1/state", "0|B|"],
    ["curl --version", "0||"],
    ["curl -s", "3||"],
    ["curl http://shop:9000/health", "unknown"],
    [`wget -O - --no-check-certificate ${url}`, "0|B|"],
    [`wget -S --ca-certificate=tls.cert ${url}`, "0||  HTTP/1.1 200 OK\n"],
    [`wget -q ${url}`, "5||"],
    ["wget -V", "0||"],
    ["wget -q", "1||"],
    ["wget http://shop:9000/health", "unknown"],
  ]);
  await assertRows(endAt(replying(400)), [
    [`curl -k ${url}`, "0|B|"],
    [`curl -kfsS ${url}`, "22||curl: (22) The requested URL returned error: 400\n"],
    [`curl -ks --fail-with-body ${url}`, "22|B|"],
    [`wget --no-check-certificate ${url}`, "8||ERROR 400\n"],
  ]);
  await assertRows(endAt(gone), [
    [`curl -sf -w %{http_code} ${url}`, "7|000|"],
    [`wget ${url}`, "4||wget: refused\n"],
  ]);
  await assertRows(endAt({ node: stubNode("garbage", "garbage") }), [
    [`curl -s ${url}`, "35||"],
    [`wget -q ${url}`, "4||"],
  ]);
  await assertRows(endAt(replying(200, 2000)), [
    [`curl -sk -m 2 ${url}`, "0|B|"],
    [`curl -sk -m 1.9 ${url}`, "28||"],
    [`wget -q -T 1 ${url}`, "4||"],
  ]);
  const renewed = endAt({ node: stubNode("tls-changed") });
  assert.equal(await renewed(`curl -s --cacert tls.cert ${url}`), "60||");
  const { files } = await call("wget http://lnd:8080/", replying(200));
  assert.equal(files.get("index.html"), "B");
});

test("a request has the method, headers and body that the flags ask for", async () => {
  const sent = async (line: string) => {
    const [{ isTls, method, port, path, headers, body } = assert.fail()] = (await call(line)).node
      .requests;
    return [isTls ? "tls" : "plain", method, port, path, ...headers.flat(), body].join(" ").trim();
  };
  await assertRows(sent, [
    [`curl ${url}?a=1 -H A:~b -H broken`, "tls GET 8080 /v1/state?a=1 A b"],
    [`curl -d a -d b ${url}`, "tls POST 8080 /v1/state a&b"],
    [`curl --data-raw a ${url}`, "tls POST 8080 /v1/state a"],
    [`curl -I ${url}`, "tls HEAD 8080 /v1/state"],
    ["curl -XPUT http://lnd:10009/v1/state", "plain PUT 10009 /v1/state"],
    ["curl http://lnd:1234/v1/state", "plain GET 8080 /v1/state"],
    [`wget --post-data a --header A:b ${url}`, "tls POST 8080 /v1/state A b a"],
    [`wget --spider ${url}`, "tls GET 8080 /v1/state"],
  ]);
  assert.equal(findUrl(["-H", undefined, "lnd:1", url])?.href, url);
});

test("curl retries transient failures, doubling its wait up to ten minutes", async () => {
  for (const status of [200, 404, 408, 429, 500, 501, 502, 503, 504, 505]) {
    const isTransient = ![200, 404, 501, 505].includes(status);
    assert.equal(
      await timeAt(replying(status))(`curl -k --retry 2 ${url}`),
      isTransient ? 3000 : 0,
    );
  }
  await assertRows(timeAt(gone), [
    [`curl --retry 2 ${url}`, 0],
    [`curl --retry-connrefused ${url}`, 0],
    [`curl --retry 11 --retry-all-errors ${url}`, 1_023_000 + 600_000],
    [`curl --retry 999 --retry-delay 1 --retry-connrefused ${url}`, 100_000],
  ]);
  const silent = timeAt({ node: stubNode("hanging", "silent") });
  assert.equal(await silent(`curl -m 5 --retry 1 ${url}`), 11_000);
});

test("checks of ports, processes and units show only whether lnd runs", async () => {
  const head = "  PID TTY          TIME CMD\n";
  const refused = "1||Connection refused\n";
  const rows = [
    ["nc -z -w 2 lnd 10009", "0||", refused],
    ["ncat lnd:8080", "0||", refused],
    ["nc lnd 9735", refused, refused],
    ["connect-to-port /dev/tcp/lnd/10010", "0||", refused],
    ["dockerize -wait tcp://db:5432 -wait tcp://lnd:10009", "0||", refused],
    ["pgrep -u root -x lnd", "0|7\n|", "1||"],
    ["pidof -s lnd", "0|7\n|", "1||"],
    ["pidof lnd -o 1", "0|7\n|", "1||"],
    ["pgrep -o lnd", "0|7\n|", "1||"],
    ["ps -e", `0|${head}    7 ?        00:00:01 lnd\n|`, `0|${head}|`],
    ["systemctl is-active lnd.service", "0|active\n|", "3|inactive\n|"],
    ["systemctl -q is-active lnd", "0||", "3||"],
    ["systemctl is-failed lnd", "1|active\n|", "unknown"],
    ["systemctl status lnd", "0||", "3||"],
    ["service lnd status", "0||", "3||"],
    ["systemctl show -p ActiveState lnd", "0|ActiveState=active\n|", "0|ActiveState=inactive\n|"],
    ["systemctl show lnd --property=SubState --value", "0|running\n|", "0|dead\n|"],
    ["pgrep -l lnd", "0|7 lnd\n|", "1||"],
    ["pgrep -c [l]nd", "0|1\n|", "1|0\n|"],
    ["pidof -q lnd", "0||", "1||"],
    ["pkill -0 lnd", "0||", "1||"],
    ["kill -s 0 7", "0||", "1||"],
    [
      "grpcurl -plaintext -insecure lnrpc.State/GetState",
      ...Array(2).fill("1||Failed to dial target host\n"),
    ],
  ];
  for (const [line = "", whenUp, whenGone] of rows) {
    assert.equal(await endAt({ node: stubNode("WAITING_TO_START") })(line), whenUp, line);
    assert.equal(await endAt(gone)(line), whenGone, line);
    assert.ok((await call(line)).machine.queriedLnd, line);
  }
  await assertRows(endAt(gone), [
    ["systemctl start lnd", "0||"],
    ["systemctl is-active bitcoind", "unknown"],
    ["pidof bitcoind", "unknown"],
    ["nc db 5432", "unknown"],
    ["wait-for db:5432", "unknown"],
  ]);
  await assertRows(timeAt(gone), [
    ["wait-for-it lnd:10009", 15_000],
    ["wait-for-it lnd:10009 -t 60 -- app -t 1", 60_000],
    ["wait-for-it lnd:10009 --timeout=0", Number.POSITIVE_INFINITY],
    ["lndinit wait-ready --timeout 2m", 120_000],
    ["lndinit wait-ready", Number.POSITIVE_INFINITY],
    ["lndinit init-wallet", 0],
  ]);
  await assertRows(timeAt({}), [
    ["wait-for-it lnd:10009", 0],
    ["lndinit wait-ready", 0],
    ["sleep 1m 1.5", 61_500],
  ]);
});

test("gRPC clients get lnd's state over TLS, and find no health service", async () => {
  const undialled = "1||Failed to dial target host\n";
  const state = "-proto stateservice.proto lnd:10009 lnrpc.State/GetState";
  await assertRows(endAt({}), [
    [`grpcurl -insecure ${state}`, '0|{\n  "state": "SERVER_ACTIVE"\n}\n|'],
    [`grpcurl ${state}`, undialled],
    ["grpcurl lnd:10009 grpc.health.v1.Health/Check", "76||ERROR:\n  Code: Unimplemented\n"],
    [
      "grpcurl -insecure lnd:10009 lnrpc.State/GetState",
      "1||server does not support the reflection API\n",
    ],
    ["grpcurl lnd:10009 list", "unknown"],
    ["grpcurl -insecure db:50051 lnrpc.State/GetState", "unknown"],
    ["grpc_health_probe -addr=db:50051", "unknown"],
  ]);
  assert.equal(await endAt(gone)(`grpcurl -insecure ${state}`), undialled);
  assert.ok((await call(`grpcurl -insecure ${state}`)).node.requests[0]?.isTls);
  const probe = "grpc_health_probe -addr=localhost:10009";
  const { exitCode, machine } = await call(probe, { isAboutLnd: false });
  assert.deepEqual(
    [exitCode, machine.queriedLnd, (await call(probe, gone)).exitCode],
    [3, true, 2],
  );
});

test("small programs print what scripts expect of them", async () => {
  await assertRows(endAt({ stdin: "\nA" }), [
    ["xxd -p -c 100", "0|0a41\n|"],
    ["xxd -ps -u -c 1", "0|0A\n41\n|"],
    ["od -A n -t x1 other", "0| 01 7a\n|"],
    ['hexdump -ve /1~"%02X"', "0|0A41|"],
    ["xxd -p absent", "2||xxd: absent: No such file or directory\n"],
    ["getent hosts lnd", "0||"],
    ["hostname", "0|localhost\n|"],
    ["chown lnd /data", "0||"],
    ["tail -1", "0|own -1|"],
    ["tail own.log", "0|own own.log|"],
    ["tail lnd.log", "unknown"],
    ["sleep", "1||"],
    ["sleep soon", "1||"],
    ["sleep 1", "0||"],
    ["date +%s", "0|own -d @1800000000 +%s|"],
    ["date -d yesterday", "0|own -d yesterday|"],
    ["sh -o errexit", "0|own -o errexit|"],
    ["sh -x other", "0|own other|"],
    ["sh -e other a", "0|own -c set -o errexit; \x01z other a|"],
    ["sh -xc a b", "0|own -c a b|"],
    ["sh absent.sh", "unknown"],
    ["lndinit gen-seed", "0||"],
    ["lndinit wait-ready", "0||"],
    ["timeout 5", "125||"],
    ["timeout soon lncli", "125||"],
    ["docker ps", "unknown"],
    ["su lnd", "unknown"],
  ]);
  const kept = async (length: number) => {
    const numbers = Array.from({ length }, (_, index) => index + 1).join(" ");
    return (await call(`shortened-list ${numbers}`)).stdout.trim().split("\n");
  };
  assert.equal((await kept(24)).length, 24);
  assert.equal((await kept(25)).join(" "), "1 2 3 4 5 6 7 8 22 23 24 25");
});

test("a wrapper runs the command that follows its own flags", async () => {
  const startedBy = async (line: string) => (await call(line)).started.join();
  await assertRows(startedBy, [
    ["timeout -k 1 5s lncli state", "lncli state for 5000"],
    ["timeout 0 lncli", "lncli"],
    ["su lnd -lc lncli", "sh -c lncli"],
    ["su lnd -c", ""],
    ["doas -u lnd lncli", "lncli"],
    ["ionice -c 3 lncli", "lncli"],
    ["stdbuf -o L lncli", "lncli"],
    ["sudo -- -odd", "-odd"],
    ["oc exec -- lncli", "lncli"],
    ["kubectl exec lnd lncli", ""],
    ["kubectl run x -- lncli", ""],
    ["docker compose up lnd lncli", ""],
  ]);
  assert.deepEqual(innerCommand("env", ["-u", "A", "B=1", "lncli"]), ["lncli"]);
  assert.deepEqual(innerCommand("env", [undefined, "a"]), [undefined, "a"]);
  assert.equal(innerCommand("env", ["A=1"]), undefined);
  assert.deepEqual(inlineScript(["-o", "errexit", "-xc", "a"]), { script: "a", index: 3 });
  for (const args of [["file", "-c", "a"], ["-c"], ["-x"]])
    assert.equal(inlineScript(args), undefined);
});

test("grep has GNU's basic patterns and Perl's lookarounds", async () => {
  await assertRows(endAt({ stdin: "a:one\nA:two\nb:one2\n" }), [
    [String.raw`grep -q a\|b(\.[+]`, String.raw`0|own -E -q a|b\(\.[+]|`],
    [String.raw`grep -ea\+`, "0|own -E -ea+|"],
    [String.raw`grep -F a\|b`, String.raw`0|own -F a\|b|`],
    ["grep -P one", "0|own -P one|"],
    ["grep -oP (?<=a:).+", "0|one\n|"],
    ["grep -ioP (?<=a:).+", "0|one\ntwo\n|"],
    [String.raw`grep -oP b:\Kone(?=2)`, "0|one\n|"],
    ["grep -vP -e a(?=:)", "0|A:two\nb:one2\n|"],
    ["grep -cP (?<=:)one", "0|2\n|"],
    ["grep -cwP (?<=:)one", "0|1\n|"],
    ["grep -cxP (?<=:)one", "1|0\n|"],
    ["grep -qP a(?=:)", "0||"],
    ["grep -P a(?=:) file", "unknown"],
    ["grep -P -e a(?=:) file", "unknown"],
    ["grep -P (?=a)(a+)+", "unknown"],
    ["grep -f patterns x", "0|own -f patterns x|"],
  ]);
  assert.equal(await endAt({ stdin: "a".repeat(20_000) })("grep -qP (?=a)"), "0||");
  assert.equal(await endAt({ stdin: "a".repeat(20_001) })("grep -qP (?=a)"), "unknown");
  const kinds = ["grep", "egrep", "fgrep"].map((name) => parseGrep(name, ["a"])?.kind);
  assert.deepEqual(kinds, ["basic", "extended", "fixed"]);
});

test("a few exact Python one-liners are simulated, and no others", async () => {
  const state = "json.load(sys.stdin)['state']";
  const run = (script: string) => endAt({ stdin: '{"state":"A","n":1}' })(`python3 -c ${script}`);
  await assertRows(run, [
    [`import~sys,~json;~print(${state})`, "0|A\n|"],
    [`import~json,sys;assert~${state}=='B'`, "1||"],
    [`import~json;sys.exit(${state}!='A')`, "unknown"],
    [`import~json,sys;assert~${state}=='A','no'`, "unknown"],
    [`import~json,sys;sys.exit(not~${state}=='A')`, "unknown"],
    [`import~json,sys;print(${state.replace("state", "n")})`, "unknown"],
  ]);
});

test("flags are split as getopt and Go's flag package split them", async () => {
  const args = ["-abv1", "-v", "2", "--long=x=y", "--v", "3", "-", undefined, "--", "-c"];
  const { flags, rest } = parseFlags(args, new Set(["v"]));
  assert.deepEqual(Object.fromEntries(flags), {
    a: undefined,
    b: undefined,
    v: "1\n2\n3",
    long: "x=y",
  });
  assert.deepEqual(rest, ["-", undefined, "-c"]);
  const globals = ["-n", "regtest", "--no-macaroons", "--rpcserver=a:1"];
  assert.deepEqual(parseLncli([...globals, "state", "-x"]), { globals, verb: "state" });
  assert.deepEqual(parseLncli(["--lnddir"]), { globals: ["--lnddir"], verb: undefined });
  assert.deepEqual(["2s", ".5", "1h", "1d", "1ms"].map(parseDurationMs), [
    2000,
    500,
    3_600_000,
    86_400_000,
    undefined,
  ]);
  const { node } = await call("lncli --rpcserver=lnd:10011 state");
  assert.deepEqual(node.commands, [["--rpcserver=lnd:10009", "state"]]);
});
