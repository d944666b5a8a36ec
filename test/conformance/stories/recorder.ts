import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { Exchange } from "./exchange.ts";
import { createMask } from "./mask.ts";
import type { Step } from "./recording.ts";
import type { StoryNetwork } from "./story-network.ts";
import { at, b64, type Fields, type NodeName, reverseHex, url64 } from "./values.ts";

export interface CallOptions {
  readonly query?: Fields;
  /** The macaroon in hex. Default: the admin macaroon. */
  readonly macaroon?: string;
  /** Keeps only these dotted paths of a successful response. */
  readonly only?: readonly string[];
  /** Reduces the response to what is recorded. */
  readonly view?: (reply: unknown) => unknown;
  /** Keys whose values are not compared. */
  readonly ignore?: readonly string[];
  /** The timeout. Default: 30. */
  readonly seconds?: number;
}

export interface TakeOptions {
  /** Stops waiting after this many new messages. Default: waits for the end of the stream. */
  readonly count?: number;
  readonly done?: (lines: readonly unknown[]) => boolean;
  /** The timeout. Default: 20. */
  readonly seconds?: number;
  /** Reduces the messages to what is recorded. */
  readonly view?: (lines: readonly unknown[]) => unknown;
  readonly ignore?: readonly string[];
  readonly close?: boolean;
}

/** Sends requests to a network, and records their responses as steps. */
export class Recorder {
  readonly network: StoryNetwork;
  chapter = "";
  readonly #steps = new Map<string, { step: Step; ignore: readonly string[] }>();
  readonly #names = new Map<string, string>();
  readonly #exchanges: Exchange[] = [];

  constructor(network: StoryNetwork) {
    this.network = network;
  }

  /** Closes all streams and returns the masked steps. */
  finish(): readonly Step[] {
    for (const exchange of this.#exchanges) exchange.close();
    const mask = createMask(this.#names);
    return [...this.#steps.values()].map(({ step, ignore }) => ({
      ...step,
      request: mask(step.request) as Step["request"],
      reply: mask(step.reply, ignore),
    }));
  }

