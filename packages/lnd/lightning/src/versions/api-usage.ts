import { setupCallKey, versionChanges } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import {
  type ApiKey,
  apiStatus,
  getApiEvents,
  hasApiHistory,
  type LndRelease,
  lndReleases,
  methodKey,
} from "@leaderlab/proto/lnd-history";
import type { Call, CreateInterceptor, RpcError } from "@leaderlab/rpc";
import { listPopulatedFields } from "../fields/set-fields.ts";
import { hasMethod } from "./as-version.ts";
import { behaviourChanges } from "./behaviour-changes.ts";
import { findMethod } from "./method-notice.ts";
import { type ApiRefusal, readRefusal } from "./refusals.ts";
import { fieldReplacements, methodReplacements } from "./replacements.ts";

/**
 * Something that a client used and that differs between lnd versions: a method, route, field, enum
 * value or behaviour.
 */
export interface ApiUse {
  readonly kind: "method" | "route" | "field" | "value" | "behaviour";
  /** For example `lnrpc.Lightning.SendPaymentSync`, `POST /v1/channels/transactions` or `lnrpc.SendCoinsRequest.sat_per_byte`. */
  readonly name: string;
  /** The number of calls or requests that used it. */
  readonly count: number;
  /** The version in which each change happened. `added` is absent if the oldest version already had it. */
  readonly versions: {
    readonly [Event in "added" | "deprecated" | "removed" | "changed"]?: string;
  };
  readonly replacement?: string;
  /** Describes the change, if `kind` is `behaviour`. */
  readonly note?: string;
  /** False for a change of behaviour that leaderlab does not simulate. Otherwise absent. */
  readonly isSimulated?: boolean;
}

/** The outcomes of the calls to one method, over gRPC and REST together. */
export interface MethodUsage {
  /** The full method name, such as `lnrpc.Lightning.GetInfo`. */
  readonly name: string;
  readonly calls: number;
  /** Calls that got a response or ended without an error. */
  readonly succeeded: number;
  /** Calls that ended with an error before any response. Cancelled calls are not included. */
  readonly failed: number;
  /** Calls that the real lnd supports and the simulation rejected. Not included in `failed`. */
  readonly notSimulated: number;
  /** The full name of the method to use instead, if this one is deprecated or removed. */
  readonly replacement?: string;
}

/** The parts of a node's API that clients have used. */
export interface ApiUsage {
  /** The number of calls, including those that are the same in every version. */
  readonly calls: number;
  readonly uses: readonly ApiUse[];
  /** Call outcomes by method. Absent until the first call. */
  readonly methods?: readonly MethodUsage[];
  /** The node's version, such as `0.20.8`. Set only in reports to `leaderlab upgrade`. */
  readonly version?: string;
  /** Set to true for a real lnd, and omitted for a simulated one. */
  readonly isReal?: boolean;
  /** The first 200 methods, routes and JSON fields that a real lnd said it lacks. Absent until there is one. */
  readonly refusals?: readonly ApiRefusal[];
}

export { setupCallKey };

type Outcome = "succeeded" | "failed" | "notSimulated";

/** Options of a `UsageCounter`. */
export interface UsageCounterOptions {
  /** Whether the node is a real lnd, which answers UNIMPLEMENTED only for what it lacks. */
  readonly isReal?: boolean | undefined;
  /** Called after each count. */
  readonly onChange?: () => void;
}

/** Refusal names are client input, so their number and length are limited. */
const maxRefusals = 200;
const maxNameLength = 200;

/**
 * Counts API usage. Memory is bounded, because there is one entry per method and one per change in
 * lnd's API history, and a limit on refusals.
 */
export class UsageCounter {
  readonly #uses = new Map<string, ApiUse>();
  readonly #methods = new Map<string, MethodUsage>();
  readonly #refusals = new Map<string, ApiRefusal>();
  #calls = 0;
  readonly #isReal: boolean;
  readonly #onChange: () => void;

  constructor({ isReal = false, onChange = () => {} }: UsageCounterOptions = {}) {
    this.#isReal = isReal;
    this.#onChange = onChange;
  }

