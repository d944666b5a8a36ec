import { quoteInput } from "@leaderlab/text";
import * as z from "zod";
import { allRuntimes, FaultError, type FaultKind, type RuntimeKind } from "./fault-kind.ts";
import { directionField, linkField } from "./fields.ts";
import { parseLinkName } from "./link-name.ts";
import type { Toxic } from "./toxic.ts";

/** The definition of a fault on a link. */
interface LinkFaultDefinition<Kind extends string, Fields extends z.ZodRawShape, Spec> {
  readonly kind: Kind;
  /** The fields besides `kind`, `link` and `direction`. */
  readonly fields: Fields;
  readonly summary: string;
  /** The runtimes that support it. Default: both. */
  readonly runtimes?: readonly RuntimeKind[];
  /** Describes the effect, as a phrase that follows the link's name. */
  describeEffect(spec: Spec): string;
  toxic(spec: Spec): Toxic;
}

/** The common fields of faults on links. */
export interface LinkFields {
  readonly link: string;
  readonly direction?: "both" | "toServer" | "toClient";
}

/** A fault kind that is implemented as a toxic on a link. */
export interface LinkFaultKind<Schema extends z.ZodType, Spec> extends FaultKind<Schema> {
  /** Creates the toxic, which can be applied to any link. */
  toxic(spec: Spec): Toxic;
}

/** Defines a fault kind from a toxic. */
export function defineLinkFault<const Kind extends string, Fields extends z.ZodRawShape>(
  definition: LinkFaultDefinition<Kind, Fields, z.infer<z.ZodObject<Fields>>>,
) {
  const schema = z.strictObject({
    kind: z.literal(definition.kind),
    link: linkField,
    direction: directionField,
    ...definition.fields,
  });
  type OwnFields = z.infer<z.ZodObject<Fields>>;
  // TypeScript loses the type of spread shapes, so it is restored here.
  const asLinkSpec = (spec: unknown) => spec as LinkFields & OwnFields;
  const fault: LinkFaultKind<typeof schema, OwnFields> = {
    schema,
    on: "link",
    runtimes: definition.runtimes ?? allRuntimes,
    summary: definition.summary,
    toxic: (spec) => definition.toxic(spec),
    describe(input) {
      const spec = asLinkSpec(input);
      return `${spec.link}${directionLabels[spec.direction ?? "both"]} ${definition.describeEffect(spec)}`;
    },
    start(input, targets) {
      const spec = asLinkSpec(input);
      const link = parseLinkName(spec.link);
      if (link === undefined) throw new FaultError(`link ${quoteInput(spec.link)} is not FROM:TO`);
      const { direction = "both" } = spec;
      return targets.addToxic({ link, direction, toxic: definition.toxic(spec) });
    },
  };
  return fault;
}

const directionLabels = {
  both: "",
  toServer: " to the server",
  toClient: " to the client",
} as const;
