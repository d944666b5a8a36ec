import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { type Clock, poll } from "@leaderlab/clock";
import { findFreePort } from "@leaderlab/rpc/ports";
import type { SourceText } from "../../model/files/source-text.ts";
import { findRestPrefix } from "./find-rest-prefix.ts";
import { dropInfoLines, RunningProgram, validate } from "./program.ts";
import { detectTls, isListening, type ProxyEndpoints } from "./proxy-endpoints.ts";
import type { ProxyEngine, RewriteTargets, RewrittenConfig } from "./proxy-engine.ts";
import { ProxyError } from "./proxy-error.ts";
import { type ProxyLab, writeText } from "./proxy-lab.ts";
import { rewriteForLab } from "./rewrite-for-lab.ts";

export interface StartedProxy {
  readonly endpoints: ProxyEndpoints;
  stop(): Promise<void>;
}

interface StartOptions extends Pick<RewriteTargets, "leaderProxy" | "idleScale"> {
  readonly signal?: AbortSignal | undefined;
}

/** How long a proxy may take to open its ports. Generous, to allow for a busy machine. */
const listenTimeoutMs = 20_000;
const tlsDetectionTimeoutMs = 10_000;
const loopback = "127.0.0.1";

/** Starts a proxy with a rewritten copy of the user's configuration. Rejects with a ProxyError. */
export async function startEngine(
  engine: ProxyEngine,
  source: SourceText,
  lab: ProxyLab,
  { leaderProxy, idleScale, signal }: StartOptions,
): Promise<StartedProxy> {
  const folder = join(lab.folder, engine.program.name);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const targets = {
    nodes: lab.places,
    leaderProxy,
    idleScale,
    certificate: lab.certificate,
    nodeCertificates: lab.nodeCertificates,
    folder,
    freePort: () => findFreePort({ random: lab.random }),
  };
  const { rewritten, path, env } = await writeValidatedCopy(engine, source, targets, lab.clock);
  const runningProgram = new RunningProgram(engine.program, {
    args: engine.runArgs(path, folder),
    folder,
    env,
  });
  try {
    const { rest, ...endpoints } = await waitForEndpoints(rewritten, runningProgram, lab);
    const prefixed = rest && {
      ...rest,
      prefix: await findRestPrefix(rest, source, lab.clock, signal),
    };
    return {
      endpoints: { ...endpoints, ...(prefixed && { rest: prefixed }) },
      stop: () => runningProgram.stop(lab.clock),
    };
  } catch (error) {
    await runningProgram.stop(lab.clock);
    throw error;
  }
}

/** Writes a rewritten copy of a configuration, and has the proxy test it. Rejects with a ProxyError. */
export async function writeValidatedCopy(
  engine: ProxyEngine,
  source: SourceText,
  targets: RewriteTargets,
  clock: Clock,
) {
  const { folder } = targets;
  const rewritten = await rewriteForLab(engine, source, targets);
  const path = writeText(join(folder, engine.fileName), rewritten.text);
  const env = engine.env?.(folder) ?? {};
  const args = engine.validateArgs(path, folder);
  await validate(engine.program, { args, folder, env }, { file: source.file, clock });
  return { rewritten, path, env };
}

async function waitForEndpoints(
  { ports, restPrefix }: RewrittenConfig,
  runningProgram: RunningProgram,
  { clock }: ProxyLab,
): Promise<ProxyEndpoints> {
  const waitForEndpoint = async (port: number) => {
    const findOutcome = async () => {
      if (await isListening(loopback, port)) return "listens";
      return runningProgram.hasExited ? "exited" : false;
    };
    if ((await poll(clock, findOutcome, { timeoutMs: listenTimeoutMs })) !== "listens") {
      throw new ProxyError(`the proxy does not listen: ${dropInfoLines(runningProgram.output)}`);
    }
    const isTls = await detectTls({ host: loopback, port }, clock, tlsDetectionTimeoutMs);
    return { host: loopback, port, isTls };
  };
  const [grpc, rest] = await Promise.all([
    ports.grpc === undefined ? undefined : waitForEndpoint(ports.grpc),
    ports.rest === undefined ? undefined : waitForEndpoint(ports.rest),
  ]);
  return {
    ...(grpc !== undefined && { grpc }),
    ...(rest !== undefined && {
      rest: { ...rest, ...(restPrefix !== undefined && { prefix: restPrefix }) },
    }),
  };
}
