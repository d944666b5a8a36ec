import {
  entriesAt,
  itemsAt,
  type Notice,
  nodeAt,
  type Position,
  textAt,
  toPlainValue,
  type YamlEntry,
  type YamlNode,
} from "@leaderlab/check-model";
import { readEnvFiles } from "./service-facts.ts";

const toSet = (names: string) => new Set(names.split(/\s+/));

const modelledKeys =
  toSet(`build command configs depends_on deploy entrypoint env_file environment extends healthcheck hostname
  image labels network_mode profiles restart scale secrets volumes`);

/** The keys of a service that cannot change a probe's result, lnd's options or the order in which services start. */
const harmlessKeys =
  toSet(`annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent container_name cpu_count
  cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec develop
  device_cgroup_rules devices dns dns_opt dns_search domainname expose external_links extra_hosts gpus group_add init ipc
  isolation label_file links logging mac_address mem_limit mem_reservation mem_swappiness memswap_limit models networks
  oom_kill_disable oom_score_adj pid pids_limit platform ports privileged pull_policy pull_refresh_after read_only runtime
  security_opt shm_size stdin_open stop_grace_period storage_opt sysctls tmpfs tty ulimits use_api_socket user userns_mode
  working_dir`);

/** Lists the keys of an lnd service that may matter and are not simulated. */
export function findUnmodelledKeys(service: YamlNode): readonly Notice[] {
  const isKnown = ({ key, value }: YamlEntry) =>
    modelledKeys.has(key) ||
    harmlessKeys.has(key) ||
    key.startsWith("x-") ||
    (key === "stop_signal" && /^(?:SIG)?(?:TERM|INT|QUIT)$/.test(textAt(value) ?? ""));
  return entriesAt(service)
    .filter((entry) => !isKnown(entry))
    .map(({ key, keyPosition }) => ({
      message: `${key} is not simulated, and may change how lnd starts or stops`,
      position: keyPosition,
    }));
}

/** Creates the notice for a feature that only compose itself resolves. */
export function needsCompose(feature: string, position: Position | undefined): Notice {
  const message = `${feature} needs docker compose: install it and check this file without --lint-only, or check the output of docker compose config`;
  return { message, ...(position && { position }) };
}

/**
 * Lists the features that the built-in loader does not resolve, in the services that run, probe or
 * wait for lnd. `dotEnv` holds the variables of `.env`.
 */
export function findComposeFeatures(
  services: readonly { readonly node: YamlNode; readonly isLnd: boolean }[],
  dotEnv: ReadonlyMap<string, string>,
  readFile: (path: string) => string | undefined,
): readonly Notice[] {
  const formatProfiles = (node: YamlNode) =>
    itemsAt(node, "profiles")
      .map((item) => textAt(item))
      .join();
  const hasDifferentProfiles =
    new Set(services.filter(({ isLnd }) => isLnd).map(({ node }) => formatProfiles(node))).size > 1;
  const variablesWithReferences = [...dotEnv]
    .filter(([, value]) => /\$[\w{]/.test(value))
    .map(([name]) => name);
  return services.flatMap(({ node, isLnd }) => {
    const test = nodeAt(node, "healthcheck");
    const healthcheck = JSON.stringify(test ? toPlainValue(test) : "");
    const text = JSON.stringify(toPlainValue(node));
    const envFile = nodeAt(node, "env_file");
    const envFiles = readEnvFiles(node, readFile).filter((content) => content !== undefined);
    // An escaped variable or a script may read any value of an env_file.
    const mayReadEnv = /\$\$|\.sh\b/;
    const usesEnvFile = envFiles.some((content) =>
      // The built-in loader already passes literal values to lnd's own command.
      isLnd && !content.includes("$")
        ? mayReadEnv.test(healthcheck)
        : mayReadEnv.test(text) || /cluster/i.test(content),
    );
    const variable = variablesWithReferences.find((name) =>
      new RegExp(`\\$\\{?${name}\\b`).test(text),
    );
    return [
      ...(hasDifferentProfiles && formatProfiles(node) !== ""
        ? [needsCompose("profiles", nodeAt(node, "profiles")?.position)]
        : []),
      ...(usesEnvFile ? [needsCompose("env_file", envFile?.position)] : []),
      ...(variable === undefined
        ? []
        : [needsCompose(`${variable}, which refers to another variable in .env,`, node.position)]),
    ];
  });
}
