import * as z from "zod";
import { type FaultName, faultKind } from "./fault-table.ts";

/** Describes one field of a fault, for help texts, flags and forms. */
export interface FaultField {
  readonly name: string;
  readonly type: "string" | "number";
  readonly isRequired: boolean;
  /** A description of the field. */
  readonly meaning: string;
  /** The allowed values, if the field is an enumeration. */
  readonly choices?: readonly string[];
}

/** Returns the fields of a fault kind, in display order. */
export function fieldsOfFault(name: FaultName): readonly FaultField[] {
  const { properties = {}, required = [] } = z.toJSONSchema(faultKind(name).schema);
  return Object.entries(properties).flatMap(([field, property]) => {
    if (field === "kind" || typeof property === "boolean") return [];
    const { type, description = "", enum: choices } = property;
    return [
      {
        name: field,
        type: type === "number" || type === "integer" ? "number" : "string",
        isRequired: required.includes(field),
        meaning: description,
        ...(choices !== undefined && { choices: choices.map(String) }),
      } satisfies FaultField,
    ];
  });
}
