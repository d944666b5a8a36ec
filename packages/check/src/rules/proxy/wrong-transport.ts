import { isLoopback } from "../../model/deployment/host.ts";
import { isGrpcPort } from "../../model/deployment/proxied-pool.ts";
import type { TransportFailure } from "../../model/route/pool-facts.ts";
import type { CheckRule } from "../rule.ts";

/** PROXY007: lnd's ports speak TLS, with a self-signed certificate. */
export const wrongTransport: CheckRule = {
  id: "PROXY007",
  family: "proxy",
  impact: { consequence: "no-recovery" },
  title: "a proxy that does not speak TLS with lnd, or rejects its certificate",
  reason:
    'lnd\'s ports speak TLS, with a self-signed certificate. Its REST port answers plain HTTP with 400 ("Client sent an HTTP request to an HTTPS server."), its gRPC port closes the connection, and a proxy that trusts only public CAs never connects. Plain HTTP to an lnd on the same machine is only a warning, because no-rest-tls allows it there.',
  advice:
    "Use TLS for requests and for health checks, and either skip verification or trust lnd's tls.cert.",
  example: {
    wrong: "server lnd-1 10.0.0.1:10009 check port 8080",
    right: "server lnd-1 10.0.0.1:10009 check check-ssl verify none port 8080",
  },
  check: {
    *pool({ pool, transportFailures }) {
      for (const failure of transportFailures) {
        const { purpose, transport, port, position, server } = failure;
        const problem =
          purpose === "traffic"
            ? explainTraffic(failure)
            : `${explainCheck(failure)}: ${server ? "this" : "every"} server is down`;
        const isLocal = (server ? [server] : pool.servers).every(({ host }) => isLoopback(host));
        const mayHaveNoRestTls = isLocal && transport === "plain" && !isGrpcPort(port);
        const uncertainty = { condition: "lnd runs without no-rest-tls" };
        yield {
          message: server ? `server ${server.name}: ${problem}` : problem,
          position,
          impact: mayHaveNoRestTls ? { consequence: "no-recovery", uncertainty } : undefined,
        };
      }
    },
  },
};

function explainTraffic({ transport, port, reply }: TransportFailure): string {
  if (transport !== "plain")
    return "lnd's certificate is self-signed, and the proxy trusts only public CAs: no request reaches lnd";
  const reason = isGrpcPort(port) ? "lnd's gRPC port speaks only TLS" : `lnd returns ${reply}`;
  return `requests are sent without TLS, and ${reason}`;
}

function explainCheck({ transport, port, reply }: TransportFailure): string {
  if (isGrpcPort(port)) return "the check sends HTTP requests to lnd's gRPC port";
  return transport === "plain"
    ? `the check uses plain HTTP, and lnd returns ${reply}`
    : "the check trusts only public CAs, and lnd's certificate is self-signed";
}
