import {
  getSharedNodePool,
  type NetworkOutcome,
  runNetworkProbeInAllStates,
  toNodeFlags,
} from "@leaderlab/check-held-nodes";
import { scriptStartsLnd } from "@leaderlab/check-launch";
import {
  type Block,
  baseName,
  explainUnreachable,
  type HeldState,
  heldStates,
  isWrongPort,
  type LintSettings,
  type LndSettings,
  mayConfigureTls,
  type ParsedProbe,
  type PortMismatch,
  type Position,
} from "@leaderlab/check-model";
import {
  type EvaluatedWait,
  evaluateWaits,
  findTargetHost,
  findWaits,
  isLocalHost,
  lndClients,
  type ProbeVerdict,
  ScriptEvaluation,
  ScriptOutline,
  scriptMentionsLnd,
} from "@leaderlab/check-shell";
import { lndStates } from "@leaderlab/lnd-timing";
import { findBlockedUnlock } from "./blocked-unlock.ts";
import { type CalledCommand, isLndQuery, listCalledCommands } from "./called-command.ts";
import { findIgnoredStatus, type IgnoredStatus } from "./ignored-status.ts";
import { findMissingPrograms, type MissingProgram } from "./missing-programs.ts";
import { findOldJqStates } from "./old-jq.ts";
import { targetsOtherProgram } from "./other-program.ts";
import { listWalletStates, opensWallet, stripComments } from "./wallet-commands.ts";

