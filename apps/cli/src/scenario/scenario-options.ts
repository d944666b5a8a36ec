import type { EtcdEndpoint } from "@leaderlab/cluster-core";
import { maxScenarioBytes, ScenarioError } from "@leaderlab/cluster-core/formats";
import {
  explainUnsupported,
  namedScenario,
  readScenario,
  type Scenario,
  scenarioNames,
} from "@leaderlab/experiments/scenarios";
import { goErrorReason } from "@leaderlab/golang";
import { parseEtcdEndpoints } from "@leaderlab/lab-core/options";
import { InputError, UsageError } from "@leaderlab/options";
import { program } from "@leaderlab/text";
import type { CommandLine } from "../command-line/command-line.ts";
import {
  anyString,
  choice,
  flag,
  integerBetween,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { didYouMean } from "../command-line/suggestion.ts";
import { checkOutput } from "../files/check-output.ts";
import { readTextFile } from "../files/read-file.ts";
import { versionFlag } from "../lnd/version-flag.ts";
import { etcdLatencyFlag, saveWorstFlag } from "../timing/search-flags.ts";
import { type CompareOptions, compareFlags, readCompareOptions } from "./compare-options.ts";
import { type RealOptions, readRealOptions, realFlags } from "./real-options.ts";

/** The options of `leaderlab scenario`. */
export type ScenarioOptions =
  | { readonly verb: "list" | "schema"; readonly isJson: boolean }
  | {
      readonly verb: "run";
      readonly scenario: Scenario;
      readonly runtime: "memory" | "sockets";
      readonly etcd: readonly EtcdEndpoint[];
      /** Set by `--real`, which takes the place of `runtime`. */
      readonly real: RealOptions | undefined;
      readonly compare: CompareOptions | undefined;
      readonly seed: number;
      /** The number of phases to run. When undefined, the scenario runs once, as written. */
      readonly phases: number | undefined;
      /** The round trip to etcd in the phases, in milliseconds. */
      readonly etcdLatencyMs: number | undefined;
      /** The file to save the worst phase in. */
      readonly worstRunPath: string | undefined;
      /** The file to save the timeline of a single run in. */
      readonly timelinePath: string | undefined;
      readonly isJson: boolean;
      readonly isVerbose: boolean;
    };

const runtimes = ["memory", "sockets"] as const;

const flags = {
  runtime: choice({
    placeholder: "NAME",
    help: "memory: simulated, in virtual time; sockets: real ports, in real time. Default: memory, or sockets with --etcd.",
    names: runtimes,
  }),
  ...realFlags,
  ...compareFlags,
  etcd: repeatedFlag({
    placeholder: "URL|COMMAND",
    help: "An external etcd; implies --runtime sockets and rules out faults on etcd's process. With --real: the etcd to run, by default from PATH.",
    read: anyString,
  }),
  seed: flag({
    placeholder: "N",
    help: "The simulation's seed.",
    initial: "1",
    read: integerBetween(0, 999_999_999_999_999),
  }),
  "lnd-version": versionFlag("Override every node's lnd version"),
  phases: flag({
    placeholder: "N",
    help: "Run the scenario N times, and report the worst downtime, split brain and misrouted traffic. The runs differ in how long the leader has led, when the first fault starts, whether clients are calling, and the seed. Simulation only.",
    read: integerBetween(1, 200),
  }),
  "etcd-latency": etcdLatencyFlag("Needs --phases. "),
  "save-worst": saveWorstFlag("Needs --phases. "),
  timeline: flag({
    placeholder: "FILE",
    help: "Write the timeline as JSON lines, for `replay`. Not with --phases or --real.",
    read: anyString,
  }),
  list: toggle("List the built-in scenarios, as `scenario list` does."),
  verbose: toggle("Print every event and expectation, not only the summary."),
  json: toggle(
    "Print JSON: the list as one object, and a run as one object per event, then its verdict.",
  ),
};

/** The command line of `leaderlab scenario`. */
export const scenarioCommandLine: CommandLine<typeof flags, ScenarioOptions> = {
  name: "scenario",
  forms: ["list", "[run] NAME|FILE [flags]", "schema"],
  about:
    'Runs a built-in or YAML scenario: nodes, timed faults and the expected result. "list" shows the built-in scenarios, and "schema" prints the format\'s JSON schema.',
  flags,
  groups: {
    Everyday: ["list", "verbose", "timeline", "seed", "lnd-version", "runtime", "etcd"],
    "Finding the worst case": ["phases", "etcd-latency", "save-worst"],
    "Running on real programs": ["real", "lnd", "postgres", "logs", "compare", "report"],
  },
  examples: [
    "run leader-cut-off",
    "run killed-leader --phases 20",
    "run paused-leader --runtime sockets",
    "run killed-leader --real --lnd ./lnd",
    "run leader-cut-off --real --compare",
  ],
  notes:
    "Exit code 0: every expectation held; 1: one did not; 2: inconclusive (the run could not have shown a failure), or bad input.",
  allowPositionals: true,
  read(values, positionals) {
    const { verb, name } = readVerb(values.list ? ["list", ...positionals] : positionals);
    if (verb !== "run") return { verb, isJson: values.json };
    const real = readRealOptions(values);
    checkTimelineFlag(values, name);
    if (real !== undefined && (values.runtime ?? values.phases) !== undefined)
      throw new UsageError("--real cannot be combined with --runtime or --phases");
    const etcd = parseEtcdEndpoints(real === undefined ? values.etcd : []).map((endpoint) => ({
      ...endpoint,
      insecureSkipVerify: false,
    }));
    const runtime = values.runtime ?? (etcd.length > 0 ? "sockets" : "memory");
    if (runtime === "memory" && etcd.length > 0)
      throw new UsageError("--etcd requires --runtime sockets");
    if (runtime !== "memory" && values.phases !== undefined) {
      throw new UsageError(
        "--phases runs in virtual time: it cannot be used on sockets or with --etcd",
      );
    }
    for (const flagName of ["etcd-latency", "save-worst"] as const) {
      if (values[flagName] !== undefined && values.phases === undefined)
        throw new UsageError(`--${flagName} needs --phases; add --phases 20`);
    }
    if (values["save-worst"] !== undefined)
      checkOutput("--save-worst", values["save-worst"], [name]);
    const scenario = loadScenario(name);
    const version = values["lnd-version"];
    if (real === undefined && !scenario.fabrics.includes(runtime)) {
      throw new UsageError(`${scenario.scenario} is for ${scenario.fabrics.join(" and ")} only`);
    }
    const unsupported = explainUnsupported(scenario, { runtime, hasExternalEtcd: etcd.length > 0 });
    // A run on real programs has its own limits, but a comparison is also simulated.
    const isSimulated = real === undefined || values.compare;
    if (isSimulated && unsupported !== undefined)
      throw new InputError(`${scenario.scenario}: ${unsupported}`);
    return {
      verb,
      scenario: version ? { ...scenario, lndVersion: version.version } : scenario,
      runtime,
      etcd,
      real,
      compare: readCompareOptions(values, name),
      seed: values.seed,
      phases: values.phases,
      etcdLatencyMs: values["etcd-latency"],
      worstRunPath: values["save-worst"],
      timelinePath: values.timeline,
      isJson: values.json,
      isVerbose: values.verbose,
    };
  },
};

/** Throws unless `--timeline` has exactly one simulated run to record, in a file other than the scenario. */
function checkTimelineFlag(
  values: { timeline: string | undefined; phases: number | undefined; real: boolean },
  name: string,
): void {
  if (values.timeline === undefined) return;
  if (values.timeline === "") throw new UsageError("--timeline needs a file name");
  if (values.phases !== undefined) {
    throw new UsageError(
      "--timeline records one run, so it cannot be combined with --phases; save the worst run with --save-worst, and run that file with --timeline",
    );
  }
  if (values.real) {
    throw new UsageError(
      "--timeline cannot be combined with --real; use --compare instead, which writes a report that replay opens",
    );
  }
  checkOutput("--timeline", values.timeline, [name]);
}

/** Splits the arguments into a verb and a scenario. A scenario alone means `run`. */
function readVerb(positionals: readonly string[]) {
  const [first, ...rest] = positionals;
  if ((first === "list" || first === "schema") && rest.length === 0)
    return { verb: first } as const;
  const [name, ...extraArgs] = first === "run" ? rest : positionals;
  if (name !== undefined && extraArgs.length === 0) return { verb: "run", name } as const;
  throw new UsageError("expected list, schema, or one scenario's name or file");
}

function loadScenario(name: string): Scenario {
  const builtInScenario = namedScenario(name);
  if (builtInScenario !== undefined) return builtInScenario;
  let text: string;
  try {
    text = readTextFile(name, maxScenarioBytes);
  } catch (error) {
    if (error instanceof InputError) throw error;
    const hint =
      didYouMean(name, [...scenarioNames(), "list", "schema"]) ||
      `; \`${program} scenario list\` shows all`;
    throw new InputError(
      `there is no scenario and no file ${name} (${goErrorReason(error)})${hint}`,
    );
  }
  try {
    return readScenario(text, name);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new InputError(`${name} is not a valid scenario:\n${error.message}`);
  }
}
