import { dirname, join } from "node:path";
import { type Clock, createHostClock, createScaledClock, type Random } from "@leaderlab/clock";
import { MissingPackageError } from "@leaderlab/cluster-core";
import { DatabaseError } from "@leaderlab/lnd-node";
import { ForeignDataError } from "@leaderlab/lnd-node/real-files";
import { createRunFolder, removeRunFolder } from "@leaderlab/lnd-node/run-folder";
import { checkOptions } from "@leaderlab/options";
import { formatCommand } from "@leaderlab/text";
import { serveLabApi } from "./api/serve-lab-api.ts";
import { findEnvProblem, writeEnvFile } from "./folder/env-file.ts";
import { releaseExitReason, reserveExitReason, writeExitReason } from "./folder/exit-reason.ts";
import { getLabId } from "./folder/lab-id.ts";
import { readLabInfo } from "./folder/lab-info.ts";
import { LabFolderError } from "./folder/lab-paths.ts";
import { writeLncliScript } from "./folder/lncli-script.ts";
import { LabError } from "./messages/lab-error.ts";
import { type Spelling, spellFlag } from "./messages/lab-message.ts";
import type { LabDefaults } from "./options/lab-defaults.ts";
import { type LabOptions, labOptionTable } from "./options/lab-options.ts";
import { findExternalState, type LabSettings, resolveSettings } from "./options/lab-settings.ts";
import { checkListenAddresses } from "./options/listen-hosts.ts";
import { checkLndFlags, listFlagNotices } from "./options/lnd-flags.ts";
import { planNewNetwork } from "./options/network-plan.ts";
import { checkOwnPorts } from "./options/own-ports.ts";
import { CleanupStack } from "./running/cleanup-stack.ts";
import type { LaunchedLab } from "./running/launched-lab.ts";
import { RunningLab } from "./running/running-lab.ts";
import { checkDatabases } from "./start/check-databases.ts";
import { checkEtcd } from "./start/check-etcd.ts";
import { explainListenError } from "./start/listen-error.ts";
import { startNodes } from "./start/start-nodes.ts";
import {
  claimRealFolder,
  explainRealError,
  refuseReopening,
  startRealPrograms,
} from "./start/start-real.ts";
import { openStoredLab, type StoredLab } from "./storage/stored-lab.ts";
import { listNames } from "./storage/stored-options.ts";

/** What a front end, such as `startLab` or `leaderlab up`, gives a lab besides its options. */
export interface LaunchContext {
  readonly defaults: LabDefaults;
  readonly clock: Clock;
  readonly random: Random;
  /** Spells the options in warnings and hints. */
  readonly spell: Spelling;
  readonly warn: (message: string) => void;
  /** Whether nobody reads the warnings, so that a start without a leader has to fail. */
  readonly isUnattended: boolean;
  /** Whether the HTTP API loads only for its first request. Most tests never make one. */
  readonly hasLazyApi?: boolean;
  /** Runs a stopped lab only to change it: on free ports, without a proxy, bitcoind or mining. */
  readonly isTransient?: boolean;
  /** Ends the wait for a leader when it resolves. */
  readonly interrupted?: Promise<unknown>;
}

/** Another program may take a port between its choice and its use. */
const maxStartAttempts = 3;

/** Starts a lab for a test or a command. If it rejects, it leaves nothing running. */
export async function launchLabWith(
  options: LabOptions | undefined,
  context: LaunchContext,
): Promise<LaunchedLab> {
  return attemptStart(checkOptions("startLab", options, labOptionTable), context, 1);
}

async function attemptStart(
  given: LabOptions,
  context: LaunchContext,
  attempt: number,
): Promise<RunningLab> {
  const { defaults, isTransient = false } = context;
  let settings = { ...resolveSettings(given, defaults), isTransient };
  let stored: StoredLab | undefined;
  const cleanup = new CleanupStack();
  try {
    const { hostClock, realClock } = createClocks(context.clock, cleanup);
    const folder = createRunFolder();
    cleanup.defer(() => removeRunFolder(folder));
    await checkListenAddresses(settings);
    await checkDatabases(settings, realClock);
    const etcdProblem = await checkEtcd(settings.etcd, realClock);
    if (etcdProblem !== undefined) throw new LabError(etcdProblem, { code: "LAB_UNAVAILABLE" });

    const deps = { ...context, realClock, clock: createScaledClock(hostClock), folder };
    const hasFolder =
      settings.real !== undefined || (defaults.isStored && findExternalState(given) === undefined);
    const dir = given.dir ?? (hasFolder ? join(folder, "lab") : undefined);
    await refuseReopening(settings);
    const real = await prepareReal(settings, dir, { folder, clock: hostClock }, cleanup);
    if (dir !== undefined && real === undefined) {
      // The folder's watch timer is always pending, and would keep `realClock` ticking in an idle lab.
      const storeDeps = { ...deps, realClock: hostClock };
      stored = await openStoredLab(dir, { ...settings, dir, given: { ...given, dir } }, storeDeps);
      cleanup.defer(stored.close);
    }
    if (isTransient && stored?.isNew) {
      throw new LabFolderError(
        `the first start of the lab in ${stored.paths.dir} did not finish. Run \`${formatCommand(["up", "--dir", stored.paths.dir])}\` again.`,
      );
    }
    settings = stored?.options ?? planNetwork(settings, folder);
    const started = await startNodes(settings, { ...deps, stored, ...real });
    cleanup.defer(started.stop);
    if (!isTransient) {
      for (const notice of listFlagNotices(settings, folder)) context.warn(notice);
    }
    const { bitcoind, paths } = started.nodes.deps;
    await bitcoind.serve(settings, started.cluster.lightning, deps.random, paths.nodes);
    cleanup.defer(() => bitcoind.close());

    const lab = new RunningLab(started, {
      id: given.dir === undefined ? undefined : getLabId(given.dir),
      realClock,
      bitcoind: bitcoind.info,
      stopping: cleanup.started,
      stop: () => cleanup.run(),
    });
    const api = await serveLabApi(lab, context.hasLazyApi === true);
    cleanup.defer(api.stop);
    cleanup.defer(() => lab.lifecycle.close());
    lab.apiUrl = api.url;
    started.manager.onChange = () => publish(lab);
    if (!isTransient) await publishAtStart(lab, context);
    if (stored !== undefined) stopOnFailure(stored, settings, cleanup);
    return lab;
  } catch (error) {
    const explained = explainError(error, settings, stored);
    await cleanup.run().catch(() => {});
    const isPortTaken = stored !== undefined && explainListenError(error, settings) !== undefined;
    if (!isPortTaken || attempt === maxStartAttempts) throw explained;
    return attemptStart(given, context, attempt + 1);
  }
}

