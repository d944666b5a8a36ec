import type { Service } from "../../../model/deployment/workload.ts";
import type { Finding } from "../../../model/finding.ts";
import type { Program, Surroundings } from "../../../model/route/surroundings.ts";
import { createFinding } from "../../rules/create-finding.ts";
import type { EntryContext } from "./lint-backends.ts";
import { lintPermissions } from "./lint-permissions.ts";
import { hasWord, selectPods } from "./select-pods.ts";
import type { Entry } from "./trace-entry.ts";

/** A label that a container sets on a pod with a PATCH request. */
interface Labeling {
  readonly program: Program;
  readonly key: string;
  /** The value that marks the leader, if its wording says so. */
  readonly leaderValue: string | undefined;
}

/** Adds the findings about a leader's label that no Service selects, or that its labeler may not set. */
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
  const findings = new Map<Service, Finding>();
  const readinessServices = new Set(entry.readinessServices);
  for (const service of used) {
    const unselected = readinessServices.has(service) && lintSelector(service, labelings, context);
    if (unselected) readinessServices.delete(service);
    const finding = unselected || lintLabelers(service, labelings, context, surroundings);
    if (finding) findings.set(service, finding);
  }
  const listFindings = (isFront: boolean) =>
    [...findings]
      .filter(([service]) => entry.fronts.some((item) => item.service === service) === isFront)
      .map(([, finding]) => finding);
  return {
    ...entry,
    readinessServices: [...readinessServices],
    lacksLeaderLabel: entry.readinessServices.some((service) => !readinessServices.has(service)),
    frontFindings: [...entry.frontFindings, ...listFindings(true)],
    backendFindings: [...entry.backendFindings, ...listFindings(false)],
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

/** Reports a Service that includes ready standbys although a sidecar labels the leader. */
function lintSelector(
  service: Service,
  labelings: readonly Labeling[],
  context: EntryContext,
): Finding | undefined {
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
  return createFinding("ROUTE001", {
    subject: service.name,
    message: `${service.name} does not select the label ${key} that ${program.subject} gives the leader, so it also sends clients to standbys`,
    advice: `Add ${key}: ${/^(?:true|yes)$/.test(`${leaderValue}`) ? `"${leaderValue}"` : leaderValue} to the selector.`,
    position: service.selectorPosition,
  });
}

/** Reports a Service whose label no pod gets, because RBAC denies every container that would set it. */
function lintLabelers(
  service: Service,
  labelings: readonly Labeling[],
  context: EntryContext,
  surroundings: Surroundings,
): Finding | undefined {
  const [key] = selectPods(service, context).leaderLabel?.text.split(": ") ?? [];
  if (key === undefined) return undefined;
  const programs = labelings.filter((item) => item.key === key).map(({ program }) => program);
  const mayBeSetByOthers = context.hosts.some(
    ({ name, pod }) =>
      hasWord(pod?.labelingText ?? "", key) && !programs.some(({ owner }) => owner === name),
  );
  const denials = programs.map((program) => lintPermissions(program, surroundings));
  const [denial] = denials;
  if (denial === undefined || denials.includes(undefined) || mayBeSetByOthers) return undefined;
  return createFinding("ROUTE001", {
    ...denial,
    subject: service.name,
    message: `${denial.message}, so no pod gets the label ${key} that ${service.name} selects`,
  });
}
