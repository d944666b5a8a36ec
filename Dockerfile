# An image with the command `leaderlab`. Without arguments it runs a simulated lnd on regtest:
#   docker build --tag leaderlab . && docker run --rm --publish 127.0.0.1:10009:10009 --publish 127.0.0.1:8080:8080 leaderlab
FROM node:26.15.1-alpine AS build
WORKDIR /source
COPY . .
RUN mkdir /package && npm ci --ignore-scripts && node scripts/build.mjs && \
    npm pack --ignore-scripts --pack-destination /package

FROM node:26.15.1-alpine
COPY --from=build /package /package
# Probes of lnd's containers call lncli. Their `timeout` leaves orphans, which tini reaps.
# hadolint ignore=DL3018
RUN apk add --no-cache tini && \
    npm install --global --ignore-scripts /package/leaderlab-*.tgz && npm cache clean --force && rm -r /package && \
    printf '#!/bin/sh\nexec leaderlab lncli "$@"\n' > /usr/local/bin/lncli && chmod +x /usr/local/bin/lncli
USER 1000:1000
WORKDIR /home/node
EXPOSE 10009 8080
# Healthy is the node that serves: of a cluster, the leader.
HEALTHCHECK --interval=5s --timeout=5s --retries=2 \
    CMD ["sh", "-c", "timeout 4 lncli --network=regtest state | grep -qE '\"state\": *\"SERVER_ACTIVE\"'"]
ENTRYPOINT ["/sbin/tini", "-s", "--", "leaderlab"]
CMD ["lnd", "--noseedbackup", "--bitcoin.regtest", "--db.backend=bolt", "--rpclisten=0.0.0.0:10009", "--restlisten=0.0.0.0:8080"]
