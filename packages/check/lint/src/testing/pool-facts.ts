import type { ProxiedPool } from "@leaderlab/check-model";
import type { ProxyFormat } from "@leaderlab/check-proxies";
import { edited, getTextAt } from "./source-ranges.ts";

/** Summarizes the first pool of a configuration, with one short string per aspect. */
export function poolFacts(format: Pick<ProxyFormat, "read">, text: string, file = "f") {
  const [pool] = format.read({ file, text }).pools;
  if (pool === undefined) throw new Error(`no pool in ${text}`);
  const { servers, idleLimits, fixes } = pool;
  const idleEdits = idleLimits.flatMap(({ fix }) => fix?.edits ?? []);
  return {
    pool,
    servers: servers.map(({ host, port }) => `${host}:${port}`).join(" "),
    check: describeCheck(pool),
    checkedAt: getTextAt(text, pool.check.position),
    limits: idleLimits
      .map(
        ({ name, ms, passesPings }) => `${name.split(",")[0]} ${ms}${passesPings ? " pings" : ""}`,
      )
      .join(", "),
    fixed: (rule: keyof typeof fixes) =>
      edited(text, [...(fixes[rule]?.edits ?? []), ...(rule === "PROXY004" ? idleEdits : [])]),
  };
}

/** Describes a health check, such as `GET /v1/state tls :8080 macaroon /REGEX/ !TEXT`. */
function describeCheck({ check }: ProxiedPool): string {
  const port = "port" in check ? [`:${check.port}`] : [];
  if (check.kind !== "http") return [check.kind, ...port].join(" ");
  const { method, path, transport, hasMacaroon, bodies, acceptsStatus } = check;
  const patterns = bodies.map(
    ({ pattern, isRegex, isNegated }) =>
      `${isNegated ? "!" : ""}${isRegex ? `/${pattern}/` : pattern}`,
  );
  const statuses =
    acceptsStatus === undefined ? [] : [200, 204, 299, 300, 404].filter(acceptsStatus);
  const macaroon = hasMacaroon ? ["macaroon"] : [];
  return [method, path, transport, ...port, ...macaroon, ...patterns, ...statuses].join(" ");
}
