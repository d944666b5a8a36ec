import { createRealClock } from "@leaderlab/clock/real";
import { createWebSocketGateway, type JsonGateway, type UpgradeHandler } from "@leaderlab/rpc";
import { type AccessRules, accessRefusal } from "./access-control.ts";
import { answerGateway } from "./gateway-endpoint.ts";

const realClock = createRealClock();

/**
 * Accepts WebSockets under /v3, for browsers that watch: each message is another request of a stream, each line of the
 * response is a message. A unary request gets no response, since it does not end before the socket does.
 *
 * Mirrors: grpc-websocket-proxy as etcd embed createMux configures it.
 */
export function etcdWebSockets(gateway: JsonGateway, access: AccessRules): UpgradeHandler {
  const upgrade = createWebSocketGateway({
    handle: (request, response) => answerGateway(gateway, { request, response }),
    method: "POST",
    takesBearer: true,
    forwardedHeaders: ["origin", "referer"],
    protocolHeaders: [],
    requestStreams: [/^/],
    pingIntervalMs: 0,
    pongWaitMs: 0,
    pingContent: "",
    setTimer: (delayMs, callback) => realClock.setTimer(delayMs, callback),
  });
  return (request, socket, head) =>
    /^\/v3(beta)?\//.test(request.url ?? "") &&
    accessRefusal(request, access) === undefined &&
    upgrade(request, socket, head);
}
