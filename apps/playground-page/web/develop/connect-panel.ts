import {
  type AppLocation,
  type Connections,
  chooseHost,
  describeConnection,
  formatEnv,
  hexToBase64,
  lndconnectUri,
  type MacaroonScope,
  type NodeConnection,
  textToHex,
  withHost,
} from "../../src/develop/connection.ts";
import { type SnippetLanguage, snippets } from "../../src/develop/snippets.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { button, type Choice, copyButton, segmented, selectField } from "./controls.ts";
import type { LabModel } from "./lab-model.ts";
import { drawQrCode, showQrCode } from "./qr-code.ts";

interface Settings {
  readonly name: string;
  readonly location: AppLocation;
  readonly scope: MacaroonScope;
  readonly protocol: "grpcHost" | "restAddress";
  readonly language: SnippetLanguage;
}

const locations: readonly Choice<AppLocation>[] = [
  ["local", "on this machine"],
  ["docker", "in Docker"],
  ["phone", "on a phone"],
];
const scopes: readonly Choice<MacaroonScope>[] = [
  ["admin", "admin"],
  ["invoice", "invoice"],
  ["readonly", "read-only"],
];
const protocols: readonly Choice<Settings["protocol"]>[] = [
  ["grpcHost", "gRPC"],
  ["restAddress", "REST"],
];
const languages = (Object.keys(snippets) as SnippetLanguage[]).map((name) => [name, name] as const);

const heading = (title: string, ...children: readonly PageChild[]) =>
  make("div", { class: "heading" }, make("h3", {}, title), ...children);

const codeBlock = (name: string, text: string) =>
  make("pre", { tabindex: 0, role: "region", "aria-label": name }, text);

/** The connection details: addresses, credentials, an lndconnect code and snippets. */
export class ConnectPanel {
  readonly #model: LabModel;
  #settings: Settings = {
    name: "",
    location: "local",
    scope: "admin",
    protocol: "grpcHost",
    language: "curl",
  };

  constructor(model: LabModel) {
    this.#model = model;
  }

  /** The selected node, by default the first. */
  get node(): NodeConnection | undefined {
    const nodes = this.#model.connections?.nodes ?? [];
    return nodes.find(({ name }) => name === this.#settings.name) ?? nodes[0];
  }

  #setter<Key extends keyof Settings>(key: Key) {
    return (value: Settings[Key]) => {
      this.#settings = { ...this.#settings, [key]: value };
      this.#model.invalidate();
    };
  }

  /** Draws the lines that are always visible, with the button that shows and hides the details. */
  drawSummary(
    connections: Connections,
    node: NodeConnection,
    isExpanded: boolean,
    onToggle: () => void,
  ): Element {
    const { location, scope } = this.#settings;
    const { host } = chooseHost(connections, location);
    const scopeName = scopes.find(([value]) => value === scope)?.[1];
    return make(
      "div",
      { class: "connection" },
      make(
        "div",
        { class: "row" },
        make("b", {}, "Connection"),
        copyButton(
          "Copy .env",
          "Copy .env",
          formatEnv(node, scope, host),
          isExpanded ? "main" : "",
        ),
        button("Details", onToggle, { "aria-expanded": String(isExpanded) }),
      ),
      make(
        "p",
        { class: "quiet" },
        make("code", {}, withHost(node.grpcHost, host)),
        `, ${scopeName} macaroon`,
      ),
    );
  }

  drawDetails(connections: Connections, node: NodeConnection): Element {
    const { location, scope, language } = this.#settings;
    const { host, listenCommand } = chooseHost(connections, location);
    const nodes = connections.nodes.map(
      (each) => [each.name, describeConnection(each, connections.nodes)] as const,
    );
    const lifetime =
      connections.dir === null ? "changes when the lab restarts" : "stays valid across restarts";
    const [scheme] = node.restUrl.split(":");
    const snippet = snippets[language].replace("node:https", `node:${scheme}`);
    return make(
      "div",
      { class: "connect" },
      make("h2", { tabindex: -1 }, "Connect your app"),
      make(
        "div",
        { class: "row halves" },
        selectField("Node", nodes, node.name, this.#setter("name")),
        selectField("Your app runs", locations, location, this.#setter("location")),
      ),
      make("div", { role: "status" }, ...drawLocationHelp(location, listenCommand)),
      heading(".env", make("span", { class: "quiet" }, lifetime)),
      codeBlock("Environment variables", formatEnv(node, scope, host)),
      heading("Credentials", segmented("Macaroon scope", scopes, scope, this.#setter("scope"))),
      drawCredential("Macaroon", node.macaroons[scope].hex),
      drawCredential("Certificate", node.cert && textToHex(node.cert)),
      this.#drawLndconnect(node, host),
      heading("Snippets", copyButton("Copy snippet", "Copy snippet", snippet)),
      segmented("Language", languages, language, this.#setter("language")),
      codeBlock("Snippet", snippet),
    );
  }

  #drawLndconnect(node: NodeConnection, host: string | undefined): Element {
    const { scope, protocol, location } = this.#settings;
    const macaroon = node.macaroons[scope].hex;
    if (node.cert === null || macaroon === null) return make("div");
    const uri = lndconnectUri(withHost(node[protocol], host), node.cert, macaroon);
    const name = "lndconnect QR code";
    const hint =
      location === "phone"
        ? "Use it in a wallet on the same network."
        : "For a wallet on a phone, set “Your app runs” to “on a phone” first.";
    return make(
      "div",
      { class: "lndconnect" },
      heading("lndconnect", segmented("Protocol", protocols, protocol, this.#setter("protocol"))),
      drawQrCode(uri, name),
      make(
        "div",
        {},
        make("p", { class: "quiet" }, hint),
        make(
          "div",
          { class: "row" },
          make("a", { class: "open-wallet", href: uri }, "Open in wallet"),
          copyButton("Copy URI", "Copy URI for lndconnect", uri),
          button("Enlarge", () => showQrCode(uri, name), {
            class: "enlarge",
            "aria-label": `Enlarge ${name}`,
          }),
        ),
      ),
    );
  }
}

function drawLocationHelp(
  location: AppLocation,
  command: string | undefined,
): readonly PageChild[] {
  return [
    command !== undefined &&
      make(
        "div",
        { class: "result problem" },
        make("p", {}, "The lab only listens on this machine. Restart it with:"),
        make("code", {}, command),
        copyButton("Copy command", "Copy command", command),
      ),
    location === "docker" &&
      make(
        "p",
        { class: "quiet" },
        "Mount the certificate and the macaroon at the same paths, or pass the values below. On Linux, add --add-host=host.docker.internal:host-gateway.",
      ),
  ];
}

function drawCredential(name: string, hex: string | null): Element {
  const label = make("span", {}, name);
  if (hex === null) {
    const reason = make(
      "span",
      { class: "quiet" },
      "None until this node has unlocked its wallet.",
    );
    return make("div", { class: "credential" }, label, reason);
  }
  const what = name.toLowerCase();
  return make(
    "div",
    { class: "credential" },
    label,
    make("span", { class: "quiet", "aria-hidden": "true" }, "Copy as"),
    copyButton("hex", `Copy ${what} as hex`, hex),
    copyButton("base64", `Copy ${what} as base64`, hexToBase64(hex)),
  );
}
