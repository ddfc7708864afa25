# Tests of the alert rules: promtool test rules alerts-test.yml
# Series have one sample per minute. 1+0x4 stands for five samples of 1, and _ for a missing sample.
rule_files:
  - ../../../../distribution/prometheus/alerts.yml
evaluation_interval: 1m
tests:
  # NamesrvAbsent
  - name: the only server is down
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv"}
        values: 1 1 0+0x2
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1 1 stale
    promql_expr_test:
      - eval_time: 4m
        expr: count(ALERTS{alertname="NamesrvAbsent",alertstate="firing"})
        exp_samples: [{value: 2}]
  - name: one of two servers is down
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv"}
        values: 1 0+0x2
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1 stale
      - series: rocketmq_namesrv_up{instance="b",job="namesrv"}
        values: 1+0x3
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvAbsent",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: no server is configured
    interval: 1m
    input_series:
      - series: up{instance="c",job="node"}
        values: 0+0x2
    promql_expr_test:
      - eval_time: 2m
        expr: count(ALERTS{alertname="NamesrvAbsent",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the server is up again
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv"}
        values: 1 0 0 1 1
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1 stale _ 1 1
    alert_rule_test:
      - {eval_time: 4m, alertname: NamesrvAbsent, exp_alerts: []}
  - name: the server is down for less than a minute
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv"}
        values: 1 0
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1 stale
    alert_rule_test:
      - {eval_time: 1m, alertname: NamesrvAbsent, exp_alerts: []}
  - name: the server is up
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv"}
        values: 1+0x3
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1+0x3
    alert_rule_test:
      - {eval_time: 3m, alertname: NamesrvAbsent, exp_alerts: []}

  # NamesrvBrokersLost
  - name: broker_lost is found for 2 minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_lost"}
        values: 0 1+0x2
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost"}
        values: _ 60+0x2
    alert_rule_test:
      - {eval_time: 2m, alertname: NamesrvBrokersLost, exp_alerts: []}
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvBrokersLost",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvBrokerSilent
  - name: broker_late is found
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_late"}
        values: 0 1
    alert_rule_test:
      - {eval_time: 0m, alertname: NamesrvBrokerSilent, exp_alerts: []}
    promql_expr_test:
      - eval_time: 1m
        expr: count(ALERTS{alertname="NamesrvBrokerSilent",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvBrokerBorrowed
  - name: broker_borrowed is found
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_borrowed"}
        values: 0 1 1 1
    alert_rule_test:
      - {eval_time: 2m, alertname: NamesrvBrokerBorrowed, exp_alerts: []}
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvBrokerBorrowed",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvQueueFilling
  - name: one of two queues is more than half full
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_size{instance="a",job="namesrv",lane="routes"}
        values: 10 51 51
      - series: rocketmq_namesrv_queue_capacity{instance="a",job="namesrv",lane="routes"}
        values: 100+0x2
      - series: rocketmq_namesrv_queue_size{instance="a",job="namesrv",lane="bulk"}
        values: 51+0x2
      - series: rocketmq_namesrv_queue_capacity{instance="a",job="namesrv",lane="bulk"}
        values: 1000+0x2
    promql_expr_test:
      - eval_time: 2m
        expr: count(ALERTS{alertname="NamesrvQueueFilling",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the queue is half full
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_size{instance="a",job="namesrv",lane="bulk"}
        values: 50+0x2
      - series: rocketmq_namesrv_queue_capacity{instance="a",job="namesrv",lane="bulk"}
        values: 100+0x2
    alert_rule_test:
      - {eval_time: 2m, alertname: NamesrvQueueFilling, exp_alerts: []}
  - name: the queue is filled for less than a minute
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_size{instance="a",job="namesrv",lane="bulk"}
        values: 0 51 9
      - series: rocketmq_namesrv_queue_capacity{instance="a",job="namesrv",lane="bulk"}
        values: 100+0x2
    alert_rule_test:
      - {eval_time: 2m, alertname: NamesrvQueueFilling, exp_alerts: []}

  # NamesrvRejecting
  - name: a request was rejected
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_rejected_total{instance="a",job="namesrv",lane="bulk"}
        values: 0 0 0 1
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvRejecting",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: requests were rejected after a restart
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_rejected_total{instance="a",job="namesrv",lane="bulk"}
        values: 7 7 2 2
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvRejecting",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: no more requests were rejected
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_rejected_total{instance="a",job="namesrv",lane="bulk"}
        values: 7+0x3
    alert_rule_test:
      - {eval_time: 3m, alertname: NamesrvRejecting, exp_alerts: []}
  - name: the last rejection is older than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_queue_rejected_total{instance="a",job="namesrv",lane="bulk"}
        values: 6 7+0x8
    alert_rule_test:
      - {eval_time: 9m, alertname: NamesrvRejecting, exp_alerts: []}

  # NamesrvScanLate
  - name: the scan has a long interval
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_scan_age_seconds{instance="a"}
        values: 59
      - series: rocketmq_namesrv_scan_interval_seconds{instance="a"}
        values: 60
    alert_rule_test:
      - {eval_time: 0m, alertname: NamesrvScanLate, exp_alerts: []}
  - name: the scan has missed three long intervals
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_scan_age_seconds{instance="a"}
        values: 181
      - series: rocketmq_namesrv_scan_interval_seconds{instance="a"}
        values: 60
    promql_expr_test:
      - eval_time: 0m
        expr: count(ALERTS{alertname="NamesrvScanLate",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the last scan of one server is 31 s old
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_scan_age_seconds{instance="a",job="namesrv"}
        values: 4 31
      - series: rocketmq_namesrv_scan_age_seconds{instance="b",job="namesrv"}
        values: 4 4
    promql_expr_test:
      - eval_time: 1m
        expr: count(ALERTS{alertname="NamesrvScanLate",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the last scan is 30 s old
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_scan_age_seconds{instance="a",job="namesrv"}
        values: 31 30
    alert_rule_test:
      - {eval_time: 1m, alertname: NamesrvScanLate, exp_alerts: []}

  # NamesrvSnapshotOld
  - name: the snapshot is older than 30 minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_snapshot_last_success_seconds{instance="a",job="namesrv"}
        values: 60+0x33
      - series: rocketmq_namesrv_snapshot_enabled{instance="a",job="namesrv"}
        values: 1+0x33
    promql_expr_test:
      - eval_time: 33m
        expr: count(ALERTS{alertname="NamesrvSnapshotOld",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the snapshot is too old for less than a minute
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_snapshot_last_success_seconds{instance="a",job="namesrv"}
        values: 60+0x32
      - series: rocketmq_namesrv_snapshot_enabled{instance="a",job="namesrv"}
        values: 1+0x32
    alert_rule_test:
      - {eval_time: 32m, alertname: NamesrvSnapshotOld, exp_alerts: []}
  - name: snapshots are disabled
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_snapshot_last_success_seconds{instance="a",job="namesrv"}
        values: 0+0x60
      - series: rocketmq_namesrv_snapshot_enabled{instance="a",job="namesrv"}
        values: 0+0x60
    alert_rule_test:
      - {eval_time: 60m, alertname: NamesrvSnapshotOld, exp_alerts: []}
  - name: the snapshot is 30 minutes old
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_snapshot_last_success_seconds{instance="a",job="namesrv"}
        values: 0 1800+0x59
      - series: rocketmq_namesrv_snapshot_enabled{instance="a",job="namesrv"}
        values: 1+0x60
    alert_rule_test:
      - {eval_time: 60m, alertname: NamesrvSnapshotOld, exp_alerts: []}

  # NamesrvFilesRunOut
  - name: 81 % of the files are open
    interval: 1m
    input_series:
      - series: process_open_fds{instance="a",job="namesrv"}
        values: 80 81+0x5
      - series: process_max_fds{instance="a",job="namesrv"}
        values: 100+0x6
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1+0x6
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvFilesRunOut",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: too many files are open for less than five minutes
    interval: 1m
    input_series:
      - series: process_open_fds{instance="a",job="namesrv"}
        values: 80 81+0x4
      - series: process_max_fds{instance="a",job="namesrv"}
        values: 100+0x5
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1+0x5
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvFilesRunOut, exp_alerts: []}
  - name: 80 % of the files are open
    interval: 1m
    input_series:
      - series: process_open_fds{instance="a",job="namesrv"}
        values: 80+0x7
      - series: process_max_fds{instance="a",job="namesrv"}
        values: 100+0x7
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1+0x7
    alert_rule_test:
      - {eval_time: 7m, alertname: NamesrvFilesRunOut, exp_alerts: []}
  - name: the process is no name server
    interval: 1m
    input_series:
      - series: process_open_fds{instance="a",job="namesrv"}
        values: 99+0x7
      - series: process_max_fds{instance="a",job="namesrv"}
        values: 100+0x7
      - series: rocketmq_namesrv_up{instance="b",job="namesrv"}
        values: 1+0x7
    alert_rule_test:
      - {eval_time: 7m, alertname: NamesrvFilesRunOut, exp_alerts: []}

  # NamesrvRegistrationsRefused
  - name: a registration was rejected
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_register_refused_total{instance="a",job="namesrv",reason="identity"}
        values: 0 0 1
      - series: rocketmq_namesrv_register_refused_total{instance="a",job="namesrv",reason="crc"}
        values: 3+0x2
    promql_expr_test:
      - eval_time: 2m
        expr: count(ALERTS{alertname="NamesrvRegistrationsRefused",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the last rejected registration is older than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_register_refused_total{instance="a",job="namesrv",reason="identity"}
        values: 0 1+0x8
    alert_rule_test:
      - {eval_time: 9m, alertname: NamesrvRegistrationsRefused, exp_alerts: []}

  # NamesrvMasterCrashing
  - name: a master keeps crashing
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="master_crashing"}
        values: 0 1
    alert_rule_test:
      - {eval_time: 0m, alertname: NamesrvMasterCrashing, exp_alerts: []}
    promql_expr_test:
      - eval_time: 1m
        expr: count(ALERTS{alertname="NamesrvMasterCrashing",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvMasterMissing
  - name: a second group notifies again
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="group_without_master"}
        values: 1 1 2+0x5
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="group_without_master",object="b1",cause="One."}
        values: 0+0x7
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="group_without_master",object="b2",cause="Two."}
        values: _ _ 120+0x5
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvMasterMissing"})
        exp_samples: [{value: 1}]
    alert_rule_test:
      - eval_time: 7m
        alertname: NamesrvMasterMissing
        exp_alerts:
          - exp_labels: {instance: a, check: group_without_master, severity: critical, object: b1}
            exp_annotations: {summary: b1 has no master, description: "One.   Run mqnamesrv status on this server for all names and commands."}
          - exp_labels: {instance: a, check: group_without_master, severity: critical, object: b2}
            exp_annotations: {summary: b2 has no master, description: "Two.   Run mqnamesrv status on this server for all names and commands."}

  - name: the alert outlasts a restart of the server
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="group_without_master"}
        values: 1+0x5 0 0 0
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="group_without_master"}
        values: 0+0x5 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a"}
        values: 0+0x5 350+0x2
    promql_expr_test:
      - eval_time: 7m
        expr: count(ALERTS{alertname="NamesrvMasterMissing"})
        exp_samples: [{value: 1}]
    alert_rule_test:
      - {eval_time: 8m, alertname: NamesrvMasterMissing, exp_alerts: []}
  - name: a group has no master
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="group_without_master"}
        values: 0 1+0x5
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="group_without_master"}
        values: _ 60+0x5
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvMasterMissing",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the master is missing for less than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="group_without_master"}
        values: 0 1+0x4
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="group_without_master"}
        values: _ 60+0x4
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvMasterMissing, exp_alerts: []}

  # NamesrvMasterLacksTopics
  - name: a master lacks topics while their clients are served
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="master_lacks_topics"}
        values: 0 1+0x5
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvMasterLacksTopics, exp_alerts: []}
      - {eval_time: 6m, alertname: NamesrvTopicUnavailable, exp_alerts: []}
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvMasterLacksTopics",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: a restart does not end the alerts about lacking topics and lost brokers
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="master_lacks_topics"}
        values: 1+0x6 stale 0 1 1 0
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="broker_lost"}
        values: 1+0x6 stale 0 1 1 0
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",job="namesrv",check="broker_lost"}
        values: 0+0x6 stale _ 0 0 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a",job="namesrv"}
        values: -1000+0x6 stale 450+0x3
    promql_expr_test:
      - eval_time: 9m
        expr: count(ALERTS{alertname=~"NamesrvMasterLacksTopics|NamesrvBrokersLost",alertstate="firing"} offset 1m)
        exp_samples: [{value: 2}]
      - eval_time: 11m
        expr: count(ALERTS{alertname=~"NamesrvMasterLacksTopics|NamesrvBrokersLost",alertstate="firing"})
        exp_samples: []

  # NamesrvOrderConfBroken
  - name: an order configuration is broken
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="order_conf_broken"}
        values: 0 1+0x5
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvOrderConfBroken",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the order configuration is broken for less than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="order_conf_broken"}
        values: 0 1+0x4
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvOrderConfBroken, exp_alerts: []}

  # NamesrvLimitNear
  - name: a limit is nearly reached
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="limit_nearly_reached"}
        values: 0 1+0x5
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvLimitNear",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the limit is nearly reached for less than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="limit_nearly_reached"}
        values: 0 1+0x4
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvLimitNear, exp_alerts: []}

  # NamesrvCertificateExpiring
  - name: a certificate expires soon
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="certificate_expiring"}
        values: 0 1+0x5
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvCertificateExpiring",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the certificate is reported for less than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="certificate_expiring"}
        values: 0 1+0x4
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvCertificateExpiring, exp_alerts: []}

  # NamesrvViewsInvalid
  - name: the views of one server are invalid
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_views_valid{instance="a",job="namesrv"}
        values: 1 0+0x2
      - series: rocketmq_namesrv_views_valid{instance="b",job="namesrv"}
        values: 1+0x3
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvViewsInvalid",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the views are invalid for less than two minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_views_valid{instance="a",job="namesrv"}
        values: 1 0+0x1
    alert_rule_test:
      - {eval_time: 2m, alertname: NamesrvViewsInvalid, exp_alerts: []}
  - name: the server has no views
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1+0x3
    alert_rule_test:
      - {eval_time: 3m, alertname: NamesrvViewsInvalid, exp_alerts: []}

  # NamesrvLayoutRisk
  - name: a topic is on one broker
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="topic_on_one_broker"}
        values: 0 1+0x60
    promql_expr_test:
      - eval_time: 61m
        expr: count(ALERTS{alertname="NamesrvLayoutRisk",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: a broker has no topics
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="broker_without_topics"}
        values: 0 1+0x60
    promql_expr_test:
      - eval_time: 61m
        expr: count(ALERTS{alertname="NamesrvLayoutRisk",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the groups of a topic have different message types
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="message_types_differ"}
        values: 0 1+0x15
    promql_expr_test:
      - eval_time: 16m
        expr: count(ALERTS{alertname="NamesrvMisconfigured",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the queues are uneven
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="uneven_queues"}
        values: 0 1+0x60
    promql_expr_test:
      - eval_time: 61m
        expr: count(ALERTS{alertname="NamesrvLayoutRisk",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: a group stays drained
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="write_perm_withheld"}
        values: 0 1+0x60
    promql_expr_test:
      - eval_time: 61m
        expr: count(ALERTS{alertname="NamesrvLayoutRisk",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the finding is younger than an hour
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",job="namesrv",check="topic_on_one_broker"}
        values: 0 1+0x59
    alert_rule_test:
      - {eval_time: 60m, alertname: NamesrvLayoutRisk, exp_alerts: []}

  # NamesrvDiffers
  - name: one of two peers differs
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_compare_differences{instance="a",job="namesrv",peer="b"}
        values: 0 2+0x5
      - series: rocketmq_namesrv_compare_differences{instance="a",job="namesrv",peer="c"}
        values: 0+0x6
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvDiffers",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the peer differs for less than five minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_compare_differences{instance="a",job="namesrv",peer="b"}
        values: 0 2+0x4
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvDiffers, exp_alerts: []}

  # NamesrvMissing
  - name: a pod is deleted, and another namespace has a pod of its name
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a",namespace="mq",pod="ns-0"}
        values: 1 stale
      - series: rocketmq_namesrv_up{instance="b",namespace="test",pod="ns-0"}
        values: 1+0x50
    promql_expr_test:
      - eval_time: 50m
        expr: count(ALERTS{alertname="NamesrvMissing",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: a target without a pod disappears
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a"}
        values: 1 stale
      - series: rocketmq_namesrv_up{instance="b"}
        values: 1+0x10
    promql_expr_test:
      - eval_time: 10m
        expr: count(ALERTS{alertname="NamesrvMissing",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: pods are replaced, and a server that is down has its own alert
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a",namespace="mq",pod="ns-0"}
        values: 1 stale
      - series: rocketmq_namesrv_up{instance="b",namespace="mq",pod="ns-0"}
        values: _ _ 1+0x10
      - series: rocketmq_namesrv_up{instance="c",namespace="mq",pod="ns-7d4b9c-x2x7k"}
        values: 1 stale
      - series: rocketmq_namesrv_up{instance="d",job="namesrv"}
        values: 1 stale
      - series: up{instance="d",job="namesrv"}
        values: 1 0+0x10
    alert_rule_test:
      - {eval_time: 10m, alertname: NamesrvMissing, exp_alerts: []}

  # NamesrvPeerUnreachable
  - name: peer_unreachable is found for 5 minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="peer_unreachable"}
        values: 0 1+0x5
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvPeerUnreachable, exp_alerts: []}
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvPeerUnreachable",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvNoBrokers
  - name: one server has never had a broker
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_broker_count{instance="a"}
        values: 0+0x6
      - series: rocketmq_namesrv_broker_count{instance="b"}
        values: 2+0x6
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvNoBrokers",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: the brokers register after a start
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_broker_count{instance="a"}
        values: 0 0 2+0x4
    alert_rule_test:
      - {eval_time: 6m, alertname: NamesrvNoBrokers, exp_alerts: []}

  # NamesrvCpuHigh
  - name: a server uses 1.5 of 2 processors
    interval: 1m
    input_series:
      - series: process_cpu_seconds_total{instance="a"}
        values: 0+90x20
      - series: rocketmq_namesrv_processors{instance="a"}
        values: 2+0x20
    promql_expr_test:
      - eval_time: 20m
        expr: count(ALERTS{alertname="NamesrvCpuHigh",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: a server uses 1.3 of 2 processors, and another program more
    interval: 1m
    input_series:
      - series: process_cpu_seconds_total{instance="a"}
        values: 0+78x20
      - series: rocketmq_namesrv_processors{instance="a"}
        values: 2+0x20
      - series: process_cpu_seconds_total{instance="b"}
        values: 0+600x20
    alert_rule_test:
      - {eval_time: 20m, alertname: NamesrvCpuHigh, exp_alerts: []}

  # NamesrvMemoryHigh
  - name: one server is near its memory limit, and another has a full heap
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{instance="a"}
        values: 81+0x15
      - series: rocketmq_namesrv_memory_limit_bytes{instance="a"}
        values: 100+0x15
      - series: rocketmq_namesrv_up{instance="b"}
        values: 1+0x15
      - series: jvm_memory_used_bytes{instance="b",area="heap"}
        values: 81+0x15
      - series: jvm_memory_max_bytes{instance="b",area="heap"}
        values: 100+0x15
    promql_expr_test:
      - eval_time: 15m
        expr: count(ALERTS{alertname="NamesrvMemoryHigh",alertstate="firing"})
        exp_samples: [{value: 2}]
  - name: the garbage collector frees the heap, and another program has a full one
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{instance="a"}
        values: 79+0x15
      - series: rocketmq_namesrv_memory_limit_bytes{instance="a"}
        values: 100+0x15
      - series: rocketmq_namesrv_up{instance="a"}
        values: 1+0x15
      - series: jvm_memory_used_bytes{instance="a",area="heap"}
        values: 90+0x7 20 90+0x6
      - series: jvm_memory_max_bytes{instance="a",area="heap"}
        values: 100+0x15
      - series: jvm_memory_used_bytes{instance="b",area="heap"}
        values: 90+0x15
      - series: jvm_memory_max_bytes{instance="b",area="heap"}
        values: 100+0x15
    alert_rule_test:
      - {eval_time: 15m, alertname: NamesrvMemoryHigh, exp_alerts: []}

  # NamesrvTrafficHigh
  - name: a server sends 51 MB per second
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_bytes_total{instance="a",direction="out"}
        values: 0+3060000000x20
    promql_expr_test:
      - eval_time: 20m
        expr: count(ALERTS{alertname="NamesrvTrafficHigh",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: a server sends 49 MB per second
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_bytes_total{instance="a",direction="out"}
        values: 0+2940000000x20
    alert_rule_test:
      - {eval_time: 20m, alertname: NamesrvTrafficHigh, exp_alerts: []}

  # NamesrvTopicMissing
  - name: topic_missing is found for 5 minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="topic_missing"}
        values: 0 1+0x5
    alert_rule_test:
      - {eval_time: 5m, alertname: NamesrvTopicMissing, exp_alerts: []}
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvTopicMissing",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvDegraded
  - name: reload_failed is found for 2 minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="reload_failed"}
        values: 0 1+0x2
    alert_rule_test:
      - {eval_time: 2m, alertname: NamesrvDegraded, exp_alerts: []}
    promql_expr_test:
      - eval_time: 3m
        expr: count(ALERTS{alertname="NamesrvDegraded",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvMisconfigured
  - name: broker_address_unusable is found for 15 minutes
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_address_unusable"}
        values: 0 1+0x15
    alert_rule_test:
      - {eval_time: 15m, alertname: NamesrvMisconfigured, exp_alerts: []}
    promql_expr_test:
      - eval_time: 16m
        expr: count(ALERTS{alertname="NamesrvMisconfigured",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvTopicUnavailable
  - name: the description contains the problems of the server and the check
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="topic_unavailable"}
        values: 2 2
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="topic_unavailable",object="t2",cause="Two.",meaning="Effect.",advice="Action."}
        values: 1 1
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="topic_unavailable",object="t1",cause="One.",command="repair t1",meaning="Effect.",advice="Action."}
        values: 1 1
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost",object="b1",cause="Other check."}
        values: 1 1
      - series: rocketmq_namesrv_problem_since_seconds{instance="b",check="topic_unavailable",object="t3",cause="Other server."}
        values: 1 1
    alert_rule_test:
      - {eval_time: 0m, alertname: NamesrvTopicUnavailable, exp_alerts: []}
      - eval_time: 1m
        alertname: NamesrvTopicUnavailable
        exp_alerts:
          - exp_labels: {instance: a, check: topic_unavailable, severity: critical}
            exp_annotations: {summary: "One (1 of 2 findings)", description: "One. Two. Effect. Action. Command: `repair t1`. Run mqnamesrv status on this server for all names and commands."}
    promql_expr_test:
      - eval_time: 1m
        expr: count(ALERTS{alertname="NamesrvTopicUnavailable",alertstate="firing"})
        exp_samples: [{value: 1}]

  # NamesrvLockedOut
  - name: a mistyped command raises no alert, but a program that keeps trying does
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="locked_out"}
        values: 1 1 0 1+0x3
    alert_rule_test:
      - {eval_time: 1m, alertname: NamesrvLockedOut, exp_alerts: []}
    promql_expr_test:
      - eval_time: 6m
        expr: count(ALERTS{alertname="NamesrvLockedOut",alertstate="firing"})
        exp_samples: [{value: 1}]

  # An alert fires in each of the 12 minutes of an outage, and none fires afterwards.
  - name: a frozen broker is evicted
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_late"}
        values: 0 1 1 0 0 0 0 0 0 0 0 0 0 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_lost"}
        values: 0 0 0 1 1 1 1 1 1 1 1 1 1 0
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost"}
        values: _x3 60+0x9 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a"}
        values: -1000+0x13
    promql_expr_test: &without_gap
      - eval_time: 12m
        expr: count_over_time(count(ALERTS{alertname=~"NamesrvBroker.*",alertstate="firing"})[15m:1m])
        exp_samples: [{value: 12}]
      - eval_time: 13m
        expr: ALERTS{alertname=~"NamesrvBroker.*"}
        exp_samples: []
  - name: a cut-off broker is borrowed
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_silent"}
        values: 0 1 0 0 0 0 0 0 0 0 0 0 0 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_cut_off"}
        values: 0 0 1 0 0 0 0 0 0 0 0 0 0 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_borrowed"}
        values: 0 0 0 1 1 1 1 1 1 1 1 1 1 0
    promql_expr_test: *without_gap
  - name: a borrowed broker dies
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_cut_off"}
        values: 0 1 0 0 0 0 0 0 0 0 0 0 0 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_borrowed"}
        values: 0 0 1 1 1 1 1 1 1 0 0 0 0 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_lost"}
        values: 0 0 0 0 0 0 0 0 0 1 1 1 1 0
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost"}
        values: _x9 540+0x3 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a"}
        values: -1000+0x13
    promql_expr_test: *without_gap
  - name: a lost broker returns only to the peers
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_late"}
        values: 0 1 0 0 0 0 0 0 0 0 0 0 0 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_lost"}
        values: 0 0 1 1 1 1 1 1 1 0 0 0 0 0
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost"}
        values: _x2 120+0x6 stale
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_borrowed"}
        values: 0 0 0 0 0 0 0 0 0 1 1 1 1 0
      - series: rocketmq_namesrv_start_time_seconds{instance="a"}
        values: -1000+0x13
    promql_expr_test: *without_gap
  - name: the alert on a silent broker has a description after the eviction
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_silent"}
        values: 1 0
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_lost"}
        values: 0 1
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost",cause="Evicted.",meaning="Effect.",advice="Action."}
        values: _ 0
    alert_rule_test:
      - eval_time: 1m
        alertname: NamesrvBrokerSilent
        exp_alerts:
          - exp_labels: {instance: a, check: broker_silent, severity: warning}
            exp_annotations: {summary: "A name server reports broker_silent", description: "Evicted. Effect. Action. Run mqnamesrv status on this server for all names and commands."}
  - name: masters restart back to back
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_check_findings{instance="a",check="broker_lost"}
        values: 1+0x7
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="broker_lost"}
        values: 0+60x7
      - series: rocketmq_namesrv_check_findings{instance="a",check="group_without_master"}
        values: 1+0x7
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",check="group_without_master"}
        values: 0+60x7
    alert_rule_test:
      - {eval_time: 7m, alertname: NamesrvBrokersLost, exp_alerts: []}
      - {eval_time: 7m, alertname: NamesrvMasterMissing, exp_alerts: []}

  # NamesrvOutage
  - name: one of two servers is cut off from brokers and peers, and is then stopped
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a"}
        values: 1 1 stale
      - series: rocketmq_namesrv_up{instance="b"}
        values: 1+0x3
      - series: rocketmq_namesrv_outage_brokers{instance="a",state="unconfirmed"}
        values: 6 6 stale
    alert_rule_test:
      - {eval_time: 1m, alertname: NamesrvOutage, exp_alerts: []}
      - {eval_time: 2m, alertname: NamesrvOutage, exp_alerts: []}
  - name: the labels stay the same when the pod in a lost zone disappears
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv",zone="z1"}
        values: 1+0x3
      - series: up{instance="b",job="namesrv",zone="z2"}
        values: 0 0 stale
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="namesrv",zone="z1",state="down"}
        values: 6+0x3
    promql_expr_test:
      - eval_time: 3m
        expr: count(max_over_time(ALERTS{alertname="NamesrvOutage"}[5m]))
        exp_samples: [{value: 1}]
  - name: a zone is lost, and its own server misses the other zones
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_up{instance="b",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_up{instance="c",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="j",state="down",scope="zone",place="z3",headline="40 silent",cause="Cause.",advice="Action.",command="drain"}
        values: 40 40 stale
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="j",state="down",scope="zone",place="z3",headline="40 lost"}
        values: _ _ 40 stale
      - series: rocketmq_namesrv_outage_brokers{instance="b",job="j",state="down",headline="38 silent"}
        values: _ 38 38 stale
      - series: rocketmq_namesrv_outage_brokers{instance="c",job="j",state="unconfirmed",scope="zone",place="z1, z2"}
        values: _ 80 80 stale
    alert_rule_test:
      - eval_time: 1m
        alertname: NamesrvOutage
        exp_alerts:
          - exp_labels: {job: j, severity: critical}
            exp_annotations: {summary: "Outage in zone z3: 40 silent", description: "Cause. Action. Command: `drain`. Run mqnamesrv status on a for all names and commands."}
      - eval_time: 2m
        alertname: NamesrvOutage
        exp_alerts:
          - exp_labels: {job: j, severity: critical}
            exp_annotations: {summary: "Outage in zone z3: 40 lost", description: "Run mqnamesrv status on a for all names and commands."}
      - eval_time: 3m
        alertname: NamesrvOutage
        exp_alerts:
          - exp_labels: {job: j, severity: critical}
            exp_annotations: {summary: "Outage in zone z3: 40 lost", description: "Run mqnamesrv status on a for all names and commands."}
      - {eval_time: 4m, alertname: NamesrvOutage, exp_alerts: []}
  - name: a zone fails during an older outage
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_outage_brokers{instance="a",state="down",incident="1"}
        values: 2 42 42
      - series: rocketmq_namesrv_outage_brokers{instance="a",state="down",incident="2"}
        values: _ 42 42
    promql_expr_test:
      - eval_time: 2m
        expr: count by (incident) (ALERTS{alertname="NamesrvOutage"})
        exp_samples: [{labels: '{incident="1"}', value: 1}, {labels: '{incident="2"}', value: 1}]
  - name: Prometheus reaches only one of three servers
    interval: 1m
    input_series:
      - series: up{instance="a",job="namesrv"}
        values: 1 1
      - series: up{instance="b",job="namesrv"}
        values: 0 0
      - series: up{instance="c",job="namesrv"}
        values: 0 0
      - series: rocketmq_namesrv_up{instance="a",job="namesrv"}
        values: 1 1
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="namesrv",state="unconfirmed"}
        values: 80 80
    promql_expr_test:
      - eval_time: 1m
        expr: count(ALERTS{alertname="NamesrvOutage",alertstate="firing"})
        exp_samples: [{value: 1}]
  - name: only one server is cut off, with or without its peers
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_up{instance="b",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_up{instance="c",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="j",state="cut_off"}
        values: 120 120 stale
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="j",state="unconfirmed"}
        values: _ _ 120 120
    alert_rule_test:
      - {eval_time: 3m, alertname: NamesrvOutage, exp_alerts: []}
      - {eval_time: 1m, alertname: NamesrvOutage, exp_alerts: []}
  - name: most servers report an outage, without peers and without names
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_up{instance="a",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_up{instance="b",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_up{instance="c",job="j"}
        values: 1+0x4
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="j",state="unconfirmed",scope="zone",headline="40 silent"}
        values: 40 40
      - series: rocketmq_namesrv_outage_brokers{instance="b",job="j",state="unconfirmed"}
        values: 39 39
    alert_rule_test:
      - eval_time: 1m
        alertname: NamesrvOutage
        exp_alerts:
          - exp_labels: {job: j, severity: critical}
            exp_annotations: {summary: "Outage at zone level: 40 silent", description: "This is not confirmed. Run mqnamesrv status on a for all names and commands."}
  - name: two installations have an outage
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_outage_brokers{instance="a",job="j",namespace="one",state="down"}
        values: 2 2
      - series: rocketmq_namesrv_outage_brokers{instance="b",job="j",namespace="two",state="shut_down"}
        values: 2 2
    promql_expr_test:
      - eval_time: 1m
        expr: count(ALERTS{alertname="NamesrvOutage",alertstate="firing"})
        exp_samples: [{value: 2}]
  - name: the alert keeps the target labels that its servers share
    interval: 1m
    input_series:
      - series: up{job="namesrv",service="one",instance="a",pod="a",tier="gold"}
        values: 1 1
      - series: rocketmq_namesrv_outage_brokers{job="namesrv",service="one",instance="a",pod="a",tier="gold",state="down"}
        values: 1 1
      - series: up{job="namesrv",service="one",instance="b",pod="b",tier="gold"}
        values: 1 1
      - series: rocketmq_namesrv_outage_brokers{job="namesrv",service="one",instance="b",pod="b",tier="gold",state="down"}
        values: 1 1
      - series: up{job="namesrv",service="two",instance="c",env="prod",rack="1"}
        values: 1 1
      - series: rocketmq_namesrv_outage_brokers{job="namesrv",service="two",instance="c",env="prod",rack="1",state="down"}
        values: 1 1
      - series: up{job="namesrv",service="two",instance="d",env="prod",rack="2"}
        values: 1 1
      - series: rocketmq_namesrv_outage_brokers{job="namesrv",service="two",instance="d",env="prod",rack="2",state="down"}
        values: 1 1
    promql_expr_test:
      - eval_time: 1m
        expr: count without (alertname, alertstate, severity, job) (ALERTS{alertname="NamesrvOutage"})
        exp_samples: [{labels: '{service="one",tier="gold"}', value: 1}, {labels: '{service="two",env="prod"}', value: 1}]

  # Restarts

  - name: pages outlast a restart, and end with the repair
    interval: 1m
    input_series:
      - {series: 'rocketmq_namesrv_up{instance="other"}', values: 1+0x18}
      - series: rocketmq_namesrv_check_findings{instance="a",pod="ns-0",check="topic_unavailable"}
        values: 1+0x6 stale 0 1 1 0
      - series: rocketmq_namesrv_check_findings{instance="a",pod="ns-0",check="order_conf_broken"}
        values: 1+0x6 stale 0 1 1 0
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",pod="ns-0",check="group_without_master",object="b1"}
        values: 0+0x6 stale _ 0 0 stale
      - series: rocketmq_namesrv_broker_count{instance="a",pod="ns-0"}
        values: 0+0x6 stale 0 0 0 1
      - series: rocketmq_namesrv_start_time_seconds{instance="a",pod="ns-0"}
        values: 0+0x6 stale 470+0x3
    promql_expr_test:
      - eval_time: 10m
        expr: count(count_over_time(ALERTS{alertstate="firing"}[270s]) == 5)
        exp_samples: [{value: 4}]
      - {eval_time: 11m, expr: ALERTS, exp_samples: []}

  - name: pages of a replaced pod last until those of its new address fire
    interval: 1m
    input_series:
      - {series: 'rocketmq_namesrv_up{instance="other"}', values: 1+0x18}
      - series: rocketmq_namesrv_check_findings{instance="a",pod="ns-0",check="topic_unavailable"}
        values: 1+0x6 stale
      - series: rocketmq_namesrv_check_findings{instance="a",pod="ns-0",check="order_conf_broken"}
        values: 1+0x6 stale
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",pod="ns-0",check="group_without_master",object="b1"}
        values: 0+0x6 stale
      - series: rocketmq_namesrv_broker_count{instance="a",pod="ns-0"}
        values: 0+0x6 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a",pod="ns-0"}
        values: 0+0x6 stale
      - series: rocketmq_namesrv_check_findings{instance="b",pod="ns-0",check="topic_unavailable"}
        values: _x8 0 1+0x9
      - series: rocketmq_namesrv_check_findings{instance="b",pod="ns-0",check="order_conf_broken"}
        values: _x8 0 1+0x9
      - series: rocketmq_namesrv_problem_since_seconds{instance="b",pod="ns-0",check="group_without_master",object="b1"}
        values: _x9 0+0x9
      - series: rocketmq_namesrv_broker_count{instance="b",pod="ns-0"}
        values: _x8 0+0x10
      - series: rocketmq_namesrv_start_time_seconds{instance="b",pod="ns-0"}
        values: _x8 470+0x10
    promql_expr_test:
      - eval_time: 17m
        expr: count(count_over_time(count by (alertname) (ALERTS{alertstate="firing"})[690s:1m]) == 12)
        exp_samples: [{value: 4}]
      - {eval_time: 17m, expr: 'ALERTS{instance="a"}', exp_samples: []}

  - name: a restart after a short problem does not page
    interval: 1m
    input_series:
      - {series: 'rocketmq_namesrv_up{instance="other"}', values: 1+0x18}
      - series: rocketmq_namesrv_check_findings{instance="a",pod="ns-0",check="topic_unavailable"}
        values: 0 1 stale
      - series: rocketmq_namesrv_check_findings{instance="a",pod="ns-0",check="order_conf_broken"}
        values: 0 1 stale
      - series: rocketmq_namesrv_problem_since_seconds{instance="a",pod="ns-0",check="group_without_master",object="b1"}
        values: _ 60 stale
      - series: rocketmq_namesrv_broker_count{instance="a",pod="ns-0"}
        values: 1 0 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a",pod="ns-0"}
        values: 0 0 stale
    promql_expr_test:
      - {eval_time: 10m, expr: 'count_over_time(ALERTS{alertstate="firing"}[10m])', exp_samples: []}

  - name: an outage outlasts a restart of all servers
    interval: 1m
    input_series:
      - series: rocketmq_namesrv_outage_brokers{instance="a",state="down"}
        values: 1 1 stale _ _ 1 stale
      - series: rocketmq_namesrv_start_time_seconds{instance="a"}
        values: 0 0 stale _ 230+0x3
    promql_expr_test:
      - eval_time: 6m
        expr: sum(count_over_time(ALERTS{alertname="NamesrvOutage"}[1h]))
        exp_samples: [{value: 7}]
    alert_rule_test:
      - {eval_time: 7m, alertname: NamesrvOutage, exp_alerts: []}
