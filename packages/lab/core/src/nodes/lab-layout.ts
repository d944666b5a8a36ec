import { toNodeName } from "@leaderlab/cluster-core";
import { tryListen } from "@leaderlab/rpc/ports";
import { getPeerSlot, type LabManifest, type NodeSettings } from "../folder/lab-manifest.ts";
import { OptionError } from "../messages/lab-error.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import { listCertificateFlags } from "../options/listen-hosts.ts";
import { checkLndFlags, listPeerFlags, withExternalIp } from "../options/lnd-flags.ts";
import { findOwnPort, type PortOption } from "../options/own-ports.ts";
import { checkRealFlags, checkRealVersion } from "../options/real-options.ts";
import type { StoredLab } from "../storage/stored-lab.ts";
import { listNames, listPortRanges } from "../storage/stored-options.ts";
import type { NodeDetails } from "./lab-status.ts";
import { listOwnFlags } from "./node-settings.ts";

const maxRemovedPeers = 100;
const maxResolved = 200;
/** How far after its first port a lab looks for the ports of a new peer. */
const maxPeerSlots = 200;

type ResolvedSettings = Pick<NodeDetails, "alias" | "version">;
type Layout = Pick<LabManifest, "peers" | "channels" | "nodeSettings" | "removedPeers">;

/** The gRPC and REST ports of a node. 0 stands for a free port. */
export interface NodePorts {
  readonly rpcPort: number;
  readonly restPort: number;
}

/** Which peers a lab has, and each node's settings, flags and ports. A stored lab saves each change. */
export class LabLayout {
  readonly #options: LabSettings;
  readonly #stored: StoredLab | undefined;
  /** A folder that stands in for a node's own while its flags are parsed. */
  readonly #folder: string;
  readonly #realVersion: string | undefined;
  readonly #resolved = new Map<string, ResolvedSettings>();
  #layout: Layout;

  /** `realVersion` is that of the real lnd, if the lab runs on one. */
  constructor(
    options: LabSettings,
    stored: StoredLab | undefined,
    folder: string,
    realVersion?: string,
  ) {
    this.#realVersion = realVersion;
    this.#options = options;
    this.#stored = stored;
    this.#folder = folder;
    const { peers, channels } = options.network;
    this.#layout = stored?.manifest ?? { peers, channels };
  }

  get peers(): readonly string[] {
    return this.#layout.peers;
  }

  /** The channels that the flags of `up` have opened. */
  get channels(): Layout["channels"] {
    return this.#layout.channels;
  }

  get removedPeers(): NonNullable<Layout["removedPeers"]> {
    return this.#layout.removedPeers ?? [];
  }

