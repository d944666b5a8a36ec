import type { Deployment } from "./deployment/deployment.ts";
import type { LndSettings } from "./deployment/lnd-settings.ts";

/** Returns a node's workload or Compose service, such as `StatefulSet lnd`. */
export const getOwner = ({ owner, subject }: LndSettings) => owner ?? subject;

/** Formats a cluster's subject. Case ids in stored reports contain it, so the format is fixed. */
export const formatClusterSubject = (owners: readonly string[]) => owners.join(", ");

/** Formats the subject of a container's command, probe or hook. */
export const formatCommandSubject = (container: string, field: string) => `${container}, ${field}`;

/** Returns whether a subject is a container itself, or one of its commands, probes or hooks. */
export const isInContainer = (subject: string, container: string) =>
  subject === container || subject.startsWith(formatCommandSubject(container, ""));

/** Returns whether a subject belongs to the workload of another one, or to a workload of that cluster. */
export const isInWorkloadOf = (subject: string, other: string) =>
  other.split(", ").some((owner) => isInContainer(subject, owner));

/** Records how a deployment's subjects nest: a probe is in a container, which is in a workload. */
export class SubjectTree {
  readonly #parents = new Map<string, string>();
  readonly #clusters: ReadonlyMap<string, readonly string[]>;
  readonly #services: ReadonlySet<string>;

  /** `clusters` lists the owners of each cluster's nodes. */
  constructor(
    { containers = [], nodes = [], infrastructure, kubernetes }: Partial<Deployment> = {},
    clusters: readonly (readonly string[])[] = [],
  ) {
    this.#clusters = new Map(clusters.map((owners) => [formatClusterSubject(owners), owners]));
    this.#services = new Set(kubernetes?.services.map(({ name }) => name));
    for (const { subject, owner } of nodes) this.#add(subject, owner);
    for (const { name, owner, probes } of containers) {
      this.#add(name, owner);
      for (const { probe } of probes) this.#add(probe.name, name);
    }
    for (const program of infrastructure?.programs ?? []) {
      this.#add(program.subject, program.parent ?? program.owner);
      for (const { field } of program.commands ?? [])
        this.#add(formatCommandSubject(program.subject, field), program.subject);
    }
  }

  getParent(subject: string): string {
    return this.#parents.get(subject) ?? subject;
  }

  contains(ancestor: string, subject: string): boolean {
    const parent = this.#parents.get(subject);
    return subject === ancestor || (parent !== undefined && this.contains(ancestor, parent));
  }

  /** Lists the workloads or services of a cluster, or the one that contains any other subject. */
  listOwners(subject: string): readonly string[] {
    const parent = this.#parents.get(subject);
    return parent ? this.listOwners(parent) : (this.#clusters.get(subject) ?? [subject]);
  }

  isService(subject: string): boolean {
    return this.#services.has(subject);
  }

  sharesOwner(a: string, b: string): boolean {
    return this.listOwners(a).some((owner) => this.listOwners(b).includes(owner));
  }

  #add(subject: string, parent: string | undefined): void {
    if (parent !== undefined && !this.contains(subject, parent)) this.#parents.set(subject, parent);
  }
}
