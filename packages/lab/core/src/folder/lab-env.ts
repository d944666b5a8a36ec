/**
 * The variables of a lab's `.env`. A lab with neither nodes nor peers lacks those of lnd, and one
 * without bitcoind lacks those of bitcoind.
 */
// Unlike an interface, an alias is assignable to `process.env` and to the `env` of `spawn`.
export type LabEnv = {
  /** Such as `localhost:10009`. */
  readonly LND_GRPC_HOST: string;
  /** Such as `https://127.0.0.1:8080`. */
  readonly LND_REST_URL: string;
  readonly LND_CERT_PATH: string;
  readonly LND_CERT_HEX: string;
  readonly LND_CERT_BASE64: string;
  readonly LND_MACAROON_PATH: string;
  readonly LND_MACAROON_HEX: string;
  readonly LND_MACAROON_BASE64: string;
  readonly LND_NETWORK: string;
  readonly LND_PUBKEY: string;
  /** The URL of the HTTP API, with a trailing slash. */
  readonly LEADERLAB_API: string;
  /** The same URL with the lab's ID, if the lab has a folder. */
  readonly LEADERLAB_LAB_URL: string;
  readonly BITCOIND_RPC_URL?: string;
  readonly BITCOIND_RPC_HOST?: string;
  readonly BITCOIND_RPC_PORT?: string;
  readonly BITCOIND_RPC_USER?: string;
  readonly BITCOIND_RPC_PASSWORD?: string;
  readonly BITCOIND_COOKIE_PATH?: string;
};
