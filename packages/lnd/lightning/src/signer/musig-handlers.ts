import { LndError } from "@leaderlab/lnd-node";
import type { signrpc } from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import type { NodeServices } from "../node/node-services.ts";
import { withErrorContext } from "./in-context.ts";
import { combineKeys } from "./musig-keys.ts";
import { MusigSession } from "./musig-session.ts";
import { getPrivateKey } from "./signing-keys.ts";

const maxSessions = 10_000;
const publicNonceBytes = 66;
const secretNonceBytes = 97;

/**
 * Returns the Signer's MuSig2 handlers. As in lnd, sessions live in memory, so a restart or
 * failover loses them.
 */
export function musigHandlers(getServices: () => NodeServices): Handlers<signrpc.SignerService> {
  const sessions = new Map<string, MusigSession>();
  const close = ({ id }: MusigSession) => sessions.delete(id.toString("hex"));
  const withSession = <T>(id: Buffer, context: string, step: (session: MusigSession) => T): T => {
    withErrorContext("error parsing session ID", () => checkSize("session ID size", id, 32));
    return withErrorContext(context, () => {
      const session = sessions.get(id.toString("hex"));
      if (session === undefined) throw new LndError("musigNoSession", id.toString("hex"));
      return step(session);
    });
  };
  return {
    async MuSig2CombineKeys(request) {
      const { combinedKey, internalKey } = await combineKeys(request);
      const { version } = request;
      return { combined_key: combinedKey.subarray(1), taproot_internal_key: internalKey, version };
    },
    MuSig2CreateSession: (request) => createSession(request, getServices(), sessions),
    MuSig2RegisterNonces({ session_id, other_signer_public_nonces: nonces }) {
      if (nonces.length === 0) throw new LndError("musigNoNonces");
      checkNonces(nonces);
      return withSession(session_id, "error registering nonces", (session) => ({
        have_all_nonces: session.addNonces(nonces),
      }));
    },
    MuSig2RegisterCombinedNonce({ session_id, combined_public_nonce: nonce }) {
      checkLength("combined nonce", nonce, publicNonceBytes);
      withSession(session_id, "error registering combined nonce", (session) =>
        session.setCombinedNonce(nonce),
      );
      return {};
    },
    MuSig2GetCombinedNonce: ({ session_id }) =>
      withSession(session_id, "error getting combined nonce", ({ combinedNonce }) => {
        if (combinedNonce === undefined) throw new LndError("musigNoCombinedNonce");
        return { combined_public_nonce: combinedNonce };
      }),
    MuSig2Sign({ session_id, message_digest, cleanup }) {
      checkSize("message digest size", message_digest, 32);
      return withSession(session_id, "error signing", (session) => {
        const local_partial_signature = session.sign(message_digest);
        if (cleanup) close(session);
        return { local_partial_signature };
      });
    },
    MuSig2CombineSig({ session_id, other_partial_signatures: partials }) {
      withErrorContext("error parsing partial signatures", () => checkPartials(partials));
      return withSession(session_id, "error combining signatures", (session) => {
        const final_signature = session.addPartials(partials);
        if (final_signature !== undefined) close(session);
        return { have_all_signatures: final_signature !== undefined, final_signature };
      });
    },
    MuSig2Cleanup({ session_id }) {
      withSession(session_id, "error cleaning up session", close);
      return {};
    },
  };
}

async function createSession(
  request: signrpc.MuSig2SessionRequest,
  node: NodeServices,
  sessions: Map<string, MusigSession>,
): Promise<signrpc.MuSig2SessionResponseInput> {
  const {
    key_loc,
    other_signer_public_nonces: nonces,
    pregenerated_local_nonce: localNonce,
  } = request;
  const keys = await combineKeys(request);
  if (key_loc === null) throw new LndError("musigNoLocator");
  const otherSigners = keys.signers.length - 1;
  if (nonces.length > otherSigners)
    throw new LndError("musigManyNonces", nonces.length, otherSigners);
  if (![0, secretNonceBytes].includes(localNonce.length))
    throw new LndError("musigLocalNonce", localNonce.length);
  checkNonces(nonces);
  if (sessions.size >= maxSessions) throw new LndError("musigManySessions", maxSessions);
  const secret = getPrivateKey(node.keys, key_loc);
  const combined_key = keys.combinedKey.subarray(1);
  const { nonceGen, IndividualPubkey } = keys.library;
  const entropy = node.invoiceDeps.random.nextBytes(32);
  const freshNonce = nonceGen(
    IndividualPubkey(secret),
    secret,
    combined_key,
    undefined,
    undefined,
    entropy,
  );
  return withErrorContext("error registering session", () => {
    const session = new MusigSession(
      keys,
      secret,
      localNonce.length > 0 ? localNonce : freshNonce.secret,
    );
    const have_all_nonces = session.addNonces(nonces);
    sessions.set(session.id.toString("hex"), session);
    return {
      session_id: session.id,
      combined_key,
      ...(request.taproot_tweak && { taproot_internal_key: keys.internalKey }),
      local_public_nonces: session.publicNonce,
      have_all_nonces,
      version: request.version,
    };
  });
}

function checkNonces(nonces: readonly Buffer[]): void {
  for (const [index, nonce] of nonces.entries()) {
    const context = `error parsing other nonces: invalid public nonce at index ${index}`;
    withErrorContext(context, () => checkSize("length", nonce, publicNonceBytes));
  }
}

function checkPartials(partials: readonly Buffer[]): void {
  if (partials.length === 0) throw new LndError("musigNoSignatures");
  for (const [index, partial] of partials.entries()) {
    const context = `invalid partial signature at index ${index}`;
    withErrorContext(context, () => checkLength("partial signature", partial, 32));
  }
}

function checkSize(label: string, { length }: Buffer, expected: number): void {
  if (length !== expected) throw new LndError("musigSize", label, length, expected);
}

/** Like `checkSize`, for the cases in which lnd words the error differently. */
function checkLength(label: string, { length }: Buffer, expected: number): void {
  if (length !== expected) throw new LndError("musigLength", label, length, expected);
}
