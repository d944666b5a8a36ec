import { toNodeFlags } from "../../harness/lab/node-flags.ts";
import { getSharedNodePool } from "../../harness/lab/node-pool.ts";
import {
  type NetworkOutcome,
  runNetworkProbeInAllStates,
} from "../../harness/run/network-probe.ts";
import { scriptMentionsLnd } from "../../harness/scripts/lnd-addresses.ts";
import { ScriptEvaluation } from "../../harness/scripts/script-evaluation.ts";
import type { ProbeVerdict } from "../../harness/scripts/script-verdict.ts";
import { findTargetHost, isLocalHost } from "../../harness/scripts/target-host.ts";
import { type EvaluatedWait, evaluateWaits } from "../../harness/scripts/waits/evaluate-waits.ts";
import { findWaits } from "../../harness/scripts/waits/find-waits.ts";
import { ScriptOutline } from "../../harness/scripts/waits/script-outline.ts";
import { type HeldState, heldStates, lndStates } from "../../model/check-report.ts";
import { mayConfigureTls } from "../../model/deployment/client-tls.ts";
import { isWrongPort, type PortMismatch } from "../../model/deployment/listening-ports.ts";
import type { LndSettings } from "../../model/deployment/lnd-settings.ts";
import { explainUnreachable, type ParsedProbe } from "../../model/deployment/parsed-probe.ts";
import type { LintSettings } from "../../model/file-kind.ts";
import type { Position } from "../../model/finding.ts";
import type { Block, Range } from "../../model/scripts/syntax.ts";
import { type CalledCommand, isLndQuery, listCalledCommands } from "./called-command.ts";
import { findMissingPrograms, type MissingProgram } from "./missing-programs.ts";
import { findOldJqStates } from "./old-jq.ts";

/** Returns a probe's variables. If anything may configure its clients' trust, they get a CA directory. */
function getScriptEnv({ env, mayHaveTlsConfig, script, runInstructions = "" }: ParsedProbe) {
  return mayHaveTlsConfig === true ||
    mayConfigureTls(`${script?.text.text ?? ""}\n${runInstructions}`)
    ? new Map([["SSL_CERT_DIR", "/etc/ssl/certs"], ...(env ?? [])])
    : env;
}

/** The states that the rules consider: lnd's six states, and the case that nothing is listening. */
export const evaluatedStates = [...lndStates, "nothing-listening"] as const;

/** A probe together with its result in each state. This is the input of the rules. */
export class ProbeResults {
  readonly parsed: ParsedProbe;
  readonly settings: LintSettings;
  /** Whether the probed node has no election, and so no standbys. */
  readonly isSingleNode: boolean;
  /** The programs that the probe called in any state. */
  readonly commands: readonly CalledCommand[];
  /** The script of an exec probe. Undefined for other probe types. */
  readonly script: ScriptEvaluation | undefined;
  /** The syntax error in the probe's script, if any. */
  readonly syntaxError: { readonly message: string; readonly position: Position } | undefined;
  /** The wait that these results are about. Undefined if they are about the whole probe. */
  readonly wait: EvaluatedWait | undefined;
  /** The programs that the probe needs and its image lacks. */
  missingPrograms: readonly MissingProgram[] = [];
  /** The states without an answer in which the probe passes only with jq 1.6. */
  oldJqStates: readonly HeldState[] = [];
  /** Whether it is a wait after which the script unlocks or creates the wallet. */
  readonly precedesUnlock: boolean;
  /** The whole script without its comments, or the command. */
  readonly #source: string;
  readonly #outcomes: ReadonlyMap<HeldState, NetworkOutcome>;