  /** Returns a node's settings. Those of a peer always include its slot. */
  getSettings(name: string): NodeSettings {
    const settings = this.#layout.nodeSettings?.find((node) => node.name === name) ?? { name };
    if (!this.peers.includes(name)) return settings;
    return { ...settings, slot: getPeerSlot(this.#layout, name) };
  }

  /** Returns the flags that the lab adds to a node's command line. */
  listFlags(settings: NodeSettings, hasChain: boolean): readonly string[] {
    const certificateFlags = listCertificateFlags(this.#options);
    const dsn = this.#options.nodeDsns.find((_, index) => settings.name === toNodeName(index));
    const dsnFlags = dsn === undefined ? [] : [`--db.postgres.dsn=${dsn}`];
    const flags = [...certificateFlags, ...dsnFlags, ...this.#listLndFlags(settings)];
    if (settings.slot !== undefined) return withExternalIp(flags, settings.slot + 1);
    return hasChain ? withExternalIp(flags, 0) : flags;
  }

  /** Returns the alias and version that settings result in. Throws an OptionError for a bad flag. */
  resolve(settings: NodeSettings): ResolvedSettings {
    const lndFlags = this.#listLndFlags(settings);
    const isPeer = settings.slot !== undefined;
    // Parsing takes milliseconds, and most nodes have the same flags.
    const key = JSON.stringify([isPeer, lndFlags]);
    const resolved = this.#resolved.get(key) ?? this.#parse(lndFlags, isPeer);
    if (this.#resolved.size >= maxResolved) this.#resolved.clear();
    this.#resolved.set(key, resolved);
    return { ...resolved, alias: resolved.alias || (isPeer ? settings.name : "") };
  }

  /** Throws an OptionError if a node's own settings or ports conflict with the rest of the lab. */
  checkSettings(): void {
    this.#checkPorts();
    for (const settings of this.#layout.nodeSettings ?? []) {
      try {
        this.resolve(settings);
      } catch (error) {
        if (!(error instanceof OptionError)) throw error;
        throw new OptionError(
          (spell) =>
            `${error.describe(spell)}. ${settings.name} has its own version or flags; change them with \`leaderlab set-node\`.`,
        );
      }
    }
  }

  /** A stored lab moves its default ports out of the way, but other labs would fail to listen. */
  #checkPorts(): void {
    const { nodes, ownPorts } = this.#options;
    const names = listNames({ nodes, peers: this.peers });
    for (const { option, node, port } of this.#stored ? [] : ownPorts) {
      const other = names.find(
        (name, index) => name !== node && Object.values(this.getPorts(name, index)).includes(port),
      );
      if (other === undefined || port === 0) continue;
      throw new OptionError(
        (spell) =>
          `${spell(option)} gives port ${port} to ${node}, but ${other} has it by default. Give ${other} a port too.`,
      );
    }
  }

  /**
   * Returns the default, lab-wide and per-node flags, in that order, so that later ones override.
   */
  #listLndFlags(settings: NodeSettings): readonly string[] {
    const { defaults, lndFlags, ignoredLndFlags = [] } = this.#options;
    const ownFlags = listOwnFlags(settings).filter((flag) => !ignoredLndFlags.includes(flag));
    if (settings.slot !== undefined) return [...listPeerFlags(this.#options), ...ownFlags];
    return [...(defaults.alias ? [`--alias=${defaults.alias}`] : []), ...lndFlags, ...ownFlags];
  }

  #parse(lndFlags: readonly string[], isPeer: boolean): ResolvedSettings {
    if (this.#realVersion !== undefined) return parseRealFlags(lndFlags, this.#realVersion);
    const scope = isPeer ? "peer" : "node";
    const config = checkLndFlags({ ...this.#options, lndFlags }, this.#folder, scope);
    return { alias: config.alias, version: config.release.version };
  }

  /** Returns the ports of the node at `index`, counting the peers' slots after the nodes. */
  getPorts(name: string, index: number): NodePorts {
    const getPort = (option: PortOption) => {
      const { ownPorts, [option]: first } = this.#options;
      return findOwnPort(ownPorts, option, name) ?? (first === 0 ? 0 : first + index);
    };
    return { rpcPort: getPort("rpcPort"), restPort: getPort("restPort") };
  }

  /** Returns the lowest slot for a new peer whose ports nothing else uses, and claims them. */
  async findFreeSlot(name: string): Promise<number | undefined> {
    const { nodes, listen } = this.#options;
    const slots = this.peers.map((peer) => getPeerSlot(this.#layout, peer));
    // A node that is stopped still owns its ports.
    const ranges = listPortRanges(this.#options, this.#layout);
    const own = ranges.flatMap(({ first, offsets }) => offsets.map((offset) => first + offset));
    const isFree = async (port: number) =>
      port === 0 || (!own.includes(port) && (await tryListen(port, listen)) === undefined);
    for (let slot = 0; slot < maxPeerSlots; slot++) {
      if (slots.includes(slot)) continue;
      const { rpcPort, restPort } = this.getPorts(name, nodes + slot);
      if (!(await isFree(rpcPort)) || !(await isFree(restPort))) continue;
      const ports = [rpcPort, restPort].filter((port) => port !== 0);
      if (this.#stored === undefined || (await this.#stored.portClaims.claimAll(ports)))
        return slot;
    }
    return undefined;
  }

  /** Saves a node's settings. Those of an unknown peer add it to the lab. */
  saveSettings(settings: NodeSettings): Promise<void> {
    const { name, slot } = settings;
    const isNewPeer = slot !== undefined && !this.peers.includes(name);
    return this.#save({
      peers: isNewPeer ? [...this.peers, name] : this.peers,
      nodeSettings: [...this.#listSettingsExcept(name), settings],
    });
  }

  saveRemoval(name: string, pubkey: string): Promise<void> {
    return this.#save({
      peers: this.peers.filter((peer) => peer !== name),
      channels: this.channels.filter(({ from, to }) => from !== name && to !== name),
      nodeSettings: this.#listSettingsExcept(name),
      removedPeers: [...this.removedPeers, { name, pubkey }].slice(-maxRemovedPeers),
    });
  }

  saveChannels(channels: Layout["channels"]): Promise<void> {
    return this.#save({ channels });
  }

  /** Spells out every peer's slot, which would otherwise follow its position in the list. */
  #listSettingsExcept(name: string): readonly NodeSettings[] {
    const configured = this.#layout.nodeSettings?.map((node) => node.name) ?? [];
    const others = [...new Set([...configured, ...this.peers])].filter((other) => other !== name);
    return others.map((other) => this.getSettings(other));
  }

  async #save(changes: Partial<Layout>): Promise<void> {
    this.#layout = { ...this.#layout, ...changes };
    await this.#stored?.updateManifest(changes);
  }
}

/** Checks that the flags are safe, and reads the alias. Real lnd validates their values itself. */
function parseRealFlags(flags: readonly string[], version: string): ResolvedSettings {
  const read = (name: string) =>
    flags.findLast((flag) => flag.startsWith(name))?.slice(name.length);
  checkRealVersion(read("--sim.version="), version);
  checkRealFlags(flags.filter((flag) => !flag.startsWith("--sim.version=")));
  return { alias: read("--alias=") ?? "", version };
}
