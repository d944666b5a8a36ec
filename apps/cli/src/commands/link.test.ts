import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runAt, startAt } from "../testing/fake-terminal.ts";
import { occupyPort } from "../testing/fixtures.ts";
import { runLink } from "./link.ts";

test("a link prints its addresses as JSON, forwards until a fault is injected, and stops on Ctrl-C", async (t) => {
  const server = createServer((_request, response) =>
    response.setHeader("connection", "close").end("hello"),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const to = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const terminal = createFakeTerminal({ clock: createRealClock() });
  const ended = runLink(
    ["--listen=127.0.0.1:0", `--to=${to}`, "--control=0", "--name=app:db", "--json"],
    terminal,
  );
  await terminal.shows("\n");
  const { listen, api, ...ready } = JSON.parse(terminal.stdout);
  assert.deepEqual(ready, { kind: "ready", name: "app:db", to });
  const get = async () => (await fetch(`http://${listen}`)).text();
  const lab = async (...argv: readonly string[]) => (await runAt([...argv, "--api", api])).stdout;

  assert.equal(await get(), "hello");
  await lab("fault", "reset", "--link=app:db");
  assert.match(await lab("faults"), /fault-1 .*app:db/);
  await assert.rejects(get());
  assert.equal((await fetch(new URL("/api/faults/fault-1", api), { method: "POST" })).status, 405);
  await lab("heal", "--all");
  assert.equal(await get(), "hello");
  terminal.signal("SIGINT");
  assert.deepEqual(await ended, { code: 0 });
});

test("a link prints one line for people, and exits with 1 when its port is taken", async (t) => {
  const port = await occupyPort(t);
  const argv = ["link", `--to=127.0.0.1:${port}`, "--control=0"];
  const { terminal, shows, interrupt } = startAt([...argv, "--listen=127.0.0.1:0"]);
  await shows("\n");
  assert.match(terminal.stdout, /^link client:server: [\d.:]+ → [\d.:]+; fault API at http:\S+\n$/);
  await interrupt();
  const { stderr, ending } = await runAt([...argv, `--listen=127.0.0.1:${port}`]);
  const message = `leaderlab link: cannot listen on port ${port} (EADDRINUSE)\n`;
  assert.deepEqual([stderr, ending], [message, { code: 1 }]);
});

test("a link's addresses fit the terminal", async (t) => {
  const argv = [
    "link",
    `--to=127.0.0.1:${await occupyPort(t)}`,
    "--control=0",
    "--listen=127.0.0.1:0",
  ];
  const { terminal, shows, interrupt } = startAt(argv, { columns: 80 });
  await shows("\n");
  await interrupt();
  assert.match(terminal.stdout, /^link .{1,75}\n {2}http:\S+\n$/);
});