  private constructor(
    declared: ParsedProbe,
    settings: LintSettings,
    results: ScriptEvaluation | ReadonlyMap<HeldState, NetworkOutcome>,
    isSingleNode: boolean,
    wait?: EvaluatedWait,
  ) {
    const { probe, script } = declared;
    const parsed =
      wait === undefined || script === undefined
        ? declared
        : {
            ...declared,
            probe: { ...probe, position: script.text.position(wait.range) },
            script: { ...script, text: wait.text },
          };
    const command = probe.action.kind === "exec" ? probe.action.command.join(" ") : "";
    this.#source = stripComments(script?.text.text ?? command);
    this.precedesUnlock = wait !== undefined && precedesUnlock(script?.text.text ?? "", wait.range);
    this.wait = wait;
    this.parsed = parsed;
    this.isSingleNode = isSingleNode;
    this.settings = settings;
    if (!(results instanceof ScriptEvaluation)) {
      this.#outcomes = results;
      this.commands = [];
      return;
    }
    this.#outcomes = new Map();
    this.script = results;
    this.commands = listCalledCommands(parsed, results);
    const { syntaxError } = results;
    if (syntaxError === undefined) return;
    const { message, offset } = syntaxError;
    const position = parsed.script?.text.position([offset, offset]) ?? parsed.probe.position;
    if (position !== undefined) this.syntaxError = { message, position };
  }

  /**
   * Runs a probe against a node in every state. `lnd` holds the node's options, as far as they are
   * known.
   */
  static async collect(
    declared: ParsedProbe,
    settings: LintSettings,
    lnd?: LndSettings,
    isSingleNode = false,
  ): Promise<ProbeResults> {
    const { loopbackPorts } = lnd?.effective ?? {};
    const parsed =
      loopbackPorts && declared.loopbackPorts ? { ...declared, loopbackPorts } : declared;
    const { action, role } = parsed.probe;
    if (action.kind !== "exec") {
      const outcomes =
        explainUnreachable(parsed) || findPortMissedByKubelet(parsed)
          ? unreachableOutcomes
          : await runNetworkProbeInAllStates(action, getNodes(lnd));
      return new ProbeResults(parsed, settings, outcomes, isSingleNode);
    }
    const options = {
      nodes: getNodes(lnd, parsed),
      text: parsed.script?.text.text,
      isWaiter: role === "waiter",
      env: getScriptEnv(parsed),
    };
    let script = await ScriptEvaluation.read(action.command, {
      ...options,
      listening: parsed.listening,
    });
    await script.runInStates(heldStates);
    if (
      script.runs.some(({ missedPort }) => missedPort && isGuessed(missedPort, script.text, parsed))
    ) {
      script = await ScriptEvaluation.read(action.command, options);
      await script.runInStates(heldStates);
    }
    const results = new ProbeResults(parsed, settings, script, isSingleNode);
    results.missingPrograms = await findMissingPrograms(parsed, script, options);
    results.oldJqStates = await findOldJqStates(parsed, script);
    return results;
  }

  /** Runs the parts of a probe that its `scope` selects: each of its waits for lnd, or all of it. */
  static async collectParts(
    parsed: ParsedProbe,
    settings: LintSettings,
    lnd?: LndSettings,
    isSingleNode = false,
  ): Promise<readonly ProbeResults[]> {
    const { probe, script, scope, isHook } = parsed;
    const { action, role } = probe;
    const isJudgedPerWait = role === "waiter" && scope !== "whole" && !isHook;
    if (isJudgedPerWait && script && action.kind === "exec") {
      const options = { nodes: getNodes(lnd, parsed), isWaiter: false, env: getScriptEnv(parsed) };
      const read = (text: string) => ScriptEvaluation.read(action.command, { ...options, text });
      const whole = await read(script.text.text);
      const waits = await evaluateWaits(script.text, whole, read);
      const parts = waits
        .map((wait) => new ProbeResults(parsed, settings, wait.script, isSingleNode, wait))
        // A script that starts lnd waits for its files in order to share them.
        .filter(({ wait, startsLnd }) => !(wait?.waitsForFiles && startsLnd));
      for (const part of parts) {
        const own = part.script ?? whole;
        part.missingPrograms = await findMissingPrograms(part.parsed, own, {
          ...options,
          text: own.text,
        });
        part.oldJqStates = await findOldJqStates(parsed, own);
      }
      if (parts.length > 0 || (scope === "waits" && whole.syntaxError === undefined)) return parts;
    }
    return [await ProbeResults.collect(parsed, settings, lnd, isSingleNode)];
  }

  /** Returns the result in a state, given the number of spaces after a colon in lncli's output. */
  verdict(state: HeldState, spaces: 1 | 2 = 2): ProbeVerdict {
    if (this.script !== undefined) return this.script.judgement(state, spaces, this.limitMs);
    const outcome = this.#outcomes.get(state);
    return outcome === undefined ? "unknown" : outcome.isSuccess ? "yes" : "no";
  }

