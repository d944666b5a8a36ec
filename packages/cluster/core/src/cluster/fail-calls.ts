import { type CallFault, FaultError, type Undo } from "@leaderlab/cluster-faults";
import { type CallErrorRule, listMethodNames } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { nearest, quoteInput } from "@leaderlab/text";
import type { ClusterNode } from "./cluster-node.ts";

/** Implements the fault `lndError`. Its count is shared by the nodes, so it outlasts a failover. */
export function failCalls(fault: CallFault, nodes: readonly ClusterNode[]): Undo {
  const { code, message, responses, count = Number.POSITIVE_INFINITY } = fault;
  if (nodes.length === 0)
    throw new FaultError("lndError: this lab has only peers. Name one of them as the node.");
  let hits = 0;
  const rule: CallErrorRule = {
    paths: findMethods(fault).map(({ path }) => path),
    responses,
    take() {
      if (hits === count) return undefined;
      hits += 1;
      return new RpcError(code, message);
    },
    onEnd: () => hits === count && fault.onSpent(),
  };
  fault.addHitCounter?.(() => hits);
  const removers = nodes.map(({ callErrors }) => callErrors.add(rule));
  return () => {
    for (const remove of removers) remove();
  };
}

/** Finds the methods of a name, which several services may share. */
function findMethods({ method: name, responses }: CallFault): readonly MethodDefinition[] {
  const all = Object.values(lnd).flatMap(
    (service) => Object.values(service.methods) as MethodDefinition[],
  );
  const methods = all.filter(({ path }) => listMethodNames(path).includes(name));
  if (methods.length === 0) {
    const names = all.flatMap(({ path }) => listMethodNames(path));
    throw new FaultError(
      `lndError: lnd has no method ${quoteInput(name)}. Use a gRPC name, such as ${nearest(name, names) ?? "AddInvoice"}, which covers its REST route too.`,
    );
  }
  if (responses && methods.every(({ kind }) => kind === "unary" || kind === "clientStream")) {
    throw new FaultError(
      `lndError: ${name} has only one response, so no error can follow it. To replace that response, set \`when\` to "after".`,
    );
  }
  return methods;
}
