apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd-tls
spec:
  secretName: lnd-tls
  duration: 17520h
  renewBefore: 4320h
  privateKey:
    algorithm: ECDSA
    size: 256
  dnsNames:
    - lnd
    - ln.shop.example
    - localhost
  ipAddresses:
    - 127.0.0.1
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
