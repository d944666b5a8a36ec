export { allProxyFormats } from "../proxies/proxy-formats.ts";
export { bitcoinNetworks, type GenerateOptions, generateDefaults } from "./generate-options.ts";
export { type GeneratorName, generatorNames, generators } from "./generators.ts";
export { choosePeerListenPort, getPeerPort } from "./peer-port.ts";
