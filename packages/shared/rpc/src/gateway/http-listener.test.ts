import assert from "node:assert/strict";
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { type AddressInfo, connect, createServer } from "node:net";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createHttpListener } from "./http-listener.ts";

test("the header timeout does not end a request whose headers have arrived", async (context) => {
  const clock = createVirtualClock();
  let onRequest: (response: ServerResponse) => void = () => {};
  const received = new Promise<ServerResponse>((resolve) => {
    onRequest = resolve;
  });
  const listener = createHttpListener(
    (_request, response) => onRequest(response),
    () => {},
    undefined,
    { ms: 5000, clock },
  );
  const server = createServer(listener.accept).listen(0, "127.0.0.1");
  context.after(() => server.close());
  await once(server, "listening");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1");
  socket.write("GET / HTTP/1.1\r\nConnection: close\r\n\r\n");
  const response = await received;
  await clock.advance(60_000);
  response.end("late");
  assert.match((await socket.toArray()).join(""), /late$/);
});
