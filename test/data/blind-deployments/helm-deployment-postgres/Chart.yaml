apiVersion: v2
name: lnd
description: Active and standby lnd on Postgres
version: 1.2.0
appVersion: v0.19.3-beta
