# Alert rules for name servers. NamesrvAbsent requires a scrape job with the name namesrv; the other rules apply to all jobs.
#
# Other rule engines read this file too. It therefore has only alerting rules, at most 20 in a group, and no keep_firing_for.
# Templates read optional labels with "index", because $labels.name is no empty string in vmalert if the label is missing.
#
# For a minute after a start, the metrics omit the losses that are not yet confirmed. Their alerts therefore continue
# while the server is down or has run for less than 2 minutes. These parts of the rules need the series ALERTS.
groups:
  # Prometheus evaluates rules only once a minute by default. With this interval, the alerts of all servers fit into one notification.
  - name: namesrv-outage
    interval: 5s
    rules:
      # Servers with the same labels job, namespace, service and cluster form a set, and get one alert for each incident.
      - alert: NamesrvOutage
        expr: |-
          (
            # The size of each incident. Size and place are no labels, because they change during an outage.
            # The alert has all target labels if the servers have shared them for a day, so a deleted pod changes nothing.
            max without (instance, pod, state, scope, place, headline, routing, cause, advice, command) (
                max_over_time(rocketmq_namesrv_outage_brokers{state=~"down|shut_down|unconfirmed|rejected"}[5m]))
              and on (job, namespace, service, cluster)
                count by (job, namespace, service, cluster) (count without (instance, pod) (max_over_time(up{job="namesrv"}[1d]))) == 1
            # Otherwise, it has the usual ones.
            or on (job, namespace, service, cluster)
            max by (job, namespace, service, cluster, env, team, incident) (
              max_over_time(rocketmq_namesrv_outage_brokers{state=~"down|shut_down|unconfirmed|rejected"}[5m]))
          ) and on (job, namespace, service, cluster, incident) (
            # An incident counts if peers confirm it, or if most scraped servers report it.
            rocketmq_namesrv_outage_brokers{state=~"down|shut_down"}
            or count by (job, namespace, service, cluster, incident) (
                max by (job, namespace, service, cluster, incident, instance) (rocketmq_namesrv_outage_brokers{state=~"unconfirmed|rejected"}))
              / on (job, namespace, service, cluster) group_left () count by (job, namespace, service, cluster) (rocketmq_namesrv_up) > 0.5
            # The alert continues if the incident has counted within the last 90 seconds.
            or ALERTS{alertname="NamesrvOutage",alertstate="firing"} and on (job, namespace, service, cluster, incident) max_over_time((
              rocketmq_namesrv_outage_brokers{state=~"down|shut_down"}
              or count by (job, namespace, service, cluster, incident) (
                  max by (job, namespace, service, cluster, incident, instance) (rocketmq_namesrv_outage_brokers{state=~"unconfirmed|rejected"}))
                / on (job, namespace, service, cluster) group_left () count by (job, namespace, service, cluster) (rocketmq_namesrv_up) > 0.5
            )[90s:5s]) and on (job, namespace, service, cluster, incident) max_over_time(rocketmq_namesrv_outage_brokers[90s])
            # It also continues while all servers are restarting.
            or ALERTS{alertname="NamesrvOutage",alertstate="firing"} and on (job, namespace, service, cluster) (
              max_over_time(rocketmq_namesrv_start_time_seconds[5m])
                unless on (job, namespace, service, cluster) timestamp(rocketmq_namesrv_start_time_seconds) - rocketmq_namesrv_start_time_seconds >= 120)
          )
        # The servers report a failure after about 25 seconds. To delay the page and ignore shorter outages, raise "for"
        # in each copy of these rules. Each release of the Helm chart adds a copy.
        for: 0s
        labels:
          severity: critical
        # The texts prefer a confirmed report. When the incident has ended, they use one of its last reports.
        annotations:
          summary: |-
            {{ $match := printf "job=%q,namespace=%q,service=%q,cluster=%q,incident=%q,state=~'down|shut_down|unconfirmed|rejected'" (index $labels "job") (index $labels "namespace") (index $labels "service") (index $labels "cluster") (index $labels "incident") -}}
            {{ with query (printf "topk(1, %[1]s{%[2]s,state=~'down|shut_down'} or on () %[1]s{%[2]s} or on () max_over_time(%[1]s{%[2]s,state=~'down|shut_down'}[90s]) or on () max_over_time(%[1]s{%[2]s}[90s]))" "rocketmq_namesrv_outage_brokers" $match) }}{{ with (first .).Labels -}}
            Outage{{ if .place }} in {{ .scope }} {{ .place }}{{ else if .scope }} at {{ .scope }} level{{ end }}: {{ .headline }}
            {{- end }}{{ else }}Outage of RocketMQ brokers{{ end }}
          description: |-
            {{ $match := printf "job=%q,namespace=%q,service=%q,cluster=%q,incident=%q,state=~'down|shut_down|unconfirmed|rejected'" (index $labels "job") (index $labels "namespace") (index $labels "service") (index $labels "cluster") (index $labels "incident") -}}
            {{ with query (printf "topk(1, %[1]s{%[2]s,state=~'down|shut_down'} or on () %[1]s{%[2]s} or on () max_over_time(%[1]s{%[2]s,state=~'down|shut_down'}[90s]) or on () max_over_time(%[1]s{%[2]s}[90s]))" "rocketmq_namesrv_outage_brokers" $match) }}{{ with (first .).Labels -}}
            {{ with .cause }}{{ . }} {{ end }}{{ with .routing }}{{ . }} {{ end }}{{ if eq .state "unconfirmed" }}This is not confirmed. {{ end -}}
            {{ with .advice }}{{ . }} {{ end }}{{ with .command }}Command: `{{ . }}`. {{ end -}}
            Run mqnamesrv status on {{ .instance }} for all names and commands.
            {{- end }}{{ else }}Run mqnamesrv status on a name server for all names and commands.{{ end }}

      # The alerts on check_findings describe their problems in the same words as mqnamesrv status.
      # They name brokers and topics only with metricsPerBroker=true.
      # Their titles name no server, so that the alerts of all servers in a notification have a common title.
      - alert: NamesrvTopicUnavailable
        expr: |-
          rocketmq_namesrv_check_findings{check=~"topic_unavailable|topics_skipped"} > 0
          or max_over_time(rocketmq_namesrv_check_findings{check=~"topic_unavailable|topics_skipped"}[5m]) > 0
            and on (instance, check) ALERTS{alertname="NamesrvTopicUnavailable",alertstate="firing"}
            unless on (instance) timestamp(rocketmq_namesrv_start_time_seconds) - rocketmq_namesrv_start_time_seconds >= 120
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: &title |-
            {{ $found := query (printf "rocketmq_namesrv_problem_since_seconds{instance=%q,check=%q,cause!='',exempt=''}" (index $labels "instance") (index $labels "check")) -}}
            {{ with $found | sortByLabel "object" -}}
            {{ (first .).Labels.cause | reReplaceAll "[.]( .*)?$" "" }}{{ if gt $value 1.0 }} (1 of {{ $value }} findings){{ end }}
            {{- else -}}
            A name server reports {{ $labels.check }}{{ if gt $value 1.0 }} {{ $value }} times{{ end }}
            {{- end }}
          description: &problems |-
            {{ $object := "" }}{{ with index $labels "object" }}{{ $object = printf ",object=%q" . }}{{ end -}}
            {{ $found := query (printf "rocketmq_namesrv_problem_since_seconds{instance=%q,check=%q,exempt=''%s}" (index $labels "instance") (index $labels "check") $object) -}}
            {{ if and (not $found) (match "^broker_(silent|late|cut_off|lost|borrowed)$" (index $labels "check")) -}}
            {{ $found = query (printf "rocketmq_namesrv_problem_since_seconds{instance=%q,check=~'broker_(lost|borrowed|rejected)'}" (index $labels "instance")) -}}
            {{ end }}{{ with $found | sortByLabel "object" -}}
            {{ range . }}{{ with .Labels.cause }}{{ . }} {{ end }}{{ end }}{{ (first .).Labels.meaning }} {{ (first .).Labels.advice }}
            {{- with (first .).Labels.command }} Command: `{{ . }}`.{{ end }} {{ end -}}
            Run mqnamesrv status on this server for all names and commands.
  - name: namesrv
    interval: 15s
    rules:
      - alert: NamesrvAbsent
        expr: up{job="namesrv"} == 0 or absent(rocketmq_namesrv_up)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: |-
            {{ $down := query (printf "up{job='namesrv',namespace=%q,service=%q,cluster=%q} == 0" (index $labels "namespace") (index $labels "service") (index $labels "cluster")) -}}
            {{ if gt (len $down) 1 }}{{ len $down }} name servers are down{{ else if index $labels "instance" }}Name server {{ $labels.instance }} is down{{ else }}No name server is reachable{{ end }}
          description: 'Prometheus cannot scrape this name server, or no name server is configured. Running clients keep their routes. Run mqnamesrv status on another name server to see whether brokers have failed too.'
      # A deleted pod is no target any more. The pods of a StatefulSet are identified by name, because their addresses change.
      - alert: NamesrvMissing
        expr: |-
          max by (namespace, service, pod) (max_over_time(rocketmq_namesrv_up{pod=~".+-[0-9]+"}[1h]))
            unless on (namespace, pod) (rocketmq_namesrv_up or up{job="namesrv"})
          or max_over_time(rocketmq_namesrv_up{pod=""}[1h]) unless on (instance) (rocketmq_namesrv_up or up{job="namesrv"})
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Name server {{ index $labels "pod" }}{{ index $labels "instance" }} has disappeared'
          description: 'Prometheus has scraped this name server in the last hour, but no longer finds it. Its pod may be deleted or pending.'
      # One mistyped command is a finding for at most 100 seconds.
      - alert: NamesrvLockedOut
        expr: rocketmq_namesrv_check_findings{check="locked_out"} > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvTopicMissing
        expr: rocketmq_namesrv_check_findings{check="topic_missing"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvPeerUnreachable
        expr: rocketmq_namesrv_check_findings{check="peer_unreachable"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      # A server that borrows all brokers from its peers has their routes. NamesrvBrokerBorrowed reports it.
      - alert: NamesrvNoBrokers
        expr: |-
          rocketmq_namesrv_broker_count == 0 unless rocketmq_namesrv_broker_provisional_count > 0
          or min_over_time(rocketmq_namesrv_broker_count[10m])
            and on (instance) ALERTS{alertname="NamesrvNoBrokers",alertstate="firing"}
            unless on (instance) rocketmq_namesrv_broker_count
            unless on (namespace, pod) rocketmq_namesrv_broker_count{pod!=""} > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'A name server has no brokers'
          description: 'Clients of {{ $labels.instance }} get no routes. The brokers are down, cannot reach it, or lack it in namesrvAddr.'
      # A failed broker moves from one check to another, for example from late to lost. Each of the next three alerts then
      # keeps firing for 5 minutes while a broker is missing, so that it overlaps with the alert that follows.
      # The age of the oldest loss delays this alert. A "for" would add up the restarts of different brokers.
      - alert: NamesrvBrokersLost
        expr: |-
          rocketmq_namesrv_check_findings{check="broker_lost"} > 0
            and on (instance, check) time() - rocketmq_namesrv_problem_since_seconds >= 120
          or max_over_time(rocketmq_namesrv_check_findings{check="broker_lost"}[5m]) > 0
            and ignoring (check) rocketmq_namesrv_check_findings{check=~"broker_(borrowed|rejected)"} > 0
            and on (instance, check) ALERTS{alertname="NamesrvBrokersLost",alertstate="firing"}
          or max_over_time(rocketmq_namesrv_check_findings{check="broker_lost"}[5m]) > 0
            and on (instance, check) ALERTS{alertname="NamesrvBrokersLost",alertstate="firing"}
            unless on (instance) timestamp(rocketmq_namesrv_start_time_seconds) - rocketmq_namesrv_start_time_seconds >= 120
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvBrokerSilent
        expr: |-
          rocketmq_namesrv_check_findings{check=~"broker_silent|broker_late|broker_cut_off"} > 0
          or max_over_time(rocketmq_namesrv_check_findings{check=~"broker_silent|broker_late|broker_cut_off"}[5m]) > 0
            and ignoring (check) rocketmq_namesrv_check_findings{check=~"broker_(lost|borrowed|rejected)"} > 0
            and on (instance, check) ALERTS{alertname="NamesrvBrokerSilent",alertstate="firing"}
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvBrokerBorrowed
        expr: |-
          rocketmq_namesrv_check_findings{check="broker_borrowed"} > 0
          or max_over_time(rocketmq_namesrv_check_findings{check="broker_borrowed"}[5m]) > 0
            and ignoring (check) rocketmq_namesrv_check_findings{check=~"broker_(lost|rejected)"} > 0
            and on (instance, check) ALERTS{alertname="NamesrvBrokerBorrowed",alertstate="firing"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvRegistrationsRefused
        expr: increase(rocketmq_namesrv_register_refused_total[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} rejects broker registrations: {{ $labels.reason }}'
          description: 'Clients do not see new topics of this broker, or do not find the broker at all.'
      - alert: NamesrvDiffers
        expr: rocketmq_namesrv_compare_differences > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} and {{ $labels.peer }} have different routes'
          description: 'Clients get different routes from these name servers. The setting comparePeers enables this check.'
      - alert: NamesrvMasterCrashing
        expr: rocketmq_namesrv_check_findings{check="master_crashing"} > 0
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      # A group is exempt if NamesrvOutage reports it, or if it has no topic of an application.
      # With metricsPerBroker=true, each group has its own alert, and the label object names the group.
      - alert: NamesrvMasterMissing
        expr: |-
          max without (severity, cause, meaning, advice, command) (
            time() - rocketmq_namesrv_problem_since_seconds{check="group_without_master",exempt=""} >= 300
            or time() - max_over_time(rocketmq_namesrv_problem_since_seconds{check="group_without_master",exempt=""}[5m])
              and on (instance, object) ALERTS{alertname="NamesrvMasterMissing",alertstate="firing"}
              unless on (instance) timestamp(rocketmq_namesrv_start_time_seconds) - rocketmq_namesrv_start_time_seconds >= 120)
        labels:
          severity: critical
        annotations:
          summary: '{{ or (index $labels "object") "A broker group" }} has no master'
          description: *problems
      - alert: NamesrvMasterLacksTopics
        expr: |-
          rocketmq_namesrv_check_findings{check="master_lacks_topics"} > 0
          or max_over_time(rocketmq_namesrv_check_findings{check="master_lacks_topics"}[10m]) > 0
            and on (instance, check) ALERTS{alertname="NamesrvMasterLacksTopics",alertstate="firing"}
            unless on (instance) timestamp(rocketmq_namesrv_start_time_seconds) - rocketmq_namesrv_start_time_seconds >= 120
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvOrderConfBroken
        expr: |-
          rocketmq_namesrv_check_findings{check="order_conf_broken"} > 0
          or max_over_time(rocketmq_namesrv_check_findings{check="order_conf_broken"}[10m]) > 0
            and on (instance, check) ALERTS{alertname="NamesrvOrderConfBroken",alertstate="firing"}
            unless on (instance) timestamp(rocketmq_namesrv_start_time_seconds) - rocketmq_namesrv_start_time_seconds >= 120
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvCertificateExpiring
        expr: rocketmq_namesrv_check_findings{check="certificate_expiring"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvViewsInvalid
        expr: rocketmq_namesrv_views_valid == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The address views of {{ $labels.instance }} are invalid or conflict with a broker'
          description: 'Clients can get outdated or wrong addresses, and the next start of the server can fail. mqnamesrv status shows the cause.'
      - alert: NamesrvLayoutRisk
        expr: rocketmq_namesrv_check_findings{check=~"topic_on_one_broker|broker_without_topics|uneven_queues|write_perm_withheld"} > 0
        for: 60m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvDegraded
        expr: rocketmq_namesrv_check_findings{check=~"reload_failed|server_degraded"} > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
      - alert: NamesrvMisconfigured
        expr: rocketmq_namesrv_check_findings{check=~"broker_rejected|broker_address_unusable|broker_identity_contested|broker_not_probed|member_without_role|write_queues_exceed_read|message_types_differ|peer_settings_differ|view_rule_unused"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
  - name: namesrv-resources
    interval: 15s
    rules:
      - alert: NamesrvQueueFilling
        expr: rocketmq_namesrv_queue_size / rocketmq_namesrv_queue_capacity > 0.5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The queue {{ $labels.lane }} of {{ $labels.instance }} is {{ $value | humanizePercentage }} full'
          description: 'Requests arrive faster than they are processed. When the queue is full, requests are rejected as busy (code 2).'
      - alert: NamesrvRejecting
        expr: increase(rocketmq_namesrv_queue_rejected_total[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: 'A name server rejects requests'
          description: 'The queue {{ $labels.lane }} of {{ $labels.instance }} was full, requests waited too long, or memory was low.'
      - alert: NamesrvScanLate
        expr: rocketmq_namesrv_scan_age_seconds > 30 unless rocketmq_namesrv_scan_age_seconds < 3 * rocketmq_namesrv_scan_interval_seconds
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has not checked for expired brokers for {{ $value | humanizeDuration }}'
          description: 'Until the next check, brokers that failed without closing their connections stay in the routes.'
      - alert: NamesrvSnapshotOld
        expr: time() - rocketmq_namesrv_snapshot_last_success_seconds > 1800 and rocketmq_namesrv_snapshot_enabled == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has not written a route snapshot for {{ $value | humanizeDuration }}'
          description: 'The snapshot directory is not writable, or another name server uses it. The running server is not affected, but after a restart it begins with old routes or none.'
      - alert: NamesrvFilesRunOut
        expr: process_open_fds / process_max_fds > 0.8 and rocketmq_namesrv_up == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors'
          description: 'Each connection uses one. Raise the limit (LimitNOFILE), or find out which clients open so many connections.'
      - alert: NamesrvCpuHigh
        expr: rate(process_cpu_seconds_total[5m]) / rocketmq_namesrv_processors > 0.7
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its processors'
          description: 'Responses get slower. The remaining capacity may not suffice if another name server fails.'
      - alert: NamesrvMemoryHigh
        expr: |-
          process_resident_memory_bytes / rocketmq_namesrv_memory_limit_bytes > 0.8
          or (jvm_memory_used_bytes{area="heap"} / ignoring (area) jvm_memory_max_bytes{area="heap"} > 0.8 and rocketmq_namesrv_up == 1)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit or heap'
          description: 'With a full heap, requests are rejected. At the memory limit, the process is killed.'
      - alert: NamesrvTrafficHigh
        expr: rate(rocketmq_namesrv_bytes_total[5m]) > 50 * 1000 * 1000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} transfers {{ $value | humanize }}B/s in the direction {{ $labels.direction }}'
          description: 'Clients query large responses too often, or brokers register very many topics.'
      - alert: NamesrvLimitNear
        expr: rocketmq_namesrv_check_findings{check="limit_nearly_reached"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *title
          description: *problems
