import type { HeldState } from "../../model/check-report.ts";
import type {
  HttpReply,
  HttpRequest,
  LncliCallOptions,
  PlayedNode,
  PlayedNodes,
  ProgramEnd,
} from "../lab/played-node.ts";

/** What a script may ask a node, and how. */
type Question =
  | { readonly of: "lncli"; readonly argv: readonly string[]; readonly options: LncliCallOptions }
  | { readonly of: "rest"; readonly request: HttpRequest }
  | { readonly of: "port"; readonly port: number };

type Answer = ProgramEnd | HttpReply | boolean;

/** A question that a script asked, with the answer that it got. */
export interface Exchange {
  readonly question: Question;
  readonly answer: Answer;
}

const maxAnswers = 2000;
const known = new WeakMap<PlayedNodes, Map<string, Answer>>();

/**
 * A node that notes what it is asked. A held node always gives the same answer, so each is only asked for once, until
 * a call changes the node.
 */
export class AskedNode implements PlayedNode {
  readonly #exchanges = new Map<string, Exchange>();
  /** Whether a script has opened its wallet, stopped it, or the like. */
  isChanged = false;
  readonly #node: PlayedNode;
  readonly #answers: Map<string, Answer>;
  readonly #spaces: 1 | 2;

  private constructor(node: PlayedNode, answers: Map<string, Answer>, spaces: 1 | 2) {
    this.#node = node;
    this.#answers = answers;
    this.#spaces = spaces;
  }

  static async in(state: HeldState, nodes: PlayedNodes, spaces: 1 | 2): Promise<AskedNode> {
    const answers = known.get(nodes) ?? new Map<string, Answer>();
    known.set(nodes, answers);
    if (answers.size > maxAnswers) answers.clear();
    return new AskedNode(await nodes.node(state), answers, spaces);
  }

  /** Everything that it was asked, each question once. */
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
    const answer = this.#node.connects(port);
    this.#exchanges.set(`port ${port}`, { question: { of: "port", port }, answer });
    return answer;
  }

  async rest(request: HttpRequest): Promise<HttpReply> {
    return (await this.#ask({ of: "rest", request })) as HttpReply;
  }

  async lncli(argv: readonly string[], options: LncliCallOptions): Promise<ProgramEnd> {
    return (await this.#ask({ of: "lncli", argv, options })) as ProgramEnd;
  }

  /** Whether this node gives the same answers as another one did. */
  async answersLike(exchanges: readonly Exchange[]): Promise<boolean> {
    for (const { question, answer } of exchanges) {
      const own = question.of === "port" ? this.connects(question.port) : await this.#ask(question);
      if (JSON.stringify(own) !== JSON.stringify(answer)) return false;
    }
    return true;
  }

  async #ask(question: Exclude<Question, { of: "port" }>): Promise<Answer> {
    if (changes(question)) this.isChanged = true;
    const key = JSON.stringify([this.state, this.#spaces, question, envOf(question)]);
    const before = this.isChanged ? undefined : this.#answers.get(key);
    const answer = before ?? (await this.#answer(question));
    if (!this.isChanged) this.#answers.set(key, answer);
    this.#exchanges.set(key, { question, answer });
    return answer;
  }

  #answer(question: Exclude<Question, { of: "port" }>): Promise<Answer> {
    return question.of === "rest"
      ? this.#node.rest(question.request)
      : this.#node.lncli(question.argv, { ...question.options, spaces: this.#spaces });
  }
}

const envOf = (question: Question) =>
  question.of === "lncli" ? [...question.options.env].filter(([name]) => /^LNCLI_/.test(name)) : [];

/** Whether a question may change the node: everything that does not only ask. */
function changes(question: Question): boolean {
  if (question.of === "rest") return question.request.method !== "GET";
  return question.of === "lncli" && !onlyAsks(question.argv);
}

/** Whether a call of lncli changes nothing. */
export function onlyAsks(argv: readonly (string | undefined)[]): boolean {
  return argv.some((word = "") => /^(?:state|version|help|get\w+|list\w+|\w+balance)$/.test(word));
}
