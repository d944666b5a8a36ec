import { getDefaultNode, readRunningLab } from "../lab-folder/lab-info.ts";
import { LabFolderError } from "../lab-folder/lab-paths.ts";

/**
 * Replaces leading `--dir FOLDER` and `--node NAME` flags, which lncli does not have, with lncli's
 * own connection flags. Rejects with a LabFolderError.
 */
export async function expandLabFlags(argv: readonly string[]): Promise<readonly string[]> {
  const rest = [...argv];
  const values = new Map<string, string>();
  for (;;) {
    const [, flag, attached] = /^--(dir|node)(?:=(.*))?$/s.exec(rest[0] ?? "") ?? [];
    if (flag === undefined) break;
    rest.shift();
    values.set(flag, attached ?? rest.shift() ?? "");
  }
  const [dir, name] = [values.get("dir"), values.get("node")];
  if (!dir) throw new LabFolderError("expected --dir FOLDER, such as --dir .lab");
  const lab = await readRunningLab(dir);
  const isDefault = name === undefined || (name === "lnd" && lab.nodes[0]?.role === "node");
  const node = isDefault ? getDefaultNode(lab) : lab.nodes.find((other) => other.name === name);
  if (node === undefined) {
    const names = lab.nodes.map((other) => other.name).join(", ");
    throw new LabFolderError(`there is no node ${name}; the nodes are ${names}`);
  }
  return [
    `--network=${lab.network}`,
    `--lnddir=${node.lndDir}`,
    `--rpcserver=${node.grpcHost}`,
    ...rest,
  ];
}
