import type { FaultSnapshot } from "@leaderlab/cluster-core";
import {
  type FaultField,
  type FaultName,
  faultKind,
  faultNames,
  fieldsOfFault,
  parseFaultSpec,
  preferredFaultName,
  resolveFaultName,
} from "@leaderlab/cluster-faults";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { parseMs } from "../command-line/duration.ts";
import { duration, type Flag, flag } from "../command-line/flag.ts";
import { formatFault } from "./fault-commands.ts";
import type { LabCommand } from "./lab-command.ts";

const toKebabCase = (field: string) =>
  field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Converts a field name to its flag name, which has no unit: `latencyMs` becomes `latency`. */
const toFlagName = (field: string) => toKebabCase(field.replace(/Ms$/, ""));

function allFields(): ReadonlyMap<string, FaultField> {
  return new Map(faultNames.flatMap(fieldsOfFault).map((field) => [field.name, field]));
}

const forFlag = flag({
  placeholder: "DURATION",
  help: "Undo it after this much lab time.",
  read: duration,
});

const fieldHelp: { readonly [field: string]: string } = {
  link: "lnd-1:etcd, lnd-1:postgres, client:lnd-1, or *:etcd for all nodes.",
  direction: "both (default), toServer or toClient.",
};

const fieldPlaceholders: { readonly [field: string]: string } = { link: "FROM:TO", node: "NODE" };

type FieldFlags = { readonly [name: string]: Flag<string | number | undefined> };

/** Returns one flag per fault field. The fault's kind determines which of them are accepted. */
function fieldFlags(): FieldFlags {
  return Object.fromEntries(
    [...allFields().values()].map(({ name, type }) => {
      const isTime = name.endsWith("Ms");
      const placeholder = type === "number" ? "N" : (fieldPlaceholders[name] ?? "TEXT");
      const definition = flag({
        placeholder: isTime ? "DURATION" : placeholder,
        help: fieldHelp[name] ?? "",
        read: (text, flagName) => (type === "number" ? parseNumber(flagName, text, isTime) : text),
      });
      return [toFlagName(name), definition];
    }),
  );
}

function formatKinds(): string {
  return faultNames
    .map((name) => {
      const { summary, runtimes, on } = faultKind(name);
      const flags = fieldsOfFault(name)
        .map(({ name: field, isRequired }) => {
          const flag = `--${toFlagName(field)} …`;
          return isRequired ? flag : `[${flag}]`;
        })
        .join(" ");
      const simulationNote = runtimes.includes("sockets") ? "" : " (in simulations only)";
      const note = on === "postgres" ? " (not on PGlite)" : simulationNote;
      return `  ${`${preferredFaultName(name)} ${flags}`.trim()}\n      ${summary}${note}\n`;
    })
    .join("");
}

/** Implements `leaderlab fault`, which injects a fault. */
export const faultCommand: LabCommand<FieldFlags & { readonly for: Flag<number | undefined> }> = {
  form: "KIND",
  about: `Injects a fault. It lasts until \`leaderlab heal\`, or for the duration given with --for. Times take a unit, as in --latency 200ms.`,
  notes: `Kinds:\n${formatKinds().trimEnd()}`,
  flags: { ...fieldFlags(), for: forFlag } as FieldFlags & {
    readonly for: Flag<number | undefined>;
  },
  examples: ["partition --link lnd-1:etcd --for 10s", "latency --link '*:etcd' --latency 200ms"],
  async run({ api, args, flags }) {
    const [kind, ...extraArgs] = args;
    const known = resolveFaultName(kind ?? "");
    if (known !== undefined && extraArgs.length > 0)
      throw new UsageError(`${kind} takes no further arguments${flagHint(known)}`);
    if (kind === undefined || extraArgs.length > 0) {
      const kinds = faultNames.map(preferredFaultName).join(", ");
      throw new UsageError(`expected one kind of fault: ${kinds}`);
    }
    const spec = buildSpec(kind, flags);
    const { for: forMs } = flags;
    const body = { ...spec, ...(forMs !== undefined && { forMs }) };
    const fault = await api.post<FaultSnapshot>("faults", body);
    return { json: fault, text: formatFault(fault) };
  },
};

function buildSpec(kind: string, flags: Readonly<Record<string, unknown>>): object {
  const spec: Record<string, unknown> = { kind };
  const fields = allFields();
  for (const name of fields.keys()) {
    const value = flags[toFlagName(name)];
    if (value !== undefined) spec[name] = value;
  }
  try {
    return parseFaultSpec(spec);
  } catch (error) {
    // The parser names the fields as the API does.
    const message = (error as Error).message
      .replace(/; the fields are [\w, ]+/, "")
      .replace(/(?<=unknown field )[\w, ]+|(?<=[:;] )\w+(?= is )/g, (names) =>
        names.replace(/\w+/g, (name) => (fields.has(name) ? `--${toFlagName(name)}` : name)),
      )
      .replace("unknown field", "it does not take");
    const known = resolveFaultName(kind);
    throw new UsageError(known === undefined ? message : message + flagHint(known));
  }
}

function flagHint(kind: FaultName): string {
  const flags = fieldsOfFault(kind).map(({ name }) => `--${toFlagName(name)}`);
  return flags.length === 0 ? "" : `. Its flags: ${flags.join(", ")}`;
}

/** Parses a numeric flag. A time may have a sign and a unit, and is in milliseconds without one. */
function parseNumber(name: string, text: string, isTime: boolean): number {
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text);
  if (!isTime) throw new UsageError(`--${name} takes a number, not ${quoteInput(text)}`);
  return (text.startsWith("-") ? -1 : 1) * parseMs(`--${name}`, text.replace(/^-/, ""));
}
