import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { writeFileSync } from "node:fs";
import net from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { getInstallHint } from "@leaderlab/files/system";
import { posixOnly } from "@leaderlab/files/testing";
import { runAt, startAt } from "../testing/fake-terminal.ts";
import { replaceBuiltin, tempFolder } from "../testing/fixtures.ts";

/** Replaces this machine's ports: those in `refusals` fail with their code. Returns the ports that are open. */
function replacePorts(t: TestContext, refusals: Record<number, string>): ReadonlySet<number> {
  const open = new Set<number>();
  const listen = (port: number) => {
    const server = new EventEmitter();
    const code = refusals[port];
    if (code === undefined) open.add(port);
    process.nextTick(() => server.emit(code === undefined ? "listening" : "error", { code }));
    const close = () => process.nextTick(() => open.delete(port) && server.emit("close"));
    return Object.assign(server, { close });
  };
  replaceBuiltin(t, net, "createServer", () => ({ listen }));
  return open;
}

test(
  "a port that cannot be opened is a problem, with a flag that avoids it",
  posixOnly,
  async (t) => {
    const open = replacePorts(t, { 2379: "EACCES", 10010: "EADDRINUSE", 10011: "EADDRINUSE" });
    const { stdout, ending } = await runAt(["doctor"]);
    assert.deepEqual(stdout.split("\n").slice(0, 8), [
      `ok       Node ${process.versions.node}`,
      "ok       port 5170, the web UI",
      "problem  port 2379, etcd: EACCES",
      "         npx --no leaderlab up --etcd-port 0  # picks a free one",
      "ok       ports 8080 to 8082, the nodes' REST API",
      "problem  port 10010, 10011, the nodes' gRPC API: in use",
      "         npx --no leaderlab up --rpc-port 0  # picks a free one",
      "ok       programs that `check` can run: none",
    ]);
    assert.deepEqual([ending, open.size], [{ code: 1 }, 0]);
  },
);

test(
  "a missing program is named with how to get it, and is not a problem",
  posixOnly,
  async (t) => {
    replacePorts(t, {});
    const PATH = tempFolder(t);
    writeFileSync(join(PATH, "curl"), "", { mode: 0o755 });
    const { stdout, ending } = await runAt(["doctor", "--json"], { env: { PATH } });
    const { version, diagnoses } = JSON.parse(stdout);
    assert.deepEqual([version, ending], [1, { code: 0 }]);
    assert.deepEqual(
      diagnoses.filter(({ what }: { what: string }) => /^jq| curl/.test(what)),
      [
        { result: "ok", what: "programs that `check` can run: curl" },
        { result: "missing", what: "jq, for probes that call it", advice: getInstallHint("jq") },
      ],
    );
  },
);

test("the report fits a terminal of 80 columns", posixOnly, async (t) => {
  replacePorts(t, { 10009: "EACCES", 10010: "EADDRINUSE", 10011: "EADDRNOTAVAIL" });
  const { terminal, ended } = startAt(["doctor"], { columns: 80 });
  await ended;
  assert.match(terminal.stdout, /\n {9}EADDRNOTAVAIL\n/);
  assert.doesNotMatch(terminal.stdout, /.{81}/);
});
