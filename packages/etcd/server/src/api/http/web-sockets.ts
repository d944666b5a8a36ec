import { createRealClock } from "@leaderlab/clock/real";
import { createWebSocketGateway, type JsonGateway, type UpgradeHandler } from "@leaderlab/rpc";
import { type AccessRules, checkAccess } from "./access-control.ts";
import { serveGateway } from "./gateway-endpoint.ts";

const realClock = createRealClock();

/**
 * Accepts WebSocket upgrades under /v3, so that browsers can watch keys. Each incoming message is a
 * stream request, and each response line is sent as a message. As in etcd, a unary call gets no
 * response, because its request body does not end until the socket closes.
 *
 * Mirrors: grpc-websocket-proxy as etcd embed createMux configures it.
 */
export function etcdWebSockets(gateway: JsonGateway, access: AccessRules): UpgradeHandler {
  const upgrade = createWebSocketGateway({
    handle: (request, response) => serveGateway(gateway, { request, response }),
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
    checkAccess(request, access) === undefined &&
    upgrade(request, socket, head);
}
