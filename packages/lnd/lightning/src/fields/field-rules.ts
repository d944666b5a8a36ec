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

/**
 * A path to a field, such as `amt`, `route.hops.metadata` (in any list element) or
 * `commitment_type=LEGACY`.
 */
export type FieldPath<Message> = {
  [K in keyof Message & string]-?: K | `${K}${Suffix<Element<NonNullable<Message[K]>>>}`;
}[keyof Message & string];

/** The fields of a request that its handler does not read. */
export interface FieldRule<Path extends string = string> {
  /** Fields that are not simulated. A request that sets one fails with UNIMPLEMENTED. */
  readonly refused?: readonly Path[];
  /** Fields that are ignored, each with its reason. test/conformance/minor-differences.md lists those that lnd reads. */
  readonly noEffect?: { readonly [P in Path]?: string };
}

/** A rule with its method. */
export interface MethodFieldRule extends FieldRule {
  readonly method: MethodDefinition;
}

/**
 * Declares rules for some methods of a service. The compiler checks the method, field and enum
 * names.
 */
export function fieldRules<S extends ServiceTypes<S>>(
  service: ServiceDefinition<S>,
  rules: NoInfer<{ readonly [M in keyof S]?: FieldRule<FieldPath<NonNullable<S[M]>["request"]>> }>,
): readonly MethodFieldRule[] {
  const byName = rules as { readonly [method: string]: FieldRule | undefined };
  return (Object.values(service.methods) as MethodDefinition[])
    .filter(({ name }) => name in byName)
    .map((method) => ({ method, ...byName[method.name] }));
}
