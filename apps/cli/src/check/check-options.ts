import type { HelmOptions } from "@leaderlab/check-core";
import { fileKinds } from "@leaderlab/check-formats";
import type { RunningProxySettings } from "@leaderlab/check-lint";
import {
  type CheckContract,
  isKubernetesVersion,
  type ProbeRole,
  type RuleId,
  type Shell,
  shells,
} from "@leaderlab/check-model";
import { type ReportFormatName, reportFormats } from "@leaderlab/check-report";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import type { CommandLine } from "../command-line/command-line.ts";
import { parseMs } from "../command-line/duration.ts";
import {
  anyString,
  choice,
  flag,
  integerBetween,
  oneOf,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { parseInteger } from "../command-line/integer.ts";
import {
  defaultNodePorts,
  nodeAddressForm,
  parseNodeAddress,
} from "../command-line/node-address.ts";
import { checkOutput } from "../files/check-output.ts";
import { etcdLatencyFlag } from "../timing/search-flags.ts";
import {
  checkContractFlag,
  checkFiles,
  ignoreFlag,
  kindFlag,
  lndVersionFlag,
  roles,
} from "./file-flags.ts";

/** The options of `leaderlab check`. */
export interface CheckOptions {
  /** File paths, or `-` for standard input. */
  readonly files: readonly string[];
  readonly commands: readonly string[];
  readonly urls: readonly string[];
  readonly ignore: readonly RuleId[];
  readonly kind: string | undefined;
  readonly contract: CheckContract;
  /** The real shells to run probes in. Undefined if `--shell` was not given. */
  readonly shells: readonly Shell[] | undefined;
  readonly role: ProbeRole | undefined;
  readonly kubernetes: string | undefined;
  readonly lndVersion: string | undefined;
  /** The number of nodes with which single nodes are checked as a cluster. */
  readonly asCluster: number | undefined;
  readonly etcdLatencyMs: number | undefined;
  readonly helm: HelmOptions;
  readonly timeoutMs: number | undefined;
  /** The ports that the probes use for lnd. */
  readonly ports: { readonly rest: number; readonly rpc: number };
  readonly seed: number | undefined;
  readonly runningProxy: RunningProxySettings;
  readonly isStrict: boolean;
  readonly isLintOnly: boolean;
  readonly runsAnything: boolean;
  readonly hasNoScenarios: boolean;
  readonly format: ReportFormatName;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
  /** The file to write the report to. Undefined means standard output. */
  readonly output: string | undefined;
}

const portPattern = "(\\d{1,5})";
const readProbePort = integerBetween(1, 65_535);

const flags = {
  command: repeatedFlag({
    placeholder: "TEXT",
    help: "A probe's shell command. Repeatable.",
    read: readCommand,
  }),
  url: repeatedFlag({
    placeholder: "URL",
    help: "A URL with a path is checked as an httpGet probe of a simulated lnd. A URL without one is your running proxy, and simulated nodes start at its backend addresses (see --node).",
    read: anyString,
  }),
  node: repeatedFlag({
    placeholder: nodeAddressForm,
    help: "A local backend address of the --url proxy. Repeat for each node. Default: 127.0.0.1 with 10009:8080, 10010:8081 and 10011:8082.",
    read: readNode,
  }),
  grpc: flag({
    placeholder: "HOST:PORT",
    help: "The --url proxy's gRPC address. Without it, only REST is checked.",
    read: readAddress,
  }),
  contract: checkContractFlag,
  "as-cluster": flag({
    placeholder: "N",
    help: "Check each standalone node as if it were in a cluster of N, to show what would break if you enabled leader election.",
    read: integerBetween(2, 12),
  }),
  "lnd-version": lndVersionFlag,
  "etcd-latency": etcdLatencyFlag(),
  values: repeatedFlag({
    placeholder: "FILE",
    help: "A Helm values file. Repeatable.",
    read: anyString,
  }),
  set: repeatedFlag({
    placeholder: "NAME=VALUE",
    help: "A Helm value. Repeatable.",
    read: anyString,
  }),
  strict: toggle(
    "Also fail on traffic that you may not have, such as WebSockets that a proxy does not pass.",
  ),
  ignore: ignoreFlag,
  kind: kindFlag(fileKinds),
  role: choice({
    placeholder: "ROLE",
    help: `The role of a command, URL or script: ${roles.join(", ")}. Default: readiness for a command or URL, and detected for a script.`,
    names: roles,
  }),
  shell: repeatedFlag({
    placeholder: "SHELL",
    help: `The shell behind sh: ${shells.join(", ")}. Probe commands then also run in it, on this machine. Repeatable.`,
    choices: shells,
    read: oneOf(shells),
  }),
  kubernetes: flag({
    placeholder: "VERSION",
    help: "The simulated version, which affects rolling updates. Default: 1.38.",
    read: readKubernetes,
  }),
  timeout: flag({
    placeholder: "DURATION",
    help: "A command's or URL's timeout. Default: 1s, as in Kubernetes; 10s for a waiter in a real shell.",
    read: readTimeout,
  }),
  "rest-port": flag({
    placeholder: "N",
    help: "lnd's REST port in the probe, redirected to the simulated nodes.",
    initial: "8080",
    read: readProbePort,
  }),
  "rpc-port": flag({
    placeholder: "N",
    help: "lnd's gRPC port in the probe.",
    initial: "10009",
    read: readProbePort,
  }),
  "lint-only": toggle(
    "Run nothing on this machine: no proxy, real shell, helm, kustomize or docker compose. Also skip probe scenarios.",
  ),
  "run-anything": toggle(
    "Allow on this machine: probes that call a program the virtual shell lacks, whole scripts with --shell, and proxy configurations that run programs.",
  ),
  "no-scenarios": toggle(
    "Skip the scenarios for probes and proxies. Startup, rollouts and drains are still simulated.",
  ),
  seed: flag({
    placeholder: "N",
    help: "The scenarios' seed. Default: 1.",
    read: integerBetween(0, 999_999_999),
  }),
  format: choice({
    placeholder: "FORMAT",
    help: `${reportFormats.join(", ")}. Default: table.`,
    names: reportFormats,
  }),
  output: flag({
    placeholder: "FILE",
    short: "o",
    help: "Write the report here, and each verdict to stdout.",
    read: anyString,
  }),
  verbose: toggle("Also show the states and scenarios that pass."),
  json: toggle("Prints the report as JSON, even if --output also writes it to a file."),
};

/** The command line of `leaderlab check`. */
export const checkCommandLine: CommandLine<typeof flags, CheckOptions> = {
  name: "check",
  forms: [
    "[flags] FILE|FOLDER ...",
    "[flags] --command TEXT",
    "[flags] --url https://localhost:8080/v1/state",
  ],
  about: [
    "Checks that a probe, a proxy or a deployment finds the leader.",
    "",
    "  FILE    a manifest, compose file, proxy configuration or script; - is stdin",
    "  FOLDER  a chart, a kustomization, a compose project or a cluster's files; the report shows how clients reach the leader, which failures the cluster survives, and the findings.",
    "",
    "By default, commands and scripts run in a virtual shell, without your files.",
    "`leaderlab explain` lists the rules.",
  ].join("\n"),
  flags,
  groups: {
    Everyday: ["command", "url", "verbose", "ignore", "format", "output"],
    "Files and charts": ["kind", "values", "set", "lnd-version", "as-cluster"],
    Probes: ["role", "contract", "timeout", "rest-port", "rpc-port"],
    Proxies: ["node", "grpc", "strict"],
    "What runs on this machine": ["lint-only", "shell", "run-anything"],
    Scenarios: ["no-scenarios", "kubernetes", "etcd-latency", "seed"],
  },
  examples: [
    "deploy",
    "--as-cluster 3 --values prod.yaml charts/lnd",
    "docker-compose.yml haproxy.cfg",
    "--timeout 5s --command 'timeout 4 lncli state | grep -q SERVER_ACTIVE'",
  ],
  notes:
    "Exit code 0: no known mistake found; 1: lasting harm; 2: inconclusive, because a part was not judged or the check could not run.",
  allowPositionals: true,
  read(values, files) {
    const { command: commands, url: urls, shell, node, grpc } = values;
    if (files.length + commands.length + urls.length === 0) {
      throw new UsageError("expected a FILE, a --command or a --url");
    }
    checkFiles(files);
    const { json: isJson, format = isJson ? "json" : "table" } = values;
    if (isJson && format !== "json" && values.output === undefined) {
      throw new UsageError(
        `--json and --format ${format} both print; add --output FILE for ${format}`,
      );
    }
    if (values.output !== undefined) checkOutput("--output", values.output, files);
    return {
      files,
      commands,
      urls,
      ignore: values.ignore,
      kind: values.kind,
      contract: values.contract,
      shells: shell.length === 0 ? undefined : [...new Set(shell)],
      role: values.role,
      kubernetes: values.kubernetes,
      lndVersion: values["lnd-version"]?.version,
      asCluster: values["as-cluster"],
      etcdLatencyMs: values["etcd-latency"],
      helm: { values: values.values, set: values.set },
      timeoutMs: values.timeout,
      ports: { rest: values["rest-port"], rpc: values["rpc-port"] },
      seed: values.seed,
      runningProxy: { ...(node.length > 0 && { nodes: node }), ...(grpc && { grpc }) },
      isStrict: values.strict,
      isLintOnly: values["lint-only"],
      runsAnything: values["run-anything"],
      hasNoScenarios: values["no-scenarios"],
      format,
      isJson,
      isVerbose: values.verbose,
      output: values.output,
    };
  },
};

function readCommand(text: string): string {
  if (text.trim() !== "") return text;
  throw new UsageError("--command takes a shell command, not an empty string");
}

function readKubernetes(text: string): string {
  if (isKubernetesVersion(text)) return text;
  throw new UsageError(`--kubernetes takes a version such as 1.35, not ${quoteInput(text)}`);
}

function readTimeout(text: string): number {
  const ms = parseMs("--timeout", text);
  if (ms > 0 && ms <= 600_000) return ms;
  throw new UsageError(`--timeout takes a duration above 0 and up to 10m, not ${quoteInput(text)}`);
}

function readNode(text: string) {
  const { host, grpcPort, restPort } = { ...defaultNodePorts, ...parseNodeAddress(text, "node") };
  return { host, grpcPort, restPort };
}

function readAddress(text: string) {
  const [, host, port] = new RegExp(`^(.+):${portPattern}$`).exec(text) ?? [];
  if (host !== undefined) return { host, port: parsePort("grpc", port) };
  throw new UsageError(`--grpc takes HOST:PORT such as localhost:10009, not ${quoteInput(text)}`);
}

function parsePort(flagName: string, text = ""): number {
  return parseInteger(flagName, text, 1, 65_535);
}
