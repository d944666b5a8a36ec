apiVersion: v2
name: garnet-lnd
version: 1.2.0
appVersion: v0.21.2-beta
