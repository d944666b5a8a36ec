import { readFileSync } from "node:fs";

/** What a run showed. A field is missing if the run did not observe it. README.md explains each. */
export interface Outcome {
  readonly createdPods?: number;
  readonly readyAsLeader?: boolean;
  readonly readyAsStandby?: boolean;
  readonly standbyIsEndpoint?: boolean;
  readonly restartsStandby?: boolean;
  readonly update?: "finishes" | "keeps the leader" | "is stuck";
  readonly evictsStandby?: boolean;
  readonly evictsLeader?: boolean;
  readonly servesWhileTerminating?: boolean;
  readonly drainOutageSeconds?: number;
  readonly restartsFrozenLeader?: boolean;
  readonly restartedAfterSeconds?: number;
  readonly attemptSeconds?: number;
  readonly unreadyAfterSeconds?: number | null;
}

/** One run of a file in `manifests/`. */
export interface ManifestRun {
  readonly manifest: string;
  readonly outcome: Outcome;
  /** The outcomes that `check` does not predict. docs/fidelity.md says why. Default: none. */
  readonly knownDifferences?: readonly (keyof Outcome)[];
}

/** One run of a readiness probe beside an lnd that is then frozen. */
export interface ProbeRun {
  readonly name: string;
  /** Whether leaderlab's advice, fixes, generated files or examples have this probe. */
  readonly isOurs: boolean;
  readonly image: string;
  readonly shareProcessNamespace: boolean;
  readonly readinessProbe: {
    readonly exec: { readonly command: readonly string[] };
    readonly periodSeconds: number;
    readonly timeoutSeconds: number;
    readonly failureThreshold: number;
  };
  readonly unreadyAfterSeconds: number | null;
  readonly zombies: number;
}

const read = (file: string) => readFileSync(new URL(file, import.meta.url), "utf8");

const readLines = <Line>(file: string): readonly Line[] =>
  read(file)
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

export const readManifestRuns = () => readLines<ManifestRun>("real.jsonl");
export const readProbeRuns = () => readLines<ProbeRun>("frozen-probes.jsonl");
export const readManifest = (name: string) => read(`manifests/${name}.yaml`);
