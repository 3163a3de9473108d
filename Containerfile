# The image of Quorate. In a checkout or an unpacked tarball:
#
#   docker build -f Containerfile -t quorate:0.1.0-SNAPSHOT .
#
# It runs without root, and writes only to /var/lib/quorate. See docs/operate/deploy.md.
FROM docker.io/library/maven:3.10-eclipse-temurin-25 AS build
WORKDIR /source
COPY . .
RUN deploy/stage-image /image

FROM docker.io/library/debian:13-slim
# curl is for health checks, and for the chart's question about the zone.
RUN apt-get update \
    && apt-get install -y --no-install-recommends curl libstdc++6 \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 quorate \
    && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/quorate --shell /usr/sbin/nologin quorate \
    && install -d -o 10001 -g 0 -m 770 /var/lib/quorate /var/lib/quorate/tls
COPY --from=build /image/opt/quorate /opt/quorate
ENV PATH=/opt/quorate/bin:$PATH
ENV QUORATE_CACERT=/var/lib/quorate/tls/trusted.crt
LABEL org.opencontainers.image.title="Quorate" \
    org.opencontainers.image.description="A replicated, durable store that speaks the Redis protocol" \
    org.opencontainers.image.licenses="Apache-2.0"

# A number, so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
WORKDIR /var/lib/quorate
VOLUME /var/lib/quorate
# Clients, cluster clients, operators, other nodes.
EXPOSE 6379 7379 8379 16379
ENTRYPOINT ["/opt/quorate/bin/container-entry"]
CMD ["start", "--config", "/opt/quorate/conf/container.conf"]
