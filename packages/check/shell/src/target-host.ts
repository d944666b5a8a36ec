import { internalPrograms } from "./machine/adapt-script.ts";
import type { ProgramRun } from "./machine/machine.ts";
import { lndClients } from "./programs/lnd-clients.ts";
import { readWaitArguments } from "./programs/ports.ts";
import { innerCommand } from "./programs/wrappers.ts";

/**
 * Captures the host in `lnd:10009`, `lnd 8080` or `/dev/tcp/lnd/9735`. Further nodes often use
 * nearby ports, so this accepts 8080 to 8099, and 10000 to 10019, 11000 to 11019 and so on.
 */
const hostBeforeLndPort = /([\w.-]+)[:/ ](?:1\d0[01]\d|80[89]\d|9735)\b/;
/** Captures the host in `https://lnd/v1/state`. */
const hostInRestUrl = /\/\/([\w.-]+)\S*\/v1\//;

/** Returns whether a host name refers to the machine or pod that uses it. */
export const isLocalHost = (host: string) =>
  /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1?\]?|)$/.test(host);

/**
 * Returns the host at which a program looked for lnd, or undefined if it queried something else. For
 * `docker exec` and `kubectl exec`, it returns the outer command, such as `docker exec lnd-1`.
 */
export function findTargetHost(
  { name, args }: ProgramRun,
  env?: ReadonlyMap<string, string>,
): string | undefined {
  if (/^(?:docker|podman|docker-compose|kubectl|oc)$/.test(name)) {
    const inner = innerCommand(name, args);
    const queriesLnd = inner?.some((word) => /lncli|\/v1\/|\b10009\b/.test(word ?? "")) === true;
    return queriesLnd ? [name, ...args.slice(0, -inner.length)].join(" ") : undefined;
  }
  const text = (name.startsWith("wait-for") ? readWaitArguments(args) : args).join(" ");
  if (name === "lncli" || (name === "lndinit" && args.includes("wait-ready"))) {
    const address =
      /-rpcserver[= ](\S+)/.exec(text)?.[1] ?? env?.get("LNCLI_RPCSERVER") ?? "localhost";
    return address.replace(/:\d+$/, "");
  }
  if (/^(?:pidof|pgrep)$/.test(name)) return "localhost";
  const isClient =
    lndClients.has(name) ||
    name === internalPrograms.connect ||
    /^(?:telnet|wait-|dockerize)/.test(name);
  if (!isClient) return undefined;
  return (hostBeforeLndPort.exec(text) ?? hostInRestUrl.exec(text))?.[1];
}
