import * as z from "zod";
import { everyRuntime, FaultError, type FaultKind, type RuntimeKind } from "./fault-kind.ts";
import { directionField, linkField } from "./fields.ts";
import { parseLinkName } from "./link-name.ts";
import type { Toxic } from "./toxic.ts";

/** The definition of a fault on a link. */
interface LinkFaultParts<Kind extends string, Fields extends z.ZodRawShape, Spec> {
  readonly kind: Kind;
  /** The fields besides `kind`, `link` and `direction`. */
  readonly fields: Fields;
  readonly summary: string;
  /** Default: both. */
  readonly runtimes?: readonly RuntimeKind[];
  /** The effect, in words that follow the link's name: `carries nothing`. */
  describeEffect(spec: Spec): string;
  toxic(spec: Spec): Toxic;
}

/** The common fields of faults on links. */
export interface LinkFields {
  readonly link: string;
  readonly direction?: "both" | "toServer" | "toClient";
}

/** A kind of fault that is a toxic on a link. */
export interface LinkFaultKind<Schema extends z.ZodType, Spec> extends FaultKind<Schema> {
  /** The toxic, for any link. */
  toxic(spec: Spec): Toxic;
}

/** Turns a toxic into a kind of fault. */
export function defineLinkFault<const Kind extends string, Fields extends z.ZodRawShape>(
  parts: LinkFaultParts<Kind, Fields, z.infer<z.ZodObject<Fields>>>,
) {
  const schema = z.strictObject({
    kind: z.literal(parts.kind),
    link: linkField,
    direction: directionField,
    ...parts.fields,
  });
  type Own = z.infer<z.ZodObject<Fields>>;
  // TypeScript loses the type of spread shapes, so it is restored here.
  const ownOf = (spec: unknown) => spec as LinkFields & Own;
  const fault: LinkFaultKind<typeof schema, Own> = {
    schema,
    on: "link",
    fabrics: parts.runtimes ?? everyRuntime,
    summary: parts.summary,
    toxic: (spec) => parts.toxic(spec),
    describe(given) {
      const spec = ownOf(given);
      return `${spec.link}${ways[spec.direction ?? "both"]} ${parts.describeEffect(spec)}`;
    },
    start(given, targets) {
      const spec = ownOf(given);
      const link = parseLinkName(spec.link);
      if (link === undefined) throw new FaultError(`link "${spec.link}" is not FROM:TO`);
      const { direction = "both" } = spec;
      return targets.addToxic({ link, direction, toxic: parts.toxic(spec) });
    },
  };
  return fault;
}

const ways = { both: "", toServer: " to the server", toClient: " to the client" } as const;
