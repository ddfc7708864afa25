# Follows docs/migrate-containers.md for a name server that Compose 1, Compose 2 or plain Docker starts. Each check continues with
# the state that the previous one has left.
# shellcheck shell=bash source-path=SCRIPTDIR disable=SC2154 # guest.sh sets the variables
. "$tests/engine.sh"

project=/home/admin/project
apache=apache/rocketmq:5.3.3

block() {
    manual migrate-containers.md "$@"
}

# Runs commands of the manual in a new shell with its variables.
follow() {
    as_operator "cd $project; $load_variables; $1"
}

# Adapts a text of the manual to the current Compose command, and to a single name server with the name ns.
adapt() {
    sed "s/;ns2:9876;ns3:9876//; s/ns1/ns/; s/docker compose/$compose/"
}

container() {
    docker ps -q --filter "label=com.docker.compose.service=$1"
}

broker_process() {
    docker inspect -f '{{.Id}} {{.State.StartedAt}}' "$(container broker)"
}

# Writes the Compose file, with the standard input in the service of the name server.
write_file() {
    cat >docker-compose.yml <<END
services:
  ns:
$(sed 's/^/    /')
    $user
    command: sh mqnamesrv
    healthcheck: {disable: true} # its JVMs would overload the emulation
  broker:
    image: $apache
    command: sh mqbroker -n ns:9876
    $dependency: [ns]
END
}

# Checks the image of the name server, and that the cluster is intact, also after a plain up -d: serves IMAGE
serves() {
    prints "^$1\$" docker inspect -f '{{.Config.Image}}' "$(container ns)"
    $compose up -d
    broker_process | cmp - broker-process
    await prints :10911 route "$(address_of "$(container ns)")"
    has_order "$(address_of "$(container ns)")" broker-a:4
}

images_are_built() {
    start_docker
    install -D /share/docker-compose /usr/local/lib/docker/cli-plugins/docker-compose
    as_operator "$(unpack_commands; manual install.md 'Build and unpack' 3)"
    as_operator "cd namesrv-server/target; $(manual install.md 'As a container' 1 | head -n 2)"
    docker tag "$image" namesrv:next
    docker build -t $apache -f - /share/rocketmq <<END
FROM eclipse-temurin:25-jre
RUN useradd -m -u 3000 rocketmq && install -d -o rocketmq /home/rocketmq/namesrv
COPY . /home/rocketmq/rocketmq-5.3.3
USER rocketmq
WORKDIR /home/rocketmq/rocketmq-5.3.3/bin
END
}

replacement_keeps_the_broker_and_the_order_configuration() {
    $compose version
    block '1. Prepare' 1 | adapt | install -o admin -m 644 /dev/stdin namesrv.env
    printf '%s\n' "image: $apache" "$volumes" | write_file
    $compose up -d
    await prints :10911 route "$(address_of "$(container ns)")"
    save_order "$(address_of "$(container ns)")" broker-a:4
    broker_process >broker-process

    prints 'broker.* links=\[\] network=[a-z]+_default ' follow "$(block '2. Protect the messages' 1)"
    follow "$(block '3. Copy the key/value settings' 1; block '3. Copy the key/value settings' 2)"
    block '4. Switch' 1 | adapt | write_file
    follow "$(block '4. Switch' 2)"

    check_result
    follow "$(block '5. Verify' 1)" >verified
    grep '^kvConfigPath  */home/rocketmq/namesrv/kvConfig.json ' verified
    grep broker-a:4 verified
    serves "$image"
}

upgrade_keeps_them() {
    prints "^/home/rocketmq/namesrv $project/ns-data" follow "$(manual upgrade.md 'With containers' 1)"
    sed -i "s/$image/namesrv:next/" docker-compose.yml
    follow "$(manual upgrade.md 'With containers' 2)"
    serves namesrv:next
}