  /** Returns what an httpGet, tcpSocket or grpc probe saw. Undefined for an exec probe. */
  getDetail(state: HeldState): string | undefined {
    return this.#outcomes.get(state)?.detail;
  }

  /** The connection that misses a serving lnd, because it listens on another port. */
  get missedPort(): PortMismatch | undefined {
    return this.script?.getRun("SERVER_ACTIVE")?.missedPort ?? findPortMissedByKubelet(this.parsed);
  }

  /** Returns the states in which the probe passes. */
  passingStates(): readonly HeldState[] {
    return evaluatedStates.filter((state) => this.verdict(state) === "yes");
  }

  /** The probe's timeout in milliseconds. Undefined if it may run indefinitely. */
  get limitMs(): number | undefined {
    const { isRoleGuessed, probe } = this.parsed;
    return isRoleGuessed || this.role === "waiter" ? undefined : probe.timings.timeoutMs;
  }

  /** Whether the probe is about lnd, because it queries lnd or runs in lnd's container. */
  get isAboutLnd(): boolean {
    const { script } = this;
    if (script === undefined || script.queriedLnd || this.wait !== undefined) return true;
    if (this.role !== "waiter" && this.parsed.image !== undefined) return true;
    const hasNotRun = script.syntaxError !== undefined || script.abortReason !== undefined;
    return hasNotRun && scriptMentionsLnd(script.text);
  }

  /** Whether it is a wait that never got to lnd when it ran by itself, so that its results mean nothing. */
  get isUnreachedWait(): boolean {
    return this.wait !== undefined && !this.wait.waitsForFiles && !this.wait.script.queriedLnd;
  }

  /** Whether the probe calls a program that the virtual shell lacks, and uses the result. */
  get callsUnknownProgram(): boolean {
    return (this.script?.runs ?? []).some(({ unknown, unknownOutputs }) =>
      [...unknown.keys(), ...unknownOutputs.keys()].some((name) => !name.startsWith("lncli ")),
    );
  }

  /** Whether the probe retries for a while on a standby, and then passes anyway. */
  get continuesAfterRetries(): boolean {
    const [waiting, serving] = (["WAITING_TO_START", "SERVER_ACTIVE"] as const).map(
      (state) => this.script?.getRun(state)?.durationMs ?? 0,
    );
    return (
      this.verdict("WAITING_TO_START") === "yes" && waiting !== serving && Number.isFinite(waiting)
    );
  }

