# Published as registry.harbor.example.com/lnd:v0.21.2-beta.
FROM lightninglabs/lnd:v0.21.2-beta
COPY --from=quay.io/coreos/etcd:v3.6.4 /usr/local/bin/etcdctl /usr/local/bin/etcdctl
