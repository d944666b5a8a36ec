import type {
  HttpReply,
  HttpRequest,
  LncliCallOptions,
  NodePool,
  ProgramResult,
  SimulatedNode,
} from "@leaderlab/check-held-nodes";
import type { HeldState } from "@leaderlab/check-model";

type NodeRequest =
  | { readonly kind: "lncli"; readonly argv: readonly string[]; readonly options: LncliCallOptions }
  | { readonly kind: "rest"; readonly http: HttpRequest }
  | { readonly kind: "port"; readonly port: number };

type NodeResponse = ProgramResult | HttpReply | boolean;

export interface Exchange {
  readonly request: NodeRequest;
  readonly response: NodeResponse;
}

const maxCachedResponses = 2000;
const caches = new WeakMap<NodePool, Map<string, NodeResponse>>();

/**
 * Wraps a node, and records the calls made to it. A held node always responds the same way, so
 * responses are cached until a call modifies the node.
 */
export class RecordingNode implements SimulatedNode {
  readonly #exchanges = new Map<string, Exchange>();
  isModified = false;
  readonly #node: SimulatedNode;
  readonly #responses: Map<string, NodeResponse>;
  readonly #spaces: 1 | 2;

  private constructor(node: SimulatedNode, responses: Map<string, NodeResponse>, spaces: 1 | 2) {
    this.#node = node;
    this.#responses = responses;
    this.#spaces = spaces;
  }

  static async in(state: HeldState, nodes: NodePool, spaces: 1 | 2): Promise<RecordingNode> {
    const responses = caches.get(nodes) ?? new Map<string, NodeResponse>();
    caches.set(nodes, responses);
    if (responses.size > maxCachedResponses) responses.clear();
    return new RecordingNode(await nodes.node(state), responses, spaces);
  }

  get exchanges(): readonly Exchange[] {
    return [...this.#exchanges.values()];
  }

  get state() {
    return this.#node.state;
  }

  get ports() {
    return this.#node.ports;
  }

  get files() {
    return this.#node.files;
  }

  connects(port: number): boolean {
    const response = this.#node.connects(port);
    this.#exchanges.set(`port ${port}`, { request: { kind: "port", port }, response });
    return response;
  }

  async rest(request: HttpRequest): Promise<HttpReply> {
    return (await this.#send({ kind: "rest", http: request })) as HttpReply;
  }

  async lncli(argv: readonly string[], options: LncliCallOptions): Promise<ProgramResult> {
    return (await this.#send({ kind: "lncli", argv, options })) as ProgramResult;
  }

  async matchesExchanges(exchanges: readonly Exchange[]): Promise<boolean> {
    for (const { request, response } of exchanges) {
      const actualResponse =
        request.kind === "port" ? this.connects(request.port) : await this.#send(request);
      if (JSON.stringify(actualResponse) !== JSON.stringify(response)) return false;
    }
    return true;
  }

  async #send(request: Exclude<NodeRequest, { kind: "port" }>): Promise<NodeResponse> {
    if (mayModify(request)) this.isModified = true;
    const key = JSON.stringify([this.state, this.#spaces, request, lncliVariables(request)]);
    const cachedResponse = this.isModified ? undefined : this.#responses.get(key);
    const response = cachedResponse ?? (await this.#forward(request));
    if (!this.isModified) this.#responses.set(key, response);
    this.#exchanges.set(key, { request, response });
    return response;
  }

  #forward(request: Exclude<NodeRequest, { kind: "port" }>): Promise<NodeResponse> {
    return request.kind === "rest"
      ? this.#node.rest(request.http)
      : this.#node.lncli(request.argv, { ...request.options, spaces: this.#spaces });
  }
}

const lncliVariables = (request: NodeRequest) =>
  request.kind === "lncli" ? [...request.options.env].filter(([name]) => /^LNCLI_/.test(name)) : [];

function mayModify(request: NodeRequest): boolean {
  if (request.kind === "rest") return request.http.method !== "GET";
  return request.kind === "lncli" && !isReadOnlyCommand(request.argv);
}

function isReadOnlyCommand(argv: readonly (string | undefined)[]): boolean {
  return argv.some((word = "") => /^(?:state|version|help|get\w+|list\w+|\w+balance)$/.test(word));
}
