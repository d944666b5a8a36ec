import type { AskerName } from "./cases/step.ts";
import { withScalarsReplaced } from "./masks.ts";
import type { Plain, PlainValue } from "./plain-message.ts";

/** Shorter values would also match unrelated text. */
const shortestMasked = 4;

/**
 * Values that a case captures from responses for later requests. Each etcd generates different IDs
 * and tokens, so responses are compared with `<name>` in place of each captured value.
 */
export class KeptValues {
  readonly #values = new Map<string, PlainValue>();

  /** Captures response fields by name and path. Throws if a path has no value. */
  keep(reply: PlainValue, paths: Readonly<Record<string, string>> = {}): void {
    for (const [name, path] of Object.entries(paths)) {
      const value = path.split(".").reduce(step, reply);
      if (value === undefined) throw new Error(`no ${path} in ${JSON.stringify(reply)}`);
      this.#values.set(name, value);
    }
  }

  /** Returns a captured value. Throws if the name is unknown. */
  get(name: string): PlainValue {
    const value = this.#values.get(name);
    if (value === undefined) throw new Error(`nothing was kept as ${name}`);
    return value;
  }

  /** Returns the caller's auth token. */
  token(asker: AskerName | undefined): string | undefined {
    if (typeof asker === "object") return asker.token;
    return asker === undefined ? undefined : String(this.get(asker));
  }

  /** Replaces each `kept(name)` in a request with the captured value. */
  inRequest(request: Plain): Plain {
    return this.#resolved(request, (name) => this.get(name)) as Plain;
  }

  /** Replaces each `<name>` in a string with the captured value. */
  inText(text: string): string {
    return [...this.#values].reduce(
      (filled, [name, value]) => filled.replaceAll(`<${name}>`, String(value)),
      text,
    );
  }

  /** Replaces each `kept(name)` in an expectation with `<name>`. */
  inExpectation(expected: PlainValue): PlainValue {
    return this.#resolved(expected, (name) => `<${name}>`);
  }

  /** Replaces each captured value in a response with `<name>`, including inside strings. */
  masked(reply: PlainValue): PlainValue {
    const known = [...this.#values]
      .map(([name, value]) => [`<${name}>`, String(value)] as const)
      .filter(([, value]) => value.length >= shortestMasked && value !== "[object Object]");
    return withScalarsReplaced(reply, (scalar) => {
      if (typeof scalar === "string") {
        return known.reduce((text, [name, value]) => text.replaceAll(value, name), scalar);
      }
      return known.find(([, value]) => value === String(scalar))?.[0] ?? scalar;
    });
  }

  #resolved(value: PlainValue, resolve: (name: string) => PlainValue): PlainValue {
    if (Array.isArray(value)) {
      return value.map((item: PlainValue) => this.#resolved(item, resolve));
    }
    if (typeof value !== "object") return value;
    const entries = Object.entries(value as Plain);
    const [first] = entries;
    if (entries.length === 1 && first?.[0] === "kept") return resolve(String(first[1]));
    return Object.fromEntries(entries.map(([name, item]) => [name, this.#resolved(item, resolve)]));
  }
}

function step(value: PlainValue | undefined, name: string): PlainValue {
  if (Array.isArray(value)) return value[Number(name)] as PlainValue;
  return (value as Plain | undefined)?.[name] as PlainValue;
}
