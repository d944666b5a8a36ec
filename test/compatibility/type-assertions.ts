/**
 * Compile-time assertions for the recorded types in `gen/`. Each type
 * evaluates to a union of messages, which the compiler prints when `None` rejects it.
 */

/** Compiles only if there are no problems. */
export type None<Problems extends never> = Problems;

/** Members that a program could read before and that `Type` no longer has. */
export type LostMembers<
  Type,
  Members extends string,
> = `the member ${Exclude<Members, keyof Type>} was removed`;

/** Values that a union of strings accepted before and no longer does. */
export type LostValues<
  Type,
  Values extends string,
> = `the value ${Exclude<Values, Type>} was removed`;

/** Changes to an object type that break programs that read, construct or implement it. */
export type Breaks<Type, Required extends string, Optional extends string> =
  | LostMembers<Type, Required | Optional>
  | `the member ${Exclude<NewRequiredMembers<Type, Required> & string, Required>} must be optional`;

/** A union may require more in some alternatives, as long as one accepts the old members alone. */
type NewRequiredMembers<Type, Required extends string> =
  Pick<Type, Required & keyof Type> extends Type ? never : RequiredMembers<Type>;

type RequiredMembers<Type> = {
  [Key in keyof Type]-?: Record<never, never> extends Pick<Type, Key> ? never : Key;
}[keyof Type];
