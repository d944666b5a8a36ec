import assert from "node:assert/strict";
import { test } from "node:test";
import { getRelease, latestRelease } from "../config/lnd-release.ts";
import {
  canTransition,
  checkRpcAllowed,
  needsMacaroon,
  type WalletState,
  walletStates,
} from "./wallet-state.ts";

const states = Object.keys(walletStates) as WalletState[];
const getState = "/lnrpc.State/GetState";
const initWallet = "/lnrpc.WalletUnlocker/InitWallet";
const getInfo = "/lnrpc.Lightning/GetInfo";
const sendPayment = "/routerrpc.Router/SendPaymentV2";
const stopDaemon = "/lnrpc.Lightning/StopDaemon";

const waiting = "waiting to start, RPC services not available";
const noWallet = "wallet not created, create one to enable full RPC access";
const locked = "wallet locked, unlock it to enable full RPC access";
const unlocked = "wallet already unlocked, WalletUnlocker service is no longer available";
const starting =
  "the RPC server is in the process of starting up, but not yet ready to accept calls";

/** Observed on a real lnd: its response to each kind of call in each state; undefined when it answers. */
const observed: Record<WalletState, Record<string, string | undefined>> = {
  WAITING_TO_START: {
    [initWallet]: waiting,
    [getInfo]: waiting,
    [sendPayment]: waiting,
    [stopDaemon]: waiting,
  },
  NON_EXISTING: { [getInfo]: noWallet, [sendPayment]: noWallet, [stopDaemon]: noWallet },
  LOCKED: { [getInfo]: locked, [sendPayment]: locked, [stopDaemon]: locked },
  UNLOCKED: { [initWallet]: unlocked, [getInfo]: starting, [sendPayment]: starting },
  RPC_ACTIVE: { [initWallet]: unlocked },
  SERVER_ACTIVE: { [initWallet]: unlocked },
};

test("each state allows the same calls as in lnd, and refuses the others with its texts", () => {
  for (const state of states) {
    for (const path of [getState, initWallet, getInfo, sendPayment, stopDaemon]) {
      const refusal = checkRpcAllowed(state, path, latestRelease);
      assert.equal(refusal?.message, observed[state][path], `${path} in ${state}`);
      if (refusal !== undefined) assert.equal(refusal.code, "UNKNOWN");
    }
  }
});

test("a node goes from waiting to serving in lnd's two ways, and never back", () => {
  const walk = (from: WalletState): WalletState[][] => {
    const next = states.filter((to) => canTransition(from, to));
    return next.length === 0
      ? [[from]]
      : next.flatMap((to) => walk(to).map((way) => [from, ...way]));
  };
  const end: WalletState[] = ["UNLOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"];
  assert.deepEqual(walk("WAITING_TO_START"), [
    ["WAITING_TO_START", "NON_EXISTING", ...end],
    ["WAITING_TO_START", "LOCKED", ...end],
  ]);
  for (const from of states) {
    for (const to of states)
      assert.ok(!(canTransition(from, to) && canTransition(to, from)), `${from} ${to}`);
  }
});

test("creating a wallet opens it: a node without one is never locked in the same process", () => {
  assert.equal(canTransition("NON_EXISTING", "LOCKED"), false);
});

test("the states have lnd's numbers", () => {
  assert.deepEqual(walletStates, {
    NON_EXISTING: 0,
    LOCKED: 1,
    UNLOCKED: 2,
    RPC_ACTIVE: 3,
    SERVER_ACTIVE: 4,
    WAITING_TO_START: 255,
  });
});

test("only services that must work without a wallet need no macaroon", () => {
  assert.deepEqual([getState, initWallet, getInfo, stopDaemon].map(needsMacaroon), [
    false,
    false,
    true,
    true,
  ]);
});

test("no release before 0.22 allows StopDaemon in UNLOCKED", () => {
  const release = getRelease("0.21");
  assert.equal(checkRpcAllowed("UNLOCKED", stopDaemon, release)?.reason, "rpcStarting");
});
