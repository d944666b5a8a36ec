import type { ProxiedPool } from "../../model/deployment/proxied-pool.ts";
import type { Replacement } from "../../model/files/replace-ranges.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Protocol } from "./answers.ts";
import type { Program } from "./program.ts";
import type { NodeAddresses } from "./proxy-lab.ts";

/** A proxy that can be started with a copy of a user's configuration. */
export interface ProxyEngine {
  readonly program: Program;
  /** The name of its configuration in the temporary folder. */
  readonly fileName: string;
  /** Lines by which its configuration runs programs or scripts. */
  readonly runsPrograms?: RegExp;
  /** What a text has that can be read, but not run; the reason completes "nginx.conf …". */
  readonly onlyRead?: { readonly pattern: RegExp; readonly reason: string };
  /** What the configuration needs to work in the lab. Throws a SourceError. */
  forLab(source: SourceText, targets: RewriteTargets): ConfigForLab;
  validateArgs(path: string, folder: string): readonly string[];
  runArgs(path: string, folder: string): readonly string[];
  env?(folder: string): { readonly [name: string]: string };
}

/** Where a configuration names what is different in the lab. */
export interface ConfigForLab {
  readonly pools: readonly LabPool[];
  readonly fronts: readonly LabFront[];
  /** Changes that do not depend on the nodes: without privileges, other files and other machines. */
  readonly changes: readonly Replacement[];
  /** Why no client may reach lnd through it. */
  readonly hint: string;
  /** Completes the changed text. */
  finish?(text: string): string;
}

/** A pool, and the addresses in the text that lead to its servers. */
export interface LabPool extends ProxiedPool {
  readonly traffic: Protocol;
  readonly addresses: readonly {
    readonly host: string;
    /** Puts another server there: `127.0.0.1:10009`, and the node or `leaderlab proxy` that it belongs to. */
    replace(address: string, place: LabPlace | undefined): readonly Replacement[];
  }[];
}

/** A node, or `leaderlab proxy`, which also has an admin port. */
export type LabPlace = NodeAddresses & { readonly adminPort?: number };

/** A place where the proxy listens. */
export interface LabFront {
  /** The pools that its clients may reach. */
  readonly pools: readonly LabPool[];
  /** The path before lnd's own paths, if there is one. */
  readonly restPrefix?: string | undefined;
  listen(port: number): readonly Replacement[];
}

/** The addresses that replace those of a configuration, in a copy of it. */
export interface RewriteTargets {
  readonly nodes: readonly NodeAddresses[];
  /** `leaderlab proxy`, for configurations that go through it. */
  readonly leaderProxy: NodeAddresses & { readonly adminPort: number };
  /** PEM files: the proxy's own certificate, its key, both in one; and the nodes' certificates. */
  readonly certificate: { readonly cert: string; readonly key: string; readonly both: string };
  readonly nodeCertificates: string;
  /** The factor that shortens idle limits, if they are too short for the contract. */
  readonly idleScale: number;
  /** A folder that the proxy may write to. */
  readonly folder: string;
  /** A free port of 127.0.0.1. */
  freePort(): Promise<number>;
}

/** A configuration that listens only on this machine, and uses the lab's nodes. */
export interface RewrittenConfig {
  readonly text: string;
  /** Ports of 127.0.0.1 that forward to lnd. */
  readonly ports: { readonly grpc?: number; readonly rest?: number };
  /** The path before lnd's own paths, if the configuration has one. */
  readonly restPrefix?: string;
}
