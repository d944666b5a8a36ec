import type { IdleLimit, ProxiedPool, YamlNode } from "@leaderlab/check-model";
import { guessProtocol } from "../common/guess-protocol.ts";
import { timeoutOrDefault } from "../common/time-span.ts";
import { listEntryPoints, type Section, sectionAt, toSection, toTexts } from "./traefik-config.ts";

/** Guesses which of lnd's APIs a service leads to. */
export const guessTraffic = ({ servers, subject }: ProxiedPool) =>
  guessProtocol({
    ports: servers.map(({ port }) => port),
    names: [subject.replace(/^\w+ service /, "")],
    otherwise: subject.startsWith("tcp") ? "grpc" : "rest",
  });

/**
 * Lists the timeouts that cut the streams of an HTTP service. Most are in `options`, the static
 * configuration, so all are reported at the service.
 */
export function readTimeouts(
  pool: ProxiedPool,
  routers: readonly YamlNode[],
  options: Section,
  transport: YamlNode | undefined,
): readonly IdleLimit[] {
  if (!pool.subject.startsWith("http")) return [];
  const toLimit = (name: string, section: Section, owner: string, defaultMs = 0) => ({
    ...timeoutOrDefault(
      `the ${name} of ${owner}`,
      toTexts(section[name.toLowerCase()])[0],
      defaultMs,
    ),
    position: pool.position,
    passesPings: false,
  });
  const names = new Set(routers.flatMap((router) => listEntryPoints(toSection(router), options)));
  const limits = [...names].flatMap((name) => {
    const timeouts = sectionAt(options, "entrypoints", name, "transport", "respondingtimeouts");
    const read = (key: string, defaultMs?: number) => ({
      ...toLimit(key, timeouts, `the entry point ${name}`, defaultMs),
      fix: {
        advice: `Set \`entryPoints.${name}.transport.respondingTimeouts.${key}\` to 0 in Traefik's static configuration.`,
      },
    });
    // Only over gRPC does a request's body stay open. A WebSocket has no deadline.
    const onlyCuts = "two-way streams, such as HtlcInterceptor";
    const reading =
      guessTraffic(pool) === "grpc" ? [{ ...read("readTimeout", 60_000), onlyCuts }] : [];
    return [...reading, read("writeTimeout")];
  });
  const forwarding = transport ? toSection(transport) : sectionAt(options, "serverstransport");
  const waiting = {
    ...toLimit(
      "responseHeaderTimeout",
      sectionAt(forwarding, "forwardingtimeouts"),
      "its serversTransport",
    ),
    onlyCuts: "a subscription that has had no message, such as SubscribeInvoices",
    fix: { advice: "Remove `responseHeaderTimeout`." },
  };
  return [...limits, waiting].filter(({ ms }) => ms > 0);
}
