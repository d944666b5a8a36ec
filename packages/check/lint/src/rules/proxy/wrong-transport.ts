import { isGrpcPort, isIpAddress, type TransportFailure } from "@leaderlab/check-model";
import type { CheckRule, RuleMatch } from "../rule.ts";

/** PROXY007: lnd's ports speak TLS, with a self-signed certificate. */
export const wrongTransport: CheckRule = {
  id: "PROXY007",
  family: "proxy",
  impact: { consequence: "no-recovery" },
  title: "a proxy that does not speak TLS with lnd, or rejects its certificate",
  reason:
    'lnd\'s ports speak TLS, with a self-signed certificate. Its REST port answers plain HTTP with 400 ("Client sent an HTTP request to an HTTPS server."), its gRPC port closes the connection, and a proxy that trusts only public CAs never connects. With no-rest-tls, which lnd allows on private addresses, it is TLS to the REST port that fails. If the checked files do not show whether that option is set, plain HTTP is not judged. `fix` changes nothing here, because only you can decide which certificate to trust.',
  advice:
    "Use TLS for requests and for health checks, and either skip verification or trust lnd's tls.cert.",
  example: {
    wrong: "server lnd-1 10.0.0.1:10009 check port 8080",
    right: "server lnd-1 10.0.0.1:10009 check check-ssl verify none port 8080",
  },
  check: {
    *pool({ pool, transportFailures, hasRestTls }) {
      if (pool.secondTls !== undefined) {
        const uncertainty = { condition: "clients connect with TLS, as they do to lnd" };
        yield {
          message: `${pool.secondTls.name} wraps a client's TLS in a second one, which lnd cannot read`,
          position: pool.secondTls.position,
          impact: { consequence: "no-recovery", uncertainty },
        };
      }
      for (const failure of transportFailures) {
        const { purpose, transport, port, position, server } = failure;
        const isRest = !isGrpcPort(port);
        const isTlsRefused = isRest && hasRestTls === false;
        const explain = purpose === "traffic" ? explainTraffic : explainCheck;
        const cause = isTlsRefused
          ? `the ${purpose === "traffic" ? "proxy" : "check"} speaks TLS to lnd's REST port, which no-rest-tls has turned to plain HTTP`
          : explain(failure);
        const problem =
          purpose === "traffic" ? cause : `${cause}: ${server ? "this" : "every"} server is down`;
        const match = { message: server ? `server ${server.name}: ${problem}` : problem, position };
        const hosts = (server ? [server] : pool.servers).map(({ host }) => host);
        if (isTlsRefused) yield { ...match, ...usePlainHttp };
        else if (isRest && transport === "plain" && hasRestTls === undefined)
          yield { ...match, ...mayHaveNoRestTls };
        else if (transport === "public-tls" && hosts.every(isPublicName))
          yield { ...match, ...mayHavePublicCertificate };
        else yield match;
      }
    },
  },
};

type Outcome = Pick<RuleMatch, "impact" | "advice">;

const usePlainHttp: Outcome = {
  advice: "Use plain HTTP for lnd's REST port, or remove no-rest-tls.",
};

const mayHaveNoRestTls: Outcome = {
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "lnd runs without no-rest-tls" },
  },
  advice:
    "Pass lnd's configuration together with this file. Without no-rest-tls, use TLS, and either skip verification or trust lnd's tls.cert.",
};

const mayHavePublicCertificate: Outcome = {
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "lnd has no certificate from a public CA for that name" },
  },
};

/** Returns whether a public CA could issue a certificate for a host. */
const isPublicName = (host: string) =>
  host.includes(".") &&
  !isIpAddress(host) &&
  !/\.(?:local|localhost|internal|lan|home|arpa|svc|onion|embassy|startos)\.?$/.test(host);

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
