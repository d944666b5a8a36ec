/**
 * Describes one field of a message. Fields are listed in declaration order, which lnd's JSON
 * follows.
 */
export interface FieldSchema {
  readonly name: string;
  /** The field number. */
  readonly number: number;
  readonly kind: "scalar" | "enum" | "message";
  /** A scalar type such as `int64` or `bytes`, or the full name of an enum or message. */
  readonly type: string;
  /** Absent for singular fields. For a map, `type` is the value type. */
  readonly label?: "repeated" | "map";
  /** The protobuf type of a map's keys. */
  readonly keyType?: string;
  /** Set if the map's keys are `uint64`. They are represented as decimal strings, as in JSON. */
  readonly hasWideKeys?: true;
  /**
   * The oneof that contains the field. Such a field counts as set even if it has its default value.
   */
  readonly oneof?: string;
}

/** Describes the types in a set of .proto files, for the binary and JSON codecs. */
export interface Schema {
  readonly enums: { readonly [fullName: string]: { readonly [value: string]: number } };
  readonly messages: { readonly [fullName: string]: readonly FieldSchema[] };
  /** The full names of each method's request and response types, by service. */
  readonly services: {
    readonly [fullName: string]: { readonly [method: string]: readonly [string, string] };
  };
}
