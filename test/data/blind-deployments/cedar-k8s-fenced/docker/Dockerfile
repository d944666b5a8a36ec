# Published as registry.cedar.example.com/lnd:v0.21.2-beta.
FROM lightninglabs/lnd:v0.21.2-beta
COPY --from=quay.io/coreos/etcd:v3.6.4 /usr/local/bin/etcdctl /usr/local/bin/etcdctl
COPY --chmod=755 watchdog.sh /usr/local/bin/watchdog.sh
ENTRYPOINT ["/usr/local/bin/watchdog.sh", "lnd"]
