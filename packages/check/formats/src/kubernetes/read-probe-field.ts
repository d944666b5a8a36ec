import {
  entriesAt,
  findEntry,
  itemsAt,
  kubernetesTimings,
  type Notice,
  nodeAt,
  numberAt,
  type Position,
  type ProbeAction,
  type ProbeRole,
  type ProbeTimings,
  SourceError,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";

/** The possible handlers of a probe. */
export const handlers = ["exec", "httpGet", "tcpSocket", "grpc"] as const;

/** Reads a probe's timings, with Kubernetes' defaults. Throws a SourceError for invalid values. */
export function readProbeTimings(field: YamlNode, role: ProbeRole): ProbeTimings {
  const readNumber = (name: string, fallback: number, min: number): number => {
    const node = nodeAt(field, name);
    if (node?.kind !== "scalar" || node.value === null) return fallback;
    const value = Number(node.value);
    // Kubernetes treats 0 as a missing value.
    if (value === 0 && min > 0) return fallback;
    if (value >= min) return value;
    throw new SourceError(`${name} must be ${min} or more, not ${value}`, node.position);
  };
  const { periodMs, timeoutMs, successThreshold, failureThreshold } = kubernetesTimings;
  const timings = {
    initialDelayMs: readNumber("initialDelaySeconds", 0, 0) * 1000,
    periodMs: readNumber("periodSeconds", periodMs / 1000, 1) * 1000,
    timeoutMs: readNumber("timeoutSeconds", timeoutMs / 1000, 1) * 1000,
    successThreshold: readNumber("successThreshold", successThreshold, 1),
    failureThreshold: readNumber("failureThreshold", failureThreshold, 1),
  };
  if (timings.successThreshold !== 1 && role !== "readiness") {
    throw new SourceError(
      `successThreshold must be 1 for a ${role} probe, not ${timings.successThreshold}`,
      nodeAt(field, "successThreshold")?.position ?? field.position,
    );
  }
  if (role === "readiness" && nodeAt(field, "terminationGracePeriodSeconds") !== undefined) {
    throw new SourceError(
      "a readiness probe restarts nothing: terminationGracePeriodSeconds must not be set",
      nodeAt(field, "terminationGracePeriodSeconds")?.position,
    );
  }
  const terminationGraceMs = readNumber("terminationGracePeriodSeconds", 0, 1) * 1000;
  return terminationGraceMs === 0 ? timings : { ...timings, terminationGraceMs };
}

/**
 * Reads a probe's handler. Adds a notice and returns undefined if it has none. Throws a SourceError
 * if it is invalid.
 */
export function readProbeAction(
  field: YamlNode,
  ports: ReadonlyMap<string, number>,
  notices: Notice[],
): ProbeAction | undefined {
  const presentHandlers = handlers.filter((name) => nodeAt(field, name)?.kind === "map");
  const [handler, second] = presentHandlers;
  if (second !== undefined) {
    throw new SourceError(
      `a probe has one of ${handlers.join(", ")}; this one has ${presentHandlers.join(" and ")}`,
      findEntry(field, second)?.keyPosition,
    );
  }
  if (handler === undefined) {
    notices.push({
      message: `this probe has no handler: expected one of ${handlers.join(", ")}`,
      position: field.position,
    });
    return undefined;
  }
  const handlerNode = nodeAt(field, handler) ?? field;
  if (handler === "exec") {
    const command = itemsAt(handlerNode, "command").map((word) =>
      word.kind === "scalar" ? word.text : "",
    );
    if (command.length > 0) return { kind: "exec", command };
    throw new SourceError("exec has no command", handlerNode.position);
  }
  const port = readPort(handlerNode, ports);
  if (handler === "tcpSocket") return { kind: "tcp", port };
  if (handler === "grpc")
    return { kind: "grpc", port, service: textAt(handlerNode, "service") ?? "" };
  return readHttpGet(handlerNode, port);
}

function readHttpGet(handlerNode: YamlNode, port: number): ProbeAction {
  const scheme = (textAt(handlerNode, "scheme") ?? "HTTP").toLowerCase();
  if (scheme !== "http" && scheme !== "https") {
    throw new SourceError(`scheme must be HTTP or HTTPS`, nodeAt(handlerNode, "scheme")?.position);
  }
  const host = textAt(handlerNode, "host");
  const path = textAt(handlerNode, "path") ?? "/";
  return {
    kind: "http",
    scheme,
    ...(host !== undefined && host !== "" && { host }),
    port,
    path: path.startsWith("/") ? path : `/${path}`,
    headers: itemsAt(handlerNode, "httpHeaders").map(
      (header) => [textAt(header, "name") ?? "", textAt(header, "value") ?? ""] as const,
    ),
  };
}

function readPort(handlerNode: YamlNode, ports: ReadonlyMap<string, number>): number {
  const node = nodeAt(handlerNode, "port");
  if (node?.kind !== "scalar" || node.value === null) {
    throw new SourceError("port is missing", node?.position ?? handlerNode.position);
  }
  const port = typeof node.value === "number" ? node.value : ports.get(node.text);
  if (port === undefined) {
    const names = [...ports.keys()].join(", ") || "none";
    throw new SourceError(
      `the container has no port named "${node.text}"; named ports: ${names}`,
      node.position,
    );
  }
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port;
  throw new SourceError(`port must be from 1 to 65535, not ${port}`, node.position);
}

export function namedPorts(container: YamlNode): ReadonlyMap<string, number> {
  return new Map(
    itemsAt(container, "ports").flatMap((port) => {
      const name = textAt(port, "name");
      const number = numberAt(port, "containerPort") ?? Number.NaN;
      return name === undefined || !Number.isInteger(number) ? [] : [[name, number] as const];
    }),
  );
}

/** Maps each field of a probe to its position. Nested fields have keys such as `exec.command`. */
export function fieldPositions(field: YamlNode): ReadonlyMap<string, Position> {
  const positions = new Map<string, Position>();
  for (const { key, value } of entriesAt(field)) {
    positions.set(key, value.position);
    for (const inner of entriesAt(value)) {
      positions.set(`${key}.${inner.key}`, inner.value.position);
    }
  }
  return positions;
}
