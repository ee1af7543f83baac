# The controller's function for OCI Functions: a Java 25 runtime of its own, because Oracle's images for
# Java end at 17, the function's jars, and an archive of the classes that it starts with. How to build and
# push it: docs/oci.md. The function's jars are the build context `jars`:
#
#     docker build --platform linux/amd64 --build-context jars=functions/oci/target/image --tag IMAGE infra/oci-image
#
# OCI Functions starts a container with FN_FORMAT=http-stream and FN_LISTENER=unix:…, a path on which
# the function has to listen for HTTP. It is never given a network port, nor any privilege.

# Tags can be pointed to other images. To pin what you have tested, give the digests that
# `docker buildx imagetools inspect IMAGE` prints:
#
#     --build-arg JDK_IMAGE=eclipse-temurin:25-jdk@sha256:… --build-arg BASE_IMAGE=oraclelinux:9-slim@sha256:…
ARG JDK_IMAGE=eclipse-temurin:25-jdk
ARG BASE_IMAGE=oraclelinux:9-slim

FROM ${JDK_IMAGE} AS build

# What the OCI SDK, Jersey and Jackson ask for by `jdeps --print-module-deps`, but for the debuggers' modules
# that a library offers to be loaded by; and jdk.zipfs, with which Micronaut looks into jars.
RUN jlink \
      --add-modules java.base,java.desktop,java.logging,java.management,java.naming,java.security.jgss,java.sql,java.xml,jdk.unsupported,jdk.zipfs \
      --strip-debug --no-header-files --no-man-pages --compress zip-6 \
      --output /function/runtime
COPY java.options /function/
# jlink leaves the archive of common classes out. It has to be made with the options that it is used with.
RUN /function/runtime/bin/java @/function/java.options -Xshare:dump

# Without signatures: Java checks the signature of each class that it loads from a signed jar, as Oracle's are,
# and archives none of them. What is in the image is vouched for by the image's digest.
WORKDIR /function/app
COPY --from=jars *.jar /jars/
RUN for jar in /jars/*.jar; do \
      mkdir /open && cd /open && jar --extract --file "$jar" \
      && rm -f META-INF/*.SF META-INF/*.RSA META-INF/*.DSA META-INF/*.EC \
      && jar --create --no-manifest --file "/function/app/$(basename "$jar")" . \
      && cd / && rm -r /open || exit 1; \
    done
COPY Rehearsal.java /
RUN javac -d /rehearsal /Rehearsal.java

FROM ${BASE_IMAGE}

# OCI Functions runs every container as this user, whatever an image says.
RUN groupadd --gid 1000 fn && useradd --uid 1000 --gid fn fn

COPY --from=build /function /function
COPY --from=build /rehearsal /rehearsal
# In this very place, since an archive is refused where its jars have another path, order, size or time.
RUN printf -- '-cp %s' "$(echo /function/app/*.jar | tr ' ' ':')" >/function/classpath \
    && /function/runtime/bin/java -cp /rehearsal Rehearsal \
      /function/runtime/bin/java @/function/java.options -Xlog:disable \
      -XX:ArchiveClassesAtExit=/function/handoff.jsa @/function/classpath dev.handoff.oci.FnMain \
    && test -s /function/handoff.jsa && rm -r /rehearsal

WORKDIR /function
USER 1000:1000

ENTRYPOINT ["/function/runtime/bin/java", "@/function/java.options", "-XX:SharedArchiveFile=/function/handoff.jsa", "@/function/classpath", "dev.handoff.oci.FnMain"]
