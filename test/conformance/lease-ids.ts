/** A decoded protobuf message. */
type Message = Readonly<Record<string, unknown>>;

/** Fields that contain a lease id as decimal digits. */
const idFields: ReadonlySet<string> = new Set(["lease", "ID"]);

/**
 * Rewrites lease IDs in decoded messages. etcd's IDs include a timestamp, so a recording and its
 * replay differ in lease fields and in election keys, which end in a hexadecimal lease ID.
 */
export class LeaseIds {
  readonly #replacements = new Map<string, string>();

  /** Registers `to` as the replacement for `from`. Both are decimal strings. */
  replace(from: string, to: string): void {
    this.#replacements.set(from, to);
  }

  /** Returns a copy of the message with every registered ID replaced. */
  in<M extends Message>(message: M): M {
    return this.#value(message, "") as M;
  }

  #value(value: unknown, field: string): unknown {
    if (Buffer.isBuffer(value)) return this.#bytes(value);
    if (Array.isArray(value)) return value.map((item) => this.#value(item, field));
    if (typeof value === "object" && value !== null) {
      const entries = Object.entries(value).map(([name, part]) => [name, this.#value(part, name)]);
      return Object.fromEntries(entries);
    }
    if (typeof value === "string" && idFields.has(field)) {
      return this.#replacements.get(value) ?? value;
    }
    return value;
  }

  #bytes(bytes: Buffer): Buffer {
    let text = bytes.toString("latin1");
    for (const [from, to] of this.#replacements) {
      text = text.replaceAll(`/${hex(from)}`, `/${hex(to)}`);
    }
    return Buffer.from(text, "latin1");
  }
}

function hex(digits: string): string {
  return BigInt(digits).toString(16);
}
