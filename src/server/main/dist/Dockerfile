# docker build -t lightraft .
# docker run --read-only --tmpfs /tmp -v DIRECTORY:/data lightraft 0
#
# DIRECTORY has lightraft.toml, and belongs to user 10001. For clusters see helm/, kubernetes/ and compose/.
FROM docker.io/library/eclipse-temurin:25-jre
# For probes, and for calls of /admin from within.
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*
COPY bin /opt/lightraft/bin
COPY lib /opt/lightraft/lib
RUN /opt/lightraft/bin/lightraft train && install -d -o 10001 -g 10001 /data
USER 10001
WORKDIR /data
ENTRYPOINT ["/opt/lightraft/bin/lightraft"]
