import assert from "node:assert/strict";
import { test } from "node:test";
import type { FieldSchema } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";
import { parseValue, populateQuery, readQuery } from "../gateway/query-parameters.ts";
import { parseGoJson } from "./go-json.ts";
import { readProtoJson } from "./proto-json-read.ts";
import { protoJsonPieces, writeProtoJson } from "./proto-json-write.ts";

const integers = ["int32", "sint32", "sfixed32", "uint32", "fixed32"].flatMap((type) => [
  type,
  type.replace("32", "64"),
]);
const scalar = (type: string): FieldSchema => ({ name: type, number: 1, kind: "scalar", type });
const all = "test.All";
const fields: readonly FieldSchema[] = [
  ...[...integers, "double", "float", "bool", "string", "bytes"].map(scalar),
  { name: "colour", number: 1, kind: "enum", type: "test.Colour" },
  { name: "child", number: 1, kind: "message", type: all },
  { name: "children", number: 1, kind: "message", type: all, label: "repeated" },
  { ...scalar("int32"), name: "list", label: "repeated" },
  { ...scalar("int32"), name: "map", label: "map" },
  { ...scalar("int32"), name: "left", oneof: "side" },
  { ...scalar("int32"), name: "right", oneof: "side" },
];
Object.assign(schema.messages, { [all]: fields, "test.Few": fields.slice(-11) });
Object.assign(schema.enums, { "test.Colour": { RED: 0, GREEN: 1 } });

const read = (json: string, ignoreUnknown = false) =>
  readProtoJson(json, all, { ignoreUnknown, errorSpace: " " });
const readField = (field: string, json: string) => read(`{"${field}":${json}}`)[field];
const compact = { emitUnset: false, separator: "," } as const;

function query(text: string, given: readonly string[] = []) {
  const message = {};
  populateQuery(message, all, readQuery(text), given);
  return message;
}

test("each integer type takes exactly its range, in JSON and in a query, and is a string if it has 64 bits", () => {
  for (const type of integers) {
    const bits = Number(type.slice(-2));
    const least = /^(u|f)/.test(type) ? 0n : -(1n << BigInt(bits - 1));
    const most = least + (1n << BigInt(bits)) - 1n;
    for (const value of [least, most]) {
      const expected = bits === 64 ? String(value) : Number(value);
      assert.equal(readField(type, String(value)), expected);
      assert.equal(parseValue(scalar(type), String(value)), expected);
    }
    for (const value of [least - 1n, most + 1n]) {
      assert.throws(() => readField(type, String(value)), /invalid value/, `${type} ${value}`);
      assert.throws(() => parseValue(scalar(type), String(value)), /strconv/, `${type} ${value}`);
    }
    const written = writeProtoJson({ [type]: 7 }, all, compact);
    assert.deepEqual(JSON.parse(written), { [type]: bits === 64 ? "7" : 7 });
  }
});

test("a scalar accepts the JSON values of protobuf's mapping, and refuses the others", () => {
  const accepted = {
    int32: { "1.50e1": 15, "100e-2": 1, "0.0e-5": 0, "0.5e1": 5, '"-1E+2"': -100 },
    double: { "1.5": 1.5, '"-2e3"': -2000, '"NaN"': Number.NaN, '"-Infinity"': -Infinity },
    float: { '"Infinity"': Infinity },
    bool: { true: true, false: false },
    string: { '"1"': "1" },
    colour: { '"GREEN"': "GREEN", "7": 7 },
  };
  for (const [field, cases] of Object.entries(accepted)) {
    for (const [json, value] of Object.entries(cases))
      assert.equal(readField(field, json), value, json);
  }
  const refused = {
    int32: ["5e-1", "15e-1", "1e-3", '""', '"01"', "true", "[]", "{}"],
    double: ['""', '" 1"', '"one"', "false"],
    bool: ['"true"', "1"],
    string: ["1", "true"],
    bytes: ["1234"],
    colour: ['"BLUE"', "true", "1.5"],
  };
  for (const [field, cases] of Object.entries(refused)) {
    for (const json of cases) {
      const token = json.replace(/[\]}]$/, "");
      const text = `invalid value for ${field === "colour" ? "enum" : field} field ${field}: ${token}`;
      assert.throws(() => readField(field, json), {
        message: `proto: (line 1:${field.length + 5}): ${text}`,
      });
    }
  }
  assert.deepEqual(read('{"colour":"BLUE"}', true), { colour: 0 });
  assert.throws(() => read('{"colour":true}', true), /invalid value for enum/);
});

test("lists, maps and messages need their own brackets, and columns count characters", () => {
  const json =
    '{ "list" : [ 1 , 2 ] , "map" : { "é" : 3 } , "children" : [ { "child" : { } } ] , "left" : null , "right" : 0 }';
  assert.deepEqual(read(json), {
    list: [1, 2],
    map: { é: 3 },
    children: [{ child: {} }],
    right: 0,
  });
  assert.deepEqual(read('{"list":[ ]}'), { list: [] });
  for (const [wrong, message] of [
    ['{"list":{}}', "(line 1:9): unexpected token {"],
    ['{"map":[]}', "(line 1:8): unexpected token ["],
    ['{"string":"😀","child":"é"}', '(line 1:23): unexpected token "é"'],
  ] as const) {
    assert.throws(() => read(wrong), { message: `proto: syntax error ${message}` });
  }
  assert.throws(() => read('{"list":[null]}'), /invalid value for int32 field list: null/);
});

