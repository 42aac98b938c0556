# docker build -t lightraft .
# docker run --stop-timeout 20 --read-only --tmpfs /tmp -v DIRECTORY:/data lightraft 0
#
# DIRECTORY must contain lightraft.toml, and be owned by user 10001. For clusters see helm/, kubernetes/ and compose/.
FROM docker.io/library/eclipse-temurin:25-jre
# curl is for health checks, and for calling /admin from inside the container.
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*
COPY bin /opt/lightraft/bin
COPY lib /opt/lightraft/lib
RUN /opt/lightraft/bin/lightraft train && install -d -o 10001 -g 10001 /data
USER 10001
WORKDIR /data
ENTRYPOINT ["/opt/lightraft/bin/lightraft"]
