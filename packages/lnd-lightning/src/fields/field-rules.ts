import type { MethodDefinition, ServiceDefinition, ServiceTypes } from "@leaderlab/proto";

type Element<T> = T extends readonly (infer E)[] ? E : T;

/** What may follow a field's name: `.field` for a message, `=VALUE` for an enum. */
type Suffix<T> = T extends Uint8Array | number | boolean
  ? never
  : T extends string
    ? string extends T
      ? never
      : `=${T}`
    : string extends keyof T
      ? never
      : `.${FieldPath<T>}`;

/** A field of a message: `amt`, `route.hops.metadata` (in any element of a list), `commitment_type=LEGACY`. */
export type FieldPath<Message> = {
  [K in keyof Message & string]-?: K | `${K}${Suffix<Element<NonNullable<Message[K]>>>}`;
}[keyof Message & string];

/** The fields of a request that its handler does not read. */
export interface FieldRule<Path extends string = string> {
  /** Not simulated: a request that sets one fails with UNIMPLEMENTED, before its handler runs. */
  readonly refused?: readonly Path[];
  /** Accepted, because lnd would answer the same or clients send it by default; with the reason, for the docs. */
  readonly noEffect?: { readonly [P in Path]?: string };
}

/** A rule with its method. */
export interface MethodFieldRule extends FieldRule {
  readonly method: MethodDefinition;
}

/** The rules for some methods of a service. The compiler checks the names of methods, fields and enum values. */
export function fieldRules<S extends ServiceTypes<S>>(
  service: ServiceDefinition<S>,
  rules: NoInfer<{ readonly [M in keyof S]?: FieldRule<FieldPath<NonNullable<S[M]>["request"]>> }>,
): readonly MethodFieldRule[] {
  const byName = rules as { readonly [method: string]: FieldRule | undefined };
  return (Object.values(service.methods) as MethodDefinition[])
    .filter(({ name }) => name in byName)
    .map((method) => ({ method, ...byName[method.name] }));
}
