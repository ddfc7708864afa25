# Functions for the parts that use the guest's Docker engine.
# shellcheck shell=bash disable=SC2034,SC2154 # guest.sh sets the variables, and the parts use these

image=$(basename /share/namesrv-*.tar.gz .tar.gz | sed 's/-/:/')
export COMPOSE_HTTP_TIMEOUT=$patience
echo 'Defaults env_keep += "COMPOSE_HTTP_TIMEOUT"' >/etc/sudoers.d/compose

# Starts Docker with the stand-in for the base image. Without the optimizing compiler, the emulation is faster.
start_docker() {
    systemctl start docker
    fails prints eclipse-temurin docker images || return 0
    docker import -c 'ENV JAVA_HOME=/opt/java/openjdk' -c 'ENV PATH=/opt/java/openjdk/bin:/usr/sbin:/usr/bin:/sbin:/bin' \
        -c 'ENV JAVA_OPT=-XX:TieredStopAtLevel=1' - eclipse-temurin:25-jre </share/base-image.tar
}

stop_docker() {
    systemctl stop docker.socket docker containerd
    rm -rf /opt/namesrv* /usr/local/bin/mqnamesrv
}

address_of() {
    docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$1"
}

# Prints the logs of all containers, and removes them.
remove_containers() {
    docker ps -aq | xargs -rn 1 docker logs
    docker ps -aq | xargs -r docker rm -f
}