way_back_keeps_them() {
    prints comparePeers follow "$(manual migrate.md 'Review your settings' 1)"
    # shellcheck disable=SC2016 # the manual's shell expands the variable
    directory=$(follow 'dirname "$KV"')
    printf '%s\n' "image: $apache" "volumes: ['./ns-data:$directory']" | write_file
    follow "$(block '4. Switch' 2)"
    serves $apache
}

plain_up_with_a_changed_image_recreates_the_broker() {
    previous=$(container broker)
    docker inspect "$previous"
    echo "image: $image" | write_file
    $compose up -d
    prints 'No such' docker inspect "$previous"
}

# Replaces the broker's container with one that is linked to the name server: run_linked_broker MOUNT
run_linked_broker() {
    docker rm -f broker
    docker run -d --name broker --restart=always --link ns:namesrv -v "$project/$1" $apache sh mqbroker -n namesrv:9876
}

store_beside_its_mount_is_found_and_moved() {
    docker run -d --name ns $apache sh mqnamesrv
    run_linked_broker store:/root/store
    await prints :10911 route "$(address_of ns)"
    save_order "$(address_of ns)" broker-a:4
    docker exec broker sh -c 'echo message >~/store/commitlog/0'

    prints '^/broker links=\[/ns:.* rm=false' follow "$(block '2. Protect the messages' 1)"
    follow "$(block "Check a broker's store" 1)" | sort >found
    printf '%s\n' /home/rocketmq/store/{commitlog,consumequeue} "/root/store $project/store" | diff -B - found
    prints '^commitlog$' follow "BROKER=broker; $(block 'Move the store to a volume' 1)"
    run_linked_broker broker-store:/home/rocketmq/store
    docker exec broker sh -c 'echo another >>~/store/commitlog/0'
}

linked_broker_that_is_recreated_returns_with_its_messages() {
    follow "$(block '3. Copy the key/value settings' 1; block '3. Copy the key/value settings' 2)"
    docker rm -f ns
    docker run -d --name ns --no-healthcheck -e NAMESRV_CONF_KV_CONFIG_PATH=/home/rocketmq/namesrv/kvConfig.json \
        -v $project/ns-data:/home/rocketmq/namesrv "$image" sh mqnamesrv
    prints 'Cannot link' docker restart -t 0 broker
    run_linked_broker broker-store:/home/rocketmq/store

    kill -KILL "$(docker inspect -f '{{.State.Pid}}' broker)"
    await prints '^1 running$' docker inspect -f '{{.RestartCount}} {{.State.Status}}' broker
    check_result
    has_order "$(address_of ns)" broker-a:4
    prints '^message another$' docker exec broker xargs -a /home/rocketmq/store/commitlog/0
}

# Runs checks in a new project: check_project PART FUNCTION...
check_project() (
    rm -rf $project
    install -d -o admin $project
    cd $project || return
    check "$@"
    { remove_containers && docker network prune -f; } >"$logs/$1-containers.log" 2>&1
)

check compose images_are_built

load_variables=$(block '1. Prepare' 2)
whole_path=(replacement_keeps_the_broker_and_the_order_configuration upgrade_keeps_them way_back_keeps_them
    plain_up_with_a_changed_image_recreates_the_broker)
compose=docker-compose dependency=links user='' volumes='volumes: [/home/rocketmq/namesrv]'
check_project compose-1-anonymous-volume "${whole_path[@]}"
compose='docker compose' dependency=depends_on volumes=''
check_project compose-2 "${whole_path[@]}"
compose='docker compose -p other' user='user: root'
check_project compose-2-root replacement_keeps_the_broker_and_the_order_configuration way_back_keeps_them

load_variables="SERVICE=ns; $({
    manual_inline migrate-containers.md 'With plain Docker' CONTAINER=
    manual_inline migrate-containers.md 'With plain Docker' NS=
} | sed s/NAME/ns/)"
check_project plain-docker store_beside_its_mount_is_found_and_moved linked_broker_that_is_recreated_returns_with_its_messages
stop_docker >&2
