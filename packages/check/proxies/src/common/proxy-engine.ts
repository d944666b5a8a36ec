import type { Protocol, ProxiedPool, Replacement, SourceText } from "@leaderlab/check-model";

/** A proxy executable on this machine. */
export interface Program {
  readonly name: string;
}

/** A proxy that can be started with a copy of a user's configuration. */
export interface ProxyEngine {
  readonly program: Program;
  readonly fileName: string;
  /** A file beside the copy that loads the installed modules. It is written if the copy names it. */
  readonly modulesFile?: {
    readonly name: string;
    /** Builds the file's text from the output of the proxy's `-V`. */
    createText(version: string): Promise<string>;
  };
  readonly runsPrograms?: RegExp;
  /**
   * Returns why a configuration must not be run, and what to do: its copy would reach outside the
   * lab, or would not behave like the original. `createCopy` returns a copy in which the lab's paths
   * are empty and its ports are 1, or undefined if the configuration does not lead to lnd.
   */
  findObstacle(
    source: SourceText,
    createCopy: () => Promise<string | undefined>,
  ): Promise<string | undefined>;
  /** Whether the health checks require every node to listen on the same ports. Default: false. */
  needsSharedPorts?(source: SourceText): boolean;
  /** Lists the arguments that may be files, which are all but those that hold a URL's path. Default: none. */
  listArguments?(source: SourceText): readonly ConfigArgument[];
  /** Merges the other checked files into a configuration, for a proxy that has no includes. */
  combineFiles?(source: SourceText, others: readonly SourceText[]): SourceText;
  /** Finds what must change for a configuration to use the test cluster. Throws a SourceError. */
  forLab(source: SourceText, targets: RewriteTargets): ConfigAdaptation;
  validateArgs(path: string, folder: string): readonly string[];
  /**
   * For a proxy without a command that validates: reads the log of a start. Returns undefined until
   * that shows whether the proxy has accepted every part.
   */
  readValidation?(output: string): { readonly refusal: string | undefined } | undefined;
  runArgs(path: string, folder: string): readonly string[];
  env?(folder: string): { readonly [name: string]: string };
}

/** The parts of a configuration that must be adapted to the test cluster. */
export interface ConfigAdaptation {
  readonly pools: readonly LabPool[];
  readonly fronts: readonly LabListener[];
  /** Other edits, such as removing directives that need root or other hosts. */
  readonly changes: readonly Replacement[];
  /** The edits that admit the lab's clients, which have no login or known address. Default: none. */
  readonly admissions?: readonly Admission[];
  /** Describes the missing configuration for which the copy uses the proxy's defaults. */
  readonly assumption?: string;
  /** The explanation to show if no frontend leads to lnd. */
  readonly hint: string;
  finish?(text: string): string;
}

/** A word of a configuration, with the directive or option that it belongs to. */
export interface ConfigArgument extends Replacement {
  readonly keyword: string;
}

/** An edit that turns off a rule about who may connect, or how often. `name` is its directive. */
export interface Admission extends Replacement {
  readonly name: string;
}

/** A file or folder that the lab creates in place of one on the proxy's own machine. */
export interface StandIn {
  readonly path: string;
  readonly kind: "certificate" | "folder" | "empty";
}

/** A pool, with the server addresses in the text. */
export interface LabPool extends ProxiedPool {
  readonly traffic: Protocol;
  readonly addresses: readonly {
    readonly host: string;
    /** Returns the replacements that point this server at `address`, which belongs to `target`. */
    replace(address: string, target: BackendTarget | undefined): readonly Replacement[];
  }[];
}

export interface NodeAddresses {
  readonly host: string;
  readonly grpcPort: number;
  readonly restPort: number;
}

/** The addresses of a node, or of `leaderlab proxy`, which also has an admin port. */
export type BackendTarget = NodeAddresses & { readonly adminPort?: number };

export interface LabListener {
  readonly pools: readonly LabPool[];
  readonly restPrefix?: string | undefined;
  listen(port: number): readonly Replacement[];
}

/** The addresses and files to put into the copy of a configuration. */
export interface RewriteTargets {
  readonly nodes: readonly NodeAddresses[];
  readonly leaderProxy: NodeAddresses & { readonly adminPort: number };
  /** Paths of the proxy's PEM files: its certificate, its key, and both in one file. */
  readonly certificate: { readonly cert: string; readonly key: string; readonly both: string };
  readonly nodeCertificates: string;
  /** The divisor for idle timeouts that are too short for the contract. */
  readonly idleScale: number;
  readonly folder: string;
  freePort(): Promise<number>;
}

/** A configuration that listens on loopback only, and forwards to the test cluster. */
export interface RewrittenConfig {
  readonly text: string;
  /** The first of the `listeners` for each protocol. */
  readonly ports: { readonly grpc?: number; readonly rest?: number };
  readonly restPrefix?: string;
  /** The ports that may lead to lnd. A shared one also leads to other programs. Default: none. */
  readonly listeners?: readonly {
    readonly protocol: Protocol;
    readonly port: number;
    readonly isShared: boolean;
  }[];
  /** The files to create before the proxy starts. Default: none. */
  readonly standIns?: readonly StandIn[];
}
