import { rmSync } from "node:fs";
import type { Cluster } from "@leaderlab/cluster-core";
import { FlagsError } from "@leaderlab/cluster-core/flags-error";
import { namedScenario, scenarioJsonSchema, scenarioNames } from "@leaderlab/experiments/scenarios";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { InputError } from "@leaderlab/options";
import { formatJsonReport } from "../terminal/json-report.ts";
import { getStderrColumns } from "../terminal/stderr-columns.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import type { ScenarioOptions } from "./scenario-options.ts";

type RunOptions = Extract<ScenarioOptions, { verb: "run" }>;

/** Tolerance added to time limits on real sockets, where a busy machine can delay events. */
const socketsSlackMs = 5000;

const versionNote =
  "Note: in this file's format, version 1, nodes start quickly, so each takeover is about " +
  '2.7 s shorter than on real lnd. Change it to "version: 3" to include that time.\n';

/** Runs a scenario, lists the built-in ones, or prints the JSON schema of scenario files. */
export async function runOrList(options: ScenarioOptions, terminal: Terminal): Promise<ExitStatus> {
  switch (options.verb) {
    case "list":
      terminal.out(formatList(options.isJson, terminal.columns));
      return { code: 0 };
    case "schema":
      terminal.out(`${JSON.stringify(scenarioJsonSchema(), null, 2)}\n`);
      return { code: 0 };
    case "run":
      if (options.compare !== undefined) {
        const { compareReal } = await import("./compare-real.ts");
        return compareReal(options, options.compare, terminal);
      }
      if (options.real !== undefined)
        return (await import("./run-real.ts")).runReal(options, terminal);
      if (options.phases === undefined) return run(options, terminal);
      return (await import("./run-phases.ts")).runPhases(options, options.phases, terminal);
  }
}

function formatList(isJson: boolean, columns: number | undefined): string {
  const scenarios = scenarioNames().map((name) => ({ name, title: namedScenario(name)?.title }));
  if (isJson) return formatJsonReport({ scenarios });
  const width = Math.max(...scenarios.map(({ name }) => name.length));
  const lines = scenarios.map(({ name, title = "" }) => `${name.padEnd(width)}  ${title}`);
  return `${wrapColumns(lines.join("\n"), columns)}\n`;
}

async function run(options: RunOptions, terminal: Terminal): Promise<ExitStatus> {
  const { scenario, runtime, isJson, timelinePath } = options;
  const saveTimeline =
    timelinePath === undefined
      ? undefined
      : (await import("./save-timeline.ts")).prepareTimelineFile(timelinePath, isJson, terminal);
  const folder = runtime === "memory" ? undefined : createTempFolder(terminal);
  // Imported lazily so that `scenario list` does not load the cluster.
  const { runScenario } = await import("@leaderlab/experiments");
  const print = (await import("./run-printer.ts")).createRunPrinter(options, terminal);
  let cluster: Cluster | undefined;
  try {
    cluster = await start(options, folder, terminal);
    const { clock } = cluster;
    print.title();
    // The cluster's own timeline keeps only the latest events.
    const events = [...cluster.timeline.events];
    for (const event of events) print.event(event, clock);
    const unsubscribe = cluster.timeline.onEvent((event) => {
      events.push(event);
      print.event(event, clock);
    });
    const slackMs = runtime === "sockets" ? socketsSlackMs : 0;
    const outcome = await runScenario(scenario, cluster, { slackMs });
    unsubscribe();
    print.outcome(outcome, events);
    if (!isJson && scenario.version === 1)
      terminal.err(wrapColumns(versionNote, getStderrColumns(terminal)));
    const isSaved = (await saveTimeline?.(cluster, events)) ?? true;
    return { code: isSaved || outcome.verdict === "fail" ? verdictCodes[outcome.verdict] : 2 };
  } catch (error) {
    if (cluster !== undefined || !(error instanceof FlagsError)) throw error;
    throw new InputError(`${scenario.scenario}: ${error.message}`);
  } finally {
    await cluster?.stop();
    if (folder !== undefined) removeFolder(folder);
  }
}

/**
 * Creates a temporary folder for the nodes and removes it on exit. A signal exits immediately,
 * since there is nothing to save.
 */
function createTempFolder(terminal: Terminal): string {
  const folder = createRunFolder("scenario");
  terminal.onExit(() => removeFolder(folder));
  terminal.onSignal((signal) => terminal.end({ signal }));
  return folder;
}

const removeFolder = (folder: string) => rmSync(folder, { recursive: true, force: true });

async function start(
  options: RunOptions,
  folder: string | undefined,
  terminal: Terminal,
): Promise<Cluster> {
  const { scenarioCluster } = await import("@leaderlab/experiments");
  const { startCluster } = await import("@leaderlab/cluster-core");
  const { scenario, runtime, etcd, seed } = options;
  const clusterOptions = scenarioCluster(scenario);
  if (folder === undefined || runtime === "memory")
    return startCluster({ runtime: "memory", seed, ...clusterOptions });
  const { clock, random } = terminal;
  // A random namespace isolates concurrent runs that share an external etcd.
  const namespace = etcd.length > 0 ? `scenario-${random.nextUint32().toString(16)}-` : "";
  const location = { folder, namespace, ...(etcd.length > 0 && { etcd }) };
  return startCluster({ clock, random, ...clusterOptions, ...location });
}
