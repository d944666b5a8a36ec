#!/bin/sh
curl -fsk --max-time 3 https://localhost:8080/v1/state | grep -q SERVER_ACTIVE
