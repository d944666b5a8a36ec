import assert from "node:assert/strict";
import type { Recorder } from "../recorder.ts";
import type { StoryBitcoind } from "../story-network.ts";
import { at, type Fields, foreignAddress } from "../values.ts";
import { maskText, randomKeys, readResponse } from "./bitcoind-mask.ts";

type Params = readonly unknown[] | Fields;

interface StepOptions {
  /** Whether to keep the fields that are known to differ everywhere. */
  readonly complete?: boolean;
  /** Reduces the response to what is recorded. */
  readonly view?: (reply: unknown) => unknown;
  /** Keys whose values are not compared. */
  readonly ignore?: readonly string[];
}

interface HttpOptions extends StepOptions {
  readonly verb?: string;
  readonly path?: string;
  /** `USER:PASSWORD`, or an empty string for none. */
  readonly credentials?: string;
}

/** Calls a story's bitcoind, and records the responses as its steps. */
export class BitcoindClient {
  readonly server: StoryBitcoind;
  readonly #recorder: Recorder;
  readonly #path: string;

  constructor(recorder: Recorder, path = "/") {
    this.server = recorder.network.bitcoind ?? assert.fail("this story needs bitcoind");
    this.#recorder = recorder;
    this.#path = path;
  }

  /** Returns a client whose calls name a wallet. */
  wallet(name: string): BitcoindClient {
    return new BitcoindClient(this.#recorder, `/wallet/${encodeURIComponent(name)}`);
  }

  /** Makes a call without recording it. Resolves with its result, or else with `{ error }`. */
  async ask(method: string, ...params: readonly unknown[]): Promise<unknown> {
    const { text } = await this.#send(JSON.stringify({ id: 1, method, params }), {});
    const { result, error } = JSON.parse(text);
    return error ? { error } : result;
  }

  async mine(blocks = 1): Promise<string> {
    return String(at(await this.ask("generatetoaddress", blocks, foreignAddress), "-1"));
  }

  /** Records a call, and resolves with its result. */
  async call(
    title: string,
    method: string,
    params: Params = [],
    options: StepOptions = {},
  ): Promise<unknown> {
    const body = JSON.stringify({ jsonrpc: "1.0", id: 1, method, params });
    return at(JSON.parse(await this.http(`${method}: ${title}`, body, options)), "result");
  }

  /** Records one call for each title. */
  async calls(
    method: string,
    cases: Readonly<Record<string, Params>>,
    options?: StepOptions,
  ): Promise<void> {
    for (const [title, params] of Object.entries(cases))
      await this.call(title, method, params, options);
  }

  /** Records an HTTP request, and resolves with the body of its response. */
  async http(title: string, body: string | null, options: HttpOptions = {}): Promise<string> {
    const { verb = "POST", path = this.#path, view = (reply) => reply, ignore = [] } = options;
    const { status, text } = await this.#send(body, options);
    const request = { verb, path, body: body && readResponse(body) };
    const reply = view(readResponse(text, options.complete));
    this.#recorder.note(title, { node: "bitcoind", request, status, reply }, [
      ...randomKeys,
      ...ignore,
    ]);
    return text;
  }

  /** Records a run of bitcoin-cli, whose title is its command line. */
  async cli(line: string | readonly string[], title = ""): Promise<void> {
    const args = typeof line === "string" ? line.split(" ") : line;
    const { code, stdout, stderr } = await this.server.runCli(args);
    const isJson = /^[[{]/.test(stdout);
    const reply = {
      code,
      stdout: isJson ? readResponse(stdout) : maskText(stdout).split("\n"),
      indent: isJson ? /\n */.exec(stdout)?.[0] : undefined,
      stderr: maskText(stderr).replaceAll(this.server.dataDir, "<datadir>"),
    };
    const path = args.join(" ").replaceAll(foreignAddress, "ADDRESS");
    const step = {
      node: "bitcoin-cli",
      request: { verb: "RUN", path, body: null },
      status: null,
      reply,
    };
    this.#recorder.note([path, title].filter(Boolean).join(": "), step, randomKeys);
  }

  /** Records a value that the story has derived from several calls. */
  note(title: string, reply: unknown): void {
    const request = { verb: "NOTE", path: "", body: null };
    this.#recorder.note(title, { node: "bitcoind", request, status: null, reply });
  }

  async #send(
    body: string | null,
    { verb = "POST", path = this.#path, credentials = "lab:lab" }: HttpOptions,
  ) {
    const headers = credentials === "" ? {} : { authorization: `Basic ${btoa(credentials)}` };
    const response = await fetch(this.server.url + path, { method: verb, headers, body });
    return { status: response.status, text: await response.text() };
  }
}
