---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
spec:
  secretName: lnd-tls
  duration: 17520h
  issuerRef: {kind: ClusterIssuer, name: internal-ca}
  dnsNames: [localhost, lnd.treasury.svc, lnd.treasury.svc.cluster.local]
  ipAddresses: [127.0.0.1]
