import type { Clock } from "@leaderlab/clock";
import type { Cluster, ProgramLink } from "@leaderlab/cluster-core";
import type { ChannelNetwork, Counterparty } from "@leaderlab/lnd-sim";
import type { Request, Response } from "express";
import type { LimitFunction } from "p-limit";
import type * as z from "zod";
import type { LabLifecycle } from "../../nodes/lab-lifecycle.ts";
import type { RunningLab } from "../../running/running-lab.ts";
import type { RemoteSweep } from "../../sweep/remote-sweep.ts";
import type { Fields } from "../http/read-body.ts";
import type { InputSpec } from "../http/read-input.ts";
import type { JsonSchema } from "../schemas/json-schema.ts";
import type { ConnectionOptions } from "./describe-connections.ts";
import type { EventStreams } from "./event-stream.ts";

/** What the API serves. */
export interface ApiDeps {
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly network?: ChannelNetwork | undefined;
  readonly connection?: ConnectionOptions | undefined;
  readonly lab?: RunningLab | undefined;
  describeApi(): object;
  renderMetrics(): string;
}

/** The dependencies and the state that the routes of one server share. */
export interface ApiContext extends ApiDeps {
  readonly lifecycle: LabLifecycle;
  readonly counterparty: Counterparty;
  readonly eventStreams: EventStreams;
  readonly programs: Map<string, ProgramLink>;
  readonly dumpLoads: { pending: number; readonly queue: LimitFunction };
  /** The latest sweep that a client has started. */
  readonly sweep: { id: number; current?: RemoteSweep };
}

interface RequestContext<Param extends string> extends ApiContext {
  readonly params: Readonly<Record<Param, string>>;
  readonly request: Request;
  readonly response: Response;
}

interface RouteSpec<Schema extends z.ZodObject, Param extends string> extends InputSpec<Schema> {
  readonly summary: string;
  /** Descriptions of the path's parameters. */
  readonly params?: Readonly<Record<Param, string>>;
  /** The values of the path's `{action}`. Any other gets a 404. */
  readonly actions?: readonly string[];
  /** The body's name among OpenAPI's schemas. Default: it is described inline. */
  readonly bodyName?: string;
  /** The schema of the fields that are passed to the handler unvalidated. */
  readonly bodyExtends?: JsonSchema;
  /** The media type of a body that is not JSON, which the handler reads itself. */
  readonly bodyType?: string;
  /** The size limit of a JSON body, in Express's notation. Default: 16kb. */
  readonly maxBodySize?: string;
  /** The schema of the JSON reply. */
  readonly reply?: JsonSchema;
  /** The media type of a reply that is not JSON, which the handler sends itself. */
  readonly replyType?: string;
  /** The status on success. Default: 200. */
  readonly status?: 201;
  /** The error statuses besides 400, which any route can return. */
  readonly errors?: readonly (404 | 409 | 503)[];
  /** Returns another route, if that one serves this body. */
  delegate?(body: Fields): Route | undefined;
  /** Returns the JSON reply, or a promise of it. */
  handle(context: RequestContext<Param>, input: z.output<Schema>): unknown;
}

type Method = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";

/** One method of one path. The router, its validation and the OpenAPI document derive from it. */
export interface Route extends RouteSpec<z.ZodObject, string> {
  readonly method: Lowercase<Method>;
  /** The path in OpenAPI's notation, such as `/api/faults/{id}`. */
  readonly path: string;
}

/** Declares a route, and infers the types of its handler's parameters and input. */
export function route<Schema extends z.ZodObject, Param extends string = never>(
  endpoint: `${Method} /${string}`,
  spec: RouteSpec<Schema, Param>,
): Route {
  const [method = "", path] = endpoint.split(" ");
  return { ...spec, method: method.toLowerCase(), path } as Route;
}
