import type { FieldSchema, MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";

/**
 * The service's only message type, encoded as plain text. Decoding fails if the text starts with
 * `!`.
 */
export interface TextMessage {
  readonly text: string;
}

interface TextTypes<Kind extends MethodTypes["kind"]> {
  kind: Kind;
  request: TextMessage;
  requestInput: Partial<TextMessage>;
  response: TextMessage;
  responseInput: TextMessage;
}

const fields: readonly FieldSchema[] = [
  { name: "text", number: 1, kind: "scalar", type: "string" },
];
Object.assign(schema.messages, { "test.Text": fields });

const encode = ({ text = "" }: Partial<TextMessage>) => Buffer.from(text);

function decode(bytes: Buffer): TextMessage {
  const text = bytes.toString();
  if (text.startsWith("!")) throw new Error("cannot parse");
  return { text };
}

function method<Kind extends MethodTypes["kind"]>(
  name: string,
  kind: Kind,
): MethodDefinition<TextTypes<Kind>> {
  const path = `/${name.toLowerCase()}`;
  return {
    name,
    path: `/test.Texts/${name}`,
    kind,
    requestType: "test.Text",
    responseType: "test.Text",
    bindings: [
      { verb: "POST", path, hasBody: true },
      { verb: "GET", path, hasBody: false },
    ],
    encodeRequest: encode,
    encodeResponse: encode,
    decodeRequest: decode,
    decodeResponse: decode,
  };
}

/** A service with a method of each kind. */
export const texts = {
  name: "test.Texts",
  methods: {
    Say: method("Say", "unary"),
    Spell: method("Spell", "serverStream"),
    Join: method("Join", "clientStream"),
    Chat: method("Chat", "bidi"),
  },
};

/** The methods of `texts`, for `Handlers`. */
export interface TextMethods {
  Say: TextTypes<"unary">;
  Spell: TextTypes<"serverStream">;
  Join: TextTypes<"clientStream">;
  Chat: TextTypes<"bidi">;
}

/** Handlers that echo their requests. */
export const echoes = {
  Say: (request: TextMessage) => request,
  async *Spell({ text }: TextMessage) {
    for (const letter of text) yield { text: letter };
  },
  async Join(requests: AsyncIterable<TextMessage>) {
    let text = "";
    for await (const request of requests) text += request.text;
    return { text };
  },
  async *Chat(requests: AsyncIterable<TextMessage>) {
    yield* requests;
  },
};
