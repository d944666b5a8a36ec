apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- lnd.yaml
- etcd.yaml
configMapGenerator:
- name: lnd-config
  files:
  - lnd.conf
