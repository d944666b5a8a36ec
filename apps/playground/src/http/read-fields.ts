import type { Request } from "express";
import { BadRequestError } from "./bad-request-error.ts";

/**
 * The fields of a JSON body. Whoever receives them validates each value, so they are passed on as
 * whichever type it expects.
 */
export type Fields<Name extends string> = { readonly [Key in Name]: never };

/** Returns the fields of a body, without those that are null. Throws if a field is unknown. */
export function readFields<Name extends string>(request: Request, ...names: Name[]): Fields<Name> {
  const hasContent = Number(request.headers["content-length"] ?? 0) > 0;
  if (request.body === undefined && hasContent) {
    throw new BadRequestError("the body was not read; send Content-Type: application/json");
  }
  const fields = Object.entries(request.body ?? {});
  const [unknown] = fields.find(([name]) => !names.includes(name as Name)) ?? [];
  if (unknown !== undefined) {
    throw new BadRequestError(`unknown field ${unknown}; expected ${names.join(", ")}`);
  }
  return Object.fromEntries(fields.filter(([, value]) => value !== null)) as Fields<Name>;
}

/** Reads a boolean from a body or a query string. Throws if it is anything else. */
export function readFlag(name: string, value: unknown, defaultValue: boolean): boolean {
  if (value === undefined || value === null) return defaultValue;
  if (value === true || value === "true") return true;
  if (value === false || value === "false") return false;
  throw new BadRequestError(`${name} must be true or false`);
}
