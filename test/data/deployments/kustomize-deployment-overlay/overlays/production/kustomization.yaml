apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: treasury
resources:
  - ../../base
  - namespace.yaml
  - certificate.yaml
images:
  - {name: lightninglabs/lnd, newTag: v0.19.3-beta}
replicas:
  - {name: lnd, count: 3}
configMapGenerator:
  - name: lnd-config
    files: [lnd.conf]
secretGenerator:
  - name: lnd-wallet
    literals:
      - password=fake-wallet-password
  - name: lnd-env
    literals:
      - POSTGRES_DSN=postgres://lnd:fake-password@pg.treasury.internal/lnd?sslmode=require
      - BITCOIND_PASSWORD=fake-rpc-password
patches:
  - target: {kind: Deployment, name: lnd}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/resources
        value: {requests: {cpu: "1", memory: 4Gi}}