test("invalid JSON is refused with the text of encoding/json", () => {
  const start = "looking for beginning of value";
  for (const [json, text] of [
    ['"\\x"', "'x' in string escape code"],
    ['"\\u123g"', "'g' in \\u hexadecimal character escape"],
    ["1.x", "'x' after decimal point in numeric literal"],
    ["1e+x", "'x' in exponent of numeric literal"],
    ["[01]", "'1' after array element"],
    ["trux", "'x' in literal true (expecting 'e')"],
    ["'", `'\\'' ${start}`],
    ["\x07", `'\\a' ${start}`],
    ["\x7f", `'\\x7f' ${start}`],
    ["\b", `'\\b' ${start}`],
    ["[".repeat(10_001), "'[' exceeded max depth"],
  ] as const) {
    assert.throws(() => parseGoJson(json), { message: `invalid character ${text}` });
  }
  const options = { ignoreUnknown: false, errorSpace: " " } as const;
  assert.throws(() => readProtoJson(Buffer.from([0xa0]), all, options), {
    message: `invalid character '\\u00a0' ${start}`,
  });
  assert.throws(() => parseGoJson("[".repeat(10_000)), { message: "unexpected EOF" });
  assert.equal(parseGoJson(" \n"), undefined);
  assert.deepEqual(parseGoJson(" -9.0e-1,"), { kind: "number", at: 1, raw: "-9.0e-1" });
});

test("a message is written the same at once and in pieces, with or without its unset fields", () => {
  const unset =
    '"float":0,"bool":false,"string":"","bytes":"","colour":"RED","child":null,"children":[],"list":[],"map":{}';
  for (const [message, json, emitUnset = false] of [
    [{}, "{}"],
    [{ children: [], list: [], map: {}, child: null, left: null, colour: "RED" }, "{}"],
    [{}, `{${unset}}`, true],
    [{ children: [], child: null, left: null }, `{${unset}}`, true],
    [
      { float: 1.5, bool: true, colour: 1, left: 0 },
      '{"float":1.5,"bool":true,"colour":"GREEN","left":0}',
    ],
    [{ float: Number.NaN, colour: 7 }, '{"float":"NaN","colour":7}'],
    [
      { float: Infinity, child: { double: -Infinity } },
      '{"float":"Infinity","child":{"double":"-Infinity"}}',
    ],
    [
      { children: [{}, { list: [1] }, {}], list: [1, 2] },
      '{"children":[{},{"list":[1]},{}],"list":[1,2]}',
    ],
    [
      { map: { "90000000000": 1, "100000000000": 2, a: 3 } },
      '{"map":{"90000000000":1,"100000000000":2,"a":3}}',
    ],
  ] as const) {
    const style = { ...compact, emitUnset };
    assert.equal(writeProtoJson(message, "test.Few", style), json);
    assert.equal(
      [...protoJsonPieces(message, "test.Few", style)].map((piece) => piece()).join(""),
      json,
    );
  }
  const indented = writeProtoJson({ list: [1, 2] }, all, {
    emitUnset: false,
    separator: ", ",
    indent: "\t",
  });
  assert.equal(indented, '{\n\t"list":  [\n\t\t1,\n\t\t2\n\t]\n}');
});

test("a query is split and unescaped as by Go's url.ParseQuery", () => {
  assert.deepEqual(Object.fromEntries(readQuery("a=1&&b&=c&a=%C3%A9+é=&d=")), {
    a: ["1", "é é="],
    b: [""],
    "": ["c"],
    d: [""],
  });
});

test("a query fills nested fields, lists and maps, except what the path has set", () => {
  assert.deepEqual(
    query("child.float=1.5&child.colour=GREEN&list=1&list=2&map[a]=1&left=1&child.nope=1"),
    {
      child: { float: 1.5, colour: 1 },
      list: [1, 2],
      map: { a: 1 },
      left: 1,
    },
  );
  assert.deepEqual(query("child.bool=1&int32=1&int64=010", ["child", "int32", "int64.part"]), {
    int64: "10",
  });
  for (const [text, message] of [
    ["int32.a=1", 'invalid path: "int32" is not a message'],
    ["children.int32=1", 'invalid path: "children" is not a message'],
    ["left=1&right=2", 'field already set for oneof "side"'],
    ["map[a]=1&map[a]=2", 'more than one value provided for key "a" in map "test.All.map"'],
    ["map=a", 'more than one value provided for key "a" in map "test.All.map"'],
    ["child=1", 'parsing field "child": unsupported message type: "test.All"'],
    ["list=x", 'parsing list "list": strconv.ParseInt: parsing "x": invalid syntax'],
  ] as const) {
    assert.throws(() => query(text), { name: "ParameterError", message });
  }
});
