import { fileURLToPath } from "node:url";
import {
  loadSync,
  type MessageTypeDefinition,
  type PackageDefinition,
  type ServiceDefinition,
} from "@grpc/proto-loader";
import { getMethodKind, parseBindings } from "../src/loader/method-options.ts";
import { protoFiles } from "../src/loader/proto-files.ts";
import type { ProtoEnum, ProtoField, ProtoMessage, ProtoModel, ProtoService } from "./model.ts";

// The parts of google/protobuf/descriptor.proto that the generator reads.
interface FileDescriptor {
  readonly package?: string;
  readonly messageType: readonly MessageDescriptor[];
  readonly enumType: readonly EnumDescriptor[];
  readonly service: readonly ServiceDescriptor[];
}

interface MessageDescriptor {
  readonly name: string;
  readonly field: readonly FieldDescriptor[];
  readonly nestedType: readonly MessageDescriptor[];
  readonly enumType: readonly EnumDescriptor[];
  readonly oneofDecl: readonly { readonly name: string }[];
  readonly options?: { readonly mapEntry?: boolean };
}

interface FieldDescriptor {
  readonly name: string;
  readonly number: number;
  readonly label: string;
  readonly type: string;
  readonly typeName?: string;
  readonly oneofIndex?: number;
}

interface EnumDescriptor {
  readonly name: string;
  readonly value: readonly { readonly name: string; readonly number: number }[];
}

interface ServiceDescriptor {
  readonly name: string;
  readonly method: readonly Record<"name" | "inputType" | "outputType", string>[];
}

/** Parses every .proto file of this package with @grpc/proto-loader. */
export function loadProtos(): ProtoModel {
  const definition = loadSync(Object.values(protoFiles).flat(), {
    includeDirs: [fileURLToPath(new URL("../protos", import.meta.url))],
    keepCase: true,
    enums: String,
    arrays: true,
  });
  const files = decodeFileDescriptors(definition);
  const types = new TypeRegistry();
  // Descriptors list enums and messages separately, but the definition's keys interleave them.
  const names = Object.keys(definition);
  for (const { package: packageName = "", enumType, messageType } of files) {
    const position = ({ name }: { name: string }) => names.indexOf(`${packageName}.${name}`);
    for (const type of [...enumType, ...messageType].sort((a, b) => position(a) - position(b))) {
      types.add(type, packageName, packageName);
    }
  }
  types.resolveFields();
  const services = files.flatMap(({ package: packageName = "", service }) =>
    service.map((descriptor) => toService(descriptor, packageName, definition, types)),
  );
  return { enums: types.enums, messages: types.messages, services };
}

/** Our files import descriptor.proto for their HTTP options, so its codec is in the definition. */
function decodeFileDescriptors(definition: PackageDefinition): FileDescriptor[] {
  const { fileDescriptorProtos, deserialize } = definition[
    "google.protobuf.FileDescriptorProto"
  ] as MessageTypeDefinition<object, FileDescriptor>;
  return fileDescriptorProtos
    .map((bytes) => deserialize(bytes))
    .filter((file) => !file.package?.startsWith("google."));
}

class TypeRegistry {
  readonly enums: ProtoEnum[] = [];
  readonly messages: ProtoMessage[] = [];
  readonly #byName = new Map<string, ProtoEnum | ProtoMessage>();
  readonly #descriptors = new Map<ProtoMessage, MessageDescriptor>();

  /** Registers a type and its nested types. `scope` is the full name of its package or parent. */
  add(descriptor: EnumDescriptor | MessageDescriptor, packageName: string, scope: string): void {
    const fullName = `${scope}.${descriptor.name}`;
    const tsName = fullName.slice(packageName.length + 1).replaceAll(".", "_");
    const names = { fullName, packageName, tsName };
    if ("value" in descriptor) {
      const values = Object.fromEntries(descriptor.value.map(({ name, number }) => [name, number]));
      const type: ProtoEnum = { ...names, kind: "enum", values };
      this.enums.push(type);
      this.#byName.set(fullName, type);
    } else if (!descriptor.options?.mapEntry) {
      const oneofs = descriptor.oneofDecl.map(({ name }) => name);
      const type: ProtoMessage = { ...names, kind: "message", fields: [], oneofs };
      this.messages.push(type);
      this.#byName.set(fullName, type);
      this.#descriptors.set(type, descriptor);
      for (const nested of [...descriptor.enumType, ...descriptor.nestedType]) {
        this.add(nested, packageName, fullName);
      }
    }
  }

  /** Fills in the fields of all messages. Call it after every type has been added. */
  resolveFields(): void {
    for (const [message, { field, nestedType }] of this.#descriptors) {
      const mapEntries = nestedType.filter(({ options }) => options?.mapEntry);
      message.fields.push(...field.map((each) => this.#toField(each, message, mapEntries)));
    }
  }

  /** Looks up a type name by protobuf's scoping rules: innermost scope first. */
  resolve(name: string, scope: string): ProtoEnum | ProtoMessage {
    const scopes = name.startsWith(".") ? [] : scope.split(".");
    for (let depth = scopes.length; depth >= 0; depth--) {
      const type = this.#byName.get([...scopes.slice(0, depth), name.replace(/^\./, "")].join("."));
      if (type !== undefined) return type;
    }
    throw new Error(`${scope} refers to the unknown type ${name}`);
  }

  #toField(
    field: FieldDescriptor,
    parent: ProtoMessage,
    mapEntries: readonly MessageDescriptor[],
  ): ProtoField {
    const [key, value = field] =
      mapEntries.find(({ name }) => name === field.typeName)?.field ?? [];
    const target = value.typeName ? this.resolve(value.typeName, parent.fullName) : undefined;
    return {
      name: field.name,
      number: field.number,
      parent,
      type: target?.fullName ?? scalarName(value),
      target,
      repeated: key === undefined && field.label === "LABEL_REPEATED",
      keyType: key && scalarName(key),
      oneof: field.oneofIndex === undefined ? undefined : parent.oneofs[field.oneofIndex],
    };
  }
}

/** Converts `TYPE_INT64` to `int64`. */
function scalarName({ type }: FieldDescriptor): string {
  return type.replace("TYPE_", "").toLowerCase();
}

function toService(
  { name, method }: ServiceDescriptor,
  packageName: string,
  definition: PackageDefinition,
  types: TypeRegistry,
): ProtoService {
  const fullName = `${packageName}.${name}`;
  const methods = method.map(({ name: methodName, inputType, outputType }) => {
    const loaded = (definition[fullName] as ServiceDefinition)[methodName];
    if (loaded === undefined) throw new Error(`${fullName}.${methodName} was not loaded`);
    return {
      name: methodName,
      kind: getMethodKind(loaded),
      request: types.resolve(inputType, packageName) as ProtoMessage,
      response: types.resolve(outputType, packageName) as ProtoMessage,
      bindings: parseBindings(loaded.options),
    };
  });
  return { name, fullName, packageName, methods };
}
