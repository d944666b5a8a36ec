import type { ComponentChildren } from "preact";
import {
  type AppLocation,
  chooseHost,
  describeConnection,
  describePinning,
  formatEnv,
  hexToBase64,
  lndconnectUri,
  type MacaroonScope,
  type NodeConnection,
  textToHex,
  withHost,
} from "../../../src/develop/connection.ts";
import {
  formatSnippet,
  type SnippetLanguage,
  snippetLanguages,
} from "../../../src/develop/snippets.ts";
import { classes } from "../../ui/classes.ts";
import { CopyButton } from "../../ui/copy-button.tsx";
import { type Choice, Segmented, SelectField } from "../../ui/fields.tsx";
import type { BindField } from "../../ui/use-fields.ts";
import { CodeBlock } from "../code-block.tsx";
import { EnlargeButton, QrCode } from "../qr-code.tsx";
import { useLab } from "../use-lab.ts";

interface Settings {
  readonly name: string;
  readonly location: AppLocation;
  readonly scope: MacaroonScope;
  readonly protocol: "grpcHost" | "restAddress";
  readonly language: SnippetLanguage;
}

export const defaultConnectSettings: Settings = {
  name: "",
  location: "local",
  scope: "admin",
  protocol: "grpcHost",
  language: "curl",
};

export interface ConnectProps {
  readonly node: NodeConnection;
  readonly settings: Settings;
  readonly bind: BindField<Settings>;
}

const locations: readonly Choice<AppLocation>[] = [
  ["local", "on this machine"],
  ["docker", "in Docker"],
  ["phone", "on a phone"],
];
const protocols: readonly Choice<Settings["protocol"]>[] = [
  ["grpcHost", "gRPC"],
  ["restAddress", "REST"],
];
const scopes = [
  ["admin", "admin"],
  ["invoice", "invoice"],
  ["readonly", "read-only"],
] as const;

function useEnv({ node, settings: { scope, location } }: Omit<ConnectProps, "bind">): string {
  const { connections, view } = useLab();
  const { host } = chooseHost(connections, location);
  const pubkey = view.nodes[0]?.details?.pubkey ?? "";
  return formatEnv(connections.env, { node, pubkey, scope, host });
}

/** The lines about the connection that are always visible. */
export function ConnectionSummary(
  props: ConnectProps & { isExpanded: boolean; children: ComponentChildren },
) {
  const { node, settings, isExpanded, children } = props;
  const { connections } = useLab();
  const { host } = chooseHost(connections, settings.location);
  const warning = describePinning(node, connections.nodes);
  const scopeName = scopes.find(([value]) => value === settings.scope)?.[1];
  const env = useEnv(props);
  return (
    <div class="connection">
      <div class="row">
        <b>Connection</b>
        <CopyButton class={classes(isExpanded && "main")} label="Copy .env" text={env}>
          Copy .env
        </CopyButton>
        {children}
      </div>
      <p class="quiet">
        <code>{withHost(node.grpcHost, host)}</code>, {scopeName} macaroon
      </p>
      {warning && <small>{warning}</small>}
    </div>
  );
}

/** The connection details: addresses, credentials, an lndconnect code and snippets. */
export function ConnectionDetails({ node, settings, bind }: ConnectProps) {
  const { connections } = useLab();
  const { location, scope, language } = settings;
  const { host, listenCommand } = chooseHost(connections, location);
  const nodes = connections.nodes.map(
    (each) => [each.name, describeConnection(each, connections.nodes)] as const,
  );
  const lifetime =
    connections.dir === null ? "valid until the lab stops" : "stays valid across restarts";
  const snippet = formatSnippet(language, node.restUrl, connections.binPath);
  const env = useEnv({ node, settings });
  return (
    <div class="connect">
      <h2 tabIndex={-1}>Connect your app</h2>
      <div class="row halves">
        <SelectField label="Node" choices={nodes} {...bind("name")} value={node.name} />
        <SelectField label="Your app runs" choices={locations} {...bind("location")} />
      </div>
      <div role="status">
        {listenCommand && (
          <div class="result problem">
            <p>The lab only listens on this machine. Restart it with:</p>
            <code>{listenCommand}</code>
            <CopyButton text={listenCommand}>Copy command</CopyButton>
          </div>
        )}
        {location === "docker" && (
          <p class="quiet">
            Mount the certificate and the macaroon at the same paths, or pass the values below. On
            Linux, add --add-host=host.docker.internal:host-gateway.
          </p>
        )}
      </div>
      <div class="heading">
        <h3>.env</h3>
        <span class="quiet">{lifetime}</span>
      </div>
      <CodeBlock name="Environment variables" text={env} />
      <div class="heading">
        <h3>Credentials</h3>
        <Segmented label="Macaroon scope" choices={scopes} {...bind("scope")} />
      </div>
      <CredentialRow name="Macaroon" hex={node.macaroons[scope].hex} />
      <CredentialRow name="Certificate" hex={node.cert && textToHex(node.cert)} />
      <Lndconnect node={node} settings={settings} bind={bind} host={host} />
      <div class="heading">
        <h3>Snippets</h3>
        <CopyButton label="Copy snippet" text={snippet}>
          Copy snippet
        </CopyButton>
      </div>
      <Segmented label="Language" choices={snippetLanguages} {...bind("language")} />
      <CodeBlock name="Snippet" text={snippet} />
    </div>
  );
}

function Lndconnect({ node, settings, bind, host }: ConnectProps & { host: string | undefined }) {
  const macaroon = node.macaroons[settings.scope].hex;
  if (node.cert === null || macaroon === null) return null;
  const uri = lndconnectUri(withHost(node[settings.protocol], host), node.cert, macaroon);
  const name = "lndconnect QR code";
  return (
    <div class="lndconnect">
      <div class="heading">
        <h3>lndconnect</h3>
        <Segmented label="Protocol" choices={protocols} {...bind("protocol")} />
      </div>
      <QrCode text={uri} name={name} />
      <div>
        <p class="quiet">
          {settings.location === "phone"
            ? "Use it in a wallet on the same network."
            : "For a wallet on a phone, set “Your app runs” to “on a phone” first."}
        </p>
        <div class="row">
          <a class="open-wallet" href={uri}>
            Open in wallet
          </a>
          <CopyButton label="Copy URI for lndconnect" text={uri}>
            Copy URI
          </CopyButton>
          <EnlargeButton class="enlarge" aria-label={`Enlarge ${name}`} text={uri} name={name}>
            Enlarge
          </EnlargeButton>
        </div>
      </div>
    </div>
  );
}

function CredentialRow({ name, hex }: { name: string; hex: string | null }) {
  const label = `Copy ${name.toLowerCase()} as`;
  return (
    <div class="credential">
      <span>{name}</span>
      {hex === null ? (
        <span class="quiet">None until this node has unlocked its wallet.</span>
      ) : (
        <>
          <span class="quiet" aria-hidden="true">
            Copy as
          </span>
          <CopyButton label={`${label} hex`} text={hex}>
            hex
          </CopyButton>
          <CopyButton label={`${label} base64`} text={hexToBase64(hex)}>
            base64
          </CopyButton>
        </>
      )}
    </div>
  );
}
