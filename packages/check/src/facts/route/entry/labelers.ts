import type { Service } from "../../../model/deployment/workload.ts";
import type { LinkDefect } from "../../../model/route/resolved-route.ts";
import type { Program, Surroundings } from "../../../model/route/surroundings.ts";
import type { EntryContext } from "./backends.ts";
import { findMissingPermission } from "./permissions.ts";
import { hasWord, selectPods } from "./select-pods.ts";
import type { Entry } from "./trace-entry.ts";

/** A label that a container sets on a pod with a PATCH request. */
interface Labeling {
  readonly program: Program;
  readonly key: string;
  /** The value that marks the leader, if its wording says so. */
  readonly leaderValue: string | undefined;
}

/** Adds the defects about a leader's label that no Service selects, or that its labeler may not set. */
export function applyLabelers(
  entry: Entry,
  context: EntryContext,
  surroundings: Surroundings | undefined,
): Entry {
  const labelings = (surroundings?.programs ?? []).flatMap(listLabelings);
  if (surroundings === undefined || labelings.length === 0) return entry;
  const used = new Set([
    ...entry.fronts.map(({ service }) => service),
    ...[...entry.pools.keys()].flatMap(({ servers }) => servers.flatMap((s) => s.service ?? [])),
  ]);
  const defects = new Map<Service, LinkDefect>();
  const readinessServices = new Set(entry.readinessServices);
  for (const service of used) {
    const unselected =
      readinessServices.has(service) && findUnselectedLabel(service, labelings, context);
    if (unselected) readinessServices.delete(service);
    const defect = unselected || findDeniedLabeler(service, labelings, context, surroundings);
    if (defect) defects.set(service, defect);
  }
  const listDefects = (isFront: boolean) =>
    [...defects]
      .filter(([service]) => entry.fronts.some((item) => item.service === service) === isFront)
      .map(([, defect]) => defect);
  return {
    ...entry,
    readinessServices: [...readinessServices],
    lacksLeaderLabel: entry.readinessServices.some((service) => !readinessServices.has(service)),
    frontDefects: [...entry.frontDefects, ...listDefects(true)],
    backendDefects: [...entry.backendDefects, ...listDefects(false)],
  };
}

/** Finds the labels in `kubectl label pod` commands, and in the bodies of patches to a pod. */
function listLabelings(program: Program): readonly Labeling[] {
  const text = program.text.replaceAll("\\\n", " ").replace(/["'\\]/g, "");
  const commands = text.match(/\bkubectl\b[^\n;|&]* label [^\n;|&]*/g) ?? [];
  const isPatch = /\bkubectl\b.* patch +pods?\b/.test(text) || /\bPATCH\b/.test(text);
  const pairs = [
    ...commands
      .filter((command) => / (?:po|pods?)[ /]/.test(command))
      .map((command) => command.replace(/ (?:-l|--selector|--field-selector) +\S+/g, ""))
      .flatMap((command) => [...command.matchAll(/ (\w[\w./-]*)=(\S+)/g)]),
    ...(isPatch && /\bpatch +pod|\/pods\//.test(text)
      ? text.matchAll(/\blabels: *\{ *(\w[\w./-]*): *(\$\{\w+\}|[^\s,}]+)/g)
      : []),
  ];
  return pairs.map(([, key = "", value = ""]) => {
    const variable = /^\$\{?(\w+)/.exec(value)?.[1];
    const values = variable
      ? [...text.matchAll(new RegExp(`\\b${variable}=([\\w-]+)`, "g"))].map(([, item]) => item)
      : [value];
    const isFlag = /leader|active|primary|master/i.test(key);
    const marksLeader = (item = "") =>
      /^(?:leader|active|primary|master)$/i.test(item) || (isFlag && /^(?:true|yes)$/.test(item));
    return { program, key, leaderValue: values.find(marksLeader) };
  });
}

/** Finds a Service that includes ready standbys although a sidecar labels the leader. */
function findUnselectedLabel(
  service: Service,
  labelings: readonly Labeling[],
  context: EntryContext,
): LinkDefect | undefined {
  if (!context.includesStandbys({ ...service, publishesNotReady: false })) return undefined;
  const pods = selectPods(service, context).pods.filter(({ host }) => context.nodes.has(host));
  const labeling = labelings.find(
    ({ program, leaderValue }) =>
      leaderValue !== undefined &&
      program.runs === "restarted" &&
      pods.some(
        ({ host }) => host.name === program.owner && host.pod?.namespace === program.namespace,
      ),
  );
  if (labeling === undefined || pods.length < 2 || service.selector.has(labeling.key))
    return undefined;
  const { program, key, leaderValue } = labeling;
  return {
    subject: service.name,
    message: `${service.name} does not select the label ${key} that ${program.subject} gives the leader, so it also sends clients to standbys`,
    advice: `Add ${key}: ${/^(?:true|yes)$/.test(`${leaderValue}`) ? `"${leaderValue}"` : leaderValue} to the selector.`,
    position: service.selectorPosition,
  };
}

/** Finds a Service whose label no pod gets, because RBAC denies every container that would set it. */
function findDeniedLabeler(
  service: Service,
  labelings: readonly Labeling[],
  context: EntryContext,
  surroundings: Surroundings,
): LinkDefect | undefined {
  const [key] = selectPods(service, context).leaderLabel?.text.split(": ") ?? [];
  if (key === undefined) return undefined;
  const programs = labelings.filter((item) => item.key === key).map(({ program }) => program);
  const mayBeSetByOthers = context.hosts.some(
    ({ name, pod }) =>
      hasWord(pod?.labelingText ?? "", key) && !programs.some(({ owner }) => owner === name),
  );
  const denials = programs.map((program) => findMissingPermission(program, surroundings));
  const [denial] = denials;
  if (denial === undefined || denials.includes(undefined) || mayBeSetByOthers) return undefined;
  return {
    ...denial,
    subject: service.name,
    message: `${denial.message}, so no pod gets the label ${key} that ${service.name} selects`,
  };
}
