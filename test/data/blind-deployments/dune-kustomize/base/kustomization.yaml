apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- etcd.yaml
- deployment.yaml
- service.yaml
configMapGenerator:
- name: lnd-config
  files:
  - lnd.conf
  - ready.sh
secretGenerator:
- name: lnd-secrets
  literals:
  - wallet-password=fake-wallet-password
