# Follows docs/migrate*.md for Apache's name server under systemd and supervisord. A check continues with the state that the
# previous one has left, unless it calls install_machine.
# shellcheck shell=bash source-path=SCRIPTDIR disable=SC2154 # guest.sh sets the variables
. "$tests/migration-steps.sh"

# Writes a common unit for Apache's server. Only a broker's dependency starts it at boot: write_unit [ARGUMENT...]
write_unit() {
    cat >$units/rocketmq-namesrv.service <<END
[Service]
ExecStart=/opt/rocketmq/bin/mqnamesrv $*
ExecStop=/opt/rocketmq/bin/mqshutdown namesrv
Restart=on-failure
RestartSec=5
END
}

# Edits the units that the manual's command lists. systemctl edit needs a terminal, which script provides.
weaken_dependencies() {
    local name edit
    edit=$(manual_inline migrate.md 'If a unit depends on the name server' 'systemctl edit')
    for name in $(migrate 'With systemd' 1 | cut -d = -f 2 | sort -u); do
        SYSTEMD_EDITOR='sed -Ei s/^(Requires|BindsTo|PartOf)=/Wants=/' script -qec "$(sed "s/^sudo //; s/NAME/$name/" <<<"$edit")" /dev/null
    done
}

unit_that_a_broker_requires_runs_namesrv() {
    install_machine root rocketmq-namesrv {After,Requires}=rocketmq-namesrv.service
    write_unit
    start_and_prepare
    weaken_dependencies
    migrate 'With systemd' 2
    check_result
    serves_after_kill namesrv rocketmq-namesrv
}

upgrade_keeps_the_unit_and_the_broker() {
    upgrade systemctl
    serves namesrv rocketmq-namesrv
}

reboot_starts_namesrv_in_the_old_unit() {
    serves_after_boot namesrv rocketmq-namesrv
}

production_setup_replaces_the_old_unit() {
    # Apache's server ran without this file, so step 3 has turned the setting off. Only a changed value shows that it is copied.
    sed -i /^orderMessageEnable=false/d /etc/rocketmq/namesrv.properties
    install_service
    production '2. Stop the previous server' 1
    start_service
    check_result
    prints 'orderMessageEnable +true' production '3. Start the service' 3
    serves_after_kill namesrv namesrv
}

reboot_starts_only_the_production_setup() {
    serves_after_boot namesrv namesrv
}

way_back_restores_the_old_unit() {
    prints adminAllowCidrs migrate 'Review your settings' 1
    production 'Go back' 1
    migrate 'Restore the old command' 1
    serves_after_kill apache rocketmq-namesrv
}

reboot_starts_apaches_server() {
    serves_after_boot apache rocketmq-namesrv
}

forking_unit_with_hooks_our_name_and_java_8_runs_namesrv() {
    install_machine rocketmq namesrv {After,BindsTo,PartOf}=namesrv.service
    # namesrv reads the version from the file release.
    printf '#!/bin/sh\nexec java "$@"\n' | install -D /dev/stdin /opt/java8/bin/java
    echo 'JAVA_VERSION="1.8.0_412"' >/opt/java8/release
    printf 'JAVA_HOME=/opt/java8\nROCKETMQ_HOME=/opt/rocketmq\n' >/etc/rocketmq/environment
    tee /root/own-unit >$units/namesrv.service <<'END'
[Service]
Type=forking
User=rocketmq
EnvironmentFile=/etc/rocketmq/environment
ExecStart=/bin/sh -c 'sh /opt/rocketmq/bin/mqnamesrv & echo $! >/home/rocketmq/pid'
ExecStartPost=/bin/sleep 1
ExecStop=/opt/rocketmq/bin/mqshutdown namesrv
PIDFile=/home/rocketmq/pid
RemainAfterExit=yes
KillMode=process
Restart=always
[Install]
WantedBy=multi-user.target
END
    systemctl enable namesrv
    start_and_prepare
    weaken_dependencies
    migrate 'With systemd' 2
    serves_after_kill namesrv namesrv
}

step_3_fails_for_another_user_than_the_servers() {
    prints "run this command as the server's user" as_operator "cd /etc/rocketmq; . ./namesrv.env; $(manual migrate.md '3. Check the settings' 1)"
}

unit_with_our_name_survives_an_upgrade_and_the_production_setup() {
    as_operator "$(unpack_commands; manual upgrade.md 'With the production setup' 2)"
    serves namesrv namesrv
    production '1. Install the service' 2
    install_service
    start_service
    prints '^namesrv$' ps -o user= "$(server_pids)"
    production 'Go back' 1 2
    migrate 'Restore the old command' 1
    serves apache namesrv
    cmp /root/own-unit $units/namesrv.service
    systemctl is-enabled namesrv
}

