import type { CheckContract, ScenarioVerdict, Survival, TruthTable } from "./check-report.ts";
import type { JudgedObjects } from "./cluster/judged-cluster.ts";
import type { Deployment } from "./deployment/deployment.ts";
import type { ProbedContainer, ProbeRole } from "./deployment/probe.ts";
import type { SourceText } from "./files/source-text.ts";
import type { Edit, Finding, Notice } from "./finding.ts";

/** The shells in which an exec probe may run. */
export const shells = ["dash", "bash", "busybox"] as const;

/** A shell in which an exec probe may run. */
export type Shell = (typeof shells)[number];

/** What a linter needs to know besides the file. */
export interface LintSettings {
  readonly contract: CheckContract;
  /**
   * What `/bin/sh` is where the probe runs; undefined when the user did not say, which means whatever the image has.
   */
  readonly shell?: Shell | undefined;
  /**
   * The role of a script; undefined: a script with a loop is a waiter, any other a readiness probe. Other files name
   * the role themselves.
   */
  readonly role?: ProbeRole | undefined;
  /** After how long a script is ended, if it is a probe; default: Kubernetes' second. */
  readonly timeoutMs?: number | undefined;
  /** The version of Kubernetes, such as `1.35`. Default: the newest that behaves like those that most clusters run. */
  readonly kubernetes?: string | undefined;
  /** Reads another file of the same project, by its path relative to the checked one; undefined if it does not exist. */
  readonly readFile?: ((path: string) => string | undefined) | undefined;
  /** The clusters of all files that are checked together. Default: the file stands alone. */
  readonly together?: JudgedObjects | undefined;
}

/** What was read and found in a file. */
export interface Linted {
  /** The probes to run; empty for a proxy's configuration. */
  readonly containers: readonly ProbedContainer[];
  /** The probes that call a program which the virtual shell does not have. Only a real shell can tell what it does. */
  readonly unsimulated?: readonly ProbedContainer[];
  readonly findings: readonly Finding[];
  readonly notices: readonly Notice[];
  /** Parts that may hold a probe and could not be judged: what was found, and what it would need. */
  readonly unjudged?: readonly Unjudged[];
  /** How many parts the rules apply to: probes, proxies' pools, nodes' settings. With none the file says nothing of lnd. */
  readonly judged: number;
  /** What its probes answer in every state, as far as that is known. */
  readonly tables?: readonly TruthTable[];
  /** What happened when its services or clusters were started, updated and drained. */
  readonly scenarios?: readonly ScenarioVerdict[];
  /** Whether these clusters survive a failover, a new version and a drain. */
  readonly survivals?: readonly Survival[];
  /** How many nodes a proxy's configuration names; undefined when another program finds them. */
  readonly nodes?: number | undefined;
}

/** A part of a file that cannot be judged without more information. */
export interface Unjudged extends Notice {
  /** The probe; undefined for a part that may contain probes. A run can still judge it. */
  readonly subject?: string;
}

/** Other ways to write a whole probe. Each is tried; one that breaks a rule is dropped. */
export interface Rewrite {
  /** As in findings. */
  readonly subject: string;
  readonly candidates: readonly (readonly Edit[])[];
  /** Whether they are better than the edits of its findings, where these would do. */
  readonly isPreferred: boolean;
  /** Why the probe cannot be rewritten as a whole. */
  readonly obstacle?: string;
}

/** A kind of file that can be checked: one row of the table, one folder. */
export interface FileKind {
  /** As `--kind` names it, such as `kubernetes` or `haproxy`. */
  readonly name: string;
  /** Whether the file looks like this kind. Kinds are tried in the order of the table; the first match wins. */
  recognises(source: SourceText): boolean;
  /** Reads it. Throws a SourceError with a position when that fails. */
  read(
    source: SourceText,
    settings: Pick<LintSettings, "role" | "timeoutMs" | "readFile">,
  ): Deployment;
}
