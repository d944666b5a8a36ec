import {
  createWaiter,
  type Deployment,
  entriesAt,
  type FileKind,
  isAboutLnd,
  itemsAt,
  nodeAt,
  type ParsedContainer,
  readYaml,
  SourcePositions,
  type SourceText,
  type Substitution,
  scriptFromScalar,
  type YamlNode,
  type YamlScalar,
  yamlRoots,
} from "@leaderlab/check-model";

export const workflowKind: FileKind = {
  name: "workflow",
  recognises: (source) => yamlRoots(source).some((root) => listSteps(root).length > 0),
  read: readWorkflow,
};

interface Step {
  readonly name: string;
  readonly script: YamlScalar;
}

function listSteps(root: YamlNode): readonly Step[] {
  // GitLab's jobs are at the top level.
  const jobEntries = [...entriesAt(root, "jobs"), ...entriesAt(root)];
  return jobEntries.flatMap(({ key, value }) => {
    const runs = itemsAt(value, "steps").flatMap(
      (step) => nodeAt(step, "run", "command") ?? nodeAt(step, "run") ?? [],
    );
    const scripts = ["before_script", "script", "after_script"].flatMap((field) => {
      const fieldNode = nodeAt(value, field);
      return fieldNode?.kind === "list" ? fieldNode.items : (fieldNode ?? []);
    });
    return [...runs, ...scripts].flatMap((script, index) =>
      script.kind === "scalar" ? [{ name: `job ${key}, step ${index + 1}`, script }] : [],
    );
  });
}

/** Replaces an expression such as `${{ matrix.os }}` with its last name, as a stand-in for its value. */
const expressions: Substitution = {
  pattern: /\$\{\{[^}]*?(\w+)\s*\}\}/g,
  replace: ([, name]) => name,
  escape: (text) => text,
};

/** Reads the steps that wait for lnd. Nodes count as standalone unless the file enables leader election. */
export function readWorkflow(source: SourceText): Deployment {
  const positions = new SourcePositions(source);
  const isCluster = source.text.includes("enable-leader-election");
  const steps = readYaml(source).flatMap(({ root }) => listSteps(root));
  const containers = steps.flatMap(({ name, script }): readonly ParsedContainer[] => {
    const text = scriptFromScalar(source, positions, script, expressions);
    if (!/\b(?:while|until|for)\b/.test(text.text) || !isAboutLnd(text.text)) return [];
    const command = {
      argv: ["/bin/bash", "-e", "-c", text.text],
      script: { text, shell: "bash" as const },
    };
    const waiter = createWaiter(name, command, script.position, { scope: "waits" });
    return [{ name, ...(!isCluster && { standbys: "none" }), probes: [waiter] }];
  });
  return { containers, notices: [] };
}
