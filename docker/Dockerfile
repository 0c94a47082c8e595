# A Millrace broker. Build from the root of the source tree:
#   docker build -f docker/Dockerfile -t millrace .
FROM maven:3.9-eclipse-temurin-17 AS build
WORKDIR /build
COPY pom.xml ./
COPY .mvn .mvn
COPY src/main src/main
RUN mvn -q -B -ntp -DskipTests -Dmaven.test.skip=true -Dquick package

FROM eclipse-temurin:17-jre
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/* \
    && useradd --system --uid 10001 --no-create-home millrace \
    && install -d -o millrace -g millrace /var/lib/millrace
COPY --from=build /build/target/millrace.jar /opt/millrace/lib/millrace.jar
COPY bin/millrace bin/share-classes docker/healthcheck /opt/millrace/bin/
RUN ln -s lib/millrace.jar /opt/millrace/millrace.jar
USER millrace
WORKDIR /var/lib/millrace
# By default, the broker advertises the container address that the client connected to. With a mapped port, set
# MILLRACE_ADVERTISED_LISTENERS, as compose.yaml does.
ENV MILLRACE_LISTENERS=PLAINTEXT://0.0.0.0:9092 \
    MILLRACE_LOG_DIRS=/var/lib/millrace
VOLUME /var/lib/millrace
EXPOSE 9092
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=5s --start-period=5s --retries=3 CMD ["/opt/millrace/bin/healthcheck"]
# The script sizes the heap and direct memory from the container's memory limit.
ENTRYPOINT ["/opt/millrace/bin/millrace"]
CMD ["start"]
