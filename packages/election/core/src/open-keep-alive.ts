import type {
  CallbackKeepAlive,
  EtcdClient,
  KeepAlive,
  LeaseId,
  StreamListener,
} from "./etcd-client.ts";

/**
 * Opens a callback-based keep-alive stream, adapting `keepAlive` if the client has no native one.
 */
export function openKeepAlive(
  client: EtcdClient,
  lease: LeaseId,
  listener: StreamListener<KeepAlive>,
): CallbackKeepAlive {
  if (client.openKeepAlive !== undefined) return client.openKeepAlive(lease, listener);
  const closeController = new AbortController();
  const { signal } = closeController;
  const stream = client.keepAlive(lease, signal);
  const read = async () => {
    for await (const response of stream) {
      if (signal.aborted) return;
      listener.onMessage(response);
    }
  };
  read().then(
    () => signal.aborted || listener.onEnd(undefined),
    (error: unknown) => signal.aborted || listener.onEnd(error),
  );
  return {
    get isOpen() {
      return stream.isOpen;
    },
    send: () => stream.send(),
    close: () => closeController.abort(),
  };
}
