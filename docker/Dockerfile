# A Millrace broker that can replace apache/kafka; see docs/guides/docker.md. Build from the root of the source tree:
#   docker build -f docker/Dockerfile -t millrace .
FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /build
COPY docker/kafka-tools.xml docker/
RUN mvn -q -B -ntp -f docker/kafka-tools.xml org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory=/build/kafka-tools
COPY pom.xml LICENSE ./
COPY .mvn .mvn
COPY src/main src/main
RUN mvn -q -B -ntp -DskipTests -Dmaven.test.skip=true -Dquick -Pnotices package
COPY bin/millrace bin/share-classes bin/
COPY docker docker
RUN docker/install /image target/millrace.jar kafka-tools

FROM eclipse-temurin:25-jre
# Health checks that were written for Kafka often use nc.
RUN apt-get update && apt-get install -y --no-install-recommends curl netcat-openbsd && rm -rf /var/lib/apt/lists/* \
    && useradd --system --uid 10001 --no-create-home millrace
COPY --from=build /image/ /
# A new volume gets the permissions of its directory. Kafka's are open to all users, because Compose files often set user 1000.
# Testcontainers for Rust writes its start script to /opt/kafka. OpenShift runs a container as any user of the root group.
RUN install -d -o millrace -g root -m 775 /var/lib/millrace \
    && install -d -m 1777 /var/lib/kafka /var/lib/kafka/data /tmp/kafka-logs /tmp/kraft-combined-logs /opt/kafka \
    && /opt/millrace/bin/millrace --create-archive
USER 10001
WORKDIR /var/lib/millrace
# By default, the broker advertises the container address that the client connected to. With a mapped port, set
# MILLRACE_ADVERTISED_LISTENERS, as compose.yaml does. These values are defaults: every other config source overrides them.
ENV MILLRACE_LISTENERS=PLAINTEXT://0.0.0.0:9092 \
    MILLRACE_LOG_DIRS=/var/lib/millrace \
    MILLRACE_ENTRY_POINT=none
VOLUME /var/lib/millrace
EXPOSE 9092
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=5s --start-period=5s --retries=3 CMD ["/opt/millrace/bin/healthcheck"]
ENTRYPOINT ["/opt/millrace/bin/entrypoint"]
CMD ["start"]
# Labels are inherited, so the version needs a default. The release workflow passes all three arguments.
ARG VERSION=dev
ARG REVISION
ARG SOURCE
LABEL org.opencontainers.image.title="Millrace" \
      org.opencontainers.image.description="A Kafka-compatible log broker" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.ref.name="millrace" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION" \
      org.opencontainers.image.source="$SOURCE"
