import { lookup } from "node:dns";
import { once } from "node:events";
import { isIP, type LookupFunction } from "node:net";
import { checkServerIdentity, connect, createSecureContext, type TLSSocket } from "node:tls";
import { abortable } from "@leaderlab/clock";
import { parseBundle, type SocketAddress, verifyServer } from "@leaderlab/leader-proxy";
import { type LndState, lndStates } from "@leaderlab/lnd-timing";
import { secretPlaceholder } from "@leaderlab/secrets";
import { CallError, type Certificate, type Endpoint } from "./endpoint.ts";
import { type Request, sendGrpc, sendRest } from "./exchange.ts";

export interface EndpointOptions extends SocketAddress {
  readonly protocol: Endpoint["protocol"];
  /** The trusted certificates, as PEM. Default: the system's authorities. */
  readonly ca: Buffer | undefined;
  /** The hex-encoded macaroon for calls that need one. */
  readonly macaroon: string;
  /** Other names for which the certificate may be valid, such as those that clients dial. */
  readonly aliases?: readonly string[];
}

/** Returns the endpoint at an address. It connects only when it is called. */
export function createEndpoint(options: EndpointOptions): Endpoint {
  const { protocol, host, port, macaroon, aliases = [] } = options;
  const address = `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
  const dial = createDialer(options);
  const send = (socket: TLSSocket, request: Omit<Request, "authority">) =>
    (protocol === "gRPC" ? sendGrpc : sendRest)(socket, { ...request, authority: address });
  const withConnection = async <T>(
    signal: AbortSignal,
    use: (socket: TLSSocket, certificate: Certificate) => Promise<T>,
  ) => {
    const { socket, certificate } = await dial(signal);
    return abortable(use(socket, certificate), signal).finally(() => socket.destroy());
  };
  return {
    protocol,
    host,
    address,
    getState: (signal) =>
      withConnection(signal, async (socket, certificate) => {
        const response = await send(socket, { method: "GetState" });
        const { state } = (await response.read()) as { state: LndState };
        if (lndStates.includes(state)) return { state, certificate };
        throw new CallError("the response to GetState has no state");
      }),
    async openStream(signal) {
      const { socket } = await dial(signal);
      const { body } = await abortable(send(socket, { method: "SubscribeState" }), signal);
      const chunks = body[Symbol.asyncIterator]();
      if ((await abortable(chunks.next(), signal)).done) throw new CallError("it ended at once");
      const drain = async () => {
        while (!(await chunks.next()).done);
      };
      return { ended: drain().catch(() => {}) };
    },
    read: (method, message, signal, ready) =>
      withConnection(signal, async (socket, certificate) => {
        const isTrusted = [host, ...aliases].some((name) => certificate.verify(name) === undefined);
        if (!isTrusted) throw new Error(certificate.verify(host));
        try {
          return (await (await send(socket, { method, message, macaroon, ready })).read()) as never;
        } catch (error) {
          // A proxy's error message may quote the request.
          if (error instanceof CallError)
            error.message = error.message.replaceAll(macaroon, secretPlaceholder);
          throw error;
        }
      }),
  };
}

/** Returns a function that opens a TLS connection, which closes when its signal aborts. */
function createDialer({ protocol, host, port, ca, aliases = [] }: EndpointOptions) {
  // With `tlsencryptkey`, lnd shows its permanent certificate only to a client that sends a server name.
  const servername = [host, ...aliases].find((name) => isIP(name) === 0);
  const secureContext = createSecureContext(ca === undefined ? {} : { ca });
  const bundle = ca === undefined ? [] : parseBundle(ca);
  const sharedLookup = shareLookups();
  return async (signal: AbortSignal) => {
    signal.throwIfAborted();
    const socket = connect({
      host,
      port,
      secureContext,
      lookup: sharedLookup,
      ...(servername !== undefined && { servername }),
      ALPNProtocols: [protocol === "gRPC" ? "h2" : "http/1.1"],
      // `Certificate.verify` decides instead, so that a node's state is known even if it is not trusted.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    });
    const close = () => socket.destroy();
    signal.addEventListener("abort", close);
    socket.on("error", () => {}).once("close", () => signal.removeEventListener("abort", close));
    await abortable(once(socket, "secureConnect"), signal);
    return { socket, certificate: readCertificate(socket, bundle) };
  };
}

/**
 * Returns a resolver for one host, with at most one lookup under way. Lookups cannot be canceled and
 * share a few threads, so a name that is slow to fail would otherwise delay every other probe.
 */
function shareLookups(): LookupFunction {
  const callbacks: Parameters<LookupFunction>[2][] = [];
  return (host, options, callback) => {
    if (callbacks.push(callback) > 1) return;
    lookup(host, options, (...result) => {
      for (const waiting of callbacks.splice(0)) waiting(...result);
    });
  };
}

function readCertificate(socket: TLSSocket, bundle: ReturnType<typeof parseBundle>): Certificate {
  const peer = socket.getPeerCertificate();
  const { authorized, authorizationError } = socket;
  const handshake = { authorized, authorizationError, getPeerCertificate: () => peer };
  return {
    fingerprint: peer.fingerprint256,
    isTemporary: peer.subject?.O === "lnd ephemeral autogenerated cert",
    verify(host) {
      const error = verifyServer(handshake, host, bundle) ?? checkServerIdentity(host, peer);
      if (error === undefined) return undefined;
      return "host" in error ? `its certificate is not valid for ${host}` : error.message;
    },
  };
}
