import { atSetting, type CheckRule } from "../rule.ts";

/** PROXY008: lnd executes a call even if its response is lost. */
export const repeatedWrite: CheckRule = {
  id: "PROXY008",
  family: "proxy",
  impact: { consequence: "broken-calls" },
  title: "a write is sent again after its response was lost",
  reason:
    "lnd may have executed a call whose connection broke. A proxy that sends it again makes two invoices from one AddInvoice, and pays twice for one SendCoins. Every gRPC call is a POST, as is nearly every write of the REST API.",
  advice:
    "Let the proxy retry a POST only if it could not connect. Look for HAProxy's `retry-on`, nginx's `non_idempotent`, Caddy's `lb_retry_match`, Traefik's `retryNonIdempotentMethod` and `retryExpression`, or Envoy's `retry_policy`. For gRPC, run HAProxy in `mode tcp`: in HTTP mode, it reports an interrupted call as refused, and the client then sends it again.",
  example: {
    wrong: "retry-on all-retryable-errors",
    right: "retry-on conn-failure",
  },
  explainsRequirements: ["writes-once"],
  check: {
    *pool({ pool: { retry, grpcInHttpMode } }) {
      if (retry !== undefined) {
        const message = `${retry.name} sends a request again that lnd may have executed, so a write can run twice`;
        yield { message, ...atSetting(retry) };
      }
      if (grpcInHttpMode === undefined) return;
      yield {
        message: `with ${grpcInHttpMode.name}, HAProxy reports a gRPC call whose connection to lnd broke as refused, so the client sends it again and a write can run twice`,
        ...atSetting(grpcInHttpMode),
      };
    },
  },
};
