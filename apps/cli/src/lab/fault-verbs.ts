import type { FaultSnapshot } from "@leaderlab/cluster";
import {
  type FaultField,
  type FaultName,
  faultKind,
  faultNames,
  fieldsOfFault,
  parseFaultSpec,
} from "@leaderlab/cluster/faults";
import { parseMs } from "../command-line/duration.ts";
import { anyText, duration, type Flag, flag, toggle } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabVerb } from "./lab-verb.ts";

/** `latencyMs` is `--latency-ms` on a command line. */
const flagOf = (field: string) => field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

function everyField(): ReadonlyMap<string, FaultField> {
  return new Map(faultNames.flatMap(fieldsOfFault).map((field) => [field.name, field]));
}

const forFlag = flag({
  placeholder: "DURATION",
  help: "Undo it automatically after this much of the cluster's time: 10s, 1m30s.",
  read: duration,
});

const fieldHelp: { readonly [field: string]: string } = {
  link: "lnd-1:etcd, client:lnd-1, or *:etcd for every node's link to etcd.",
  direction: "both (default), toServer or toClient.",
};

type FieldFlags = { readonly [name: string]: Flag<string | undefined> };

/** A flag for each field of the kinds of faults; the kind decides which ones it takes. */
function fieldFlags(): FieldFlags {
  return Object.fromEntries(
    [...everyField().values()].map(({ name, type }) => {
      const placeholder = type === "number" ? "N" : name === "link" ? "FROM:TO" : "TEXT";
      return [flagOf(name), flag({ placeholder, help: fieldHelp[name] ?? "", read: anyText })];
    }),
  );
}

function kindLines(): string {
  return faultNames
    .map((name) => {
      const { summary, fabrics } = faultKind(name);
      const flags = fieldsOfFault(name)
        .map(({ name: field, isRequired }) => {
          const flag = `--${flagOf(field)} …`;
          return isRequired ? flag : `[${flag}]`;
        })
        .join(" ");
      const where = fabrics.includes("sockets") ? "" : " (in simulations only)";
      return `  ${`${name} ${flags}`.trim()}\n      ${summary}${where}\n`;
    })
    .join("");
}

/** `leaderlab fault`: injects a fault. */
export const faultVerb: LabVerb<FieldFlags & { readonly for: Flag<number | undefined> }> = {
  form: "KIND",
  about: `Injects a fault into a running playground, until \`leaderlab heal\` or for some time.

${kindLines().trimEnd()}`,
  flags: { ...fieldFlags(), for: forFlag } as FieldFlags & {
    readonly for: Flag<number | undefined>;
  },
  examples: ["blackhole --link lnd-1:etcd --for 10s", "latency --link '*:etcd' --latency-ms 200"],
  async run({ api, words, flags }) {
    const [kind, ...more] = words;
    if (kind === undefined || more.length > 0) {
      throw new UsageError(`expected one kind of fault: ${faultNames.join(", ")}`);
    }
    const spec = specOf(kind, flags);
    const { for: forMs } = flags;
    const body = { ...spec, ...(forMs !== undefined && { forMs }) };
    const fault = await api.post<FaultSnapshot>("faults", body);
    return { json: fault, text: faultLine(fault) };
  },
};

function specOf(kind: string, flags: Readonly<Record<string, unknown>>): object {
  const spec: Record<string, unknown> = { kind };
  const fields = everyField();
  for (const [name, { type }] of fields) {
    const given = flags[flagOf(name)];
    if (typeof given !== "string") continue;
    spec[name] = type === "number" ? numberOf(name, given) : given;
  }
  try {
    return parseFaultSpec(spec);
  } catch (error) {
    const hint = (faultNames as readonly string[]).includes(kind)
      ? flagHint(kind as FaultName)
      : "";
    throw new UsageError(`${error instanceof Error ? error.message : error}${hint}`);
  }
}

function flagHint(kind: FaultName): string {
  const flags = fieldsOfFault(kind).map(({ name }) => `--${flagOf(name)}`);
  return flags.length === 0 ? "" : `. Its flags: ${flags.join(", ")}`;
}

/** A plain number; for times also a duration. */
function numberOf(name: string, text: string): number {
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text);
  if (name.endsWith("Ms")) return parseMs(`--${flagOf(name)}`, text);
  throw new UsageError(`--${flagOf(name)} takes a number, not "${text}"`);
}

function faultLine({ id, words, remainingMs }: FaultSnapshot): string {
  const left = remainingMs === null ? "" : ` (for ${(remainingMs / 1000).toFixed(1)} s more)`;
  return `${id}  ${words}${left}`;
}

function faultLines(faults: readonly FaultSnapshot[]): string {
  return faults.length === 0 ? "no active faults" : faults.map(faultLine).join("\n");
}

/** `leaderlab faults`: lists the active faults. */
export const faultsVerb: LabVerb = {
  about: "Lists the active faults of a running playground.",
  flags: {},
  examples: [""],
  async run({ api, words }) {
    if (words.length > 0) throw new UsageError(`unexpected argument "${words[0]}"`);
    const faults = await api.get<readonly FaultSnapshot[]>("faults");
    return { json: faults, text: faultLines(faults) };
  },
};

const healFlags = { all: toggle("All of them.") };

/** `leaderlab heal`: undoes faults. */
export const healVerb: LabVerb<typeof healFlags> = {
  form: "ID ...",
  about: "Undoes faults of a running playground.",
  flags: healFlags,
  examples: ["fault-1", "--all"],
  async run({ api, words, flags }) {
    const isAll = flags.all;
    if (isAll === words.length > 0) {
      throw new UsageError("expected fault ids, such as fault-1, or --all");
    }
    let left: readonly FaultSnapshot[] = [];
    if (isAll) left = await api.delete("faults");
    for (const id of words) left = await api.delete(`faults/${encodeURIComponent(id)}`);
    return { json: left, text: faultLines(left) };
  },
};
