import type { MethodDefinition } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import {
  type ApiKey,
  apiStatus,
  hasApiHistory,
  lndVersions,
  methodKey,
} from "@leaderlab/proto/lnd-history";
import { type ApiView, type Call, type CreateInterceptor, pathPattern } from "@leaderlab/rpc";
import { setFields } from "../fields/set-fields.ts";
import { behaviourChanges } from "./behaviour-changes.ts";
import { fieldReplacements, methodReplacements } from "./replacements.ts";

/** Something that a client used and that is not the same in all versions of lnd. */
export interface ApiUse {
  readonly kind: "method" | "route" | "field" | "value" | "behaviour";
  /** `lnrpc.Lightning.SendPaymentSync`, `POST /v1/channels/transactions`, `lnrpc.SendCoinsRequest.sat_per_byte` */
  readonly name: string;
  /** The number of calls or requests that used it. */
  readonly count: number;
  /** The first version in which each happened; `added` is missing for what the oldest version has. */
  readonly versions: {
    readonly [Event in "added" | "deprecated" | "removed" | "changed"]?: string;
  };
  readonly replacement?: string;
  /** For a behaviour: what has changed. */
  readonly note?: string;
}

/** What clients used of a node. */
export interface ApiUsage {
  /** All calls, including those that are the same in every version. */
  readonly calls: number;
  readonly uses: readonly ApiUse[];
}

/** Counts what clients use. It has at most one entry for each row of lnd's API history. */
export class UsageCounter {
  readonly #uses = new Map<string, ApiUse>();
  #calls = 0;
  readonly #onChange: () => void;

  /** `onChange` is called after each count. */
  constructor(onChange = () => {}) {
    this.#onChange = onChange;
  }

  get usage(): ApiUsage {
    return { calls: this.#calls, uses: [...this.#uses.values()] };
  }

  clear(): void {
    this.#uses.clear();
    this.#calls = 0;
  }

  readonly interceptor: CreateInterceptor = (call) => {
    this.#countCall(call.method, call.transport);
    return {
      request: (request) => {
        this.#countRequest(call, request);
        return "pass";
      },
    };
  };

  /** Counts what the node's version lacks and another version has. */
  readonly onUnknown: NonNullable<ApiView["onUnknown"]> = (kind, name) => {
    if (kind === "field") {
      const snakeCase = (text: string) => text.replace(/[A-Z]/g, "_$&").toLowerCase();
      this.#countField(`field ${name.replace(/\.\w+$/, snakeCase)}`);
      return;
    }
    const [verb, path = ""] = name.split(" ");
    const isMeant = (method: MethodDefinition) =>
      method.path === name ||
      method.bindings.some((one) => one.verb === verb && pathPattern(one).matches(path));
    const methods = Object.values(lnd).flatMap((service) => Object.values(service.methods));
    const method: MethodDefinition | undefined = methods.find(isMeant);
    if (method !== undefined) this.#countCall(method, kind === "route" ? "json" : "grpc");
  };

  #countCall(method: MethodDefinition, transport: Call["transport"]): void {
    this.#calls += 1;
    const key = methodKey(method.path);
    if (!hasApiHistory(key)) {
      this.#onChange();
      return;
    }
    const [kind, nameOf] =
      transport === "json" ? ["route" as const, routeName] : ["method" as const, methodName];
    const replacement = methodReplacements[method.name];
    this.#count({
      kind,
      name: nameOf(method),
      versions: versionsOf(key),
      ...(replacement && { replacement: nameOf(replacement) }),
    });
  }

  #countRequest({ method, transport }: Call, request: unknown): void {
    // A REST client cannot avoid a field that is part of the path.
    const route = transport === "json" ? routeName(method) : "";
    const keysByPath = new Map([["", methodKey(method.path)]]);
    const used = new Set<ApiKey>();
    for (const { path, messageType, field, value } of setFields(method.requestType, request)) {
      const key: ApiKey = `field ${messageType}.${field.name}`;
      keysByPath.set(path, key);
      const parent = keysByPath.get(path.replace(/\.?\w+$/, "")) ?? key;
      if (hasOwnHistory(key, parent) && !route.includes(`{${path}}`)) used.add(key);
      if (field.kind !== "enum") continue;
      const valueKey: ApiKey = `value ${field.type}.${value}`;
      if (hasOwnHistory(valueKey, key)) used.add(valueKey);
    }
    for (const key of used) this.#countField(key);
    for (const { method: changed, when, since, note, applies } of behaviourChanges) {
      if (changed.path !== method.path || !applies(request)) continue;
      const name = `${route || methodName(method)} ${when}`;
      this.#count({ kind: "behaviour", name, versions: { changed: since }, note });
    }
  }

  #countField(key: ApiKey): void {
    if (!hasApiHistory(key)) return;
    const [kind, name] = key.split(" ") as [ApiUse["kind"], string];
    const versions = versionsOf(key);
    const replacement =
      (versions.deprecated ?? versions.removed) && fieldReplacements[name.replace(/.*\./, "")];
    this.#count({ kind, name, versions, ...(replacement && { replacement }) });
  }

  #count(use: Omit<ApiUse, "count">): void {
    this.#uses.set(use.name, { ...use, count: (this.#uses.get(use.name)?.count ?? 0) + 1 });
    this.#onChange();
  }
}

function methodName({ path }: Pick<MethodDefinition, "path">): string {
  return path.slice(1).replace("/", ".");
}

function routeName({ bindings: [first] }: Pick<MethodDefinition, "bindings">): string {
  return `${first?.verb} ${first?.path}`;
}

/** Whether a field is worth a line of its own: it did not merely come or go with its method or parent field. */
function hasOwnHistory(key: ApiKey, parent: ApiKey): boolean {
  return lndVersions.some(
    (one) => apiStatus(key, one) !== "present" && apiStatus(parent, one) !== "absent",
  );
}

function versionsOf(key: ApiKey): ApiUse["versions"] {
  const statuses = lndVersions.map((version) => apiStatus(key, version));
  const first = statuses.findIndex((status) => status !== "absent");
  const added = first > 0 ? lndVersions[first] : undefined;
  const deprecated = lndVersions[statuses.indexOf("deprecated")];
  const removed = lndVersions[statuses.indexOf("absent", first)];
  return {
    ...(added && { added }),
    ...(deprecated && { deprecated }),
    ...(removed && { removed }),
  };
}
