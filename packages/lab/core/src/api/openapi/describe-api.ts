import { faultJsonSchema } from "@leaderlab/cluster-faults";
import * as z from "zod";
import { routes } from "../routes/api.ts";
import type { Route } from "../routes/route.ts";
import type { JsonSchema } from "../schemas/json-schema.ts";
import { ref, schemas } from "../schemas/schemas.ts";

const errorDescriptions = {
  400: "Invalid request; see the message.",
  404: "Not found.",
  409: "Not possible in the current state.",
  503: "Too many clients are connected.",
};

/** Derives the OpenAPI document from the routes. */
export function describeApi() {
  const paths: Record<string, Record<string, ReturnType<typeof describeOperation>>> = {};
  const bodies: Record<string, JsonSchema> = { FaultSpec: faultJsonSchema() };
  for (const route of routes) {
    const { path, method, body, bodyName } = route;
    paths[path] = { ...paths[path], [method]: describeOperation(route) };
    if (body && bodyName) bodies[bodyName] = toJsonSchema(body);
  }
  return {
    openapi: "3.1.0",
    info: {
      title: "leaderlab API",
      version: "1",
      description: "A cluster of simulated lnd nodes: its state, its faults and its time.",
      license: { name: "MIT", identifier: "MIT" },
    },
    servers: [{ url: "/" }],
    security: [],
    paths,
    components: { schemas: { ...schemas, ...bodies } },
  };
}

function describeOperation(route: Route) {
  const {
    method,
    path,
    summary,
    body,
    bodyType,
    reply,
    replyType,
    status = 200,
    errors = [],
  } = route;
  const parameters = describeParameters(route);
  const content = toContent(describeBody(route), bodyType);
  const responses: Record<string, object> = {
    [status]: { description: "Done.", content: toContent(reply, replyType) },
  };
  for (const code of [400, ...errors] as const) {
    responses[code] = { description: errorDescriptions[code], content: toContent(ref("Error")) };
  }
  return {
    operationId: toOperationId(method, path),
    summary,
    ...(parameters.length > 0 && { parameters }),
    ...((body || bodyType) && { requestBody: { required: true, content } }),
    responses,
  };
}

function describeBody({ body, bodyName, bodyExtends }: Route): JsonSchema | undefined {
  if (body === undefined) return undefined;
  if (bodyName) return { $ref: `#/components/schemas/${bodyName}` };
  return bodyExtends ? { allOf: [bodyExtends, toJsonSchema(body)] } : toJsonSchema(body);
}

function describeParameters({ params = {}, query = z.object({}) }: Route) {
  const { properties = {}, required = [] } = toJsonSchema(query);
  return [
    ...Object.entries(params).map(([name, description]) => {
      return { name, in: "path", required: true, description, schema: { type: "string" } };
    }),
    ...Object.entries(properties).map(([name, property]) => {
      const { description, enum: values } = property as z.core.JSONSchema.BaseSchema;
      const schema = values ? { enum: values } : { type: "string" };
      return { name, in: "query", required: required.includes(name), description, schema };
    }),
  ];
}

function toContent(schema: JsonSchema | undefined, otherType?: string) {
  return {
    ...(schema && { "application/json": { schema } }),
    ...(otherType && { [otherType]: {} }),
  };
}

function toJsonSchema(fields: z.ZodObject): z.core.JSONSchema.BaseSchema {
  const { $schema: _, ...schema } = z.toJSONSchema(fields, { io: "input" });
  return schema;
}

/**
 * Derives the function name for generated clients: `post /api/nodes/{name}/{action}` becomes
 * `postNodesNameAction`.
 */
function toOperationId(method: string, path: string): string {
  const words = path.split(/\W+/).filter((word) => word !== "" && word !== "api");
  return `${method}${words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("")}`;
}
