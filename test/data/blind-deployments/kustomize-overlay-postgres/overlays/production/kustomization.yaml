apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: lightning-prod
resources:
  - ../../base
  - certificate.yaml
images:
  - name: lightninglabs/lnd
    newTag: v0.19.3-beta
replicas:
  - name: lnd
    count: 3
configMapGenerator:
  - name: lnd-config
    files:
      - lnd.conf
patches:
  - target:
      kind: StatefulSet
      name: lnd
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/resources/requests/memory
        value: 4Gi
