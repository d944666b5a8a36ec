---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
  namespace: lightning
spec:
  secretName: lnd-tls
  duration: 17520h
  issuerRef: {kind: ClusterIssuer, name: internal-ca}
  dnsNames: [localhost, lnd.lightning.svc, lnd.lightning.svc.cluster.local]
  ipAddresses: [127.0.0.1]
---
apiVersion: v1
kind: Secret
metadata:
  name: lnd-wallet
  namespace: lightning
stringData:
  password: fake-wallet-password
