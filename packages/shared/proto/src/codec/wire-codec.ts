import type { MethodDefinition, MethodTypes } from "./service-definition.ts";
import { asStandard, WireReader } from "./wire-reader.ts";
import { WireWriter } from "./wire-writer.ts";

/** Encodes and decodes one message type. */
export interface Codec<Message, Input> {
  readonly encode: (message: Input) => Buffer;
  /** Throws WireError on malformed input. */
  readonly decode: (bytes: Buffer) => Message;
}

type Read<Message> = (reader: WireReader) => Message;
type Write<Input> = (writer: WireWriter, message: Input) => void;

/** All codecs share one writer, which is safe because encoding is synchronous. */
const writer = new WireWriter();

/** Creates a codec that decodes like gogo/protobuf, which etcd uses. */
export function wireCodec<Message, Input>(
  read: Read<Message>,
  write: Write<Input>,
): Codec<Message, Input> {
  return {
    encode(message) {
      writer.reset();
      write(writer, message);
      return writer.copy();
    },
    decode: (bytes) => read(new WireReader(bytes)),
  };
}

/** Creates a codec that decodes like google.golang.org/protobuf. */
export function standardCodec<Message, Input>(
  read: Read<Message>,
  write: Write<Input>,
): Codec<Message, Input> {
  const { encode } = wireCodec(read, write);
  return { encode, decode: (bytes) => asStandard(() => read(new WireReader(bytes, true))) };
}

type MethodInfoKey = "name" | "path" | "kind" | "requestType" | "responseType" | "bindings";

/** Combines a method's description with the codecs of its messages. */
export function describeMethod<T extends MethodTypes>(
  info: Pick<MethodDefinition<T>, MethodInfoKey>,
  request: Codec<T["request"], T["requestInput"]>,
  response: Codec<T["response"], T["responseInput"]>,
): MethodDefinition<T> {
  return {
    ...info,
    encodeRequest: request.encode,
    encodeResponse: response.encode,
    decodeRequest: request.decode,
    decodeResponse: response.decode,
  };
}
