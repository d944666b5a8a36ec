import { EventEmitter, once } from "node:events";
import { get } from "node:https";
import { connect, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { after, test } from "node:test";
import { proxyContract } from "leaderlab/contract";

// Where the proxy expects nodes. Each case starts simulated ones at these addresses.
const places = [
  { host: "127.0.0.1", grpcPort: 26_901, restPort: 26_902 },
  { host: "127.0.0.1", grpcPort: 26_903, restPort: 26_904 },
];

const checkNodes = () =>
  places.map(async ({ host, restPort }) => {
    const options = { rejectUnauthorized: false, signal: AbortSignal.timeout(2000) };
    const request = get(`https://${host}:${restPort}/v1/state`, options).on("error", () => {});
    const [response] = await once(request, "response");
    return (await text(response)).includes("SERVER_ACTIVE");
  });

// The proxy keeps to one leader while it serves, and closes its connections when it stops.
let leaderIndex = -1;
const leadership = new EventEmitter().setMaxListeners(0);
const poll = setInterval(async () => {
  const serving = await Promise.all(checkNodes().map((check) => check.catch(() => false)));
  if (serving[leaderIndex]) return;
  leadership.emit("end");
  leaderIndex = serving.indexOf(true);
}, 500);

const proxy = createServer((client) => {
  const leader = places[leaderIndex];
  if (leader === undefined) return client.destroy();
  const node = connect(leader.restPort, leader.host);
  for (const [from, to] of [
    [client, node],
    [node, client],
  ]) {
    const destroy = () => from.destroy();
    leadership.on("end", destroy);
    from.on("error", () => {});
    from.on("close", () => {
      leadership.off("end", destroy);
      to.end();
    });
    from.pipe(to);
  }
}).listen(26_900, "127.0.0.1");

after(() => {
  clearInterval(poll);
  proxy.close();
  leadership.emit("end");
});

// Where clients reach the proxy. Add `grpc` if it forwards that too.
const entrances = { rest: { host: "127.0.0.1", port: 26_900, isTls: true } };
const subject = { entrances, places };

// Without `scenarios`, the contract has all eight.
for (const { name, run } of proxyContract({ scenarios: ["steady", "kill"] }).cases) {
  test(name, (t) => run(subject, t));
}
