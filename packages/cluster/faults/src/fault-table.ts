import * as z from "zod";
import { FaultError, type FaultKind } from "./common/fault-kind.ts";
import { bandwidth } from "./kinds/bandwidth.ts";
import { blackhole } from "./kinds/blackhole.ts";
import { clockDrift } from "./kinds/clock-drift.ts";
import { corrupt } from "./kinds/corrupt.ts";
import { dropKeepAlives } from "./kinds/drop-keep-alives.ts";
import { dropWatchEvents } from "./kinds/drop-watch-events.ts";
import { duplicate } from "./kinds/duplicate.ts";
import { etcdDown } from "./kinds/etcd-down.ts";
import { halfOpen } from "./kinds/half-open.ts";
import { latency } from "./kinds/latency.ts";
import { lndError } from "./kinds/lnd-error.ts";
import { loss } from "./kinds/loss.ts";
import { pause } from "./kinds/pause.ts";
import { reorder } from "./kinds/reorder.ts";
import { reset } from "./kinds/reset.ts";
import { rpcDelay } from "./kinds/rpc-delay.ts";
import { rpcError } from "./kinds/rpc-error.ts";
import { slowClose } from "./kinds/slow-close.ts";
import { tableLock } from "./kinds/table-lock.ts";

/**
 * Every kind of fault. A kind added here becomes available in the API, on the command line and in
 * scenarios.
 */
export const faultKinds = {
  blackhole,
  reset,
  latency,
  bandwidth,
  slowClose,
  corrupt,
  dropKeepAlives,
  dropWatchEvents,
  loss,
  reorder,
  duplicate,
  pause,
  clockDrift,
  etcdDown,
  rpcError,
  rpcDelay,
  halfOpen,
  tableLock,
  lndError,
};

/**
 * The name of a fault kind. The API, the command line, timelines and scenarios all use the same
 * names.
 */
export type FaultName = keyof typeof faultKinds;

/** One fault, as plain JSON. */
export type FaultSpec = {
  [Name in FaultName]: z.infer<(typeof faultKinds)[Name]["schema"]>;
}[FaultName];

/** The names of all fault kinds, in the order of `faultKinds`. */
export const faultNames = Object.keys(faultKinds) as readonly FaultName[];

/**
 * Preferred names, and the kinds that they stand for. Input may use either. Timelines, API
 * responses and recordings always have the kind, which programs match on.
 */
export const faultAliases = { partition: "blackhole" } as const;

type FaultAlias = keyof typeof faultAliases;

/** A fault to inject. Unlike in a `FaultSpec`, its `kind` may be an alias such as `partition`. */
export type FaultInput =
  | FaultSpec
  | {
      [Alias in FaultAlias]: { kind: Alias } & Omit<
        Extract<FaultSpec, { kind: (typeof faultAliases)[Alias] }>,
        "kind"
      >;
    }[FaultAlias];

/** Returns the name that help, messages and docs show for a kind: `partition` for `blackhole`. */
export function preferredFaultName(name: FaultName): string {
  return Object.entries(faultAliases).find(([, kind]) => kind === name)?.[0] ?? name;
}

/** Returns the kind that a name or an alias stands for, or undefined if there is none. */
export function resolveFaultName(name: unknown): FaultName | undefined {
  if (typeof name !== "string") return undefined;
  if (Object.hasOwn(faultAliases, name)) return faultAliases[name as FaultAlias];
  return Object.hasOwn(faultKinds, name) ? (name as FaultName) : undefined;
}

/** Replaces an alias in a fault's `kind`. Any other object is returned as it is. */
export function resolveFaultAlias<Fault extends { readonly kind?: unknown }>(fault: Fault): Fault {
  const kind = resolveFaultName(fault.kind);
  return kind === undefined || kind === fault.kind ? fault : { ...fault, kind };
}

/** The schema of any fault, for scenarios. `parseFaultSpec` gives better error messages. */
export const faultSchema = z
  .discriminatedUnion("kind", [
    ...Object.values(faultKinds).map(({ schema }) => schema),
    ...Object.entries(faultAliases).map(([alias, kind]) =>
      faultKinds[kind].schema.extend({ kind: z.literal(alias) }),
    ),
  ] as unknown as FaultSchemas)
  .overwrite(resolveFaultAlias);

/** Returns `faultSchema` as a JSON schema. */
export function faultJsonSchema(): Readonly<Record<string, unknown>> {
  const { $schema: _, ...schema } = z.toJSONSchema(faultSchema, { io: "input" });
  return schema;
}

type FaultSchemas = [z.ZodObject<{ kind: z.ZodLiteral<string> }, z.core.$strict>];

/** Looks up a kind by its name or alias. Throws a FaultError that lists the kinds if there is none. */
export function faultKind(name: unknown): FaultKind {
  const kind = resolveFaultName(name);
  if (kind !== undefined) return faultKinds[kind] as unknown as FaultKind;
  const problem = name === undefined ? "kind is missing" : `kind is ${JSON.stringify(name)}`;
  throw new FaultError(
    `${problem}; expected one of ${faultNames.map(preferredFaultName).join(", ")}`,
  );
}

/** Describes a fault in one line. */
export function describeFault(spec: FaultSpec): string {
  return faultKind(spec.kind).describe(spec);
}
