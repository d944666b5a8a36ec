import type { ProbeSettings } from "@leaderlab/lnd-timing";
import { quoteForShell } from "@leaderlab/options";
import { parse } from "yaml";
import * as z from "zod";

/** A readiness probe as the simulation needs it. */
export interface Probe {
  /** A shell command that succeeds when the probe does. Empty if there is no probe. */
  readonly command: string;
  /** The timings that differ from Kubernetes' defaults. */
  readonly timing: Partial<ProbeSettings>;
  /** The assumptions that were made while reading it. */
  readonly notes: readonly string[];
}

/** Matches a line that starts with a probe's key. Matching across lines would take quadratic time. */
const yamlPattern =
  /^[\uFEFF \t{-]*"?(\w+(Probe|Seconds|Threshold)|exec|command|httpGet|tcpSocket|grpc|apiVersion|containers|healthcheck)"?[ \t]*:/m;

/** lnd's default ports, by the names that charts commonly give them. */
const namedPorts = new Map<string, number>([
  ...["rest", "restapi", "http", "https", "api"].map((name) => [name, 8080] as const),
  ...["grpc", "rpc"].map((name) => [name, 10_009] as const),
  ...["p2p", "peer", "lightning"].map((name) => [name, 9735] as const),
]);

const port = z.union([z.int(), z.string()]);
const count = (max: number) => z.int().min(1).max(max).exactOptional();
const probeSchema = z.strictObject({
  exec: z.strictObject({ command: z.array(z.string()).min(1) }).exactOptional(),
  httpGet: z
    .strictObject({
      path: z.string().default("/"),
      port,
      scheme: z.enum(["HTTP", "HTTPS"]).default("HTTP"),
    })
    .exactOptional(),
  tcpSocket: z.strictObject({ port }).exactOptional(),
  periodSeconds: count(600),
  timeoutSeconds: count(600),
  failureThreshold: count(100),
  successThreshold: count(100),
  initialDelaySeconds: z.int().min(0).exactOptional(),
});

/**
 * Reads a probe given as a shell command or as the `readinessProbe` block of a Kubernetes manifest.
 * Throws an error for the user if the block has anything that is not simulated.
 */
export function readProbe(text: string): Probe {
  if (!yamlPattern.test(text)) return { command: text.trim(), timing: {}, notes: [] };
  const probe = parseBlock(text);
  const { exec, httpGet, tcpSocket, periodSeconds, timeoutSeconds } = probe;
  const { failureThreshold, successThreshold, initialDelaySeconds } = probe;
  const commands = [
    exec?.command,
    httpGet && ["curl", "-fsk", toUrl(httpGet)],
    tcpSocket && ["nc", "-z", "localhost", String(resolvePort(tcpSocket.port))],
  ].filter((command) => command !== undefined);
  if (commands.length !== 1)
    throw new Error("A probe needs exactly one of exec, httpGet and tcpSocket.");
  return {
    command: commands.flat().map(quoteForShell).join(" "),
    timing: {
      ...(periodSeconds && { periodMs: periodSeconds * 1000 }),
      ...(timeoutSeconds && { timeoutMs: timeoutSeconds * 1000 }),
      ...(failureThreshold && { failureThreshold }),
      ...(successThreshold && { successThreshold }),
    },
    notes: initialDelaySeconds ? ["The probe's initialDelaySeconds is not simulated."] : [],
  };
}

function parseBlock(text: string): z.infer<typeof probeSchema> {
  let document: unknown;
  try {
    document = parse(text.replace(/^\uFEFF/, ""), { logLevel: "error" });
  } catch (error) {
    const [reason] = (error as Error).message.split(/:?\n/);
    throw new Error(`This isn't valid YAML: ${reason}.`);
  }
  const wrapped = z.strictObject({ readinessProbe: z.unknown() }).safeParse(document);
  const result = probeSchema.safeParse(wrapped.data?.readinessProbe ?? document);
  if (result.success) return result.data;
  const { issues } = result.error;
  const unknownKey = issues.find((issue) => issue.code === "unrecognized_keys")?.keys[0];
  const advice = "Paste only the readinessProbe block, or run “leaderlab check” on the manifest.";
  if (unknownKey !== undefined)
    throw new Error(`This page doesn't simulate “${unknownKey}”. ${advice}`);
  throw new Error(`${issues[0]?.path.join(".") || "The probe"}: ${issues[0]?.message}.`);
}

function toUrl(request: { scheme: string; port: number | string; path: string }): string {
  const path = request.path.replace(/^\/?/, "/");
  return `${request.scheme.toLowerCase()}://localhost:${resolvePort(request.port)}${path}`;
}

function resolvePort(given: number | string): number {
  const number = namedPorts.get(String(given)) ?? Number(given);
  if ([...namedPorts.values()].includes(number)) return number;
  throw new Error(
    `This page doesn't know port ${given}. Use lnd's default: 8080 for REST, 10009 for gRPC or 9735 for peers.`,
  );
}
