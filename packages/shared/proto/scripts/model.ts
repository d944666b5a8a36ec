/** The generator's view of the .proto files, with all type references resolved. */
import type { HttpBinding, MethodKind } from "../src/codec/service-definition.ts";

interface NamedType {
  /** The name with its package, such as `etcdserverpb.RangeRequest.SortOrder`. */
  readonly fullName: string;
  readonly packageName: string;
  /** The name of the generated TypeScript type, such as `RangeRequest_SortOrder`. */
  readonly tsName: string;
}

export interface ProtoEnum extends NamedType {
  readonly kind: "enum";
  /** Numbers by name, in declaration order. */
  readonly values: Readonly<Record<string, number>>;
}

export interface ProtoMessage extends NamedType {
  readonly kind: "message";
  /** The message's fields, in the order of their declaration. */
  readonly fields: ProtoField[];
  readonly oneofs: readonly string[];
}

export interface ProtoField {
  readonly name: string;
  readonly number: number;
  readonly parent: ProtoMessage;
  /** A scalar's name such as `int64`, or else the full name of `target`. For a map, the value type. */
  readonly type: string;
  /** The message or enum that `type` names. Undefined for a scalar. */
  readonly target: ProtoMessage | ProtoEnum | undefined;
  /** False for maps. */
  readonly repeated: boolean;
  /** The key type if the field is a map. */
  readonly keyType: string | undefined;
  /** The name of the oneof that contains the field. */
  readonly oneof: string | undefined;
}

export interface ProtoMethod {
  readonly name: string;
  readonly kind: MethodKind;
  readonly request: ProtoMessage;
  readonly response: ProtoMessage;
  readonly bindings: readonly HttpBinding[];
}

export interface ProtoService {
  readonly name: string;
  readonly fullName: string;
  readonly packageName: string;
  readonly methods: readonly ProtoMethod[];
}

/** Definitions in declaration order, with nested types directly after their parent. */
export interface ProtoModel {
  readonly enums: readonly ProtoEnum[];
  readonly messages: readonly ProtoMessage[];
  readonly services: readonly ProtoService[];
}

/** Returns the definitions of these packages, grouped in the order of `packages`. */
export function selectPackages(model: ProtoModel, packages: readonly string[]): ProtoModel {
  const select = <T extends { readonly packageName: string }>(all: readonly T[]) =>
    packages.flatMap((name) => all.filter(({ packageName }) => packageName === name));
  return {
    enums: select(model.enums),
    messages: select(model.messages),
    services: select(model.services),
  };
}