  get usage(): ApiUsage {
    const methods = [...this.#methods.values()];
    return {
      calls: this.#calls,
      uses: [...this.#uses.values()],
      ...(methods.length > 0 && { methods }),
      ...(this.#isReal && { isReal: true }),
      ...(this.#refusals.size > 0 && { refusals: [...this.#refusals.values()] }),
    };
  }

  clear(): void {
    this.#uses.clear();
    this.#methods.clear();
    this.#refusals.clear();
    this.#calls = 0;
  }

  readonly interceptor: CreateInterceptor = (call) => {
    if (call.metadata(setupCallKey).length > 0) return undefined;
    this.#countCall(call.method, call.transport);
    let hasResponded = false;
    return {
      request: (request) => {
        this.#countRequest(call, request);
        return "pass";
      },
      response: () => {
        if (!hasResponded) this.#countOutcome(call.method, "succeeded");
        hasResponded = true;
        return "pass";
      },
      end: (error) => {
        if (this.#isReal && error !== undefined) this.#countIfRefused(call, error);
        // A stream may reach something that is not simulated after its first response.
        if (error?.code === "UNIMPLEMENTED" && !this.#isReal)
          this.#countOutcome(call.method, "notSimulated");
        else if (!hasResponded && error?.code !== "CANCELLED") {
          this.#countOutcome(call.method, error === undefined ? "succeeded" : "failed");
        }
      },
    };
  };

  /** Counts a request for a method, route or field that a node of `release` does not serve. */
  onUnknown(kind: "method" | "route" | "field", name: string, release: LndRelease): void {
    if (kind === "field") {
      const snakeCase = (text: string) => text.replace(/[A-Z]/g, "_$&").toLowerCase();
      this.#countField(`field ${name.replace(/\.\w+$/, snakeCase)}`);
      return;
    }
    const method = findMethod(name);
    if (method === undefined) {
      if (!this.#isReal) return;
      const shown = kind === "method" ? methodName({ path: name }) : name;
      this.#countRefusal({ kind, name: shown.slice(0, maxNameLength) });
      return;
    }
    this.#countCall(method, kind === "route" ? "json" : "grpc");
    this.#countOutcome(method, hasMethod(release, method.path) ? "notSimulated" : "failed");
  }

  #countIfRefused({ method, transport }: Call, error: RpcError): void {
    const { kind, field } = readRefusal(transport, error) ?? {};
    if (kind === undefined) return;
    const called = kind === "method" ? methodName(method) : routeName(method);
    const name = field === undefined ? called : `${called} with ${field}`;
    this.#countRefusal({ kind, name, method: methodName(method) });
  }

  #countRefusal(refusal: Omit<ApiRefusal, "count">): void {
    const { count = 0 } = this.#refusals.get(refusal.name) ?? {};
    if (count === 0 && this.#refusals.size >= maxRefusals) return;
    this.#refusals.set(refusal.name, { ...refusal, count: count + 1 });
    this.#onChange();
  }

  #increment(method: MethodDefinition, field: "calls" | Outcome): void {
    const name = methodName(method);
    const empty = { name, calls: 0, succeeded: 0, failed: 0, notSimulated: 0 };
    const replacement = methodName(methodReplacements[method.name] ?? method);
    const usage = this.#methods.get(name) ?? {
      ...empty,
      ...(replacement !== name && { replacement }),
    };
    this.#methods.set(name, { ...usage, [field]: usage[field] + 1 });
  }

  #countOutcome(method: MethodDefinition, outcome: Outcome): void {
    this.#increment(method, outcome);
    this.#onChange();
  }

  #countCall(method: MethodDefinition, transport: Call["transport"]): void {
    this.#calls += 1;
    this.#increment(method, "calls");
    const key = methodKey(method.path);
    if (!hasApiHistory(key)) {
      this.#onChange();
      return;
    }
    const [kind, formatName] =
      transport === "json" ? ["route" as const, routeName] : ["method" as const, methodName];
    const replacement = methodReplacements[method.name];
    this.#count({
      kind,
      name: formatName(method),
      versions: getApiEvents(key),
      ...(replacement && { replacement: formatName(replacement) }),
    });
  }

  #countRequest({ method, transport }: Call, request: unknown): void {
    // A REST client cannot avoid a field that is part of the path.
    const route = transport === "json" ? routeName(method) : "";
    const keysByPath = new Map([["", methodKey(method.path)]]);
    const usedKeys = new Set<ApiKey>();
    for (const { path, messageType, field, value } of listPopulatedFields(
      method.requestType,
      request,
    )) {
      const key: ApiKey = `field ${messageType}.${field.name}`;
      keysByPath.set(path, key);
      const parent = keysByPath.get(path.replace(/\.?\w+$/, "")) ?? key;
      if (hasOwnHistory(key, parent) && !route.includes(`{${path}}`)) usedKeys.add(key);
      if (field.kind !== "enum") continue;
      const valueKey: ApiKey = `value ${field.type}.${value}`;
      if (hasOwnHistory(valueKey, key)) usedKeys.add(valueKey);
    }
    for (const key of usedKeys) this.#countField(key);
    for (const { id, method: changed, applies } of behaviourChanges) {
      if (changed.path !== method.path || !applies?.(request)) continue;
      const { when, since, summary: note, isSimulated } = versionChanges[id];
      const name = `${route || methodName(method)} ${when}`;
      const versions = { changed: since[0] ?? "" };
      this.#count({
        kind: "behaviour",
        name,
        versions,
        note,
        ...(!isSimulated && { isSimulated }),
      });
    }
  }

  #countField(key: ApiKey): void {
    if (!hasApiHistory(key)) return;
    const [kind, name] = key.split(" ") as [ApiUse["kind"], string];
    const versions = getApiEvents(key);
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

/**
 * Returns whether a field has its own version history, as opposed to being added or removed
 * together with its method or parent field.
 */
function hasOwnHistory(key: ApiKey, parent: ApiKey): boolean {
  return (
    hasApiHistory(key) &&
    lndReleases.some(
      (release) => apiStatus(key, release) !== "present" && apiStatus(parent, release) !== "absent",
    )
  );
}