  /** Whether the script starts lnd itself, and so has to go on while nothing listens. */
  get startsLnd(): boolean {
    return lndDaemon.test(this.#source);
  }

  /** The hosts at which the probe looks for lnd. */
  get hosts(): readonly string[] {
    const { action } = this.parsed.probe;
    if (action.kind !== "exec") return [(action.kind === "http" && action.host) || "localhost"];
    const hosts = [
      ...new Set(this.#programRuns.flatMap((run) => findTargetHost(run, this.parsed.env) ?? [])),
    ];
    // Inside `docker exec`, localhost is the container.
    return hosts.some((host) => host.includes(" exec "))
      ? hosts.filter((host) => !isLocalHost(host))
      : hosts;
  }

  /** Whether the script unlocks or creates the wallet, or waits until someone can. It may then pass before lnd serves. */
  get unlocksWallet(): boolean {
    const awaited = this.role === "waiter" ? this.passingStates() : [];
    if (awaited.length > 0 && awaited.every((state) => /LOCKED|NON_EXISTING/.test(state)))
      return true;
    return walletCommand.test(this.#source);
  }

  /** Whether the script watches lnd in a loop that is not meant to end. */
  get isWatcher(): boolean {
    const { script, wait } = this;
    if (script === undefined || wait !== undefined) return false;
    return findWaits(new ScriptOutline(script.block, script.text)).some((loop) => loop.isEndless);
  }

  get #programRuns() {
    return (this.script?.runs ?? []).flatMap(({ programs }) => programs);
  }

  get role() {
    return this.parsed.probe.role;
  }

  /** Whether traffic or the rest of a script waits for it to pass. */
  get isGate(): boolean {
    return this.role === "readiness" || this.role === "waiter";
  }

  /** Whether a pass is taken to mean that the node leads. A script that starts lnd may go on without that. */
  get gatesOnLeader(): boolean {
    return this.isGate && !this.startsLnd;
  }

  get block(): Block | undefined {
    return this.parsed.script === undefined ? undefined : this.script?.block;
  }

  get position(): Position | undefined {
    return this.parsed.probe.position;
  }

  /** Returns a command's position, or the probe's if it runs without a shell. */
  positionOf(
    command: CalledCommand | undefined,
    range = command?.innerRange,
  ): Position | undefined {
    return command?.text === undefined || range === undefined
      ? this.position
      : command.text.position(range);
  }

  /** Returns the command that queries the state, if any. */
  stateCommand(): CalledCommand | undefined {
    const found = this.commands.filter((command) => isLndQuery(command, "state"));
    // The last of several waits decides when a script continues.
    return this.role === "waiter" ? found.at(-1) : found[0];
  }
}

/** Matches a command that runs lnd, also behind a wrapper such as `sudo`. */
const lndDaemon =
  /(?:^|[;&|(]|\bthen )[ \t]*(?:(?:exec|nohup|sudo|gosu|su-exec)(?: +[-\w:$"]+){0,2} +)?(?:[\w./-]*\/)?lnd(?: +(?!--version|-V|--help|-h\b)[-&"$>\\]|[ \t]*$)/m;
const walletCommand =
  /(?:cli\S*|\$\S+) +(?:[^\n|;&]{0,200} )?(?:unlock|create|createwatchonly|changepassword)(?![\w-])(?<!echo [^\n|;]*)|\binit-wallet\b|\b(?:unlock|init)wallet\b/i;

const stripComments = (text: string) => text.replace(/^[ \t]*#.*/gm, "");

/** Returns whether a script first unlocks or creates the wallet after this part of it. */
export function precedesUnlock(script: string, [, end]: Range): boolean {
  const unlocks = (text: string) => walletCommand.test(stripComments(text));
  return !unlocks(script.slice(0, end)) && unlocks(script.slice(end));
}

function findPortMissedByKubelet({
  probe: { action },
  listening,
}: ParsedProbe): PortMismatch | undefined {
  if (listening === undefined || action.kind === "exec") return undefined;
  if (action.kind === "http" && action.host !== undefined) return undefined;
  const connection: PortMismatch = {
    port: action.port,
    listener: action.kind === "http" ? "REST" : undefined,
  };
  return isWrongPort(listening, connection) ? connection : undefined;
}

/** Returns whether an address comes from a variable whose value is not in the checked files. */
function isGuessed({ host, port }: PortMismatch, script: string, { env }: ParsedProbe): boolean {
  if (host === undefined || !script.includes("$")) return false;
  // A variable's default applies only if nothing outside the files sets it.
  const written = [script.replace(/\$\{\w+:?[-=][^}]*\}/g, ""), ...(env?.values() ?? [])].join(
    "\n",
  );
  return !written.includes(host) || !new RegExp(`\\b${port}\\b`).test(written);
}

function getNodes(lnd: LndSettings | undefined, parsed?: ParsedProbe) {
  const flags = lnd?.effective?.flags ?? [];
  const versionFlags = flags.filter((flag) => flag.startsWith("--sim.version="));
  // A script in another container may have lnd's files mounted at paths of its own.
  const settings = [parsed?.script?.text.text, ...(parsed?.env?.keys() ?? [])].join(" ");
  const hasOwnPaths =
    parsed?.probe.role === "waiter" && !parsed.isHook && /tlscertpath/i.test(settings);
  const entries = (lnd?.entries ?? []).filter(
    ({ name }) => !(hasOwnPaths && /(?:dir|path)$/.test(name)),
  );
  return getSharedNodePool([...toNodeFlags(entries), ...versionFlags]);
}

/** The results of a probe that targets an address on which lnd does not listen. */
const unreachableOutcomes: ReadonlyMap<HeldState, NetworkOutcome> = new Map(
  heldStates.map((state) => [state, { isSuccess: false, detail: "connection refused" }]),
);

/** The results of each probe. For a script with several waits, they are those of the last one. */
export type ResultsByProbe = ReadonlyMap<ParsedProbe, ProbeResults>;
