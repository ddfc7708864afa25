# The steps of docs/migrate*.md that do not depend on what starts the name server, and the assertions about their results.
# shellcheck shell=bash disable=SC2154 # guest.sh sets the variables

units=/etc/systemd/system
# This address belongs to the operators' network of the production setup. The broker connects from its own network.
server=10.0.0.1
ip address replace $server dev lo
ip address replace 10.2.0.1 dev lo

# Runs commands of the manual in a new shell with its variables: as the user of the name server, or as the operator if they
# contain sudo.
follow() {
    local commands="cd /etc/rocketmq; . ./namesrv.env; $1"
    case $1 in
        *sudo*) as_operator "$commands" ;;
        *) timeout 30m runuser -u "$(</root/account)" -- bash -exc "$commands" ;;
    esac
}

# Runs code blocks of a section, each in its own shell: follow_blocks PAGE HEADING NUMBER...
follow_blocks() {
    local number
    for number in "${@:3}"; do
        follow "$(manual "$1" "$2" "$number")"
    done
}

migrate() {
    follow_blocks migrate.md "$@"
}

production() {
    follow_blocks migrate-production.md "$@"
}

controller() {
    follow_blocks migrate-controller.md "$@"
}

server_pids() {
    pgrep -f '^[^ ]*java .*NamesrvStartup'
}

broker_pid() {
    pgrep -of '^bash -c .*simulate_broker'
}

# Changes the order configuration, so that an older copy of its file cannot pass a check.
change_order() {
    save_order $server "$1"
    echo "$1" >/root/order
}

# Checks that exactly the intended server runs, with the same broker and order configuration: serves apache|namesrv UNIT
serves() {
    local class=io.namesrv.server
    [ "$1" = namesrv ] || class=org.apache.rocketmq.namesrv
    await prints :10911 route $server
    test "$(server_pids | wc -l)" = 1
    grep -zxF "$class.NamesrvStartup" "/proc/$(server_pids)/cmdline"
    grep "/$2.service\$" "/proc/$(server_pids)/cgroup"
    fails prints 'namesrv.*(auto-restart|failed)' systemctl list-units --all
    has_order $server "$(</root/order)"
    broker_pid | cmp - /root/broker-pid
}

serves_after_kill() {
    local pid
    serves "$@"
    pid=$(server_pids)
    kill -KILL "$pid"
    await test ! -d "/proc/$pid"
    serves "$@"
}

serves_after_boot() {
    await broker_pid >/root/broker-pid
    serves "$@"
}

# Removes everything that an earlier scenario has started or stored.
reset_machine() {
    local name
    systemctl stop 'rocketmq-*' 'namesrv*' supervisor
    pkill -KILL -f '^[^ ]*java |^bash -c .*simulate_broker' || :
    for name in rocketmq namesrv; do
        pkill -KILL -u $name || :
        userdel -fr $name || :
    done
    rm -rf $units/{.,*.wants}/{rocketmq-,namesrv,supervisor}* /etc/{rocketmq,namesrv*,supervisor/conf.d/*} /var/{lib,log}/namesrv \
        /root/{namesrv,.rocketmq_data,logs,store} /etc/init.d/rocketmq-all /opt/namesrv* /usr/local/bin/mqnamesrv
    systemctl daemon-reload
    systemctl reset-failed
}

# Installs both servers, and a broker with these lines in its section [Unit]: install_machine ACCOUNT UNIT [LINE...]
install_machine() {
    reset_machine
    echo "$1" >/root/account
    grep ns1 /etc/hosts || echo "$server ns1 ns2 ns3" >>/etc/hosts
    [ -d /opt/rocketmq ] || cp -r /share/rocketmq /opt
    useradd -m rocketmq
    install -d -o "$1" /etc/rocketmq
    echo orderMessageEnable=true | install -o "$1" -m 644 /dev/stdin /etc/rocketmq/namesrv.properties
    as_operator "$(unpack_commands; manual install.md 'Build and unpack' 3)"
    # With the optimizing compiler, the JVM can crash under qemu.
    manual migrate.md '2. Create a start script' 2 |
        sed "s/;ns2:9876;ns3:9876//; s/rocketmq-namesrv/$2/; s/^ACCOUNT=rocketmq/ACCOUNT=$1/
            s/^JVM_OPTIONS=\"/&-XX:TieredStopAtLevel=1/" |
        install -o "$1" -m 644 /dev/stdin /etc/rocketmq/namesrv.env
    printf '%s\n' '[Unit]' "${@:3}" '[Service]' 'ExecStart=/opt/rocketmq/bin/mqbroker -n 10.2.0.1:9876' \
        '[Install]' WantedBy=multi-user.target >$units/rocketmq-broker.service
}

# Waits for Apache's server, and follows the steps before the switch. MigrateDocFieldTest runs the last block of step 3, because
# the requests of mqadmin time out in the emulation, and compare needs a second server.
prepare() {
    await prints :10911 route $server
    broker_pid >/root/broker-pid
    change_order broker-a:4
    # shellcheck disable=SC2016 # the manual's shell expands the variable
    prints "CGroup: .*/$(follow 'echo "$UNIT"')" migrate '1. Find what starts the server' 1
    prints NamesrvStartup migrate '2. Create a start script' 1
    migrate '2. Create a start script' 3
    follow "${1:-:}"
    manual_inline migrate.md '3. Check the settings' comparePeers= | sed 's/;.*//' >>/etc/rocketmq/namesrv.properties
    repair_settings
    prints '^ok' migrate '3. Check the settings' 1
}

# Applies the repairs that the check of step 3 prints. It always names the stand-in's TLS mode.
repair_settings() {
    fails migrate '3. Check the settings' 1 | tee /root/check
    sed -i "s/^export JAVA_OPT=\"/&$(sed -n 's/.* JAVA_OPT: //p' /root/check | xargs)/" /etc/rocketmq/namesrv.env
    sed -nE 's/.*[;,] (or )?set ([a-zA-Z]+=)/\2/p' /root/check >>/etc/rocketmq/namesrv.properties
}

# Does the same after it has started the broker's unit: start_and_prepare [COMMANDS BEFORE STEP 3]
start_and_prepare() {
    systemctl enable --now rocketmq-broker
    prepare "$@"
}

# Upgrades to a new directory, and restarts the server with the manual's command that contains a text: upgrade TEXT
upgrade() {
    local heading='With your own unit or script' directory
    directory=$(as_operator "$(unpack_commands); echo \$DIR")
    follow "DIR=$directory; $(manual upgrade.md "$heading" 1)"
    follow "DIR=$directory; $(manual upgrade.md "$heading" 2)"
    follow "$(manual_inline upgrade.md "$heading" "$1")"
    await server_pids
    grep -qF "$directory/" "/proc/$(server_pids)/cmdline"
}

install_service() {
    manual install.md 'Three servers for production' 1 | install -o admin -m 644 /dev/stdin /home/admin/namesrv.properties
    follow "cd; $(manual migrate-production.md '1. Install the service' 1)"
    follow "cd; $(manual install.md 'Three servers for production' 2 | sed /daemon-reload/q)"
    printf '[Service]\nEnvironment=JAVA_OPT_EXT=-XX:TieredStopAtLevel=1\n' | install -D -m 644 /dev/stdin $units/namesrv.service.d/override.conf
    systemctl daemon-reload
}

start_service() {
    production '3. Start the service' 1 2
    serves namesrv namesrv
    change_order broker-a:2
}
