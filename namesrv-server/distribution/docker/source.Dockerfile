# Builds the image from the sources, without Java or Maven on the host. In the root directory of a clone, run:
#     docker build -f namesrv-server/distribution/docker/source.Dockerfile -t namesrv:3.2.0 .
ARG JRE=eclipse-temurin:25-jre
ARG MAVEN=maven:3.10-eclipse-temurin-25
ARG VERSION=3.2.0

FROM ${MAVEN} AS compile
WORKDIR /source
COPY . .
RUN mvn -B -ntp package -Dmaven.test.skip -DskipArchive -pl namesrv-server/distribution -am \
    && chmod -R go+rX namesrv-server/target/namesrv

FROM ${JRE} AS build
ARG VERSION
# Copies the directory instead of unpacking the archive, because the tar of the base images fails on old Docker hosts.
COPY --from=compile /source/namesrv-server/target/namesrv /home/rocketmq/namesrv-${VERSION}
# The rest is the same as in Dockerfile. One file cannot serve both, because Docker's classic builder also runs unused stages.
WORKDIR /home/rocketmq
RUN mv namesrv-${VERSION} rocketmq-${VERSION} && ln -s rocketmq-${VERSION} rocketmq-current
# Commands that were written for Apache's image contain the directory of its version, such as /home/rocketmq/rocketmq-4.9.4.
RUN for apache in 4.5.0 4.5.1 4.5.2 4.6.0 4.6.1 4.7.0 4.7.1 4.8.0 4.9.0 4.9.1 4.9.2 4.9.3 4.9.4 4.9.5 4.9.6 4.9.7 4.9.8 \
        5.0.0 5.1.0 5.1.1 5.1.2 5.1.3 5.1.4 5.2.0 5.3.0 5.3.1 5.3.2 5.3.3 5.3.4 5.4.0 5.5.0 5.5.1; do \
        [ -e rocketmq-$apache ] || ln -s rocketmq-${VERSION} rocketmq-$apache; \
    done
# Guides for Apache's image mount an edited runserver.sh over this one. mqnamesrv then uses the copy.
RUN cp rocketmq-current/bin/runserver.sh rocketmq-current/bin/runserver-original.sh
# Only mqnamesrv is on the PATH, because bin/mqadmin would hide RocketMQ's tool in a derived image.
RUN mkdir rocketmq-current/path && ln -s ../bin/mqnamesrv rocketmq-current/path/mqnamesrv
# Shortens starts and commands. Only the JVM that made the class archive can use it, and only with these jars in this place.
# The server also starts without it.
RUN rocketmq-current/bin/mqnamesrv class-archive || true

FROM ${JRE}
ARG VERSION
COPY --from=build /home/rocketmq /home/rocketmq
# Group 0 owns the home directory: some clusters, such as OpenShift, run containers with a random uid in this group.
# A named volume gets the owner of the directory that it hides. Without such a directory, it would belong to root.
RUN echo rocketmq:x:3000: >>/etc/group \
    && echo rocketmq:x:3000:3000::/home/rocketmq:/bin/sh >>/etc/passwd \
    && cd /home/rocketmq \
    && for dir in . rocketmq-${VERSION}/conf namesrv logs logs/rocketmqlogs \
        .rocketmq_data .rocketmq_data/namesrv .rocketmq_data/namesrv/routeinfo; do \
        mkdir -p $dir && chown 3000:0 $dir && chmod 775 $dir || exit; \
    done
ENV HOME=/home/rocketmq \
    PATH=${PATH}:/home/rocketmq/rocketmq-${VERSION}/path \
    ROCKETMQ_HOME=/home/rocketmq/rocketmq-${VERSION} \
    NAMESRV_DEFAULT_METRICS_PORT=9557 \
    NAMESRV_DEFAULT_METRICS_BIND_ADDRESS=0.0.0.0
USER 3000:3000
WORKDIR ${ROCKETMQ_HOME}/bin
EXPOSE 9876 9557
# Queries the metrics port first. The file for -c can move, disable or protect the admin server, and this command does not know
# that file.
HEALTHCHECK --interval=30s --timeout=10s --start-period=30s \
    CMD ./mqnamesrv health --ready --admin "127.0.0.1:${NAMESRV_CONF_METRICS_PORT:-$NAMESRV_DEFAULT_METRICS_PORT}" || ./mqnamesrv health --ready
ENTRYPOINT ["./docker-entrypoint.sh"]
CMD ["nameserver"]
