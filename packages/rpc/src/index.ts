/**
 * Serves a service definition over gRPC and JSON on one port, with the behaviour of Go's servers.
 *
 * @example
 * const state = implement(lnd.state, { GetState: () => ({ state: "SERVER_ACTIVE" }) });
 * const router = createRouter({ implementations: [state], onFault: console.error });
 * await using mux = await startPortMux({ host: "127.0.0.1", grpc: createGrpcListener(router).accept });
 * @module
 */
export type { GatewayHandler, GatewayRequest, GatewayResponse } from "./gateway/http-exchange.ts";
export {
  createHttpListener,
  type HttpListener,
  type UpgradeHandler,
} from "./gateway/http-listener.ts";
export { pathPattern } from "./gateway/http-rule.ts";
export {
  createJsonGateway,
  type JsonDialect,
  type JsonGateway,
  sendError,
} from "./gateway/json-gateway.ts";
export { answerInMemory, type MemoryRequest, MemoryResponse } from "./gateway/memory-exchange.ts";
export { plainHttpRefusal } from "./gateway/plain-http-refusal.ts";
export { createWebSocketGateway, type WebSocketOptions } from "./gateway/web-socket-gateway.ts";
export { type Client, clientOf } from "./grpc/grpc-connection.ts";
export {
  type BehindHttp,
  createGrpcListener,
  type GrpcListener,
  type GrpcListenerOptions,
} from "./grpc/grpc-listener.ts";
export { toGrpcHost } from "./grpc-host.ts";
export type { CallRecord, RecordedMessage } from "./history/call-record.ts";
export { copyBytes } from "./history/copy-bytes.ts";
export {
  createRequestHistory,
  type HistoryLimits,
  type HistoryRecorder,
  type RequestHistory,
} from "./history/request-history.ts";
export { parseGoJson } from "./json/go-json.ts";
export { GoJsonError } from "./json/go-json-scanner.ts";
export { type JsonReadOptions, ProtoJsonError, readProtoJson } from "./json/proto-json-read.ts";
export { type JsonStyle, writeProtoJson } from "./json/proto-json-write.ts";
export {
  type Accept,
  type MuxTls,
  NoTlsRecordError,
  type PortMux,
  type PortMuxOptions,
  startPortMux,
} from "./port-mux.ts";
export { type Awaitable, after } from "./routing/after.ts";
export type { ApiView } from "./routing/api-view.ts";
export { answerEach, type EachRequest } from "./routing/conversation.ts";
export {
  type Bidi,
  type Call,
  type ClientStream,
  type Endpoint,
  type Handler,
  type Handlers,
  type Implementation,
  implement,
  type ServerStream,
  type Unary,
} from "./routing/handler.ts";
export {
  type CreateInterceptor,
  type Interceptor,
  type MessageOutcome,
  untilAborted,
} from "./routing/interceptor.ts";
export { type MessageMapper, mapMessages } from "./routing/map-messages.ts";
export { createRouter, type Guard, type Router, type RouterOptions } from "./routing/router.ts";
export {
  codeName,
  httpStatus,
  isExpected,
  RpcError,
  type StatusCode,
  statusCodes,
  toRpcError,
} from "./routing/status.ts";
