// The Chinese texts of the diagnoses that the HTTP API returns, in the format of chinese.js.
export const CHINESE_DIAGNOSES = {
  // the meaning and the advice of each check
  'If the topic was removed on purpose, restart the clients that still query it. Otherwise, create the topic, or correct its name or namespace in the client.':
    '如果是有意移除该主题，请重启仍在查询它的客户端。否则，请创建该主题，或更正客户端中的主题名或命名空间。',
  'If the name is right, create the topic. Check that the command selects the right cluster.':
    '如果名称无误，请创建该主题。请确认命令所选的集群正确。',
  'Clients of this name server do not find the skipped topics on this broker group.':
    '使用本节点的客户端在该 Broker 组上找不到被跳过的主题。',
  'Delete topics that are not needed, or raise the setting in the configuration file and restart.':
    '删除不需要的主题，或在配置文件中调高该配置项并重启。',
  'Clients that use this name server get no routes.': '使用本节点的客户端获取不到路由。',
  'Clients get the routes of the broker only as long as a peer confirms it.':
    '只有在其他节点仍能确认该 Broker 时，客户端才能获得它的路由。',
  'The broker stays in the routes until it expires. If it is down, requests to it time out.':
    '该 Broker 在超时之前仍留在路由中。如果它已宕机，发往它的请求会超时。',
  'Start the broker. If it was removed on purpose, run mqnamesrv dismiss with its name on each name server. Without that, this finding ends after a day, but the topics of a removed group stay remembered for 14 days.':
    '启动该 Broker。如果是有意下线，请在每个节点上执行 mqnamesrv dismiss 并指定其名称。否则，该问题一天后消失，但已下线的组的主题仍会被记住 14 天。',
  'Producers cannot send to the group.': '生产者无法向该 Broker 组发送消息。',
  'Start the master. If a controller manages the group, check the controller, or choose a master with mqadmin electMaster.':
    '启动 Master。如果该组由 Controller 管理，请检查 Controller，或用 mqadmin electMaster 指定 Master。',
  'With orderMessageEnable, producers and proxies fail for the topic.':
    '开启 orderMessageEnable 时，生产者和 Proxy 无法使用该主题。',
  'Clients that know several name servers switch to another one, and their first query can fail.':
    '配置了多个 NameServer 的客户端会切换到其他节点，切换时的第一次查询可能失败。',
  'Check that the name server runs, and check DNS, the network and the access control. If it was removed on purpose, remove it from comparePeers and bootstrapPeers.':
    '确认该 NameServer 正在运行，并检查 DNS、网络和访问控制。如果是有意下线，请将其从 comparePeers 和 bootstrapPeers 中删除。',
  'Clients get different routes from different name servers.': '客户端从不同的 NameServer 获取到不同的路由。',
  'The latest change is not fully in effect, and the next start of the name server can fail.':
    '最近的修改没有完全生效，NameServer 下次启动可能失败。',
  'Correct the file or the DNS entry. The name server loads it without a restart.':
    '更正该文件或 DNS 记录。NameServer 会自动加载，无需重启。',
  'The name server still responds, but can reject requests or return outdated routes.':
    'NameServer 仍在响应，但可能拒绝请求或返回过期的路由。',
  'Find the cause in namesrv.log and with mqnamesrv events.': '通过 namesrv.log 和 mqnamesrv events 查找原因。',
  'Clients get this address in their routes, and fail to connect to it.': '客户端会从路由中得到该地址，但无法连接。',
  'Clients can reach another broker than they expect and miss messages, or a group can leave its cluster.':
    '客户端可能连接到非预期的 Broker 并漏掉消息，或者 Broker 组可能离开其所在的集群。',
  'If the broker fails, silentBrokerWriteStop does not move its producers to other groups.':
    '该 Broker 故障时，silentBrokerWriteStop 无法让其生产者改用其他 Broker 组。',
  'Allow connections from the name server to this address.': '允许 NameServer 连接该地址。',
  'The broker neither accepts nor replicates messages.': '该 Broker 既不接收消息，也不复制消息。',
  'Check that a majority of the DLedger group is running, and that its members can reach each other.':
    '确认 DLedger 组的多数成员正在运行，且成员之间能够互相连接。',
  'Consumers never receive the messages in the additional write queues.': '消费者永远收不到多出的写队列中的消息。',
  'Restart all consumers with CONSUME_FROM_FIRST_OFFSET as in docs/operate.md#add-queues-to-a-topic, or they skip these messages. Then remove the comment sign from the commands, which raise the number of read queues.':
    '先按 docs/zh-CN/operate.md 中的“为主题增加队列”，以 CONSUME_FROM_FIRST_OFFSET 重启所有消费者，否则它们会跳过这些消息。然后去掉命令前的注释符，这些命令会增加读队列数。',
  'A proxy takes the type of a topic from one of its brokers, and rejects messages of another type.':
    'Proxy 只从主题的某一个 Broker 获取消息类型，并拒绝其他类型的消息。',
  'Choose the right type, and set it on the other groups with mqadmin updateTopic -a +message.type=TYPE. Also give their present -r, -w and -p, or mqadmin resets them.':
    '确定正确的类型，并用 mqadmin updateTopic -a +message.type=TYPE 在其余各组上设置。请同时给出它们当前的 -r、-w 和 -p，否则 mqadmin 会重置这些值。',
  '{} has different message types: {}.': '{0} 的消息类型不一致：{1}。',
  '{} on {}': '{1} 上为 {0}',
  'No command for {}: updateTopic would clear its order flag, or change its order configuration.':
    '没有针对 {0} 的命令：updateTopic 会清除它的顺序标志，或改变它的顺序消息配置。',
  'No command sets the order flag of {}, because updateTopic -o would change its order configuration.':
    '没有命令设置 {0} 的顺序标志，因为 updateTopic -o 会改变它的顺序消息配置。',
  'Use mqadmin 5.0.0 or later, because earlier releases lack -a.':
    '请使用 5.0.0 或更高版本的 mqadmin，因为更早的版本没有 -a。',
  'Consumers can skip the first messages of new queues, so first read docs/operate.md#add-queues-to-a-topic.':
    '消费者可能跳过新队列中最早的消息，请先阅读 docs/zh-CN/operate.md 中的“为主题增加队列”。',
  'Open the queues for writing, unless somebody is removing them.': '开放这些队列的写入，除非有人正在移除它们。',
  'Keep all consumers running until the queues are open for writing.': '在队列开放写入之前，请保持所有消费者运行。',
  'Topics whose sends already fail do not wait for their consumers.': '发送已经失败的主题不会等待其消费者。',
  'Producers or consumers use the groups of the topic unevenly.': '生产者或消费者对该主题各 Broker 组的使用不均衡。',
  'Queues that are open only for reading can be half added or half removed. If a repair is running, let it finish. If you are removing them, finish as in docs/operate.md#reduce-the-queues-of-a-topic. To open them for writing, select --repair open_queues.':
    '只开放读取的队列可能正在增加，也可能正在移除。如果有修复正在执行，请等它完成。如果正在移除，请按 docs/zh-CN/operate.md 中的“减少主题的队列”完成。如需开放写入，请选择 --repair open_queues。',
  'Some commands are comments, because their queues can be half added or half removed. If a repair is running, let it finish. To open them for writing, select --repair open_queues.':
    '部分命令是注释，因为其队列可能正在增加，也可能正在移除。如果有修复正在执行，请等它完成。如需开放写入，请选择 --repair open_queues。',
  'These topics had no queues left on this group, as at the end of a move. Run mqnamesrv dismiss --topics with the name of the group on each name server.':
    '这些主题在该组上已经没有队列，迁移结束时即是如此。请在每个节点上执行 mqnamesrv dismiss --topics 并给出组名。',
  '{} Some queues on {} are open only for reading.': '{0}{1} 上有队列只开放读取。',
  'The groups of {} have different numbers of queues.': '{0} 在各 Broker 组上的队列数不同。',
  'No command for {}: {}. See docs/operate.md#add-queues-to-a-topic.':
    '没有针对 {0} 的命令：{1}。请参阅 docs/zh-CN/operate.md 中的“为主题增加队列”。',
  'No change for {}. {}': '没有针对 {0} 的变更。{1}',
  'it has a message type, and the master of {} is older than 5.x': '它有消息类型，而 {0} 的 Master 版本低于 5.x',
  'it has a message type, and the master of {} is not known to be 5.x': '它有消息类型，而 {0} 的 Master 不能确定是 5.x',
  'some queues on {} are open only for reading': '{0} 上有队列只开放读取',
  'its groups have not registered the same message type': '它的各 Broker 组注册的消息类型不一致',
  'this name server does not know its present settings on {}': '本节点不知道它在 {0} 上的当前配置',
  'it has {} on {}': '它在 {1} 上有属性 {0}',
  'it has the order flag on {}': '它在 {0} 上有顺序标志',
  'it has more write queues than read queues on {}': '它在 {0} 上的写队列多于读队列',
  'it is not both readable and writable on {}': '它在 {0} 上并非同时可读可写',
  'topic and broker are required': '必须提供 topic 和 broker',
  'No command for {}: first restore the queues that its master has lost.':
    '{0} 没有对应的命令：请先恢复其 Master 丢失的队列。',
  'An order configuration is broken, and must not be copied. The command replaces it with the valid value of the other name servers. If there is no command, run mqadmin updateOrderConf with the right value.':
    '有一个顺序消息配置无效，不能复制。该命令会用其他节点上的有效值替换它。如果没有给出命令，请用正确的值执行 mqadmin updateOrderConf。',
  'The topic fails with its broker. Automatically created topics often end up like this.':
    '该 Broker 故障时主题即不可用。自动创建的主题经常如此。',
  'Create the topic on a second group. More queues change the queue of a message key, so silence topics that need a strict order.':
    '在第二个 Broker 组上创建该主题。增加队列会改变消息 Key 对应的队列，因此要求严格顺序的主题请屏蔽此问题。',
  'The broker gets no messages of these topics. A new broker does not copy topics from the other brokers.':
    '该 Broker 收不到这些主题的消息。新的 Broker 不会从其他 Broker 复制主题。',
  'Create the topics on the broker.': '在该 Broker 上创建这些主题。',
  'Add queues to the smaller brokers; messages in removed queues cannot be read. More queues change the queue of a message key.':
    '为队列少的 Broker 增加队列；队列被删除后，其中的消息无法读取。增加队列会改变消息 Key 对应的队列。',
  'Producers do not use the broker, except for order topics.': '生产者不会使用该 Broker，有顺序消息配置的主题除外。',
  'Clients get different responses from different name servers.': '客户端从不同的 NameServer 得到不同的响应。',
  'The command sets the most frequent value, or the value of this name server in a tie. If there is no command, change the configuration file and restart.':
    '该命令会设置出现次数最多的值，次数相同时采用本节点的值。如果没有命令，请修改配置文件并重启。',
  'TLS connections fail after the certificate has expired.': '证书过期后，TLS 连接会失败。',
  'Replace the file. The name server loads it without a restart.': '替换该文件。NameServer 会自动加载，无需重启。',
  'At the limit, the name server skips or rejects further entries.': '达到上限后，NameServer 会跳过或拒绝新的条目。',
  'Remove what is not needed, or raise the setting in the configuration file and restart.':
    '删除不需要的内容，或在配置文件中调高该配置项并重启。',
  'If a rule is misspelt, the clients of the view get another address of the broker, or none.':
    '如果规则拼写有误，该视图的客户端会得到 Broker 的其他地址，或得不到地址。',
  'Correct the rule. Remove or silence the rule of a broker that is stopped on purpose.':
    '更正该规则。如果 Broker 是有意下线，请删除或屏蔽对应的规则。',
  'The group is read-only in the routes. Consumers still read from it.': '该组在路由中为只读，消费者仍从该组读取消息。',
  'End the drain when the maintenance is over.': '维护完成后结束摘流。',
  'Keep the drain until the broker responds again.': '在 Broker 恢复响应之前保持摘流。',
  'Set brokerPermission of the broker back to 6 when the maintenance is over.':
    '维护完成后，将 Broker 的 brokerPermission 改回 6。',
  'Check the link between the broker and this name server, and namesrvAddr of the broker. Do not drain the broker.':
    '检查 Broker 与本节点之间的链路，以及 Broker 的 namesrvAddr。不要对该 Broker 摘流。',
  'Check the link between the broker and this name server, and namesrvAddr of the broker. Do not drain the broker. The command makes this name server borrow missing brokers from its peers from now on.':
    '检查 Broker 与本节点之间的链路，以及 Broker 的 namesrvAddr。不要对该 Broker 摘流。执行该命令后，本节点会从其他节点借用缺少的 Broker。',
  'Correct the cause that the rejection names. The broker registers again within a minute.':
    '消除拒绝信息中指出的原因。Broker 会在一分钟内重新注册。',
  'Check first whether the broker runs, and whether it can reach this name server. Start it only if it is down.':
    '先确认 Broker 是否在运行，以及能否连接本节点。确认已宕机后再启动它。',
  'Check the process and the machine of the broker, and restart it.': '检查该 Broker 的进程和机器，并重启它。',
  'Check the process and the machine of the broker, and restart it. Do not drain it: some topics have no other working group.':
    '检查该 Broker 的进程和机器，并重启它。不要摘流：有些主题没有其他可用的 Broker 组。',
  'Check the process and the machine of the broker, and restart it. If it stays down, the command moves producers to the other groups until you undo it, which changes the queue of a message key.':
    '检查该 Broker 的进程和机器，并重启它。如果仍无法恢复，该命令会让生产者改用其他 Broker 组，直到撤销摘流；这会改变消息 Key 对应的队列。',
  'Wait for the broker to register, or start it.': '等待该 Broker 注册，或启动它。',
  'Start the broker.': '启动该 Broker。',
  'Start the broker. If it stays down, the command creates the topic on another group. Stored messages stay on their broker, and the queue of a message key changes.':
    '启动该 Broker。如果仍无法恢复，该命令会在其他 Broker 组上创建该主题。已存储的消息仍留在原 Broker 上，消息 Key 对应的队列会改变。',
  'If the topic was removed on purpose, restart the clients that still query it, such as rocketmq-exporter. Otherwise, create it again.':
    '如果是有意删除，请重启仍在查询该主题的客户端，例如 rocketmq-exporter。否则请重新创建。',
  'Correct the name in the client. Do not create a topic with this name.': '更正客户端中的名称。不要创建同名主题。',
  'Give all members of the group the same brokerClusterName, without a blank or remark after it, and restart the corrected broker. Until then, the group can move to the cluster of the slave while its master is down. With enableSlaveActingMaster, the slave also acts as a master beside its live master, and can deliver delayed messages a second time.':
    '为组内所有成员配置相同的 brokerClusterName，值的后面不要有空格或注释，并重启修改过的 Broker。在此之前，Master 停机期间该组可能转到 Slave 声明的集群。如果开启了 enableSlaveActingMaster，即使 Master 正常运行，该 Slave 也会代行 Master 的职责，并可能重复投递延迟消息。',
  'Correct brokerIP1 in the file of the broker, and restart the broker. A blank or remark after the value becomes part of the address.':
    '更正 Broker 配置文件中的 brokerIP1，并重启 Broker。值后面的空格或注释会成为地址的一部分。',
  'Remove the blank from brokerClusterName or brokerName, and restart the broker.':
    '删除 brokerClusterName 或 brokerName 中的空格，并重启 Broker。',
  'Raise the limit of open files (LimitNOFILE or ulimit -n), and restart.':
    '调高打开文件数的上限（LimitNOFILE 或 ulimit -n）并重启。',
  'Remove the connections or topics that are not needed, or raise JAVA_HEAP_SIZE or the memory of the pod, and restart.':
    '清理不需要的连接或 Topic，或者调大 JAVA_HEAP_SIZE 或 Pod 的内存并重启。',
  'Raise -XX:MaxDirectMemorySize in JAVA_OPT_EXT, and restart.':
    '在 JAVA_OPT_EXT 中调大 -XX:MaxDirectMemorySize 并重启。',
  'Sends fail, usually with "No route info of this topic" or a timeout.':
    '发送会失败，通常报错“No route info of this topic”或超时。',
  'Consumers receive nothing. Producers fail with "No route info of this topic", unless a broker creates the topic automatically.':
    '消费者收不到消息。除非 Broker 自动创建该主题，否则生产者报错“No route info of this topic”。',
  'Check first whether this name server can reach other machines. Drain nothing.':
    '先确认本节点能否连接其他机器。不要摘流。',
  'The broker works. Clients of this name server lose its routes when it expires here, unless it is borrowed from a peer.':
    '该 Broker 工作正常。它在本节点超时后，使用本节点的客户端将失去它的路由，除非本节点从其他节点借用。',
  'Clients of this name server get no routes or outdated routes for the broker.':
    '使用本节点的客户端得不到该 Broker 的路由，或得到过期的路由。',
  'Clients cannot use the broker. Its messages can be read only from another member of its group.':
    '客户端无法使用该 Broker。它的消息只能从同组的其他成员读取。',
  'Let consumers catch up, then correct the configuration. This changes the queue of a message key.':
    '等消费者处理完堆积的消息后再更正配置。这会改变消息 Key 对应的队列。',
  'Check that namesrvAddr of the broker lists all name servers, and that the broker can reach them. A new namesrvAddr needs a restart of brokers before 4.9.4. Do not set it for brokers that poll a list of name servers.':
    '确认 Broker 的 namesrvAddr 列出了所有 NameServer，且 Broker 能够连接它们。4.9.4 之前的 Broker 修改 namesrvAddr 后需要重启。轮询 NameServer 列表的 Broker 不要设置该项。',
  'Set brokerIP1 of the broker to an address that its clients can reach, and restart the broker.':
    '将 Broker 的 brokerIP1 设为客户端能够访问的地址，并重启 Broker。',
  'Set brokerIP1 of the broker to an address that its clients can reach, and restart the broker. Run the command on the machine of the broker, but not if clients reach the broker through a published port of a container.':
    '将 Broker 的 brokerIP1 设为客户端能够访问的地址，并重启 Broker。请在 Broker 所在的机器上执行该命令。如果客户端通过容器映射的端口访问 Broker，则不要执行。',
  'Give each broker its own brokerName and brokerId, and its own brokerIP1 and listenPort. A slave needs brokerRole=SLAVE, because any other role sets its ID to 0.':
    '为每个 Broker 配置各自的 brokerName 和 brokerId，以及各自的 brokerIP1 和 listenPort。Slave 必须设置 brokerRole=SLAVE，因为其他角色会把 ID 改为 0。',

  // the patterns of phrases
  'The master of {} sends heartbeats, but probes do not reach it at {}.': '{0} 的 Master 有心跳，但探测无法到达 {1}。',
  '{} has registered {}, which is not the address of a host.': '{0} 注册的 {1} 不是有效的主机地址。',
  '{} runs on {}, but has registered the loopback address {}.': '{0} 运行在 {1} 上，却注册了回环地址 {2}。',
  '{} has registered the loopback address {}, but other machines use this name server.':
    '{0} 注册了回环地址 {1}，但有其他机器在使用本节点。',
  '{} of {} brokers do not respond. The network of this name server may have failed.':
    '{1} 个 Broker 中有 {0} 个无响应，本节点的网络可能出现了故障。',
  '{} lacks {} of the topics of cluster {}.': '{0} 缺少集群 {2} 的 {1} 个主题。',
  'The certificate in {} expired at {}.': '{0} 中的证书已于 {1} 过期。',
  'The certificate in {} expires at {}.': '{0} 中的证书将于 {1} 过期。',
  'Several brokers register as {}: {}.': '多个 Broker 都注册为 {0}：{1}。',
  '{} is drained.': '{0} 已摘流。',
  '{} has been drained for more than a day.': '{0} 已摘流超过一天。',
  'No broker registers at this name server, but its peers have brokers.':
    '没有 Broker 向本节点注册，但其他节点上有 Broker。',
  'Reloading {} has failed: {}.': '重新加载 {0} 失败：{1}。',
  'The health check {} has failed: {}.': '健康检查 {0} 未通过：{1}。',
  '{} Check what was lost, and then delete these files.': '{0}请检查丢失了哪些内容，然后删除这些文件。',
  'Sends to the group fail each time its master is lost.': 'Master 每次失联时，发往该组的消息都会失败。',
  'Read the log of the broker, and check its memory limit and its liveness probe.':
    '查看 Broker 的日志，并检查它的内存限制和存活探针。',
  'Check the other members of the group, and its controller if it has one. DLedger needs a majority of its nodes.':
    '检查该组的其他成员；如果使用了 Controller，也请检查 Controller。DLedger 需要多数节点在线。',
  'The master of {} at {} was lost {} times within {} minutes.': '{0} 的 Master（{1}）在 {3} 分钟内失联了 {2} 次。',
  '{} has become a slave': '{0} 已变为 Slave',
  '{} has become a slave, and no member has taken over.': '{0} 已变为 Slave，且没有其他成员接替。',
  '{} Also, {}': '{0}此外，{1}',
  '{} has no master. {}': '{0} 没有 Master。{1}',
  '{} acts as master, so its group is read-only.': '{0} 正在代理 Master，因此该组只读。',
  '{} act as masters, so their groups are read-only.': '{0} 正在代理 Master，因此这些组只读。',
  '{} has no master.': '{0} 没有 Master。',
  '{} is nearly reached: {} of {} are used.': '即将达到 {0}：已使用 {1}，上限为 {2}。',
  '{} and has not returned.': '{0}，至今未重新注册。',
  'The previous {}': '原先{0}',
  '{} at {}': '位于 {1} 的 {0}',
  '{} was evicted': '{0} 已被剔除',
  '{} had stopped when this name server started': '{0} 在本节点启动时已停止',
  '{} lost its connection': '{0} 连接已断开',
  '{} shut down': '{0} 已停机',
  '{} was replaced': '{0} 已被替换',
  'A member of {} is neither master nor slave.': '{0} 有一个成员既不是 Master 也不是 Slave。',
  'No command for {}: the other name servers are not known to have the same value. If they differ, peer_keys_differ has the repair after the next comparison.':
    '没有针对 {0} 的命令：尚不能确定其他节点具有相同的值。如果不一致，下一次比较之后 peer_keys_differ 会给出修复方法。',
  'No command for {}: first start {}, which its order configuration names.':
    '没有针对 {0} 的命令：请先启动其顺序消息配置引用的 {1}。',
  '{} The value {} names a broker or queues that are not in the route.':
    '{0}值 {1} 引用了路由中不存在的 Broker 或队列。',
  '{} The value {} is malformed.': '{0}值 {1} 格式错误。',
  'The order configuration of {} names a broker or queues that are not in the route.':
    '{0} 的顺序消息配置引用了路由中不存在的 Broker 或队列。',
  'The order configuration of {} does not have the form name:number;name:number.':
    '{0} 的顺序消息配置不符合 name:number;name:number 的格式。',
  '{} If the topic was deleted, use updateOrderConf -m delete.':
    '{0}如果该主题已删除，请使用 updateOrderConf -m delete。',
  '{} lacks it': '{0} 上没有该组',
  '{} has {} in cluster {}': '{0} 上为集群 {2} 中的 {1}',
  '{} differs between name servers: {}.': '{0} 在各 NameServer 上不一致：{1}。',
  'Only the producers of some name servers send to the group.': '只有部分 NameServer 的生产者会向该组发送消息。',
  'Drain the group at all name servers, or undo the drain at all of them. The command repeats the latest change. If that is unknown, it follows the majority.':
    '请在所有 NameServer 上摘流该组，或在所有 NameServer 上撤销摘流。该命令重复最近的一次变更；如果无法确定，则以多数节点为准。',
  'If the topic was removed on purpose, restart the clients that still query it, such as rocketmq-exporter. Otherwise, create it again. The topic was read-only, but its broker may have declared it writable, so check -p.':
    '如果是有意删除，请重启仍在查询该主题的客户端，例如 rocketmq-exporter。否则请重新创建。该主题此前为只读，但其 Broker 声明的可能是可写，请核对 -p。',
  'No command for {}. {}': '没有针对 {0} 的命令。{1}',
  'No command for {}: a command line cannot pass the value {} unchanged.':
    '没有针对 {0} 的命令：命令行无法原样传递值 {1}。',
  'No command for {}: this server gets no response from {}.': '没有针对 {0} 的命令：本节点收不到 {1} 的响应。',
  'The command omits the name servers that do not respond: {}. Run it for each of them when it is back.':
    '命令不包含没有响应的节点：{0}。这些节点恢复后，请分别对它们执行该命令。',
  'No command for {}: it has no master.': '没有针对 {0} 的命令：该组没有 Master。',
  'No command for {}: updateTopic cannot create a static topic.': '没有针对 {0} 的命令：updateTopic 无法创建静态主题。',
  'A command creates a topic without write permission. Its broker may have hidden that permission with brokerPermission, so check -p.':
    '有命令会创建没有写权限的主题。该权限可能曾被 Broker 的 brokerPermission 掩盖，请核对 -p。',
  'No command for {}: only a broker can create this topic.': '没有针对 {0} 的命令：该主题只能由 Broker 自己创建。',
  'No command for {} on {}: the group is not in service.': '没有针对 {1} 上的 {0} 的命令：该组未在正常服务。',
  'No command creates a topic while this name server skips topics or differs from its peers, because the topic may exist.':
    '本节点跳过了部分主题或与对等节点不一致时，主题可能已经存在，因此不给出创建主题的命令。',
  'No command creates a topic while no group is in service.': '没有正常服务的 Broker 组，因此不给出创建主题的命令。',
  'A client has queried more missing topics than this name server records for one connection. Repeat the repair until the check passes.':
    '某个客户端查询的不存在的主题超过了本节点为单个连接记录的数量。请重复修复，直到该巡检项通过。',
  'Use a recent mqadmin, because its script in 4.7.0 and earlier splits a value at blanks.':
    '请使用较新的 mqadmin，因为 4.7.0 及更早版本的脚本会在空格处拆分参数值。',
  'The check could not inspect everything: {}.': '该巡检项未能检查全部对象：{0}。',
  'This script combines several repairs. Select one with --repair NAME.':
    '此脚本包含多种修复。可用 --repair NAME 选择其中一种。',
  'Repair {}, for {}: {}': '修复 {0}，针对 {1}：{2}',
  'Other findings of this check need the repair {}.': '该巡检项的其他问题需要修复 {0}。',
  '{} has no route at {}, but has one at another name server.': '{0} 在 {1} 上没有路由，但在其他 NameServer 上有。',
  'Clients of the topic succeed or fail depending on their name server.':
    '该主题的客户端能否成功，取决于它使用哪个 NameServer。',
  'If a server reports topics_skipped, raise its limit. Otherwise, the brokers probably no longer have the topic: create it again with mqadmin updateTopic, or run mqadmin deleteTopic for all name servers.':
    '如果某个节点报告了 topics_skipped，请提高它的上限。否则很可能是 Broker 上已没有该主题：请用 mqadmin updateTopic 重新创建，或对所有 NameServer 执行 mqadmin deleteTopic。',
  'Clients and brokers get different values from different name servers.':
    '客户端和 Broker 从不同的 NameServer 得到不同的值。',
  'The command repeats the latest change at all name servers. If that is unknown, it sets the most frequent value. If there is no command, run mqadmin updateKvConfig with the right value.':
    '该命令在所有 NameServer 上重复最近的一次变更；如果无法确定，则设置最常见的值。如果没有命令，请用正确的值执行 mqadmin updateKvConfig。',
  'If this name server belongs to that cluster, add its address to adminAllowCidrs there, and give the account in its conf/tools.yml the permissions READ and ADMIN. Otherwise, remove the peer from comparePeers and bootstrapPeers.':
    '如果本节点属于该集群，请把它的地址加入对方的 adminAllowCidrs，并为它的 conf/tools.yml 中的账号授予 READ 和 ADMIN 权限。否则，请把该对等节点从 comparePeers 和 bootstrapPeers 中移除。',
  'The name server {} does not admit this one, so nothing is loaded from it: {}.':
    'NameServer {0} 不允许本节点接入，因此不会从它加载任何数据：{1}。',
  '{} has no drain': '{0} 上未摘流',
  '{} has drained most topics': '{0} 上大部分主题已摘流',
  '{} has drained all topics': '{0} 上所有主题已摘流',
  '{} has no value': '{0} 上没有值',
  '{}; {}': '{0}；{1}',
  'The name server {} cannot be queried: {}.': '无法查询 NameServer {0}：{1}。',
  '{} and {}': '{0}、{1}',
  '{}, {} and {}': '{0}、{1}、{2}',
  '{}, {} and {} more': '{0}、{1}，另有 {2} 个',
  '{}{}': '{0}{1}',
  ' and {}': '；{0}',
  ', {} and {}': '；{0}；{1}',
  ', {} and {} more': '；{0}；另有 {1} 项',
  'just now': '刚刚',
  '{} seconds ago': '{0} 秒前',
  '{} minutes ago': '{0} 分钟前',
  '{} hours ago': '{0} 小时前',
  '{} days ago': '{0} 天前',
  '{} Its writes are stopped where another group can take them.':
    '{0}对于其他 Broker 组能够接收的主题，已停止向它写入。',
  '{} of the topics of {} were skipped, because {}={} is reached.': '已达到 {2}={3}，{1} 的 {0} 个主题被跳过。',
  'The check {} failed, see namesrv.log.': '巡检项 {0} 执行失败，详见 namesrv.log。',
  '{} has expired': '{0} 心跳超时',
  'consumers cannot read it': '消费者无法读取',
  '{} declares it read-only': '{0} 将其设为只读',
  'RocketMQ forbids sends to it': 'RocketMQ 禁止向其发送消息',
  'the master of {} has not registered it yet': '{0} 的 Master 尚未注册该主题',
  '{} has not registered since the start of this name server': '{0} 在本节点启动后尚未注册',
  '{} has omitted it from its latest registration': '{0} 最近一次注册中没有该主题',
  'It had a route, but {}.': '它曾有路由，但 {0}。',
  '{} has no master': '{0} 没有 Master',
  '{} is drained': '{0} 已摘流',
  'its only group {}': '它唯一的 Broker 组 {0}',
  'Producers cannot send to {}: {}.': '生产者无法向 {0} 发送消息：{1}。',
  'Consumers cannot read {}: {}.': '消费者无法读取 {0}：{1}。',
  '{} Consumers cannot read it either.': '{0}消费者也无法读取。',
  'Clients get no route for {}: {}.': '客户端获取不到 {0} 的路由：{1}。',
  'Clients get no route for {}: no broker has registered this topic.':
    '客户端获取不到 {0} 的路由：没有 Broker 注册该主题。',
  '{} Did you mean {}?': '{0}是否想使用 {1}？',
  '{} The topic may be on a group whose master is not registered: {}.':
    '{0}该主题可能位于 Master 未注册的 Broker 组上：{1}。',
  '{} No broker is registered at this name server.': '{0}本节点上没有已注册的 Broker。',
  '{} deleted it': '{0} 删除了该主题',
  '{} has it read-only': '该主题在 {0} 上是只读的',
  'Producers cannot send to {}: it is read-only, which its master has not confirmed.':
    '生产者无法向 {0} 发送消息：该主题是只读的，但这一点未经 Master 确认。',
  '{} stopped registering it': '{0} 不再注册该主题',
  '{} has only {} of its {} earlier read queues': '{0} 的读队列只剩 {1} 个，此前有 {2} 个',
  '{} no longer has its earlier message type': '{0} 上该主题此前的消息类型已丢失',
  '{} {}': '{0}（{1}）',
  '{} is only on {}, although cluster {} has more broker groups.': '{0} 只在 {1} 上，而集群 {2} 还有其他 Broker 组。',
  'Clients get no route for {}: this name server rejects route queries for another {} s (needWaitForService).':
    '客户端获取不到 {0} 的路由：本节点暂不接受路由查询，还需等待 {1} 秒（needWaitForService）。',
  'Clients in zone mode cannot send from zone {}, which has no writable queue of {}.':
    '可用区模式下的客户端无法从可用区 {0} 发送消息，该可用区没有 {1} 的可写队列。',
  '{} The cause: {}.': '{0}原因：{1}。',
  'Make the topics writable on a group of that zone, or restart its clients without zone mode. If a group of the zone has failed, is drained or lacks topics, its own finding has the repair. Otherwise, check rocketmq.zone of the clients.':
    '请让这些主题在该可用区的某个 Broker 组上可写，或关闭可用区模式后重启该可用区的客户端。如果该可用区的某个组发生故障、已被摘流或缺少主题，修复方法见该组自己的问题。否则，请检查客户端的 rocketmq.zone。',
  'This client cannot send to {}: {}. Its zone or address view omits the writable groups.':
    '该客户端无法向 {0} 发送消息：{1}。其可用区或地址视图不包含可写的 Broker 组。',
  'This client cannot use {}: its zone or address view omits the broker groups of the topic.':
    '该客户端无法使用 {0}：其可用区或地址视图不包含该主题的 Broker 组。',
  'Clients get a route for {}, but their requests can fail.': '客户端能获取到 {0} 的路由，但请求可能失败。',
  'Producers use {} of its {} groups: {}.': '生产者只使用其 {1} 个 Broker 组中的 {0} 个：{2}。',
  'Producers can send to {}, and consumers can read it.': '生产者可以向 {0} 发送消息，消费者可以读取。',
  'Consumers cannot read {}: its brokers declare it write-only.': '消费者无法读取 {0}：其 Broker 将它设为只写。',
  'Producers cannot send to {}: its brokers declare it read-only.':
    '生产者无法向 {0} 发送消息：其 Broker 将它设为只读。',
  'Clients cannot use {}: its brokers declare it neither readable nor writable.':
    '客户端无法使用 {0}：其 Broker 将它设为不可读写。',
  '{} has up to {} read and {} write queues on a broker group, but fewer on {}.':
    '{0} 在单个 Broker 组上最多有 {1} 个读队列和 {2} 个写队列，但在 {3} 上较少。',
  'The view {} has a mistake: {}.': '地址视图 {0} 有误：{1}。',
  '{} check-config shows {} more.': '{0}另有 {1} 处，可用 check-config 查看。',
  'The view rule {} is unused: {}.': '视图规则 {0} 未被使用：{1}。',
  '{} has {} write queues but {} read queues on {}.': '{0} 在 {3} 上有 {1} 个写队列，但只有 {2} 个读队列。',
  'This name server rejects the registrations of {}: {}.': '本节点拒绝了 {0} 的注册：{1}。',
  '{} does not register at this name server, and is borrowed from {}.': '{0} 没有在本节点注册，而是从 {1} 借用的。',
  'The heartbeat of {} is late.': '{0} 心跳延迟。',
  '{} does not respond.': '{0} 无响应。',
  '{} is cut off from this name server.': '{0} 与本节点之间的链路中断。',
  '{} No peer has confirmed this, so the cause can be the link to this name server.':
    '{0}尚无其他节点确认，因此原因也可能是它与本节点之间的链路。',
  '{} {} cannot hear it either.': '{0}{1} 也联系不上它。',
  '{} {} still hears from {}.': '{0}{1} 仍能收到 {2} 的心跳。',
  '{} {} still hear from {}.': '{0}{1} 仍能收到 {2} 的心跳。',
  'The capacity is nearly reached: {} of {} connections are open (limit: {}).':
    '即将达到容量上限：已有 {0} 个连接，最多允许 {1} 个（受限于 {2}）。',
  'The order configuration of {} names {}, which is not registered.': '{0} 的顺序消息配置引用了未注册的 {1}。',
  '{} states the cluster {}, but its group is in {}.': '{0} 声明的集群是 {1}，但其所在的组属于 {2}。',
  'Brokers register the names {}, which differ only by blanks.': 'Broker 注册的名称 {0} 只有空格不同。',
  '{} is read-only (brokerPermission).': '{0} 为只读（brokerPermission）。',
  '{} does not exist. A broker creates it when a consumer of this group needs it. If the consumers run but receive nothing, the brokers may lack the group: create it with mqadmin updateSubGroup.':
    '{0} 不存在。该消费组的消费者需要时，Broker 会创建它。如果消费者在运行却收不到消息，Broker 上可能缺少该消费组：请用 mqadmin updateSubGroup 创建。',
  '{} does not exist. A broker creates it when a message of this group has used up its retries.':
    '{0} 不存在。该消费组有消息用尽重试次数时，Broker 会创建它。',
  '{} does not exist, so automatic topic creation is off (autoCreateTopicEnable). This is harmless. Producers query it after they have found no route for their own topic.':
    '{0} 不存在，因此自动创建主题处于关闭状态（autoCreateTopicEnable）。这没有影响。生产者找不到自己主题的路由时才会查询它。',
  'Clients of 4.3.0 query {} instead of TBW102, so they cannot create topics automatically. Upgrade them, or create their topics.':
    '4.3.0 的客户端查询的是 {0} 而不是 TBW102，因此无法自动创建主题。请升级客户端，或事先创建主题。',
  '{} does not exist, so message traces are lost. Set traceTopicEnable=true in a broker, and restart it.':
    '{0} 不存在，因此消息轨迹会丢失。请在一个 Broker 上设置 traceTopicEnable=true 并重启。',
  '{} does not exist, so the traces of clients with accessChannel=CLOUD are lost. No broker creates this topic. Set accessChannel=LOCAL in these clients, and traceTopicEnable=true in a broker.':
    '{0} 不存在，因此 accessChannel=CLOUD 的客户端的消息轨迹会丢失。Broker 不会创建该主题。请在这些客户端中设置 accessChannel=LOCAL，并在一个 Broker 上设置 traceTopicEnable=true。',
  '{} does not exist. Proxies need it to share their consumers. A proxy creates it only at its start, and only if the brokers accept its credentials. If you run proxies, create it with mqadmin updateTopic.':
    '{0} 不存在。Proxy 需要用它共享各自的消费者。Proxy 只在启动时创建它，而且需要 Broker 接受其凭据。如果使用了 Proxy，请用 mqadmin updateTopic 创建。',
  '{} does not exist. Brokers create this topic for the replies of their cluster since 4.6.0. Only requests that wait for a reply need it.':
    '{0} 不存在。从 4.6.0 起，Broker 会为所在集群的应答消息创建该主题。只有等待应答的请求才需要它。',
  '{} is the name of a cluster or a broker group. Brokers create this topic unless clusterTopicEnable or brokerTopicEnable is false.':
    '{0} 是集群或 Broker 组的名称。除非 clusterTopicEnable 或 brokerTopicEnable 为 false，Broker 会自行创建该主题。',
  '{} is named after a cluster that does not exist. The clusters are: {}. A proxy takes this name from rocketMQClusterName.':
    '{0} 对应的集群不存在。现有的集群为：{1}。Proxy 的集群名称来自 rocketMQClusterName。',
  '{} does not exist. Its name is reserved for RocketMQ. A broker creates such a topic only if it knows the name and uses its feature.':
    '{0} 不存在。该名称由 RocketMQ 保留。只有当 Broker 认识该名称并使用相应功能时，才会创建这类主题。',
  '{} is write-only (brokerPermission)': '{0} 为只写（brokerPermission）',
  '{} is read-only (brokerPermission)': '{0} 为只读（brokerPermission）',
  '{} is cut off from this name server': '{0} 与本节点之间的链路中断',
  '{} is rejected by this name server': '{0} 被本节点拒绝注册',
  '{} does not respond': '{0} 无响应',
  '{}, so producers cannot send to {} topics.': '{0}，因此生产者无法向 {1} 个主题发送消息。',
  '{}, so consumers cannot read {} topics.': '{0}，因此消费者无法读取 {1} 个主题。',
  '{} Consumers cannot read them either.': '{0}消费者也无法读取。',
  'The master of {} no longer registers topics that are still in its routes: {}.':
    '{0} 的 Master 不再注册以下仍在其路由中的主题：{1}。',
  '{} The first send can create it.': '{0}第一次发送消息时可以自动创建该主题。',
  '{} Clients of 4.3.0 fail, because they query AUTO_CREATE_TOPIC_KEY instead.':
    '{0}4.3.0 的客户端会失败，因为它们查询的是 AUTO_CREATE_TOPIC_KEY。',
  '{} has {}': '{0} 上为 {1}',
  'If the program is yours, add its network to the list of allowed addresses, and restart the name servers one at a time.':
    '如果这是你的程序，请把它的网段加入允许的地址列表，然后逐台重启 NameServer。',
  'Give the program the accessKey and secretKey of an account. If it cannot sign, list it under trusted in the accounts file, which needs no restart.':
    '为该程序配置某个账号的 accessKey 和 secretKey。如果它无法签名，请把它列入账号文件的 trusted，无需重启。',
  'Add the permission to namesrvPerm in the accounts file, or give the program another account.':
    '在账号文件的 namesrvPerm 中加入该权限，或为该程序换一个账号。',
  'Restart the program with -Dtls.enable=true, or the name servers with -Dtls.server.mode=permissive.':
    '用 -Dtls.enable=true 重启该程序，或用 -Dtls.server.mode=permissive 重启 NameServer。',
  'Restart the name servers with -Dtls.server.mode=permissive, or the program without TLS.':
    '用 -Dtls.server.mode=permissive 重启 NameServer，或关闭 TLS 后重启该程序。',
  'If client certificates are required, give the program one from a trusted authority (tls.client.certPath, tls.client.keyPath). Also check that it trusts this name server, and supports its tls.protocols and tls.ciphers.':
    '如果要求客户端证书，请为该程序配置受信任机构签发的证书（tls.client.certPath、tls.client.keyPath）。同时检查它是否信任本节点，并支持本节点的 tls.protocols 和 tls.ciphers。',
  'Make the proxy send PROXY headers, or remove its address from proxyProtocolFrom and restart.':
    '让代理发送 PROXY 头，或从 proxyProtocolFrom 中删除它的地址并重启。',
  'If the proxy is yours, add its address to proxyProtocolFrom and restart, or switch its PROXY headers off.':
    '如果这是你的代理，请把它的地址加入 proxyProtocolFrom 并重启，或关闭它的 PROXY 头。',
  'Search mqnamesrv clients for a program that leaks connections, or raise the limit and restart.':
    '用 mqnamesrv clients 查找泄漏连接的程序，或调高上限并重启。',
  'Check first whether the broker runs. If it does, correct the cause for which its connections are rejected.':
    '先检查该 Broker 是否在运行。如果在运行，请排除其连接被拒绝的原因。',
  'Rejected clients get no new routes, and rejected brokers leave the routes.':
    '被拒绝的客户端获取不到新路由，被拒绝的 Broker 会从路由中消失。',
  'Admit the program, or stop it.': '允许该程序访问，或停止它。',
  'This name server rejects {} at {}: {}.': '本节点拒绝了位于 {1} 的{0}：{2}。',
  'a client': '客户端',
  'a broker': ' Broker',
  'a tool': '工具',
  'a name server': ' NameServer',
  'a program': '程序',
  'its address is not in {}': '它的地址不在 {0} 中',
  'it does not sign its requests': '它没有为请求签名',
  'its account {} does not exist': '它的账号 {0} 不存在',
  'its signature for the account {} is wrong': '它对账号 {0} 的签名错误',
  'its account lacks a permission ({})': '它的账号缺少权限（{0}）',
  'it does not use TLS': '它没有使用 TLS',
  'it uses TLS, which is disabled here': '它使用了 TLS，而本节点已禁用 TLS',
  'its handshake does not complete ({})': '它的握手未能完成（{0}）',
  'it sends no PROXY header': '它没有发送 PROXY 头',
  'it sends a PROXY header, but its address is not in proxyProtocolFrom':
    '它发送了 PROXY 头，但它的地址不在 proxyProtocolFrom 中',
  'too many connections are open ({})': '连接数过多（{0}）',
  '{} It may be the program at {} that this name server rejects: {}.':
    '{0}它可能就是位于 {1}、被本节点拒绝的程序：{2}。',
  'A client at {} gets no routes: its address is not in clientAllowCidrs.':
    '位于 {0} 的客户端获取不到路由：它的地址不在 clientAllowCidrs 中。',
  '{} has a route, but clients that this name server rejects do not get it.':
    '{0} 有路由，但被本节点拒绝的客户端获取不到。',
  'Producers use {} of its {} groups, but sends to {} of them fail: {}.':
    '生产者使用其 {1} 个 Broker 组中的 {0} 个，但发往其中 {2} 个的消息会失败：{3}。',
  'Producers cannot send to {}: it has 0 write queues.': '生产者无法向 {0} 发送消息：它的写队列数为 0。',
  'Consumers cannot read {}: it has 0 read queues.': '消费者无法读取 {0}：它的读队列数为 0。',
  '{} leads none of its queues': '{0} 不是其任何队列的 Leader',
  'some of its queues have no leader': '其部分队列没有 Leader',
  'Some queues of {} have no leader.': '{0} 的部分队列没有 Leader。',
  '{} has 0 write queues': '{0} 的写队列数为 0',
  '{} is a light message queue, which only its broker knows. Do not create it. Clients use the route of its parent topic, so explain that topic.':
    '{0} 是轻量级消息队列，只有它的 Broker 知道它。不要创建它。客户端使用其父主题的路由，请对父主题执行 explain。',
  'A client at {} gets the loopback address {} for {}, which leads to its own machine.':
    '位于 {0} 的客户端得到的 {2} 的地址是回环地址 {1}，它指向客户端自己的机器。',
  'Set brokerIP1 of the broker to an address that the client can reach, and restart the broker.':
    '把该 Broker 的 brokerIP1 设为客户端能够访问的地址，然后重启该 Broker。',
  'Sends to {} may fail: the latest registration of {} did not contain it. Repeat this query in a minute.':
    '向 {0} 发送消息可能失败：{1} 最近一次注册不包含该主题。请在一分钟后重新查询。',
  'Consumers cannot read the messages of {} that are sent to {}: the permission of the topic or brokerPermission is write-only there.':
    '消费者无法读取 {0} 中发往 {1} 的消息：那里的主题权限或 brokerPermission 为只写。',
  'Consumers cannot read all messages of {}: some write queues on {} are not read queues.':
    '消费者无法读取 {0} 的部分消息：{1} 上有些写队列不是读队列。',
  'its name contains the character {} ({}), but RocketMQ allows only a-z A-Z 0-9 % | _ - in names':
    '其名称含有字符“{0}”（{1}），而 RocketMQ 只允许名称使用 a-z A-Z 0-9 % | _ - 这些字符',
  'its name has {} characters, but RocketMQ allows at most {}': '其名称有 {0} 个字符，而 RocketMQ 最多允许 {1} 个',
  'the name of its consumer group has {} characters, but RocketMQ allows at most {}':
    '其消费组名称有 {0} 个字符，而 RocketMQ 最多允许 {1} 个',
  '{} However, clients of 5.5.1 reject consumer group names with more than {} characters.':
    '{0}不过，5.5.1 的客户端会拒绝超过 {1} 个字符的消费组名称。',
  '{} is an internal topic of the brokers. RocketMQ forbids producers to send to it.':
    '{0} 是 Broker 的内部主题。RocketMQ 禁止生产者向它发送消息。',
  'Line {} of the view {} gives {} the address {}, which leads each client to its own machine.':
    '地址视图 {1} 在第 {0} 行把 {2} 的地址设为 {3}，它指向每个客户端自己的机器。',
  'Give the broker an address in addressViewsFile that the clients of this view can reach.':
    '在 addressViewsFile 中为该 Broker 指定此视图的客户端能够访问的地址。',
  '{} This result uses the last version of the file that took effect.': '{0}本结果依据的是该文件最近一次生效的版本。',

  // The summary of an outage
  '{}, and {}': '{0}，{1}',
  'All {} brokers': '全部 {0} 个 Broker',
  '{} of {} brokers': '{0}/{1} 个 Broker',
  '{} are cut off from this name server': '{0} 与本节点之间的链路中断',
  '{} are lost': '{0} 失联',
  '{} do not respond': '{0} 无响应',
  '{} are affected': '{0} 受影响',
  '{}, and producers are still routed to {} of them': '{0}，生产者仍被路由到其中 {1} 个',
  'Several groups have failed together. Follow the summary of the outage before you restart single brokers.':
    '多个 Broker 组同时故障。请先按故障摘要处理，再考虑逐个重启 Broker。',
  'Several groups have failed together. Follow the summary of the outage before you restart single brokers. The command creates the topic on another group, without its messages, and changes the queue of a message key.':
    '多个 Broker 组同时故障。请先按故障摘要处理，再考虑逐个重启 Broker。该命令在另一个组上创建主题，不含原有的消息，并且会改变消息 Key 对应的队列。',
  'Producers are still routed to 1 master that does not respond.': '生产者仍被路由到 1 个无响应的 Master。',
  'Producers are still routed to {} masters that do not respond.': '生产者仍被路由到 {0} 个无响应的 Master。',
  'A master': '一个 Master',
  'The master of {} at {}': '{0} 的 Master（{1}）',
  'The master of {} at {} in zone {}': '{0} 的 Master（{1}，可用区 {2}）',
  '{} is lost': '{0} 失联',
  '{}, and producers are still routed to it': '{0}，生产者仍被路由到它',
  '{}, and producers cannot send to its group': '{0}，生产者无法向该组发送消息',
  '{} Do not drain the master: some topics have no other working group.':
    '{0}不要摘流该 Master：部分主题没有其他可用的组。',
  'The masters that do not respond are read-only here. Order topics and static topics may still use them.':
    '无响应的 Master 在本节点上为只读。顺序主题和静态主题可能仍在使用它们。',
  '{} The command moves producers to the other groups, which changes the queue of a message key.':
    '{0}该命令把生产者转到其他 Broker 组，消息 Key 对应的队列会因此改变。',
  '{} Brokers that failed earlier: {}, mostly in {}.': '{0}此前已有 {1} 个 Broker 故障，主要位于{2}。',
  '{} Brokers that failed earlier: {}.': '{0}此前已有 {1} 个 Broker 故障。',
  '{} If brokers were removed on purpose, run mqnamesrv dismiss NAME on each name server.':
    '{0}如果是有意下线，请在每个节点上执行 mqnamesrv dismiss NAME。',
  '{} No drain is suggested for {} of the groups, because some of their topics have no other working group.':
    '{0}其中 {1} 个 Broker 组不建议摘流，因为它们的部分主题没有其他可用的组。',
  '{} Brokers that failed later: {}.': '{0}此后又有 {1} 个 Broker 故障。',
  'topics may be unavailable': '可能有主题不可用',
  'at least {}': '至少 {0}',
  '{} topic may be unavailable': '{0} 个主题可能不可用',
  '{} topics may be unavailable': '{0} 个主题可能不可用',
  '{} topic is unavailable': '{0} 个主题不可用',
  '{} topics are unavailable': '{0} 个主题不可用',
  'machine {}': '机器 {0}',
  'zone {}': '可用区 {0}',
  'cluster {}': '集群 {0}',
  'This name server rejects the brokers.': '本节点拒绝这些 Broker 注册。',
  'The brokers were shut down.': '这些 Broker 已被关闭。',
  'No common cause was found: no single machine, zone or cluster explains the failures.':
    '未发现共同原因：这些故障无法归结到某一台机器、某个可用区或集群。',
  'The brokers run, but do not reach this name server.': 'Broker 仍在运行，但连不上本节点。',
  'The network of this name server is the first suspect.': '应首先怀疑本节点的网络。',
  'Brokers are down everywhere, and not only for this name server.': 'Broker 全面故障，并非只有本节点联系不上。',
  'The failures point to {}: {} of {} brokers there are affected.':
    '故障集中在{0}：其 {2} 个 Broker 中有 {1} 个受影响。',
  '{} Affected brokers elsewhere: {}.': '{0}其他位置另有 {1} 个 Broker 受影响。',
  'these brokers': '这些 Broker',
  '{} of these brokers': '其中 {0} 个 Broker',
  'The reason for {}: {}.': '{0} 被拒绝的原因：{1}。',
  'Other name servers still hear {} ({}).': '{0} 的心跳仍能到达其他节点（{1}）。',
  'Other name servers miss {} too ({}).': '{0} 与其他节点（{1}）也失去了联系。',
  'A regular shutdown has stopped {}.': '{0} 是正常关闭的。',
  'The loss is from before the start of this name server, and is not yet confirmed.':
    '这次离线发生在本节点启动之前，尚未得到确认。',
  '{} This is from before the start of this name server, and is not yet confirmed.':
    '{0}这是本节点启动之前的记录，尚未得到确认。',
  'Start the broker. If it was removed on purpose, run mqnamesrv dismiss with its name. Without that, this finding ends after a day, but the topics of a removed group stay remembered for 14 days.':
    '请启动该 Broker。如果是有意下线，请执行 mqnamesrv dismiss 并给出其名称。否则，该问题一天后消失，但已下线的组的主题仍会被记住 14 天。',
  '{} If brokers were removed on purpose, run mqnamesrv dismiss NAME.':
    '{0}如果这些 Broker 是有意下线的，请执行 mqnamesrv dismiss NAME。',
  '{} This is not yet confirmed, because brokers still have time to register.':
    '{0}这一点尚未确认，因为 Broker 仍有时间注册。',
  'This name server has just started, and waits up to {} s for {} to register.':
    '本节点刚刚启动，正在等待 {1} 注册，最多再等 {0} 秒。',
  'This result rests on restored routes: this name server has not heard the master of {} since its start.':
    '此结果基于恢复的路由：本节点自启动以来尚未收到 {0} 的 Master 的心跳。',
  'This name server has restored no brokers at its start, and may not know all brokers yet. Repeat this query in a minute.':
    '本节点启动时没有恢复任何 Broker，可能还不知道所有 Broker。请在一分钟后重新查询。',
  'A broker counts as a replacement only when it has registered here. Not yet registered: {}.':
    'Broker 在本节点注册之后才会被视为替代者。尚未注册：{0}。',
  'This result rests on restored routes. A broker counts as a replacement only when it has registered here. Not yet registered: {}.':
    '此结果基于恢复的路由。Broker 在本节点注册之后才会被视为替代者。尚未注册：{0}。',
  'Clients get a route for {}, but it is not yet confirmed that its brokers run.':
    '客户端能获得 {0} 的路由，但尚未确认其 Broker 正在运行。',
  'Clients get no route for {}. {}': '客户端无法获得 {0} 的路由。{1}',
  'The brokers of this machine do not run.': '本机上的 Broker 没有运行。',
  'When this name server started, no port of {} was open.': '本节点启动时，{0} 的端口未打开。',
  'This name server has lost contact with {}.': '本节点已与 {0} 失去联系。',
  'The master of {} no longer registers topics that it had: {}.': '{0} 的 Master 不再注册它原有的以下主题：{1}。',
  '{} It lacks at least {} topics, and this name server could not remember the others.':
    '{0}它至少缺少 {1} 个主题，其余的本节点未能记住。',
  'Clients of {} can fail, or miss messages. {}': '{0} 的客户端可能请求失败或漏读消息。{1}',
  '{} It still lacks {}.': '{0}目前仍缺少 {1}。',
  'No other name server has confirmed the failure of {}.': '尚无其他节点确认 {0} 的故障。',
  'Start the brokers.': '启动这些 Broker。',
  'Check the network between the brokers and this name server, and their namesrvAddr.':
    '检查这些 Broker 与本节点之间的网络，以及它们的 namesrvAddr。',
  'Check {} and the network to it before you restart single brokers.': '先检查 {0} 及其网络，再考虑逐个重启 Broker。',
  'Check each of the brokers.': '逐个检查这些 Broker。',
  'Check what the brokers share, such as their network, their storage or a recent rollout.':
    '检查这些 Broker 的共同依赖，例如网络、存储或最近的发布。',
  'Check from another machine whether the brokers run, before you restart them.':
    '重启之前，先从另一台机器确认这些 Broker 是否在运行。',
  'If the master has lost its store, first read docs/operate.md#replace-the-store-of-a-master. If the topics were deleted, moved or changed on purpose, run mqnamesrv dismiss --topics with the name of the group on each name server. Otherwise, the commands restore them.':
    '如果 Master 的存储已丢失，请先阅读 docs/zh-CN/operate.md 中的“更换 Master 的存储”。如果这些主题是有意删除、迁移或修改的，请在每个节点上执行 mqnamesrv dismiss --topics 并给出组名。否则，这些命令会恢复它们。',
  'If the master has lost its store, first read docs/operate.md#replace-the-store-of-a-master. If the topics were deleted, moved or changed on purpose, run mqnamesrv dismiss --topics with the name of the group on each name server. Otherwise, the commands restore them. This name server has seen some topics only as read-only, and does not know their declared permission, so check -p.':
    '如果 Master 的存储已丢失，请先阅读 docs/zh-CN/operate.md 中的“更换 Master 的存储”。如果这些主题是有意删除、迁移或修改的，请在每个节点上执行 mqnamesrv dismiss --topics 并给出组名。否则，这些命令会恢复它们。本节点只见过某些主题的只读状态，因而不知道 Broker 声明的权限，请核对 -p。',
  'If the master has lost its store, first read docs/operate.md#replace-the-store-of-a-master. If the topics were deleted, moved or changed on purpose, run mqnamesrv dismiss --topics with the name of the group on each name server. Otherwise, restore them with mqadmin at a running master. Consumers can skip the first messages of new queues, so first read docs/operate.md#add-queues-to-a-topic.':
    '如果 Master 的存储已丢失，请先阅读 docs/zh-CN/operate.md 中的“更换 Master 的存储”。如果这些主题是有意删除、迁移或修改的，请在每个节点上执行 mqnamesrv dismiss --topics 并给出组名。否则，请用 mqadmin 在运行中的 Master 上恢复它们。消费者可能跳过新队列中最早的消息，请先阅读 docs/zh-CN/operate.md 中的“为主题增加队列”。',
  'Repeat this query in a minute.': '请一分钟后再查询。',
  'Consumers cannot read the earlier messages of missing topics and queues from this master. A proxy rejects messages whose type differs from that of their topic.':
    '消费者无法从该 Master 读取缺少的主题和队列中此前的消息。消息类型与主题不一致时，Proxy 会拒绝该消息。',
  'Clients get no route for {}: the master of {} has just returned, and has not registered it yet.':
    '客户端获取不到 {0} 的路由：{1} 的 Master 刚刚恢复，尚未注册该主题。',
  'No command restores {} of {}: a broker accepts this attribute only for a new topic.':
    '没有命令能恢复 {1} 的 {0}：Broker 只在新建主题时接受该属性。',
  'Sends to {} fail if the broker does not create topics automatically.':
    '如果 Broker 不会自动创建主题，发往 {0} 的消息就会失败。',
  'Since its return, the master of {} has fewer read queues or another message type for {}.':
    '{0} 的 Master 恢复之后，{1}的读队列变少或消息类型不同。',
  'Some findings are not yet confirmed, so their commands can be outdated and remove queues. Print this script again in a minute.':
    '有些问题尚未确认，相应的命令可能已过时，并会减少队列。请一分钟后重新输出此脚本。',
  'The master of {} has another message type than before its return: {}.':
    '{0} 的 Master 上，以下主题的消息类型与它恢复之前不同：{1}。',
  'The master of {} has fewer read queues than before its return: {}.':
    '{0} 的 Master 上，以下主题的读队列比它恢复之前少：{1}。',
  'The master of {} returned without {}.': '{0} 的 Master 恢复时缺少 {1}。',
  'This name server does not know the attributes of some topics, such as their message type. Set them with mqadmin updateTopic -a.':
    '本节点不知道部分主题的属性，例如消息类型。请用 mqadmin updateTopic -a 设置。',
  'This name server waits for {} to register earlier topics again.': '本节点正在等待 {0} 重新注册原有的主题。',
  '{} gets a route when a master registers it, because a start of this name server does not restore it.':
    '{0} 会在 Master 注册它之后获得路由，因为本节点启动时不会恢复它。',
  'earlier topics forgotten: {}': '不再记住原有的主题：{0}',
  'topics removed from the routes, because the master lacks them: {}': '因 Master 缺少而从路由中移除的主题：{0}',
  '{}; removed from their routes: {}': '{0}；已从它们的路由中移除：{1}',
  '{} If its store is empty and you will copy another store to it, such as a backup, stop the writes to this master now, because that copy discards them. Restoring only the topics discards no messages.':
    '{0}如果它的存储是空的，而你打算把备份等其他存储复制过来，请立即停止向该 Master 写入，因为复制会丢弃这些消息。只恢复主题不会丢弃任何消息。',
  '{} If its store is empty, start the brokers of this group only as described in docs/operate.md#replace-the-store-of-a-master.':
    '{0}如果它的存储是空的，启动该组的 Broker 时务必按 docs/zh-CN/operate.md 中的“更换 Master 的存储”操作。',
  '{} If its store is empty, stop this master now. Then stop its slave before it copies the empty tables, and follow docs/operate.md#replace-the-store-of-a-master.':
    '{0}如果它的存储是空的，请立即停止该 Master。然后在其 Slave 复制空表之前停止该 Slave，并按 docs/zh-CN/operate.md 中的“更换 Master 的存储”操作。',
  '{} If its store is empty, stop the writes to this master now, and follow docs/operate.md#replace-the-store-of-a-master.':
    '{0}如果它的存储是空的，请立即停止向该 Master 写入，并按 docs/zh-CN/operate.md 中的“更换 Master 的存储”操作。',
  '{} This is not yet confirmed, because the master can still register further topics.':
    '{0}这一点尚未确认，因为该 Master 仍可能注册更多主题。',
  '{} of its {} topics': '{0} 个主题（原有 {1} 个）',
  '{}, and their earlier topics are forgotten: {}': '{0}，且不再记住它们原有的主题：{1}',
};
