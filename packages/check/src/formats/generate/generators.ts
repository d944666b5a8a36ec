import { generateKubernetes } from "../manifests/kubernetes/generate-kubernetes.ts";
import { proxyFormats } from "../proxies/proxy-formats.ts";
import type { GenerateOptions } from "./generate-options.ts";

/** The name of a generator. */
export type GeneratorName = keyof typeof proxyFormats | "kubernetes";

const ofProxies = Object.entries(proxyFormats).map(([name, { generate }]) => [name, generate]);

/** The reference configurations that can be generated; each function returns the file's text. */
export const generators = {
  ...Object.fromEntries(ofProxies),
  kubernetes: generateKubernetes,
} as { readonly [Name in GeneratorName]: (options: GenerateOptions) => string };

/** All of them. */
export const generatorNames = Object.keys(generators) as readonly GeneratorName[];
