apiVersion: v2
name: lnd-cluster
version: 1.2.0
appVersion: v0.20.0-beta
