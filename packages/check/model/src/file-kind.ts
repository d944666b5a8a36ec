import type { JointFacts } from "./cluster/evaluated-cluster.ts";
import type { Deployment } from "./deployment/deployment.ts";
import type { Fence } from "./deployment/fence.ts";
import type { LndAddress } from "./deployment/lnd-pools.ts";
import type { RestApi } from "./deployment/lnd-settings.ts";
import type { ProbedContainer, ProbeRole } from "./deployment/probe.ts";
import type { SourceText } from "./files/source-text.ts";
import type { Edit, Finding, Notice, Position } from "./findings/finding.ts";
import type {
  CheckContract,
  ScenarioVerdict,
  Survival,
  TruthTable,
} from "./results/check-report.ts";
import type { Route } from "./route/route.ts";

/** The shells in which an exec probe may run. */
export const shells = ["dash", "bash", "busybox"] as const;

/** A shell in which an exec probe may run. */
export type Shell = (typeof shells)[number];

/** Options for linting a file. */
export interface LintSettings {
  readonly contract: CheckContract;
  /** Whether any breach of the contract is an error: for a lone command or URL, or a contract other than `serving`. Default: false. */
  readonly isContractRequired?: boolean | undefined;
  /** The shell that provides `/bin/sh` where the probe runs. Default: the image's shell. */
  readonly shell?: Shell | undefined;
  /**
   * The role of a script. Other formats state the role themselves. Default: `waiter` for a script
   * with a polling loop, otherwise `readiness`.
   */
  readonly role?: ProbeRole | undefined;
  /** The timeout of a script that is a probe, in milliseconds. Default: 1000, as in Kubernetes. */
  readonly timeoutMs?: number | undefined;
  /** The Kubernetes version to simulate, such as `1.35`. Default: `1.38`. */
  readonly kubernetes?: string | undefined;
  /** lnd's release, such as `0.22`, for nodes whose image names none that leaderlab knows. Default: unknown. */
  readonly lndVersion?: string | undefined;
  /** Reads a file by its path relative to the checked file. Returns undefined if it does not exist. */
  readonly readFile?: ((path: string) => string | undefined) | undefined;
  /** Lists the names in a folder of the same project, by its path relative to the checked file. */
  readonly listFiles?: ((folder: string) => readonly string[]) | undefined;
  /** The fence that the checked files install. `checkPaths` sets this. */
  readonly fence?: Fence | undefined;
  /** The manifests that are checked together with this file. Pods can use their ConfigMaps and Secrets. */
  readonly manifests?: readonly SourceText[] | undefined;
  /** Treats each standalone node as a cluster with this many members. Default: as configured. */
  readonly asCluster?: number | undefined;
  /** The round trip between the nodes and etcd, in milliseconds, up to 500. Default: 0, for a nearby etcd. */
  readonly etcdLatencyMs?: number | undefined;
  /** Whether no node in the project uses leader election, so scripts need not expect standbys. Default: false. */
  readonly isSingleNode?: boolean | undefined;
  /** @internal The REST API of the nodes in the files that are checked together, if those show it. */
  readonly restApi?: RestApi | undefined;
  /** @internal Where those nodes listen. Default: unknown. */
  readonly lndAddresses?: readonly LndAddress[] | undefined;
  /** The clusters of all files that are checked together. Default: the file is checked alone. */
  readonly together?: JointFacts | undefined;
}

/** The results of linting a file. */
export interface Linted {
  /** The containers and their probes. Empty for a proxy configuration. */
  readonly containers: readonly ProbedContainer[];
  /** The probes that need a real shell, because they call a program that the virtual shell lacks. */
  readonly unsimulated?: readonly ProbedContainer[];
  readonly findings: readonly Finding[];
  readonly notices: readonly Notice[];
  /** Parts that could not be evaluated, each with the reason. Any entry makes a pass inconclusive. */
  readonly unjudged?: readonly Unjudged[];
  /** Number of probes, backend pools and node configurations that the rules were applied to. */
  readonly judged: number;
  /** Whether the file starts lnd, and none of its nodes has an election. */
  readonly isSingleNode?: boolean;
  /** The truth table of each probe whose results are known. */
  readonly tables?: readonly TruthTable[];
  /** The results of starting, updating and draining its services or clusters. */
  readonly scenarios?: readonly ScenarioVerdict[];
  /** Whether each cluster survives a failover, a rollout and a drain. */
  readonly survivals?: readonly Survival[];
  /** The route from clients to the leader, for each cluster that the file deploys. */
  readonly routes?: readonly Route[];
  /** Positions inside the mounted files that were judged as part of the deployment. */
  readonly mounted?: readonly Position[];
  /** Number of nodes that a proxy configuration lists. Undefined if another program discovers them. */
  readonly nodes?: number | undefined;
}

/** A part of a file that cannot be evaluated without more information. */
export interface Unjudged extends Notice {
  /** The probe's name, if the part is a probe. A real shell may still be able to evaluate it. */
  readonly subject?: string;
  /** Whether it depends on other files or hosts, so that even a test run of the proxy cannot verify it. */
  readonly isExternal?: boolean;
}

/** Alternative ways to write a whole probe. `fix` tries each one and drops those that break a rule. */
export interface Rewrite {
  /** The probe's name, as in findings. */
  readonly subject: string;
  readonly candidates: readonly (readonly Edit[])[];
  /** Whether to try the candidates before the edits of the probe's findings. */
  readonly isPreferred: boolean;
  /** Why the probe cannot be rewritten as a whole. */
  readonly obstacle?: string;
}

/** A file format that can be checked. */
export interface FileKind {
  /** The name that `--kind` takes, such as `kubernetes` or `haproxy`. */
  readonly name: string;
  /** Returns whether a file looks like this format. The first format that matches is used. */
  recognises(source: SourceText): boolean;
  /** Parses a file. Throws a SourceError with a position if that fails. */
  read(
    source: SourceText,
    settings: Pick<LintSettings, "role" | "timeoutMs" | "readFile" | "listFiles" | "manifests">,
  ): Deployment;
}
