import {
  type DeployedProgram,
  formatList,
  type Infrastructure,
  type LinkDefect,
  type Service,
} from "@leaderlab/check-model";
import type { EntryContext } from "./backends.ts";
import { findMissingPermission } from "./permissions.ts";
import { hasWord, selectPods } from "./select-pods.ts";
import type { Entry } from "./trace-entry.ts";

interface Labeling {
  readonly program: DeployedProgram;
  readonly key: string;
  /** The values that it can have. One that is computed at run time is undefined. */
  readonly values: readonly (string | undefined)[];
  /** The value that looks like it marks the leader, such as `active`. */
  readonly leaderValue: string | undefined;
}

/** Adds a defect for each Service that ignores the leader label, or selects one that is never set. */
export function applyLabelers(
  entry: Entry,
  context: EntryContext,
  infrastructure: Infrastructure | undefined,
): Entry {
  const labelings = (infrastructure?.programs ?? []).flatMap(listLabelings);
  if (infrastructure === undefined || labelings.length === 0) return entry;
  const defects = new Map<Service, LinkDefect>();
  const readinessServices = new Set(entry.readinessServices);
  for (const service of listUsedServices(entry)) {
    const unselected =
      readinessServices.has(service) && findUnselectedLabel(service, labelings, context);
    if (unselected) readinessServices.delete(service);
    const defect = unselected || findUnsetLabel(service, labelings, context, infrastructure);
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
function listLabelings(program: DeployedProgram): readonly Labeling[] {
  const text = program.text.replaceAll("\\\n", " ").replace(/["'\\]/g, "");
  const commandLabels = (text.match(/\bkubectl\b[^\n;|&]* label [^\n;|&]*/g) ?? [])
    .filter((command) => / (?:po|pods?)[ /]/.test(command))
    // A selector also has the form KEY=VALUE, but sets nothing.
    .map((command) => command.replace(/ (?:-l|--selector|--field-selector) +\S+/g, ""))
    .flatMap((command) => [...command.matchAll(/ (\w[\w./-]*)=(\S+)/g)]);
  const isPatch = /\bkubectl\b.* patch +pods?\b/.test(text) || /\bPATCH\b/.test(text);
  const patchesPod = isPatch && /\bpatch +pod|\/pods\//.test(text);
  // Without its quotes, a patch contains `labels: {KEY: VALUE}`.
  const patchLabels = patchesPod
    ? text.matchAll(/\blabels: *\{ *(\w[\w./-]*): *(\$\{\w+\}|[^\s,}]+)/g)
    : [];
  return [...commandLabels, ...patchLabels].map(([, key = "", value = ""]) => {
    const values = listValues(value, text);
    const isBooleanLabel = /leader|active|primary|master/i.test(key);
    const marksLeader = (item = "") =>
      /^(?:leader|active|primary|master)$/i.test(item) ||
      (isBooleanLabel && /^(?:true|yes)$/.test(item));
    return { program, key, values, leaderValue: values.find(marksLeader) };
  });
}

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

/** Finds a Service whose label no pod gets, because its labelers set other values or RBAC denies them. */
function findUnsetLabel(
  service: Service,
  labelings: readonly Labeling[],
  context: EntryContext,
  infrastructure: Infrastructure,
): LinkDefect | undefined {
  const [key, value] = selectPods(service, context).leaderLabel?.text.split(": ") ?? [];
  if (key === undefined) return undefined;
  const keyLabelings = labelings.filter((item) => item.key === key);
  const programs = keyLabelings.map(({ program }) => program);
  const mayBeSetByOthers = context.hosts.some(
    ({ name, pod }) =>
      hasWord(pod?.labelerText ?? "", key) && !programs.some(({ owner }) => owner === name),
  );
  if (programs.length === 0 || mayBeSetByOthers) return undefined;
  const values = keyLabelings.flatMap((item) => item.values);
  // A command that was not understood may still set the value.
  const isMentioned = programs.some(({ text }) =>
    text
      .replaceAll("\\\n", " ")
      .split(/[\n;]/)
      .some((line) => /\b(?:labels?|patch)\b/i.test(line) && hasWord(line, `${value}`)),
  );
  if (!isMentioned && values.every((item) => item !== undefined) && !values.includes(`${value}`)) {
    return {
      subject: service.name,
      message: `${service.name} selects no pod: it asks for ${key}: ${value}, but ${programs[0]?.subject} only sets that label to ${formatList(values)}`,
      advice: "Select the value that the leader's pod gets.",
      position: service.selectorPosition,
    };
  }
  const denials = programs.map((program) => findMissingPermission(program, infrastructure));
  const [denial] = denials;
  if (denial === undefined || denials.includes(undefined)) return undefined;
  const message = `${denial.message}, so no pod gets the label ${key} that ${service.name} selects`;
  return { ...denial, subject: service.name, message };
}

function listUsedServices({ fronts, pools }: Entry): readonly Service[] {
  const servers = [...pools.keys()].flatMap((pool) => pool.servers);
  return [...new Set([...fronts, ...servers].flatMap(({ service }) => service ?? []))];
}

/** Returns the assumption for a route that relies on a leader label, since labelers are not simulated. */
export function describeLabelAssumption(entry: Entry, context: EntryContext): string | undefined {
  const [label] = listUsedServices(entry).flatMap(
    (service) => selectPods(service, context).leaderLabel ?? [],
  );
  return (
    label && `It finds the leader by the label ${label.text}, and what sets that label was not run.`
  );
}

/** Lists the possible values of `leader`, `$role` or `$1` in a script whose quotes have been removed. */
function listValues(word: string, script: string): readonly (string | undefined)[] {
  const toLiteral = (text = "") => (/^[\w.-]+$/.test(text) ? text : undefined);
  const variable = /^\$\{?(\w+)\}?$/.exec(word)?.[1];
  if (variable === undefined) return [toLiteral(word)];
  const functions = script.match(/\b\w+(?= *\(\))/g) ?? [];
  const prefixes =
    variable === "1" ? functions.map((name) => `${name} +(?!\\()`) : [`${variable}=`];
  const values = prefixes
    .flatMap((prefix) => [
      ...script.matchAll(new RegExp(`(?<![\\w./-])${prefix}([^\\s;&|]+)`, "g")),
    ])
    .map(([, value]) => value)
    // In `kubectl label pod role=$role`, the label looks like an assignment.
    .filter((value) => value !== word);
  return values.length === 0 ? [undefined] : values.map(toLiteral);
}
