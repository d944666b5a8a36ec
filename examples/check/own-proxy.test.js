import { get } from "node:https";
import { connect, createServer } from "node:net";
import { after, test } from "node:test";
import { proxyContract } from "leaderlab/contract";

// Where the proxy expects nodes. Each case starts simulated ones at these addresses.
const places = [
  { host: "127.0.0.1", grpcPort: 26_901, restPort: 26_902 },
  { host: "127.0.0.1", grpcPort: 26_903, restPort: 26_904 },
];

const isServing = ({ host, restPort }) =>
  new Promise((resolve) => {
    const options = { rejectUnauthorized: false, signal: AbortSignal.timeout(2000) };
    get(`https://${host}:${restPort}/v1/state`, options, (response) => {
      response.toArray().then(
        (chunks) => resolve(chunks.join("").includes("SERVER_ACTIVE")),
        () => resolve(false),
      );
    }).on("error", () => resolve(false));
  });

// The proxy keeps to one leader while it serves, and closes its connections when it stops.
let leader;
const sockets = new Set();
const poll = setInterval(async () => {
  const results = await Promise.all(places.map(isServing));
  const serving = places.filter((_, index) => results[index]);
  if (serving.includes(leader)) return;
  for (const socket of sockets) socket.destroy();
  leader = serving[0];
}, 500);

const proxy = createServer((client) => {
  if (leader === undefined) return client.destroy();
  const node = connect(leader.restPort, leader.host);
  for (const [from, to] of [
    [client, node],
    [node, client],
  ]) {
    sockets.add(from);
    from.on("error", () => {});
    from.on("close", () => {
      sockets.delete(from);
      to.end();
    });
    from.pipe(to);
  }
}).listen(26_900, "127.0.0.1");

after(() => {
  clearInterval(poll);
  proxy.close();
  for (const socket of sockets) socket.destroy();
});

// Where clients reach the proxy. Add `grpc` if it forwards that too.
const entrances = { rest: { host: "127.0.0.1", port: 26_900, isTls: true } };
const subject = { entrances, places };

// Without `scenarios`, the contract has all eight.
for (const { name, run } of proxyContract({ scenarios: ["steady", "kill"] }).cases) {
  test(name, (t) => run(subject, t));
}
