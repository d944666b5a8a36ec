apiVersion: v1
kind: Secret
metadata:
  name: lnd-secrets
stringData:
  wallet-password: fake-wallet-password
  dsn-lnd-0: postgres://lnd_0:fake-lnd_0-password@pg.birch.example.com:5432/lnd?sslmode=require
  dsn-lnd-1: postgres://lnd_1:fake-lnd_1-password@pg.birch.example.com:5432/lnd?sslmode=require
  dsn-lnd-2: postgres://lnd_2:fake-lnd_2-password@pg.birch.example.com:5432/lnd?sslmode=require
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
spec:
  secretName: lnd-tls
  dnsNames:
  - lnd
  - localhost
  - ln.birch.example.com
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
