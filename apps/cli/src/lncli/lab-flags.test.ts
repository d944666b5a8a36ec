import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import type { Terminal } from "../terminal/terminal.ts";
import { expandLabFlags } from "./lab-flags.ts";

/** Listens like a lab that was suspended with Ctrl-Z: it accepts connections, and never answers. */
async function listen() {
  const server = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  await once(server, "listening");
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

function expand(argv: readonly string[], env: object, clock = createVirtualClock()) {
  return expandLabFlags(argv, { env, clock } as unknown as Terminal, { isOptional: true });
}

test("a command is left to ~/.lnd only if LEADERLAB_API names no lab", async () => {
  const { server, url } = await listen();
  await once(server.close(), "close");
  await assert.doesNotReject(expand(["--api", url, "stop"], {}));
  await assert.rejects(expand(["stop"], { LEADERLAB_API: url }), /cannot reach a lab/);
});

test("a command for a suspended lab is not left to ~/.lnd", async (t) => {
  const { server, url } = await listen();
  t.after(() => server.close());
  const clock = createVirtualClock();
  const refused = assert.rejects(expand(["--api", url, "stop"], {}, clock), /is suspended/);
  await once(server, "connection");
  await clock.advance(5000);
  await refused;
});