write_program() {
    printf '[program:ns]\nuser=rocketmq\ncommand=%s\n' "$1" >/etc/supervisor/conf.d/ns.conf
}

supervisord_runs_and_upgrades_namesrv() {
    install_machine rocketmq supervisor
    write_program 'sh /opt/rocketmq/bin/mqnamesrv'
    systemctl enable --now supervisor
    start_and_prepare
    manual_inline migrate.md 'With supervisord' PROGRAM= >>/etc/rocketmq/namesrv.env
    write_program /etc/rocketmq/namesrv.sh
    migrate 'With supervisord' 1
    serves namesrv supervisor
    upgrade supervisorctl
    serves_after_kill namesrv supervisor
}

reboot_starts_namesrv_under_supervisord() {
    serves_after_boot namesrv supervisor
}

supervised_server_moves_to_the_production_setup_and_back() {
    install_service
    sed -i 's/^/;/' /etc/supervisor/conf.d/ns.conf
    follow "$(manual_inline migrate-production.md '2. Stop the previous server' supervisorctl)"
    start_service
    production 'Go back' 1
    write_program 'sh /opt/rocketmq/bin/mqnamesrv'
    follow "$(manual_inline migrate.md 'Restore the old command' supervisorctl)"
    serves_after_kill apache supervisor
}

controller_runs_in() {
    await prints '"controllerLeaderId":"n0"' request 127.0.0.1 9878 1005 ''
    prints "/$1.service" ss -Hltn --cgroup sport = :9878
}

controller_moves_into_its_own_service() {
    install_machine root rocketmq-namesrv {After,Wants}=rocketmq-namesrv.service
    write_unit -c /etc/rocketmq/namesrv.properties
    printf '%s\n' enableControllerInNamesrv=true controllerDLeger{Group=group,Peers=n0-127.0.0.1:9878,SelfId=n0} \
        >>/etc/rocketmq/namesrv.properties
    start_and_prepare "$(manual migrate-controller.md '1. Give the controller its own file' 1)"
    controller_runs_in rocketmq-namesrv
    controller '2. Install its unit' 1
    migrate 'With systemd' 2
    follow "$(manual migrate-controller.md '3. Switch both' 1 | grep -v mqadmin)"
    controller_runs_in rocketmq-controller
    serves namesrv rocketmq-namesrv
}

controller_starts_at_boot_and_moves_back() {
    serves_after_boot namesrv rocketmq-namesrv
    controller_runs_in rocketmq-controller
    controller 'Go back' 1
    migrate 'Restore the old command' 1
    serves apache rocketmq-namesrv
    controller_runs_in rocketmq-namesrv
    prints disabled systemctl is-enabled rocketmq-controller
}

init_script_for_both_keeps_its_broker() {
    install_machine root rocketmq-all
    install /dev/stdin /etc/init.d/rocketmq-all <<'END'
#!/bin/sh
cd /opt/rocketmq/bin || exit
if [ "$1" = start ]; then
    nohup sh mqnamesrv >/dev/null 2>&1 &
    nohup sh mqbroker -n 10.2.0.1:9876 >/dev/null 2>&1 &
else
    sh mqshutdown broker
    sh mqshutdown namesrv
fi
END
    systemctl daemon-reload
    systemctl start rocketmq-all
    prepare
    prints '^MainPID=0$' migrate 'With one unit for name server and broker' 1
    sed -i 's#sh mqnamesrv#sh /etc/rocketmq/namesrv.sh#' /etc/init.d/rocketmq-all
    migrate 'By hand or from a script' 1
    serves namesrv tests
}

echo >>/var/lib/migration-boots
case $(wc -l </var/lib/migration-boots) in
    1) check migration unit_that_a_broker_requires_runs_namesrv upgrade_keeps_the_unit_and_the_broker ;;
    2) check migration reboot_starts_namesrv_in_the_old_unit production_setup_replaces_the_old_unit ;;
    3) check migration reboot_starts_only_the_production_setup way_back_restores_the_old_unit ;;
    4)
        check migration reboot_starts_apaches_server forking_unit_with_hooks_our_name_and_java_8_runs_namesrv \
            step_3_fails_for_another_user_than_the_servers \
            unit_with_our_name_survives_an_upgrade_and_the_production_setup supervisord_runs_and_upgrades_namesrv
        ;;
    5)
        check migration reboot_starts_namesrv_under_supervisord supervised_server_moves_to_the_production_setup_and_back \
            controller_moves_into_its_own_service
        ;;
    *)
        check migration controller_starts_at_boot_and_moves_back init_script_for_both_keeps_its_broker
        reset_machine >&2
        return
        ;;
esac
systemctl reboot
exit