/** Starts what a lab on real lnd needs before its nodes. Returns undefined for a simulated lab. */
async function prepareReal(
  settings: LabSettings,
  dir: string | undefined,
  deps: { readonly folder: string; readonly clock: Clock },
  cleanup: CleanupStack,
) {
  if (settings.real === undefined || dir === undefined) return undefined;
  const realFolder = await claimRealFolder(dir, deps.clock);
  cleanup.defer(() => realFolder.release());
  cleanup.defer(() => realFolder.removeEnvFile());
  const real = await startRealPrograms(settings.real, settings, deps);
  cleanup.defer(() => real.close());
  return { real, realFolder };
}

/** Stops the lab if its folder fails, and leaves the reason there for `status`. */
function stopOnFailure(stored: StoredLab, settings: LabSettings, cleanup: CleanupStack): void {
  const { paths } = stored;
  reserveExitReason(paths);
  cleanup.defer(() => releaseExitReason(paths));
  const stop = (error: unknown) => {
    const explained = explainError(error, settings, stored);
    // After any other failure the folder is gone, or is another lab's.
    if (stored.store.failure instanceof DatabaseError && explained instanceof LabError)
      writeExitReason(paths, explained.describe(spellFlag));
    return cleanup.run(explained);
  };
  stored
    .waitForFailure()
    .catch(stop)
    .catch(() => {});
}

/** Creates the clocks that a lab never pauses. `cleanup` cancels their timers. */
function createClocks(base: Clock, cleanup: CleanupStack) {
  // Every timer of the lab is on this clock, so none outlives it.
  const hostClock = createHostClock(base);
  cleanup.defer(() => hostClock.end());
  // A timeout must not count time in which the lab could not run.
  const realClock = createScaledClock(hostClock);
  realClock.skipStandstills(() => {});
  return { hostClock, realClock };
}

/** Decides the peers and channels of a lab that has no folder, and checks its lnd flags. */
function planNetwork(requested: LabSettings, folder: string): LabSettings {
  const { nodes } = requested;
  const settings = { ...requested, network: { ...planNewNetwork(requested), file: undefined } };
  if (settings.real === undefined) checkLndFlags(settings, folder);
  checkOwnPorts(settings.ownPorts, listNames({ nodes, peers: settings.network.peers }));
  return settings;
}

/** Writes the files through which apps and commands find the lab. */
async function publish({ info, settings, nodes }: RunningLab): Promise<void> {
  const { stored, realFolder, paths } = nodes.deps;
  if (realFolder !== undefined) return realFolder.writeConnectionFiles(info);
  if (stored === undefined) return writeEnvFile(paths.env, info);
  if (!settings.isTransient) return stored.publish(info);
  // Apart from the nodes, the connection details stay those of the lab's last start.
  const apiUrl = `http://${settings.apiListen}:${settings.webPort}/`;
  const last = readLabInfo(stored.paths);
  const { id } = last ?? info;
  return stored.publish({ ...info, apiUrl, ...last, id, nodes: info.nodes });
}

async function publishAtStart(lab: RunningLab, { spell, warn }: LaunchContext): Promise<void> {
  await publish(lab);
  publishLncli(lab);
  const envProblem = findEnvProblem(lab.env, spell);
  if (envProblem !== undefined) warn(envProblem);
  // A lab that is ready before any node serves has no macaroon or key to publish yet.
  if (lab.nodes.getPubkey("lnd") === undefined) lab.nodes.onceServing(() => publish(lab));
}

/** Writes `bin/lncli` beside `.env`. The lab works without it, so a failure is only a warning. */
function publishLncli({ nodes, apiUrl, lifecycle }: RunningLab): void {
  const { dir, paths } = nodes.deps;
  try {
    writeLncliScript(dirname(paths.env), dir ? `--dir=${dir}` : `--api=${apiUrl}`);
  } catch (error) {
    lifecycle.warn(`the lab has no bin/lncli: ${(error as Error).message}`);
  }
}

/** Turns a failure that the user can fix into a LabError. */
function explainError(
  error: unknown,
  settings: LabSettings,
  stored: StoredLab | undefined,
): unknown {
  const problem = stored?.explainFailure(error) ?? explainListenError(error, settings);
  if (problem !== undefined) return new LabFolderError(problem, { cause: error });
  return error instanceof MissingPackageError || error instanceof ForeignDataError
    ? new LabError(error.message, { cause: error })
    : (explainRealError(error) ?? error);
}
