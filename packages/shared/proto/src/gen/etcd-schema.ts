// Written by `npm run gen` from protos/; do not edit.
import type { Schema } from "../codec/schema.ts";

export const etcdSchema: Schema = {
  enums: {
    "mvccpb.Event.EventType": {"PUT":0,"DELETE":1},
    "authpb.Permission.Type": {"READ":0,"WRITE":1,"READWRITE":2},
    "etcdserverpb.RangeRequest.SortOrder": {"NONE":0,"ASCEND":1,"DESCEND":2},
    "etcdserverpb.RangeRequest.SortTarget": {"KEY":0,"VERSION":1,"CREATE":2,"MOD":3,"VALUE":4},
    "etcdserverpb.Compare.CompareResult": {"EQUAL":0,"GREATER":1,"LESS":2,"NOT_EQUAL":3},
    "etcdserverpb.Compare.CompareTarget": {"VERSION":0,"CREATE":1,"MOD":2,"VALUE":3,"LEASE":4},
    "etcdserverpb.WatchCreateRequest.FilterType": {"NOPUT":0,"NODELETE":1},
    "etcdserverpb.AlarmType": {"NONE":0,"NOSPACE":1,"CORRUPT":2},
    "etcdserverpb.AlarmRequest.AlarmAction": {"GET":0,"ACTIVATE":1,"DEACTIVATE":2},
    "etcdserverpb.DowngradeRequest.DowngradeAction": {"VALIDATE":0,"ENABLE":1,"CANCEL":2},
    "grpc.health.v1.HealthCheckResponse.ServingStatus": {"UNKNOWN":0,"SERVING":1,"NOT_SERVING":2,"SERVICE_UNKNOWN":3},
  },
  messages: {
    "mvccpb.KeyValue": [
      {"name":"key","number":1,"kind":"scalar","type":"bytes"},
      {"name":"create_revision","number":2,"kind":"scalar","type":"int64"},
      {"name":"mod_revision","number":3,"kind":"scalar","type":"int64"},
      {"name":"version","number":4,"kind":"scalar","type":"int64"},
      {"name":"value","number":5,"kind":"scalar","type":"bytes"},
      {"name":"lease","number":6,"kind":"scalar","type":"int64"},
    ],
    "mvccpb.Event": [
      {"name":"type","number":1,"kind":"enum","type":"mvccpb.Event.EventType"},
      {"name":"kv","number":2,"kind":"message","type":"mvccpb.KeyValue"},
      {"name":"prev_kv","number":3,"kind":"message","type":"mvccpb.KeyValue"},
    ],
    "authpb.UserAddOptions": [
      {"name":"no_password","number":1,"kind":"scalar","type":"bool"},
    ],
    "authpb.User": [
      {"name":"name","number":1,"kind":"scalar","type":"bytes"},
      {"name":"password","number":2,"kind":"scalar","type":"bytes"},
      {"name":"roles","number":3,"kind":"scalar","type":"string","label":"repeated"},
      {"name":"options","number":4,"kind":"message","type":"authpb.UserAddOptions"},
    ],
    "authpb.Permission": [
      {"name":"permType","number":1,"kind":"enum","type":"authpb.Permission.Type"},
      {"name":"key","number":2,"kind":"scalar","type":"bytes"},
      {"name":"range_end","number":3,"kind":"scalar","type":"bytes"},
    ],
    "authpb.Role": [
      {"name":"name","number":1,"kind":"scalar","type":"bytes"},
      {"name":"keyPermission","number":2,"kind":"message","type":"authpb.Permission","label":"repeated"},
    ],
    "etcdserverpb.ResponseHeader": [
      {"name":"cluster_id","number":1,"kind":"scalar","type":"uint64"},
      {"name":"member_id","number":2,"kind":"scalar","type":"uint64"},
      {"name":"revision","number":3,"kind":"scalar","type":"int64"},
      {"name":"raft_term","number":4,"kind":"scalar","type":"uint64"},
    ],
    "etcdserverpb.RangeRequest": [
      {"name":"key","number":1,"kind":"scalar","type":"bytes"},
      {"name":"range_end","number":2,"kind":"scalar","type":"bytes"},
      {"name":"limit","number":3,"kind":"scalar","type":"int64"},
      {"name":"revision","number":4,"kind":"scalar","type":"int64"},
      {"name":"sort_order","number":5,"kind":"enum","type":"etcdserverpb.RangeRequest.SortOrder"},
      {"name":"sort_target","number":6,"kind":"enum","type":"etcdserverpb.RangeRequest.SortTarget"},
      {"name":"serializable","number":7,"kind":"scalar","type":"bool"},
      {"name":"keys_only","number":8,"kind":"scalar","type":"bool"},
      {"name":"count_only","number":9,"kind":"scalar","type":"bool"},
      {"name":"min_mod_revision","number":10,"kind":"scalar","type":"int64"},
      {"name":"max_mod_revision","number":11,"kind":"scalar","type":"int64"},
      {"name":"min_create_revision","number":12,"kind":"scalar","type":"int64"},
      {"name":"max_create_revision","number":13,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.RangeResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"kvs","number":2,"kind":"message","type":"mvccpb.KeyValue","label":"repeated"},
      {"name":"more","number":3,"kind":"scalar","type":"bool"},
      {"name":"count","number":4,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.PutRequest": [
      {"name":"key","number":1,"kind":"scalar","type":"bytes"},
      {"name":"value","number":2,"kind":"scalar","type":"bytes"},
      {"name":"lease","number":3,"kind":"scalar","type":"int64"},
      {"name":"prev_kv","number":4,"kind":"scalar","type":"bool"},
      {"name":"ignore_value","number":5,"kind":"scalar","type":"bool"},
      {"name":"ignore_lease","number":6,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.PutResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"prev_kv","number":2,"kind":"message","type":"mvccpb.KeyValue"},
    ],
    "etcdserverpb.DeleteRangeRequest": [
      {"name":"key","number":1,"kind":"scalar","type":"bytes"},
      {"name":"range_end","number":2,"kind":"scalar","type":"bytes"},
      {"name":"prev_kv","number":3,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.DeleteRangeResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"deleted","number":2,"kind":"scalar","type":"int64"},
      {"name":"prev_kvs","number":3,"kind":"message","type":"mvccpb.KeyValue","label":"repeated"},
    ],
    "etcdserverpb.RequestOp": [
      {"name":"request_range","number":1,"kind":"message","type":"etcdserverpb.RangeRequest","oneof":"request"},
      {"name":"request_put","number":2,"kind":"message","type":"etcdserverpb.PutRequest","oneof":"request"},
      {"name":"request_delete_range","number":3,"kind":"message","type":"etcdserverpb.DeleteRangeRequest","oneof":"request"},
      {"name":"request_txn","number":4,"kind":"message","type":"etcdserverpb.TxnRequest","oneof":"request"},
    ],
    "etcdserverpb.ResponseOp": [
      {"name":"response_range","number":1,"kind":"message","type":"etcdserverpb.RangeResponse","oneof":"response"},
      {"name":"response_put","number":2,"kind":"message","type":"etcdserverpb.PutResponse","oneof":"response"},
      {"name":"response_delete_range","number":3,"kind":"message","type":"etcdserverpb.DeleteRangeResponse","oneof":"response"},
      {"name":"response_txn","number":4,"kind":"message","type":"etcdserverpb.TxnResponse","oneof":"response"},
    ],
    "etcdserverpb.Compare": [
      {"name":"result","number":1,"kind":"enum","type":"etcdserverpb.Compare.CompareResult"},
      {"name":"target","number":2,"kind":"enum","type":"etcdserverpb.Compare.CompareTarget"},
      {"name":"key","number":3,"kind":"scalar","type":"bytes"},
      {"name":"version","number":4,"kind":"scalar","type":"int64","oneof":"target_union"},
      {"name":"create_revision","number":5,"kind":"scalar","type":"int64","oneof":"target_union"},
      {"name":"mod_revision","number":6,"kind":"scalar","type":"int64","oneof":"target_union"},
      {"name":"value","number":7,"kind":"scalar","type":"bytes","oneof":"target_union"},
      {"name":"lease","number":8,"kind":"scalar","type":"int64","oneof":"target_union"},
      {"name":"range_end","number":64,"kind":"scalar","type":"bytes"},
    ],
    "etcdserverpb.TxnRequest": [
      {"name":"compare","number":1,"kind":"message","type":"etcdserverpb.Compare","label":"repeated"},
      {"name":"success","number":2,"kind":"message","type":"etcdserverpb.RequestOp","label":"repeated"},
      {"name":"failure","number":3,"kind":"message","type":"etcdserverpb.RequestOp","label":"repeated"},
    ],
    "etcdserverpb.TxnResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"succeeded","number":2,"kind":"scalar","type":"bool"},
      {"name":"responses","number":3,"kind":"message","type":"etcdserverpb.ResponseOp","label":"repeated"},
    ],
    "etcdserverpb.CompactionRequest": [
      {"name":"revision","number":1,"kind":"scalar","type":"int64"},
      {"name":"physical","number":2,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.CompactionResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.WatchRequest": [
      {"name":"create_request","number":1,"kind":"message","type":"etcdserverpb.WatchCreateRequest","oneof":"request_union"},
      {"name":"cancel_request","number":2,"kind":"message","type":"etcdserverpb.WatchCancelRequest","oneof":"request_union"},
      {"name":"progress_request","number":3,"kind":"message","type":"etcdserverpb.WatchProgressRequest","oneof":"request_union"},
    ],
    "etcdserverpb.WatchCreateRequest": [
      {"name":"key","number":1,"kind":"scalar","type":"bytes"},
      {"name":"range_end","number":2,"kind":"scalar","type":"bytes"},
      {"name":"start_revision","number":3,"kind":"scalar","type":"int64"},
      {"name":"progress_notify","number":4,"kind":"scalar","type":"bool"},
      {"name":"filters","number":5,"kind":"enum","type":"etcdserverpb.WatchCreateRequest.FilterType","label":"repeated"},
      {"name":"prev_kv","number":6,"kind":"scalar","type":"bool"},
      {"name":"watch_id","number":7,"kind":"scalar","type":"int64"},
      {"name":"fragment","number":8,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.WatchCancelRequest": [
      {"name":"watch_id","number":1,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.WatchProgressRequest": [

    ],
    "etcdserverpb.WatchResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"watch_id","number":2,"kind":"scalar","type":"int64"},
      {"name":"created","number":3,"kind":"scalar","type":"bool"},
      {"name":"canceled","number":4,"kind":"scalar","type":"bool"},
      {"name":"compact_revision","number":5,"kind":"scalar","type":"int64"},
      {"name":"cancel_reason","number":6,"kind":"scalar","type":"string"},
      {"name":"fragment","number":7,"kind":"scalar","type":"bool"},
      {"name":"events","number":11,"kind":"message","type":"mvccpb.Event","label":"repeated"},
    ],
    "etcdserverpb.LeaseGrantRequest": [
      {"name":"TTL","number":1,"kind":"scalar","type":"int64"},
      {"name":"ID","number":2,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.LeaseGrantResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"ID","number":2,"kind":"scalar","type":"int64"},
      {"name":"TTL","number":3,"kind":"scalar","type":"int64"},
      {"name":"error","number":4,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.LeaseRevokeRequest": [
      {"name":"ID","number":1,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.LeaseRevokeResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.LeaseCheckpoint": [
      {"name":"ID","number":1,"kind":"scalar","type":"int64"},
      {"name":"remaining_TTL","number":2,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.LeaseCheckpointRequest": [
      {"name":"checkpoints","number":1,"kind":"message","type":"etcdserverpb.LeaseCheckpoint","label":"repeated"},
    ],
    "etcdserverpb.LeaseCheckpointResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.LeaseKeepAliveRequest": [
      {"name":"ID","number":1,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.LeaseKeepAliveResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"ID","number":2,"kind":"scalar","type":"int64"},
      {"name":"TTL","number":3,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.LeaseTimeToLiveRequest": [
      {"name":"ID","number":1,"kind":"scalar","type":"int64"},
      {"name":"keys","number":2,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.LeaseTimeToLiveResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"ID","number":2,"kind":"scalar","type":"int64"},
      {"name":"TTL","number":3,"kind":"scalar","type":"int64"},
      {"name":"grantedTTL","number":4,"kind":"scalar","type":"int64"},
      {"name":"keys","number":5,"kind":"scalar","type":"bytes","label":"repeated"},
    ],
    "etcdserverpb.LeaseLeasesRequest": [

    ],
    "etcdserverpb.LeaseStatus": [
      {"name":"ID","number":1,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.LeaseLeasesResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"leases","number":2,"kind":"message","type":"etcdserverpb.LeaseStatus","label":"repeated"},
    ],
    "etcdserverpb.Member": [
      {"name":"ID","number":1,"kind":"scalar","type":"uint64"},
      {"name":"name","number":2,"kind":"scalar","type":"string"},
      {"name":"peerURLs","number":3,"kind":"scalar","type":"string","label":"repeated"},
      {"name":"clientURLs","number":4,"kind":"scalar","type":"string","label":"repeated"},
      {"name":"isLearner","number":5,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.MemberAddRequest": [
      {"name":"peerURLs","number":1,"kind":"scalar","type":"string","label":"repeated"},
      {"name":"isLearner","number":2,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.MemberAddResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"member","number":2,"kind":"message","type":"etcdserverpb.Member"},
      {"name":"members","number":3,"kind":"message","type":"etcdserverpb.Member","label":"repeated"},
    ],
    "etcdserverpb.MemberRemoveRequest": [
      {"name":"ID","number":1,"kind":"scalar","type":"uint64"},
    ],
    "etcdserverpb.MemberRemoveResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"members","number":2,"kind":"message","type":"etcdserverpb.Member","label":"repeated"},
    ],
    "etcdserverpb.MemberUpdateRequest": [
      {"name":"ID","number":1,"kind":"scalar","type":"uint64"},
      {"name":"peerURLs","number":2,"kind":"scalar","type":"string","label":"repeated"},
    ],
    "etcdserverpb.MemberUpdateResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"members","number":2,"kind":"message","type":"etcdserverpb.Member","label":"repeated"},
    ],
    "etcdserverpb.MemberListRequest": [
      {"name":"linearizable","number":1,"kind":"scalar","type":"bool"},
    ],
    "etcdserverpb.MemberListResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"members","number":2,"kind":"message","type":"etcdserverpb.Member","label":"repeated"},
    ],
    "etcdserverpb.MemberPromoteRequest": [
      {"name":"ID","number":1,"kind":"scalar","type":"uint64"},
    ],
    "etcdserverpb.MemberPromoteResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"members","number":2,"kind":"message","type":"etcdserverpb.Member","label":"repeated"},
    ],
    "etcdserverpb.AlarmRequest": [
      {"name":"action","number":1,"kind":"enum","type":"etcdserverpb.AlarmRequest.AlarmAction"},
      {"name":"memberID","number":2,"kind":"scalar","type":"uint64"},
      {"name":"alarm","number":3,"kind":"enum","type":"etcdserverpb.AlarmType"},
    ],
    "etcdserverpb.AlarmMember": [
      {"name":"memberID","number":1,"kind":"scalar","type":"uint64"},
      {"name":"alarm","number":2,"kind":"enum","type":"etcdserverpb.AlarmType"},
    ],
    "etcdserverpb.AlarmResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"alarms","number":2,"kind":"message","type":"etcdserverpb.AlarmMember","label":"repeated"},
    ],
    "etcdserverpb.StatusRequest": [

    ],
    "etcdserverpb.StatusResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"version","number":2,"kind":"scalar","type":"string"},
      {"name":"dbSize","number":3,"kind":"scalar","type":"int64"},
      {"name":"leader","number":4,"kind":"scalar","type":"uint64"},
      {"name":"raftIndex","number":5,"kind":"scalar","type":"uint64"},
      {"name":"raftTerm","number":6,"kind":"scalar","type":"uint64"},
      {"name":"raftAppliedIndex","number":7,"kind":"scalar","type":"uint64"},
      {"name":"errors","number":8,"kind":"scalar","type":"string","label":"repeated"},
      {"name":"dbSizeInUse","number":9,"kind":"scalar","type":"int64"},
      {"name":"isLearner","number":10,"kind":"scalar","type":"bool"},
      {"name":"storageVersion","number":11,"kind":"scalar","type":"string"},
      {"name":"dbSizeQuota","number":12,"kind":"scalar","type":"int64"},
      {"name":"downgradeInfo","number":13,"kind":"message","type":"etcdserverpb.DowngradeInfo"},
    ],
    "etcdserverpb.DowngradeInfo": [
      {"name":"enabled","number":1,"kind":"scalar","type":"bool"},
      {"name":"targetVersion","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.DefragmentRequest": [

    ],
    "etcdserverpb.DefragmentResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.MoveLeaderRequest": [
      {"name":"targetID","number":1,"kind":"scalar","type":"uint64"},
    ],
    "etcdserverpb.MoveLeaderResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.HashRequest": [

    ],
    "etcdserverpb.HashKVRequest": [
      {"name":"revision","number":1,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.HashKVResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"hash","number":2,"kind":"scalar","type":"uint32"},
      {"name":"compact_revision","number":3,"kind":"scalar","type":"int64"},
      {"name":"hash_revision","number":4,"kind":"scalar","type":"int64"},
    ],
    "etcdserverpb.HashResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"hash","number":2,"kind":"scalar","type":"uint32"},
    ],
    "etcdserverpb.SnapshotRequest": [

    ],
    "etcdserverpb.SnapshotResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"remaining_bytes","number":2,"kind":"scalar","type":"uint64"},
      {"name":"blob","number":3,"kind":"scalar","type":"bytes"},
      {"name":"version","number":4,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.DowngradeRequest": [
      {"name":"action","number":1,"kind":"enum","type":"etcdserverpb.DowngradeRequest.DowngradeAction"},
      {"name":"version","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.DowngradeResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"version","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthEnableRequest": [

    ],
    "etcdserverpb.AuthDisableRequest": [

    ],
    "etcdserverpb.AuthStatusRequest": [

    ],
    "etcdserverpb.AuthenticateRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
      {"name":"password","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserAddRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
      {"name":"password","number":2,"kind":"scalar","type":"string"},
      {"name":"options","number":3,"kind":"message","type":"authpb.UserAddOptions"},
      {"name":"hashedPassword","number":4,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserGetRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserDeleteRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserChangePasswordRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
      {"name":"password","number":2,"kind":"scalar","type":"string"},
      {"name":"hashedPassword","number":3,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserGrantRoleRequest": [
      {"name":"user","number":1,"kind":"scalar","type":"string"},
      {"name":"role","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserRevokeRoleRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
      {"name":"role","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthRoleAddRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthRoleGetRequest": [
      {"name":"role","number":1,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserListRequest": [

    ],
    "etcdserverpb.AuthRoleListRequest": [

    ],
    "etcdserverpb.AuthRoleDeleteRequest": [
      {"name":"role","number":1,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthRoleGrantPermissionRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"string"},
      {"name":"perm","number":2,"kind":"message","type":"authpb.Permission"},
    ],
    "etcdserverpb.AuthRoleRevokePermissionRequest": [
      {"name":"role","number":1,"kind":"scalar","type":"string"},
      {"name":"key","number":2,"kind":"scalar","type":"bytes"},
      {"name":"range_end","number":3,"kind":"scalar","type":"bytes"},
    ],
    "etcdserverpb.AuthEnableResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthDisableResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthStatusResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"enabled","number":2,"kind":"scalar","type":"bool"},
      {"name":"authRevision","number":3,"kind":"scalar","type":"uint64"},
    ],
    "etcdserverpb.AuthenticateResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"token","number":2,"kind":"scalar","type":"string"},
    ],
    "etcdserverpb.AuthUserAddResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthUserGetResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"roles","number":2,"kind":"scalar","type":"string","label":"repeated"},
    ],
    "etcdserverpb.AuthUserDeleteResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthUserChangePasswordResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthUserGrantRoleResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthUserRevokeRoleResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthRoleAddResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthRoleGetResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"perm","number":2,"kind":"message","type":"authpb.Permission","label":"repeated"},
    ],
    "etcdserverpb.AuthRoleListResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"roles","number":2,"kind":"scalar","type":"string","label":"repeated"},
    ],
    "etcdserverpb.AuthUserListResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"users","number":2,"kind":"scalar","type":"string","label":"repeated"},
    ],
    "etcdserverpb.AuthRoleDeleteResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthRoleGrantPermissionResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "etcdserverpb.AuthRoleRevokePermissionResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "v3electionpb.CampaignRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"bytes"},
      {"name":"lease","number":2,"kind":"scalar","type":"int64"},
      {"name":"value","number":3,"kind":"scalar","type":"bytes"},
    ],
    "v3electionpb.CampaignResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"leader","number":2,"kind":"message","type":"v3electionpb.LeaderKey"},
    ],
    "v3electionpb.LeaderKey": [
      {"name":"name","number":1,"kind":"scalar","type":"bytes"},
      {"name":"key","number":2,"kind":"scalar","type":"bytes"},
      {"name":"rev","number":3,"kind":"scalar","type":"int64"},
      {"name":"lease","number":4,"kind":"scalar","type":"int64"},
    ],
    "v3electionpb.LeaderRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"bytes"},
    ],
    "v3electionpb.LeaderResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"kv","number":2,"kind":"message","type":"mvccpb.KeyValue"},
    ],
    "v3electionpb.ResignRequest": [
      {"name":"leader","number":1,"kind":"message","type":"v3electionpb.LeaderKey"},
    ],
    "v3electionpb.ResignResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "v3electionpb.ProclaimRequest": [
      {"name":"leader","number":1,"kind":"message","type":"v3electionpb.LeaderKey"},
      {"name":"value","number":2,"kind":"scalar","type":"bytes"},
    ],
    "v3electionpb.ProclaimResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "v3lockpb.LockRequest": [
      {"name":"name","number":1,"kind":"scalar","type":"bytes"},
      {"name":"lease","number":2,"kind":"scalar","type":"int64"},
    ],
    "v3lockpb.LockResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
      {"name":"key","number":2,"kind":"scalar","type":"bytes"},
    ],
    "v3lockpb.UnlockRequest": [
      {"name":"key","number":1,"kind":"scalar","type":"bytes"},
    ],
    "v3lockpb.UnlockResponse": [
      {"name":"header","number":1,"kind":"message","type":"etcdserverpb.ResponseHeader"},
    ],
    "grpc.health.v1.HealthCheckRequest": [
      {"name":"service","number":1,"kind":"scalar","type":"string"},
    ],
    "grpc.health.v1.HealthCheckResponse": [
      {"name":"status","number":1,"kind":"enum","type":"grpc.health.v1.HealthCheckResponse.ServingStatus"},
    ],
    "grpc.health.v1.HealthListRequest": [

    ],
    "grpc.health.v1.HealthListResponse": [
      {"name":"statuses","number":1,"kind":"message","type":"grpc.health.v1.HealthCheckResponse","label":"map","keyType":"string"},
    ],
  },
  services: {
    "etcdserverpb.KV": {
      Range: ["etcdserverpb.RangeRequest", "etcdserverpb.RangeResponse"],
      Put: ["etcdserverpb.PutRequest", "etcdserverpb.PutResponse"],
      DeleteRange: ["etcdserverpb.DeleteRangeRequest", "etcdserverpb.DeleteRangeResponse"],
      Txn: ["etcdserverpb.TxnRequest", "etcdserverpb.TxnResponse"],
      Compact: ["etcdserverpb.CompactionRequest", "etcdserverpb.CompactionResponse"],
    },
    "etcdserverpb.Watch": {
      Watch: ["etcdserverpb.WatchRequest", "etcdserverpb.WatchResponse"],
    },
    "etcdserverpb.Lease": {
      LeaseGrant: ["etcdserverpb.LeaseGrantRequest", "etcdserverpb.LeaseGrantResponse"],
      LeaseRevoke: ["etcdserverpb.LeaseRevokeRequest", "etcdserverpb.LeaseRevokeResponse"],
      LeaseKeepAlive: ["etcdserverpb.LeaseKeepAliveRequest", "etcdserverpb.LeaseKeepAliveResponse"],
      LeaseTimeToLive: ["etcdserverpb.LeaseTimeToLiveRequest", "etcdserverpb.LeaseTimeToLiveResponse"],
      LeaseLeases: ["etcdserverpb.LeaseLeasesRequest", "etcdserverpb.LeaseLeasesResponse"],
    },
    "etcdserverpb.Cluster": {
      MemberAdd: ["etcdserverpb.MemberAddRequest", "etcdserverpb.MemberAddResponse"],
      MemberRemove: ["etcdserverpb.MemberRemoveRequest", "etcdserverpb.MemberRemoveResponse"],
      MemberUpdate: ["etcdserverpb.MemberUpdateRequest", "etcdserverpb.MemberUpdateResponse"],
      MemberList: ["etcdserverpb.MemberListRequest", "etcdserverpb.MemberListResponse"],
      MemberPromote: ["etcdserverpb.MemberPromoteRequest", "etcdserverpb.MemberPromoteResponse"],
    },
    "etcdserverpb.Maintenance": {
      Alarm: ["etcdserverpb.AlarmRequest", "etcdserverpb.AlarmResponse"],
      Status: ["etcdserverpb.StatusRequest", "etcdserverpb.StatusResponse"],
      Defragment: ["etcdserverpb.DefragmentRequest", "etcdserverpb.DefragmentResponse"],
      Hash: ["etcdserverpb.HashRequest", "etcdserverpb.HashResponse"],
      HashKV: ["etcdserverpb.HashKVRequest", "etcdserverpb.HashKVResponse"],
      Snapshot: ["etcdserverpb.SnapshotRequest", "etcdserverpb.SnapshotResponse"],
      MoveLeader: ["etcdserverpb.MoveLeaderRequest", "etcdserverpb.MoveLeaderResponse"],
      Downgrade: ["etcdserverpb.DowngradeRequest", "etcdserverpb.DowngradeResponse"],
    },
    "etcdserverpb.Auth": {
      AuthEnable: ["etcdserverpb.AuthEnableRequest", "etcdserverpb.AuthEnableResponse"],
      AuthDisable: ["etcdserverpb.AuthDisableRequest", "etcdserverpb.AuthDisableResponse"],
      AuthStatus: ["etcdserverpb.AuthStatusRequest", "etcdserverpb.AuthStatusResponse"],
      Authenticate: ["etcdserverpb.AuthenticateRequest", "etcdserverpb.AuthenticateResponse"],
      UserAdd: ["etcdserverpb.AuthUserAddRequest", "etcdserverpb.AuthUserAddResponse"],
      UserGet: ["etcdserverpb.AuthUserGetRequest", "etcdserverpb.AuthUserGetResponse"],
      UserList: ["etcdserverpb.AuthUserListRequest", "etcdserverpb.AuthUserListResponse"],
      UserDelete: ["etcdserverpb.AuthUserDeleteRequest", "etcdserverpb.AuthUserDeleteResponse"],
      UserChangePassword: ["etcdserverpb.AuthUserChangePasswordRequest", "etcdserverpb.AuthUserChangePasswordResponse"],
      UserGrantRole: ["etcdserverpb.AuthUserGrantRoleRequest", "etcdserverpb.AuthUserGrantRoleResponse"],
      UserRevokeRole: ["etcdserverpb.AuthUserRevokeRoleRequest", "etcdserverpb.AuthUserRevokeRoleResponse"],
      RoleAdd: ["etcdserverpb.AuthRoleAddRequest", "etcdserverpb.AuthRoleAddResponse"],
      RoleGet: ["etcdserverpb.AuthRoleGetRequest", "etcdserverpb.AuthRoleGetResponse"],
      RoleList: ["etcdserverpb.AuthRoleListRequest", "etcdserverpb.AuthRoleListResponse"],
      RoleDelete: ["etcdserverpb.AuthRoleDeleteRequest", "etcdserverpb.AuthRoleDeleteResponse"],
      RoleGrantPermission: ["etcdserverpb.AuthRoleGrantPermissionRequest", "etcdserverpb.AuthRoleGrantPermissionResponse"],
      RoleRevokePermission: ["etcdserverpb.AuthRoleRevokePermissionRequest", "etcdserverpb.AuthRoleRevokePermissionResponse"],
    },
    "v3electionpb.Election": {
      Campaign: ["v3electionpb.CampaignRequest", "v3electionpb.CampaignResponse"],
      Proclaim: ["v3electionpb.ProclaimRequest", "v3electionpb.ProclaimResponse"],
      Leader: ["v3electionpb.LeaderRequest", "v3electionpb.LeaderResponse"],
      Observe: ["v3electionpb.LeaderRequest", "v3electionpb.LeaderResponse"],
      Resign: ["v3electionpb.ResignRequest", "v3electionpb.ResignResponse"],
    },
    "v3lockpb.Lock": {
      Lock: ["v3lockpb.LockRequest", "v3lockpb.LockResponse"],
      Unlock: ["v3lockpb.UnlockRequest", "v3lockpb.UnlockResponse"],
    },
    "grpc.health.v1.Health": {
      Check: ["grpc.health.v1.HealthCheckRequest", "grpc.health.v1.HealthCheckResponse"],
      List: ["grpc.health.v1.HealthListRequest", "grpc.health.v1.HealthListResponse"],
      Watch: ["grpc.health.v1.HealthCheckRequest", "grpc.health.v1.HealthCheckResponse"],
    },
  },
};