/** Returns a probe's environment. If it may configure CA certificates, `SSL_CERT_DIR` is added. */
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
  readonly isSingleNode: boolean;
  readonly commands: readonly CalledCommand[];
  /** The script of an exec probe. Undefined for other probe types. */
  readonly script: ScriptEvaluation | undefined;
  readonly syntaxError: { readonly message: string; readonly position: Position } | undefined;
  /** The wait that these results are about. Undefined if they are about the whole probe. */
  readonly wait: EvaluatedWait | undefined;
  missingPrograms: readonly MissingProgram[] = [];
  /** The states in which lnd prints nothing, and the probe passes only with jq 1.6. */
  oldJqStates: readonly HeldState[] = [];
  /** What makes it pass although its query fails, such as `|| true`. */
  ignoredStatus: IgnoredStatus | undefined;
  /** The port of a program other than lnd, if the probe asks one. It then has no result in any state. */
  otherProgramPort: number | undefined;
  /** The wait that keeps the script from reaching its own unlock. */
  blockedUnlock: { readonly position: Position | undefined } | undefined;
  /** The states from which the script goes on to unlock or create the wallet, once this wait has ended. */
  readonly walletStates: readonly HeldState[] = [];
  readonly startsLnd: boolean;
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
    let parsed = declared;
    if (wait !== undefined && script !== undefined) {
      const waitProbe = { ...probe, position: script.text.position(wait.range) };
      parsed = { ...declared, probe: waitProbe, script: { ...script, text: wait.text } };
    }
    const command = probe.action.kind === "exec" ? probe.action.command.join(" ") : "";
    this.#source = stripComments(script?.text.text ?? command);
    this.startsLnd = scriptStartsLnd(this.#source);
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
    const query = this.commands.find(({ name }) => lndClients.has(name));
    const range = wait?.range ?? (probe.role === "waiter" ? query?.range : undefined);
    if (range !== undefined) this.walletStates = listWalletStates(script?.text.text ?? "", range);
    const { syntaxError } = results;
    if (syntaxError === undefined) return;
    const { message, offset } = syntaxError;
    const position = parsed.script?.text.position([offset, offset]) ?? parsed.probe.position;
    if (position !== undefined) this.syntaxError = { message, position };
  }

  /** Runs a probe against a node in every state. `lnd` has the node's known options. */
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
      if (explainUnreachable(parsed) || findPortMissedByKubelet(parsed))
        return new ProbeResults(parsed, settings, unreachableOutcomes, isSingleNode);
      const nodes = getNodePool(lnd);
      const isOther = await targetsOtherProgram(parsed, nodes);
      const outcomes = isOther ? new Map() : await runNetworkProbeInAllStates(action, nodes);
      const results = new ProbeResults(parsed, settings, outcomes, isSingleNode);
      if (isOther) results.otherProgramPort = action.port;
      return results;
    }
    const options = {
      nodes: getNodePool(lnd, parsed),
      text: parsed.script?.text.text,
      isWaiter: role === "waiter",
      env: getScriptEnv(parsed),
    };
    const { listening } = parsed;
    let script = await ScriptEvaluation.read(action.command, { ...options, listening });
    await script.runInStates(heldStates);
    const hasGuessedAddress = script.runs.some(
      ({ missedPort }) => missedPort && isAddressGuessed(missedPort, script.text, parsed),
    );
    if (hasGuessedAddress) {
      // The real address is unknown, so run again with every port open.
      script = await ScriptEvaluation.read(action.command, options);
      await script.runInStates(heldStates);
    }
    const results = new ProbeResults(parsed, settings, script, isSingleNode);
    results.missingPrograms = await findMissingPrograms(parsed, script, options, settings);
    results.oldJqStates = await findOldJqStates(parsed, script);
    results.ignoredStatus = await findIgnoredStatus(parsed, script, settings.contract, (text) =>
      ScriptEvaluation.read(action.command, { ...options, text }),
    );
    return results;
  }

  /** Runs each wait loop of a waiter separately, unless its `scope` is `whole`. Runs other probes once. */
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
      const options = {
        nodes: getNodePool(lnd, parsed),
        isWaiter: false,
        env: getScriptEnv(parsed),
      };
      const read = (text: string) => ScriptEvaluation.read(action.command, { ...options, text });
      const whole = await read(script.text.text);
      const waits = await evaluateWaits(script.text, whole, read);
      const parts = waits
        .map((wait) => new ProbeResults(parsed, settings, wait.script, isSingleNode, wait))
        // A script that starts lnd waits for its files to copy them, not to test readiness.
        .filter(({ wait, startsLnd }) => !(wait?.waitsForFiles && startsLnd));
      for (const part of parts) {
        const evaluation = part.script ?? whole;
        const waitOptions = { ...options, text: evaluation.text };
        part.missingPrograms = await findMissingPrograms(
          part.parsed,
          evaluation,
          waitOptions,
          settings,
        );
        part.oldJqStates = await findOldJqStates(parsed, evaluation);
        part.ignoredStatus = await findIgnoredStatus(
          part.parsed,
          evaluation,
          settings.contract,
          read,
        );
      }
      if (parts[0]) parts[0].blockedUnlock = await findBlockedUnlock(script.text, whole);
      if (parts.length > 0 || (scope === "waits" && whole.syntaxError === undefined)) return parts;
    }
    return [await ProbeResults.collect(parsed, settings, lnd, isSingleNode)];
  }

  /** Returns the result in a state, given the number of spaces after a colon in lncli's output. */
  verdict(state: HeldState, spaces: 1 | 2 = 2): ProbeVerdict {
    if (this.isDiscarded) return "yes";
    if (this.script !== undefined) return this.script.judgement(state, spaces, this.limitMs);
    const outcome = this.#outcomes.get(state);
    return outcome === undefined ? "unknown" : outcome.isSuccess ? "yes" : "no";
  }

  /** Returns what an httpGet, tcpSocket or grpc probe saw. Undefined for an exec probe that runs. */
  getDetail(state: HeldState): string | undefined {
    if (this.isDiscarded) return "its program is missing, so the kubelet discards the attempt";
    return this.#outcomes.get(state)?.detail;
  }

  /** Returns whether an httpGet probe gets no response in a state. */
  isUnanswered(state: HeldState): boolean {
    return this.#outcomes.get(state)?.hasTimedOut === true;
  }

  /**
   * Whether it is a liveness probe that the runtime cannot start. The kubelet discards such an
   * attempt, and so never restarts the container.
   */
  get isDiscarded(): boolean {
    const { isContainer, probe } = this.parsed;
    const program = probe.action.kind === "exec" ? baseName(probe.action.command[0] ?? "") : "";
    const isMissing = this.missingPrograms.some(({ name }) => name === program);
    return isContainer === true && this.role === "liveness" && isMissing;
  }

  /** The probe's connection to a port on which a serving lnd does not listen, if any. */
  get missedPort(): PortMismatch | undefined {
    return this.script?.getRun("SERVER_ACTIVE")?.missedPort ?? findPortMissedByKubelet(this.parsed);
  }

  passingStates(): readonly HeldState[] {
    return evaluatedStates.filter((state) => this.verdict(state) === "yes");
  }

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

  /** Whether this is a wait that never queried lnd when run in isolation. Its results are meaningless. */
  get isUnreachedWait(): boolean {
    return this.wait !== undefined && !this.wait.waitsForFiles && !this.wait.script.queriedLnd;
  }

  get callsUnknownProgram(): boolean {
    return (this.script?.runs ?? []).some(({ unknown, unknownOutputs }) =>
      [...unknown.keys(), ...unknownOutputs.keys()].some((name) => !name.startsWith("lncli ")),
    );
  }

  /** Whether the probe retries for a while on a standby, and then passes anyway. */
  get continuesAfterRetries(): boolean {
    const waitingMs = this.script?.getRun("WAITING_TO_START")?.durationMs ?? 0;
    const servingMs = this.script?.getRun("SERVER_ACTIVE")?.durationMs ?? 0;
    const hasRetried = waitingMs !== servingMs && Number.isFinite(waitingMs);
    return hasRetried && this.verdict("WAITING_TO_START") === "yes";
  }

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
    return opensWallet(this.#source);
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

  /** Whether a pass is meant to imply that the node leads. */
  get gatesOnLeader(): boolean {
    return this.isGate && !this.startsLnd;
  }

  get block(): Block | undefined {
    return this.parsed.script === undefined ? undefined : this.script?.block;
  }

  get position(): Position | undefined {
    return this.parsed.probe.position;
  }

  locate(command: CalledCommand | undefined, range = command?.innerRange): Position | undefined {
    return command?.text === undefined || range === undefined
      ? this.position
      : command.text.position(range);
  }

  findStateQuery(): CalledCommand | undefined {
    const found = this.commands.filter((command) => isLndQuery(command, "state"));
    // The last of several waits decides when a script continues.
    return this.role === "waiter" ? found.at(-1) : found[0];
  }
}

