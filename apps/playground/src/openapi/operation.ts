import { type JsonSchema, ref } from "./schemas.ts";

/** An OpenAPI operation: one method of one path. */
interface Operation {
  readonly summary: string;
  readonly parameters?: readonly object[];
  readonly requestBody?: object;
  readonly responses: Readonly<Record<string, object>>;
}

/** The paths of an OpenAPI document, each with its methods. */
export type Paths = Readonly<Record<string, Readonly<Record<string, Operation>>>>;

export const json = (schema: JsonSchema) => ({ "application/json": { schema } });

interface OperationSpec {
  /** The schema of the success response. */
  readonly reply: JsonSchema;
  readonly body?: JsonSchema;
  readonly status?: 200 | 201;
  /** The error statuses that the operation can return. */
  readonly errorStatuses?: readonly (400 | 404 | 409)[];
  /** Descriptions of the path parameters. */
  readonly pathParams?: Readonly<Record<string, string>>;
}

export const errorDescriptions = {
  400: "Invalid request; see the message.",
  404: "Not found.",
  409: "Not possible in the current state.",
};

/** Describes an operation whose request and response are JSON. */
export function jsonOperation(
  summary: string,
  { reply, body, status = 200, errorStatuses = [], pathParams }: OperationSpec,
): Operation {
  const parameters = Object.entries(pathParams ?? {}).map(([name, description]) => {
    return { name, in: "path", required: true, description, schema: { type: "string" } };
  });
  const errors = errorStatuses.map((code) => {
    return [code, { description: errorDescriptions[code], content: json(ref("Error")) }] as const;
  });
  return {
    summary,
    ...(parameters.length > 0 && { parameters }),
    ...(body !== undefined && { requestBody: { required: true, content: json(body) } }),
    responses: {
      [status]: { description: "Done.", content: json(reply) },
      ...Object.fromEntries(errors),
    },
  };
}

/** Describes a query parameter. */
export const query = (name: string, description: string) => {
  return { name, in: "query", description, schema: { type: "string" } };
};
