import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Requirement, SourceText } from "@leaderlab/check-model";
import type { ProxyEngine, RewriteTargets, RewrittenConfig } from "@leaderlab/check-proxies";
import { type Clock, poll } from "@leaderlab/clock";
import { findFreePort } from "@leaderlab/rpc/ports";
import { explainNoRoute, type MissingRoute } from "./explain-no-route.ts";
import { findRoute } from "./find-route.ts";
import { tapNode } from "./node-tap.ts";
import { RunningProgram, summarizeRefusal, validate } from "./program.ts";
import {
  detectTls,
  isListening,
  type ProxyEndpoint,
  type ProxyEndpoints,
} from "./proxy-endpoints.ts";
import { ProxyError } from "./proxy-error.ts";
import { type ProxyLab, writeText } from "./proxy-lab.ts";
import { rewriteForLab } from "./rewrite-for-lab.ts";
import { createStandIns } from "./stand-ins.ts";

export interface StartedProxy {
  readonly endpoints: ProxyEndpoints;
  /** The observed reason why no call can reach lnd, if there is one. */
  readonly obstacle?: Requirement | undefined;
  stop(): Promise<void>;
}

interface StartOptions extends Pick<RewriteTargets, "leaderProxy" | "idleScale"> {
  readonly signal?: AbortSignal | undefined;
}

/** How long a proxy may take to open its ports. Generous, to allow for a busy machine. */
const listenTimeoutMs = 20_000;
/** More listeners for one protocol are not tried. */
const maxListeners = 4;
const loopback = "127.0.0.1";

/** Starts a proxy with a rewritten copy of the user's configuration. Rejects with a ProxyError. */
export async function startEngine(
  engine: ProxyEngine,
  source: SourceText,
  lab: ProxyLab,
  options: StartOptions,
): Promise<StartedProxy> {
  const { missing, ...started } = await launch(engine, source, lab, options);
  const [leader, ...standbys] = lab.backends;
  if (missing.length === 0 || leader === undefined) return started;
  try {
    // A second copy of the proxy reaches the leader through a tap, which shows what the proxy sends.
    await using tap = await tapNode(leader);
    const tapped = {
      ...lab,
      folder: join(lab.folder, "tap"),
      backends: [tap.addresses, ...standbys],
    };
    await (await launch(engine, source, tapped, options)).stop();
    const [obstacle] = missing.flatMap((route) => explainNoRoute(route, tap.seen, source) ?? []);
    return { ...started, obstacle };
  } catch (error) {
    await started.stop();
    throw error;
  }
}

async function launch(
  engine: ProxyEngine,
  source: SourceText,
  lab: ProxyLab,
  { leaderProxy, idleScale, signal }: StartOptions,
) {
  const folder = join(lab.folder, engine.program.name);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const targets = {
    nodes: lab.backends,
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
    // Traefik opens its ports before it has its routers, and until then they do not speak TLS.
    const isLoaded = () =>
      !engine.readValidation ||
      runningProgram.hasExited ||
      !!engine.readValidation(runningProgram.output);
    await poll(lab.clock, isLoaded, { timeoutMs: listenTimeoutMs, signal });
    // The run's own paths are not prefixes of lnd's.
    const config = { ...rewritten, text: rewritten.text.replaceAll(lab.folder, "lab") };
    const waitForPort = (port: number) => waitForListener(port, runningProgram, source, lab.clock);
    const routes = await findRoutes(config, waitForPort, { clock: lab.clock, signal });
    return { ...routes, stop: () => runningProgram.stop(lab.clock) };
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
  createStandIns(rewritten.standIns ?? [], targets);
  const path = writeText(join(folder, engine.fileName), rewritten.text);
  const env = engine.env?.(folder) ?? {};
  const { program, modulesFile } = engine;
  const context = { file: source.file, clock };
  if (modulesFile !== undefined && rewritten.text.includes(modulesFile.name)) {
    const version = await validate(program, { args: ["-V"], folder, env }, context);
    writeText(join(folder, modulesFile.name), await modulesFile.createText(version));
  }
  const options = { args: engine.validateArgs(path, folder), folder, env };
  await validate(program, options, { ...context, readValidation: engine.readValidation });
  return { rewritten, path, env };
}

async function findRoutes(
  { text, listeners = [], restPrefix = "" }: RewrittenConfig,
  waitForPort: (port: number) => Promise<ProxyEndpoint>,
  options: Parameters<typeof findRoute>[3],
): Promise<{ readonly endpoints: ProxyEndpoints; readonly missing: readonly MissingRoute[] }> {
  const searches = (["grpc", "rest"] as const).map(async (protocol) => {
    const own = listeners.filter((item) => item.protocol === protocol).slice(0, maxListeners);
    const prefix = protocol === "rest" ? restPrefix : "";
    // A plain port beside one with TLS usually redirects to it.
    const [first, ...others] = (await Promise.all(own.map(({ port }) => waitForPort(port))))
      .map((endpoint) => ({ ...endpoint, prefix }))
      .toSorted((a, b) => Number(b.isTls) - Number(a.isTls));
    if (first === undefined) return [];
    const search = await findRoute(protocol, [first, ...others], text, options);
    return [{ ...search, protocol, isShared: own.some(({ isShared }) => isShared) }];
  });
  const routes = (await Promise.all(searches)).flat();
  return {
    endpoints: Object.fromEntries(routes.map(({ protocol, endpoint }) => [protocol, endpoint])),
    missing: routes.filter(({ failures }) => failures.length > 0),
  };
}

async function waitForListener(
  port: number,
  runningProgram: RunningProgram,
  { file }: SourceText,
  clock: Clock,
): Promise<ProxyEndpoint> {
  const findOutcome = async () => {
    if (await isListening(loopback, port)) return "listens";
    return runningProgram.hasExited ? "exited" : false;
  };
  if ((await poll(clock, findOutcome, { timeoutMs: listenTimeoutMs })) !== "listens") {
    throw new ProxyError(
      `${file} cannot be run here, because the proxy did not open its port (${summarizeRefusal(runningProgram.output)}); pass --lint-only to check its rules`,
    );
  }
  const isTls = await detectTls({ host: loopback, port }, clock);
  return { host: loopback, port, isTls };
}
