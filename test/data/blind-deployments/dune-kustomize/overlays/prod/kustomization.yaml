apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: payments
resources:
- ../../base
replicas:
- name: lnd
  count: 3
patches:
- path: service.yaml
