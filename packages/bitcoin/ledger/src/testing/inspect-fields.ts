import { type Runtime, Session } from "node:inspector";

/** Returns all fields of a class instance, including the `#private` ones, which only a debugger can read. */
export function readAllFields(instance: object): Readonly<Record<string, unknown>> {
  const session = new Session();
  session.connect();
  // An in-process session calls back synchronously.
  const post = <Reply>(method: string, params: object) => {
    let reply: unknown;
    session.post(method, params, (error, result) => {
      reply = error ?? result;
    });
    if (reply instanceof Error) throw reply;
    return reply as Reply;
  };
  const exchange = { instance, values: [] as unknown[] };
  Reflect.set(globalThis, "inspectorExchange", exchange);
  try {
    const expression = "inspectorExchange.instance";
    const { objectId } = post<Runtime.EvaluateReturnType>("Runtime.evaluate", {
      expression,
    }).result;
    const { privateProperties = [] } = post<{
      privateProperties?: { name: string; value?: Runtime.RemoteObject }[];
    }>("Runtime.getProperties", { objectId, ownProperties: true });
    post("Runtime.callFunctionOn", {
      objectId,
      functionDeclaration: "function (...values) { inspectorExchange.values = values; }",
      arguments: privateProperties.map(({ value: remote }) => {
        const { objectId, value, unserializableValue } = remote ?? {};
        return { objectId, value, unserializableValue };
      }),
    });
    const entries = privateProperties.map(({ name }, index) => [name, exchange.values[index]]);
    return { ...instance, ...Object.fromEntries(entries) };
  } finally {
    Reflect.deleteProperty(globalThis, "inspectorExchange");
    session.disconnect();
  }
}
