apiVersion: traefik.io/v1alpha1
kind: IngressRouteTCP
metadata:
  name: lnd-api
spec:
  entryPoints: [websecure]
  routes:
    - match: HostSNI(`grpc.pay.example`)
      services:
        - name: lnd
          port: 10009
    - match: HostSNI(`rest.pay.example`)
      services:
        - name: lnd
          port: 8080
  tls:
    passthrough: true
---
apiVersion: traefik.io/v1alpha1
kind: IngressRouteTCP
metadata:
  name: lnd-p2p
spec:
  entryPoints: [lightning]
  routes:
    - match: HostSNI(`*`)
      services:
        - name: lnd
          port: 9735
