import type { Clock } from "@leaderlab/clock";
import { goDialError, goQuote } from "@leaderlab/golang";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { type Call, type Router, RpcError } from "@leaderlab/rpc";
import type { Connection, ConnectionOptions } from "./core/connection.ts";
import { lncliTexts } from "./core/lncli-texts.ts";

/**
 * What a simulated port does: serve gRPC or REST, refuse connections (`closed`), never respond
 * (`silent`), or respond with something other than TLS (`garbage`).
 */
export type PortInMemory = "grpc" | "rest" | "closed" | "silent" | "garbage";

/** A node in this process, reachable without sockets. */
export interface NodeInMemory {
  readonly router: Router;
  /** The name in its TLS certificate. */
  readonly name: string;
  /** Whether this PEM bundle contains the node's current certificate. */
  isTrustedBy(pem: Buffer): boolean;
  portAt(port: number): PortInMemory;
  /** Advances the node's clock until `work` settles. */
  during<T>(work: Promise<T>): Promise<T>;
}

/** grpc-go's connection timeout. */
const dialTimeoutMs = 20_000;
const timedOut = lncliTexts.handshake("context deadline exceeded");

/** Connects lncli to a node in this process. Every host name resolves to that node. */
export function connectInMemory(
  options: ConnectionOptions,
  node: NodeInMemory,
  clock: Clock,
): Connection {
  const closing = new AbortController();
  const prepare = async <T extends MethodTypes>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
  ) => {
    const dialError = findDialError(options, node);
    if (dialError === timedOut) await node.during(clock.sleep(dialTimeoutMs));
    if (dialError !== undefined) {
      throw new RpcError("UNAVAILABLE", lncliTexts.connectionError(goQuote(dialError)));
    }
    const endpoint = node.router.endpoints.find(
      (candidate) => candidate.method.path === method.path,
    );
    if (endpoint === undefined) throw node.router.refuseUnknown(method.path);
    const call: Call = {
      method: endpoint.method,
      transport: "grpc",
      peer: "127.0.0.1:0",
      signal: closing.signal,
      metadata: (key) => [options.metadata[key] ?? []].flat(),
    };
    const message = endpoint.method.decodeRequest(method.encodeRequest(request as object));
    const decodeReply = (reply: unknown): T["response"] =>
      method.decodeResponse(endpoint.method.encodeResponse(reply as object));
    return { endpoint, message, call, decodeReply };
  };
  return {
    async unary(method, request) {
      const { endpoint, message, call, decodeReply } = await prepare(method, request);
      return decodeReply(
        await node.during(Promise.resolve(node.router.answerUnary(endpoint, message, call))),
      );
    },
    async *serverStream(method, request) {
      const { endpoint, message, call, decodeReply } = await prepare(method, request);
      const replies = node.router.answerServerStream(endpoint, message, call);
      const iterator = replies[Symbol.asyncIterator]();
      for (;;) {
        const { done, value } = await node.during(iterator.next());
        if (done) return;
        yield decodeReply(value);
      }
    },
    close: () => closing.abort(),
  };
}

/** Returns grpc-go's error if the connection would fail. */
function findDialError({ server, tls }: ConnectionOptions, node: NodeInMemory): string | undefined {
  if (server.kind === "none") return lncliTexts.dialing(server.reason);
  const address = server.kind === "tcp" ? `tcp 127.0.0.1:${server.port}` : `unix ${server.path}`;
  const port = server.kind === "tcp" ? node.portAt(server.port) : "closed";
  if (port === "closed") {
    const refused = Object.assign(new Error(), { code: "ECONNREFUSED" });
    return lncliTexts.dialing(goDialError(address, refused));
  }
  if (port === "silent") return timedOut;
  if (tls === undefined) return lncliTexts.plaintextOnTlsPort;
  if (port === "garbage") return lncliTexts.handshake(lncliTexts.notTls);
  if (tls.ca === undefined || !node.isTrustedBy(tls.ca)) {
    const reason =
      tls.ca === undefined
        ? lncliTexts.unknownAuthority
        : lncliTexts.otherAuthority(goQuote(lncliTexts.ecdsaMismatch), goQuote(node.name));
    return lncliTexts.handshake(`${lncliTexts.unverifiedCertificate}${reason}`);
  }
  return port === "rest" ? lncliTexts.noHttp2 : undefined;
}