function findPortMissedByKubelet({ probe, listening }: ParsedProbe): PortMismatch | undefined {
  const { action } = probe;
  if (listening === undefined || action.kind === "exec") return undefined;
  if (action.kind === "http" && action.host !== undefined) return undefined;
  const listener = action.kind === "http" ? "REST" : undefined;
  const connection: PortMismatch = { port: action.port, listener };
  return isWrongPort(listening, connection) ? connection : undefined;
}

/** Returns whether an address comes from a variable whose value is not in the checked files. */
function isAddressGuessed(
  { host, port }: PortMismatch,
  script: string,
  { env }: ParsedProbe,
): boolean {
  if (host === undefined || !script.includes("$")) return false;
  // A variable's default applies only if nothing outside the files sets it.
  const withoutDefaults = script.replace(/\$\{\w+:?[-=][^}]*\}/g, "");
  const literalText = [withoutDefaults, ...(env?.values() ?? [])].join("\n");
  return !literalText.includes(host) || !new RegExp(`\\b${port}\\b`).test(literalText);
}

function getNodePool(lnd: LndSettings | undefined, parsed?: ParsedProbe) {
  const flags = lnd?.effective?.flags ?? [];
  const versionFlags = flags.filter((flag) => flag.startsWith("--sim.version="));
  // A waiter in another container may mount lnd's files at different paths.
  const settings = [parsed?.script?.text.text, ...(parsed?.env?.keys() ?? [])].join(" ");
  const overridesPaths =
    parsed?.probe.role === "waiter" && !parsed.isHook && /tlscertpath/i.test(settings);
  const entries = (lnd?.entries ?? []).filter(
    ({ name }) => !(overridesPaths && /(?:dir|path)$/.test(name)),
  );
  return getSharedNodePool([...toNodeFlags(entries), ...versionFlags]);
}

/** The results of a probe that targets an address on which lnd does not listen. */
const unreachableOutcomes: ReadonlyMap<HeldState, NetworkOutcome> = new Map(
  heldStates.map((state) => [state, { isSuccess: false, detail: "connection refused" }]),
);

/** The results of each probe, or of the last wait if its script has several. */
export type ResultsByProbe = ReadonlyMap<ParsedProbe, ProbeResults>;
