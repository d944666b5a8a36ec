import { formatList, type Host, type Service, type ServicePort } from "@leaderlab/check-model";
import {
  type Endpoint,
  listReplicas,
  type Mistake,
  type Replica,
  type Topology,
} from "./topology.ts";

export interface Selection {
  readonly pods: readonly Replica[];
  /** The label that only the leader's pod gets while it runs, and whether the files show what sets it. */
  readonly leaderLabel?: { readonly text: string; readonly isSetInFiles: boolean };
}

/** Returns whether two namespaces may be equal. An unset one is chosen when the object is applied. */
export const mayShareNamespace = (a: string | undefined, b: string | undefined) =>
  a === undefined || b === undefined || a === b;

/** Returns the pods that a Service selects, now or once one of them is labeled as the leader. */
export function selectPods(service: Service, { hosts, nodes }: Topology): Selection {
  if (service.selector.size === 0) return { pods: [] };
  const candidates = hosts
    .filter(({ pod }) => pod !== undefined && mayShareNamespace(pod.namespace, service.namespace))
    .flatMap(listReplicas);
  const pods = candidates.filter((pod) => findMismatches(service, pod).length === 0);
  if (pods.length > 0) return { pods };
  const labelerText = hosts.map(({ pod }) => pod?.labelerText).join("\n");
  const isSetByLabeler = ([key, value]: Label) =>
    hasWord(labelerText, key) && hasWord(labelerText, value);
  const looksLikeLeaderLabel = (label: Label) =>
    /(?:^|[^a-z])(?:leader|active|primary|master)(?:[^a-z]|$)/i.test(label.join("="));
  const labeled = candidates.filter((pod) => {
    const [label, ...others] = findMismatches(service, pod);
    if (label === undefined || others.length > 0 || !nodes.has(pod.host)) return false;
    return (
      looksLikeLeaderLabel(label) ||
      (isSetByLabeler(label) && pod.host.pod?.labels.has(label[0]) === false)
    );
  });
  const [label] = labeled.flatMap((pod) => findMismatches(service, pod));
  if (label === undefined) return { pods: [] };
  return {
    pods: labeled,
    leaderLabel: { text: label.join(": "), isSetInFiles: isSetByLabeler(label) },
  };
}

type Label = readonly [key: string, value: string];

export const hasWord = (text: string, word: string) => text.split(/[^\w./-]+/).includes(word);

function findMismatches({ selector }: Service, { host, ordinal }: Replica): readonly Label[] {
  const name = host.pod?.names[ordinal];
  const labels = new Map([
    ...(host.pod?.labels ?? []),
    ["statefulset.kubernetes.io/pod-name", name],
    ["apps.kubernetes.io/pod-index", name?.slice(name.lastIndexOf("-") + 1)],
  ]);
  return [...selector].filter(([key, value]) => labels.get(key) !== value);
}

/** The appended NUL is the first difference if `other` starts with all of `text`. */
const countCommonPrefix = (text: string, other: string | undefined) =>
  [...`${text}\0`].findIndex((char, at) => char !== other?.[at]);

/** Explains why a Service selects no pod, by comparing it with the most similar of `hosts`. */
export function explainEmptySelection(service: Service, hosts: readonly Host[]): Mistake {
  // A misspelled value usually shares a long prefix with the right one.
  const getLongestPrefix = ({ pod }: Host) =>
    Math.max(
      0,
      ...[...service.selector].map(([key, value]) =>
        countCommonPrefix(value, pod?.labels.get(key)),
      ),
    );
  const scored = hosts.map((host) => ({
    host,
    mismatches: findMismatches(service, { host, ordinal: 0 }),
    prefixLength: getLongestPrefix(host),
  }));
  const [nearest] = scored.toSorted(
    (a, b) => a.mismatches.length - b.mismatches.length || b.prefixLength - a.prefixLength,
  );
  const { name, pod } = nearest?.host ?? {};
  const [key = "", value] = nearest?.mismatches[0] ?? [];
  if (value === undefined) {
    return {
      message: `${service.name} selects no pod: it is in namespace ${service.namespace}, and ${name} is in ${pod?.namespace}`,
      advice: `Set its namespace to ${pod?.namespace}.`,
      position: service.position,
    };
  }
  const actual = pod?.labels.get(key);
  const labels = [...(pod?.labels ?? [])].filter(([label]) => !/version|chart/.test(label));
  return {
    message: `${service.name} selects no pod: it asks for ${key}: ${value}, and the pods of ${name} have ${actual === undefined ? "no such label" : `${key}: ${actual}`}`,
    advice: `Set the selector to {${labels.map((label) => label.join(": ")).join(", ")}}.`,
    position: service.selectorPosition,
  };
}

/** Maps a Service's port to the pods' ports. A pod that lacks a named target is no endpoint. */
export function mapServicePort(
  { target, position }: ServicePort,
  pods: readonly Replica[],
): { readonly endpoints: readonly Endpoint[]; readonly mistake?: Mistake } {
  if (/^\d+$/.test(target))
    return {
      endpoints: pods.map((pod) => ({ ...pod, port: Number(target), portPosition: position })),
    };
  const endpoints = pods.flatMap((pod) => {
    const named = pod.host.pod?.ports.find(({ name }) => name === target);
    return named === undefined ? [] : [{ ...pod, port: named.port, portPosition: named.position }];
  });
  const host = pods[0]?.host;
  if (endpoints.length > 0 || host === undefined) return { endpoints };
  const names = (host.pod?.ports ?? []).flatMap(({ name }) => name ?? []);
  const mistake = {
    message: `targetPort ${target} is not the name of a port of ${host.name}, so the port has no endpoints`,
    advice:
      names.length === 0
        ? "Give targetPort as a number, or name the port in the container's ports."
        : `Give targetPort as a number, or use one of the names ${formatList(names)}.`,
    position,
  };
  return { endpoints, mistake };
}
