export { readGatewayRequest } from "./gateway/gateway-request.ts";
export type { GatewayHandler } from "./gateway/http-exchange.ts";
export {
  createHttpListener,
  type HttpListener,
  type UpgradeHandler,
} from "./gateway/http-listener.ts";
export { parsePath, parseQueryString, pathPattern } from "./gateway/http-rule.ts";
export {
  createJsonGateway,
  type JsonDialect,
  type JsonGateway,
  sendError,
} from "./gateway/json-gateway.ts";
export { answerInMemory } from "./gateway/memory-exchange.ts";
export { plainHttpRefusal } from "./gateway/plain-http-refusal.ts";
export { createWebSocketGateway } from "./gateway/web-socket-gateway.ts";
export { clientOf } from "./grpc/grpc-connection.ts";
export { createGrpcListener, type GrpcListenerOptions } from "./grpc/grpc-listener.ts";
export { encodeGrpcMessage } from "./grpc/grpc-message.ts";
export { toGrpcHost } from "./grpc-host.ts";
export type { CallRecord, RecordedMessage } from "./history/call-record.ts";
export { copyBytes } from "./history/copy-bytes.ts";
export {
  createRequestHistory,
  type HistoryLimits,
  type RequestHistory,
} from "./history/request-history.ts";
export { parseGoJson } from "./json/go-json.ts";
export { GoJsonError } from "./json/go-json-scanner.ts";
export { ProtoJsonError, readProtoJson } from "./json/proto-json-read.ts";
export { writeProtoJson } from "./json/proto-json-write.ts";
export {
  type Accept,
  type MuxTls,
  NoTlsRecordError,
  type PortMux,
  startPortMux,
} from "./port-mux.ts";
export { type Awaitable, after } from "./routing/after.ts";
export type { ApiView } from "./routing/api-view.ts";
export { answerEach } from "./routing/conversation.ts";
export {
  type Bidi,
  type Call,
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
