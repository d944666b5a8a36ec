import type { HeldPorts } from "@leaderlab/check-held-nodes";
import { type HeldState, heldStates } from "@leaderlab/check-model";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import type { CommandLine } from "../command-line/command-line.ts";
import {
  anyString,
  flag,
  integerBetween,
  millisecondsBetween,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { parseInteger } from "../command-line/integer.ts";

/** A node to start, and the state to hold it in. */
export interface RequestedNode {
  readonly name: string;
  readonly state: HeldState;
  /** 0 picks a free port. */
  readonly ports: HeldPorts;
}

/** The options of `leaderlab serve-lab`. */
export interface ServeLabOptions {
  readonly nodes: readonly RequestedNode[];
  readonly slowMs: number;
  readonly controlPort: number;
  readonly isJson: boolean;
}

const maxNodes = 100;
const maxPort = 65_535;

const flags = {
  ports: repeatedFlag({
    placeholder: "LIST",
    help: "Comma-separated nodes: [NAME:]STATE=REST[/GRPC], for example lnd-1:SERVER_ACTIVE=8080/10009,lnd-2:LOCKED=8081/10010. Ports default to free ones, and names to lnd-1, lnd-2 and so on.",
    read: anyString,
  }),
  states: flag({
    placeholder: "LIST",
    help: "Instead of --ports: comma-separated states, one node each, on free ports. Default: all.",
    read: anyString,
  }),
  "rest-port": flag({
    placeholder: "N",
    help: "With --states: the first state's REST port; the others count up.",
    read: anyString,
  }),
  "rpc-port": flag({ placeholder: "N", help: "Like --rest-port, for gRPC.", read: anyString }),
  slow: flag({
    placeholder: "DURATION",
    help: "The slow state's response delay.",
    initial: "1s",
    read: millisecondsBetween(1, 3_600_000),
  }),
  control: flag({
    placeholder: "PORT",
    help: "The HTTP port for changing states; 0 picks a free one.",
    initial: "0",
    read: integerBetween(0, maxPort),
  }),
  json: toggle("Print all addresses as one JSON object."),
};

/** The command-line definition of `leaderlab serve-lab`. */
export const serveLabCommandLine: CommandLine<typeof flags, ServeLabOptions> = {
  name: "serve-lab",
  forms: ["[flags]"],
  about:
    "Holds nodes in given states on 127.0.0.1, until Ctrl-C, for tests of probes and proxies in any language.",
  flags,
  examples: [
    "--states WAITING_TO_START,LOCKED,SERVER_ACTIVE --rest-port 8080",
    "--ports lnd-1:SERVER_ACTIVE=8080/10009,lnd-2:LOCKED=8081/10010",
  ],
  notes: `To change a state:\n  curl -X POST 127.0.0.1:PORT/places/lnd-2 -d '{"state":"SERVER_ACTIVE"}'\n\nStates: ${heldStates.join(", ")}.`,
  read(values) {
    const { ports, states } = values;
    const portFlags = ["rest-port", "rpc-port"] as const;
    if (ports.length > 0 && (states !== undefined || portFlags.some((name) => values[name]))) {
      throw new UsageError("--ports cannot be combined with --states, --rest-port and --rpc-port");
    }
    const nodes =
      ports.length === 0
        ? parseStateList(states ?? heldStates.join(","), values["rest-port"], values["rpc-port"])
        : ports.join(",").split(",").map(parseNode);
    validateNodes(nodes);
    return { nodes, slowMs: values.slow, controlPort: values.control, isJson: values.json };
  },
};

function parseStateList(
  states: string,
  rest: string | undefined,
  rpc: string | undefined,
): readonly RequestedNode[] {
  const names = states.split(",");
  const maxFirstPort = maxPort - names.length + 1;
  const first = {
    rest: rest === undefined ? 0 : parseInteger("rest-port", rest, 1, maxFirstPort),
    rpc: rpc === undefined ? 0 : parseInteger("rpc-port", rpc, 1, maxFirstPort),
  };
  return names.map((name, index) => ({
    name: `lnd-${index + 1}`,
    state: parseState(name),
    ports: {
      rest: first.rest === 0 ? 0 : first.rest + index,
      rpc: first.rpc === 0 ? 0 : first.rpc + index,
    },
  }));
}

function parseNode(text: string, index: number): RequestedNode {
  const [, name = `lnd-${index + 1}`, state = "", rest = "0", rpc = "0"] =
    /^(?:([\w.-]+):)?([\w-]+)(?:=(\d+)(?:\/(\d+))?)?$/.exec(text.trim()) ?? [];
  if (state === "") {
    throw new UsageError(
      `--ports takes [NAME:]STATE=REST[/GRPC], separated by commas, not ${quoteInput(text)}`,
    );
  }
  const port = (digits: string) => parseInteger("ports", digits, 0, maxPort);
  return { name, state: parseState(state), ports: { rest: port(rest), rpc: port(rpc) } };
}

/** Parses a state name, ignoring case. Throws a UsageError that lists the valid states. */
export function parseState(text: string): HeldState {
  const found = heldStates.find((state) => state.toLowerCase() === text.trim().toLowerCase());
  if (found !== undefined) return found;
  throw new UsageError(`unknown state ${quoteInput(text)}; states: ${heldStates.join(", ")}`);
}

function validateNodes(nodes: readonly RequestedNode[]): void {
  if (nodes.length > maxNodes) throw new UsageError(`at most ${maxNodes} nodes are held at once`);
  const names = nodes.map(({ name }) => name);
  const duplicateName = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicateName !== undefined) throw new UsageError(`two nodes are named ${duplicateName}`);
  const ports = nodes
    .flatMap(({ ports: { rest, rpc } }) => [rest, rpc])
    .filter((port) => port !== 0);
  const duplicatePort = ports.find((port, index) => ports.indexOf(port) !== index);
  if (duplicatePort !== undefined) throw new UsageError(`port ${duplicatePort} is given twice`);
}
