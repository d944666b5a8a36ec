import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { configTexts } from "../common/config-texts.ts";
import { stateFileIn } from "../storage/backend/state-file.ts";
import { parsedFlags, recordingLog } from "../testing/parsed-flags.ts";
import { announce } from "./announce.ts";
import { needsTls, planListeners } from "./plan-listeners.ts";
import { type EtcdProcess, type ReadyAddresses, runEtcd } from "./run-etcd.ts";
import { serverOptions } from "./server-options.ts";
import { bufferLog, warnAboutQuota, warnAboutRequestLimit } from "./start-warnings.ts";
import { toListenError } from "./startup-errors.ts";
import { startupFields } from "./startup-fields.ts";

const anyPort = ["--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://lab:1"];

function folderOf(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "etcd-start-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Runs etcd on a free port until it is ready, and then sends it SIGINT. */
async function run(
  args: readonly string[],
  process: Partial<EtcdProcess> = {},
  whenReady = () => {},
) {
  let err = "";
  let interrupt = (_signal: "SIGINT") => {};
  let ready: ReadyAddresses | undefined;
  const exit = await runEtcd(["--ready-file=ready", ...anyPort, ...args], {
    variables: {},
    clock: createVirtualClock(),
    random: createSeededRandom(1),
    out() {},
    err(text) {
      err += text;
    },
    openReadyFile: () => ({
      write(places) {
        ready = places;
        whenReady();
        interrupt("SIGINT");
      },
    }),
    untilSignal: () =>
      new Promise((resolve) => {
        interrupt = resolve;
      }),
    ...process,
  });
  const lines: Record<string, unknown>[] = [...err.matchAll(/^{.*/gm)].map(([line]) =>
    JSON.parse(line),
  );
  return { exit, err, ready, lines, messages: lines.map(({ msg }) => String(msg)) };
}

test("a run logs etcd's lines in etcd's order", async (t) => {
  const { exit, lines } = await run([`--data-dir=${folderOf(t)}`, "--name=lab", "--max-wals=1"]);
  assert.deepEqual(exit, { signal: "SIGINT" });
  assert.deepEqual(
    lines.filter(({ level }) => level === "info").map(({ msg }) => msg),
    [
      "Running: ",
      "Initialize and start etcd server",
      "flags without effect here",
      "the state is kept in memory only and is gone when the server stops",
      "configuring peer listeners",
      "configuring client listeners",
      "starting an etcd server",
      "now serving peer/client/metrics",
      "published local member to cluster through raft",
      "set initial cluster version",
      "ready to serve client requests",
      "grpc service status changed",
      "serving client traffic insecurely; this is strongly discouraged!",
      "received signal; shutting down",
      "closing etcd server",
      "closed etcd server",
    ],
  );
  assert.equal(lines.at(-1)?.["name"], "lab");
});

test("several members each log their start, and the warnings of the command line once", async () => {
  const { messages } = await run([
    "--members=2",
    "--max-request-bytes=20000000",
    "--quota-backend-bytes=9000000000",
  ]);
  const count = (text: string) => messages.filter((message) => message === text).length;
  const once = [configTexts.simpleToken, configTexts.requestLimit, configTexts.quotaLimit];
  const never = ["flags without effect here", configTexts.defaultDataDir];
  assert.deepEqual(["starting an etcd server", ...once, ...never].map(count), [2, 1, 1, 1, 0, 0]);
});

test("a mistyped flag is followed by the one that was meant, if any is close", async () => {
  assert.match((await run(["--max-txn-op=1"])).err, /\nDid you mean --max-txn-ops\?\n$/);
  for (const flag of ["--zzzzzzzz", "--max-txn-ops=x"])
    assert.doesNotMatch((await run([flag])).err, /Did you mean/);
});

test("--snapshot-on-exit writes the state, and a file that cannot be written or read is fatal", async (t) => {
  const folder = folderOf(t);
  const args = [`--data-dir=${folder}`, "--snapshot-on-exit"];
  const file = stateFileIn(folder);
  const aboutSnapshot = (messages: readonly string[]) =>
    messages.filter((text) => text.includes("snapshot"));
  assert.deepEqual(aboutSnapshot((await run(args)).messages), [
    "no snapshot yet: starting empty",
    "wrote the snapshot for the next run",
  ]);
  const lost = await run(args, {}, () => {
    rmSync(file);
    mkdirSync(join(file, "in the way"), { recursive: true });
  });
  assert.deepEqual(aboutSnapshot(lost.messages), ["restored the snapshot of the last run"]);
  assert.deepEqual([lost.exit, lost.messages.at(-1)], [{ code: 1 }, "the state is lost"]);
  rmSync(file, { recursive: true });
  writeFileSync(file, "damaged");
  const refused = await run(args);
  assert.deepEqual(
    [refused.exit, refused.messages.at(-1)],
    [{ code: 1 }, configTexts.stateLoadFailed],
  );
});

test("under --control a restarted etcd keeps its port and its keys", async (t) => {
  const stateFile = join(folderOf(t), "state");
  assert.match((await run(["--control=0"])).err, /does not simulate --control/);
  const seen: unknown[] = [];
  const { ready, lines } = await run(["--control=0"], {
    async startControlled({ startServer, controlPort, graceMs }) {
      const parts = { clock: createVirtualClock(), stateFile, wrapCore: <T>(core: T) => core };
      const first = await startServer({ ...parts, endpoints: [] });
      first.put("k", "v");
      await first.stop();
      const second = await startServer({ ...parts, endpoints: first.endpoints });
      seen.push(controlPort, graceMs, second.endpoint === first.endpoint, second.get("k")?.value);
      return { endpoints: second.endpoints, control: "http://lab:2", stop: second.stop };
    },
  });
  assert.deepEqual([seen, ready?.control], [[0, 1000, true, "v"], "http://lab:2"]);
  assert.equal(lines.find(({ msg }) => msg === "serving control")?.["url"], "http://lab:2");
});

test("each address is announced once for each of its schemes, with health only where gRPC is served", async () => {
  const { config } = await parsedFlags(
    "--listen-client-urls=http://127.0.0.1:1,https://127.0.0.1:1,https://127.0.0.1:2",
    "--listen-client-http-urls=http://127.0.0.1:3",
    "--listen-metrics-urls=http://127.0.0.1:65535",
    "--advertise-client-urls=http://lab:1",
  );
  const { log, lines } = recordingLog();
  announce(
    config,
    { endpoints: ["https://a:1", "https://a:2", "http://a:3"] },
    planListeners(config, {}),
    log,
  );
  const brief = lines
    .filter((line) => "address" in line || "status" in line)
    .map(
      ({ msg, traffic, address, status }) =>
        status ?? [/\w*securely|metrics/.exec(msg), traffic ?? [], address].flat().join(" "),
    );
  assert.deepEqual(brief, [
    "metrics http://127.0.0.1:65535",
    "SERVING",
    "insecurely grpc a:1",
    "SERVING",
    "securely grpc a:1",
    "SERVING",
    "securely grpc a:2",
    "insecurely http a:3",
  ]);
  const published = lines.find(({ msg }) => msg.startsWith("published"));
  assert.deepEqual(
    [published?.["local-member-id"], published?.["cluster-id"]],
    ["8e9e05c52164694d", "cdf818194e3a8c32"],
  );
  assert.deepEqual(
    [lines[0]?.["local-member-id"], lines[3]?.["cluster-id"]],
    ["8e9e05c52164694d", "cdf818194e3a8c32"],
  );
});

test("a secure address for metrics alone needs TLS", async () => {
  const { config } = await parsedFlags("--listen-metrics-urls=https://127.0.0.1:1");
  assert.deepEqual(
    [needsTls(config), needsTls({ ...config, listenMetricsUrls: [] })],
    [true, false],
  );
  assert.deepEqual(planListeners(config, {}).at(-1), {
    host: "127.0.0.1",
    port: 1,
    serves: "metrics",
    tls: {},
    alsoPlain: false,
  });
});

test("the first log line of a server has etcd's defaults, and a retention as a duration", async () => {
  const fieldsOf = async (...argv: string[]) => {
    const { config, settings } = await parsedFlags(...argv);
    const fields = startupFields(config, settings);
    return [
      fields["quota-backend-bytes"],
      fields["auto-compaction-retention"],
      fields["initial-corrupt-check"],
    ];
  };
  assert.deepEqual(await fieldsOf(), [2_147_483_648, "0s", false]);
  assert.deepEqual(await fieldsOf("--quota-backend-bytes=1", "--auto-compaction-retention=2"), [
    1,
    "2h0m0s",
    false,
  ]);
  assert.equal(
    (await fieldsOf("--auto-compaction-mode=revision", "--auto-compaction-retention=2"))[1],
    "2ns",
  );
});

test("clients are pinged only if both times are positive, and the command keeps no history", async () => {
  const optionsOf = async (interval: string, timeout: string, minTime: string) => {
    const flags = Object.entries({ interval, timeout, "min-time": minTime });
    const { config } = await parsedFlags(
      ...flags.map(([name, value]) => `--grpc-keepalive-${name}=${value}`),
      "--auto-compaction-retention=1",
      "--metrics=extensive",
    );
    const options = serverOptions(config);
    assert.deepEqual(
      [options.history, options.hasExtensiveMetrics, options.autoCompaction],
      [false, true, { mode: "periodic", periodMs: 3_600_000 }],
    );
    return [options.keepaliveIntervalMs, options.keepaliveTimeoutMs, options.minPingIntervalMs];
  };
  assert.deepEqual(await optionsOf("1ms", "1ms", "1ms"), [1, 1, 1]);
  assert.deepEqual(await optionsOf("0", "1s", "0"), [undefined, undefined, 300_000]);
  assert.deepEqual(await optionsOf("1s", "0", "1s"), [undefined, undefined, 1000]);
});

test("limits cause a warning only beyond what etcd recommends, or the heap has room for", () => {
  const [mebibyte, gibibyte] = [2 ** 20, 2 ** 30];
  const { log, lines } = recordingLog();
  warnAboutRequestLimit(10 * mebibyte, log);
  warnAboutQuota(8 * gibibyte, 8 * gibibyte, log);
  warnAboutQuota(0, 2 * gibibyte, log);
  assert.equal(lines.length, 0);
  warnAboutRequestLimit(10 * mebibyte + 1, log);
  warnAboutQuota(8 * gibibyte + 1, 9 * gibibyte, log);
  warnAboutQuota(0, 2 * gibibyte - 1, log);
  assert.deepEqual(
    lines.map(({ msg }) => msg),
    [configTexts.requestLimit, configTexts.quotaLimit, configTexts.quotaExceedsHeap],
  );
});

test("log lines are held back until the start succeeds, or waits for another etcd", () => {
  const { log, messages } = recordingLog();
  const held = bufferLog(log);
  held.log("info", "early");
  assert.deepEqual(messages(), []);
  held.log("info", configTexts.waitingForOwner);
  held.log("info", "late");
  assert.deepEqual(messages(), ["early", configTexts.waitingForOwner, "late"]);
});

test("an address that is not available is reported as Go does, and other errors stay as they are", (t) => {
  const folder = folderOf(t);
  const textOf = (fields: object) =>
    toListenError(Object.assign(new Error("as it was"), fields)).message;
  const taken = { code: "EADDRINUSE", syscall: "bind", port: 1 };
  assert.equal(
    textOf({ ...taken, address: "::1" }),
    "listen tcp [::1]:1: bind: address already in use",
  );
  assert.equal(
    textOf({ ...taken, code: "EACCES", address: `${folder}/a` }),
    `listen unix ${folder}/a: bind: permission denied`,
  );
  assert.equal(textOf({ ...taken, syscall: "open" }), "as it was");
});
