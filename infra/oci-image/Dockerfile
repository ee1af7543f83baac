# Controller image for OCI Functions. It contains a Java 25 runtime (Oracle's Java images stop at 17), the function's
# jars and a class data archive. .ci/build-image builds it for a release. The jars come from the build context `jars`:
#
#     docker build --platform linux/amd64 --build-context jars=functions/oci/target/image --tag IMAGE infra/oci-image
#
# OCI Functions sets FN_FORMAT=http-stream and FN_LISTENER=unix:…, the socket on which the function must serve HTTP. The
# container gets no network port and no privileges.

# Tags are mutable. To pin the images you tested, pass the digests from `docker buildx imagetools inspect IMAGE`:
#
#     --build-arg JDK_IMAGE=eclipse-temurin:25-jdk@sha256:… --build-arg BASE_IMAGE=oraclelinux:9-slim@sha256:…
# checkov:skip=CKV_DOCKER_2:OCI Functions starts and replaces the container, which has no port to check.
# checkov:skip=CKV_DOCKER_7:The two arguments give each base image a tag.
ARG JDK_IMAGE=eclipse-temurin:25-jdk
ARG BASE_IMAGE=oraclelinux:9-slim

FROM ${JDK_IMAGE} AS build

# The modules that `jdeps --print-module-deps` lists for the OCI SDK, Jersey and Jackson, except optional debugger
# modules. Micronaut needs jdk.zipfs to read jars.
RUN jlink \
      --add-modules java.base,java.desktop,java.logging,java.management,java.naming,java.security.jgss,java.sql,java.xml,jdk.unsupported,jdk.zipfs \
      --strip-debug --no-header-files --no-man-pages --compress zip-6 \
      --output /function/runtime
COPY java.options /function/
# jlink omits the default class archive. Create it with the same options as at run time.
RUN /function/runtime/bin/java @/function/java.options -Xshare:dump

# Strip signatures. Oracle's jars are signed, so Java would verify each class and archive none. The image digest
# protects the contents.
WORKDIR /function/app
COPY --from=jars *.jar /jars/
RUN for jar in /jars/*.jar; do \
      mkdir /open && cd /open && jar --extract --file "$jar" \
      && rm -f META-INF/*.SF META-INF/*.RSA META-INF/*.DSA META-INF/*.EC \
      && jar --create --no-manifest --file "/function/app/$(basename "$jar")" . \
      && cd / && rm -r /open || exit 1; \
    done
COPY ImagePriming.java /
RUN javac -d /priming /ImagePriming.java

FROM ${BASE_IMAGE}

# OCI Functions runs every container as this user, regardless of the image.
RUN groupadd --gid 1000 fn && useradd --uid 1000 --gid fn fn

COPY --from=build /function /function
COPY --from=build /priming /priming
# Create the archive in place. Java rejects it if the path, order, size or timestamp of the jars changes.
RUN printf -- '-cp %s' "$(echo /function/app/*.jar | tr ' ' ':')" >/function/classpath \
    && /function/runtime/bin/java -cp /priming ImagePriming \
      /function/runtime/bin/java @/function/java.options -Xlog:disable \
      -XX:ArchiveClassesAtExit=/function/handoff.jsa @/function/classpath dev.handoff.oci.FnMain \
    && test -s /function/handoff.jsa && rm -r /priming

WORKDIR /function
USER 1000:1000

ENTRYPOINT ["/function/runtime/bin/java", "@/function/java.options", "-XX:SharedArchiveFile=/function/handoff.jsa", "@/function/classpath", "dev.handoff.oci.FnMain"]