  /** Makes `<name>` stand for a value in the recording. Returns the value. */
  nameText(name: string, value: string): string {
    if (value !== "" && value !== "0" && !this.#names.has(value))
      this.#names.set(value, `<${name}>`);
    return value;
  }

  /** Like `nameText`, for bytes in each of their encodings. */
  name(name: string, hex: string): string {
    if (/^0*$/.test(hex)) return hex;
    this.nameText(name, hex);
    this.nameText(`${name} b64`, b64(hex));
    this.nameText(`${name} b64url`, url64(hex));
    this.nameText(`${name} reversed`, reverseHex(hex));
    this.nameText(`${name} reversed b64`, b64(reverseHex(hex)));
    for (const form of [b64(hex), url64(hex)])
      this.nameText(`${name} quoted`, encodeURIComponent(form));
    return hex;
  }

  /** Gives the nodes time for background work. */
  pause(seconds: number): Promise<void> {
    return this.network.wait(seconds * 1000);
  }

  /** Polls until `isDone`. A timeout is not an error, because the next step shows its effect. */
  async poll(
    isDone: () => boolean | Promise<boolean>,
    seconds: number,
    intervalMs = 150,
  ): Promise<void> {
    for (let waitedMs = 0; waitedMs < seconds * 1000 && !(await isDone()); waitedMs += intervalMs) {
      await this.network.wait(intervalMs);
    }
  }

  /** Makes a unary call without recording it. */
  async ask(node: NodeName, verb: string, path: string, body: unknown = null): Promise<unknown> {
    return (await this.#unary(new Exchange(node, { verb, path, body }), {})).lines[0] ?? {};
  }

  get(title: string, node: NodeName, path: string, options: CallOptions = {}): Promise<unknown> {
    const query =
      options.query && `?${new URLSearchParams(options.query as Record<string, string>)}`;
    return this.#call(
      title,
      new Exchange(node, { verb: "GET", path: path + (query ?? ""), body: null }),
      options,
    );
  }

  post(
    title: string,
    node: NodeName,
    path: string,
    body: unknown,
    options: CallOptions = {},
  ): Promise<unknown> {
    return this.#call(title, new Exchange(node, { verb: "POST", path, body }), options);
  }

  delete(title: string, node: NodeName, path: string, options: CallOptions = {}): Promise<unknown> {
    return this.#call(title, new Exchange(node, { verb: "DELETE", path, body: null }), options);
  }

  /** Records a unary or server-streaming gRPC call. Bytes are recorded as base64. */
  async grpc<T extends MethodTypes>(
    title: string,
    node: NodeName,
    method: MethodDefinition<T>,
    request: T["requestInput"],
    options: Pick<TakeOptions, "ignore" | "view"> = {},
  ): Promise<void> {
    const exchange = new Exchange(node, { verb: "GRPC", path: method.path, body: toJson(request) });
    const read = async () => {
      for await (const response of this.network.grpc(node, method as never, request as object)) {
        exchange.lines.push({ result: toJson(response) });
      }
    };
    void read()
      .catch(({ code, message }) => exchange.lines.push({ error: { code, message } }))
      .finally(() => Object.assign(exchange, { ended: true }));
    await this.take(title, exchange, { ...options, close: true });
  }

  /** Records a step that is not a single call to a node. */
  note(title: string, step: Omit<Step, "id">, ignore: readonly string[] = []): void {
    const id = `${this.chapter}/${title}`;
    if (this.#steps.has(id)) throw new Error(`two steps are named ${id}`);
    this.#steps.set(id, { step: toJson({ id, ...step }) as Step, ignore });
  }

  /** Starts a streaming call. `take` records its messages. */
  open(node: NodeName, verb: string, path: string, body: unknown = null): Exchange {
    const exchange = new Exchange(node, { verb, path, body });
    this.#exchanges.push(exchange);
    return exchange.startHttp(this.network.connect(node), this.network.macaroon(node), false);
  }

  async subscribe(node: NodeName, path: string): Promise<Exchange> {
    const exchange = this.open(node, "GET", path);
    await this.pause(0.4);
    return exchange;
  }

  async websocket(node: NodeName, path: string): Promise<Exchange> {
    const exchange = new Exchange(node, { verb: "WEBSOCKET", path, body: null });
    this.#exchanges.push(exchange);
    exchange.startWebSocket(this.network.connect(node), this.network.macaroon(node));
    await this.poll(() => exchange.status !== null, 20);
    await this.pause(0.8);
    return exchange;
  }

  /** Waits for new messages of a stream, and records them. */
  async take(
    title: string,
    exchange: Exchange,
    options: TakeOptions = {},
  ): Promise<readonly unknown[]> {
    const { count = Infinity, seconds = 20, view = (lines) => lines } = options;
    const { done = (lines) => lines.length >= count } = options;
    await this.poll(
      () => exchange.ended || done(exchange.lines.slice(exchange.taken)),
      seconds,
      20,
    );
    // Unexpected extra messages are part of the step too.
    await this.poll(() => exchange.ended, 0.4, 100);
    const lines = exchange.lines.slice(exchange.taken);
    exchange.taken += lines.length;
    this.#record(title, exchange, { reply: view(lines), ended: exchange.ended }, options.ignore);
    if (options.close) exchange.close();
    return lines;
  }

  /** Records a whole streaming call as one step. */
  streamed(
    title: string,
    node: NodeName,
    verb: string,
    path: string,
    options: TakeOptions & { readonly body?: unknown } = {},
  ): Promise<readonly unknown[]> {
    return this.take(title, this.open(node, verb, path, options.body), { ...options, close: true });
  }

  async #unary(exchange: Exchange, { macaroon, seconds = 30 }: CallOptions): Promise<Exchange> {
    const { node } = exchange;
    exchange.startHttp(this.network.connect(node), macaroon ?? this.network.macaroon(node), true);
    await this.poll(() => exchange.ended, seconds, 5);
    exchange.close();
    return exchange;
  }

  async #call(title: string, exchange: Exchange, options: CallOptions): Promise<unknown> {
    const { lines, status } = await this.#unary(exchange, options);
    const reply = lines[0] ?? { noAnswer: true };
    const picked = options.only?.map((path) => [path, at(reply, path, null)]);
    const kept = picked && status === 200 ? Object.fromEntries(picked) : reply;
    this.#record(
      title,
      exchange,
      { reply: options.view ? options.view(kept) : kept },
      options.ignore,
    );
    return reply;
  }

  #record(
    title: string,
    { node, request, status }: Exchange,
    response: Pick<Step, "reply" | "ended">,
    ignore: readonly string[] = [],
  ): void {
    this.note(title, { node, request, status, ...response }, ignore);
  }
}

/** Copies a message as JSON, with 64-bit integers as strings and bytes as base64. */
function toJson(message: unknown): unknown {
  function replace(this: Fields, key: string, value: unknown): unknown {
    const original = this[key];
    if (original instanceof Uint8Array) return Buffer.from(original).toString("base64");
    if (original instanceof Map) return Object.fromEntries(original);
    return typeof value === "bigint" ? String(value) : value;
  }
  return JSON.parse(JSON.stringify(message, replace));
}
