apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: lightning
resources:
- resources/etcd.yaml
- resources/lnd.yaml
images:
- name: lightninglabs/lnd
  newName: registry.elm.example.com/lnd
configMapGenerator:
- name: lnd-config
  files:
  - config/lnd.conf
  - config/start.sh
  - config/watchdog.sh
- name: watchdog
  envs:
  - config/watchdog.env
secretGenerator:
- name: lnd-secrets
  literals:
  - wallet-password=fake-wallet-password
  - lnd_0=fake-lnd_0-password
  - lnd_1=fake-lnd_1-password
