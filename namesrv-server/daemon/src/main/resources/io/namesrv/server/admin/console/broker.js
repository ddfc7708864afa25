import {
  badge,
  button,
  duration,
  h,
  nameList,
  nameText,
  table,
  time,
  topicLink,
  url,
  visibleName,
  withSize,
} from './dom.js';
import {eventTable, folded} from './events.js';
import {groupBadge, heartbeat, legend, roleAndId} from './heartbeat.js';
import {t} from './language.js';
import {groupByCheck, isAboutGroups, problemCard, problems} from './problems.js';
import {groupReason} from './sends.js';

const impactButton = (text, broker) => button(text, () => location.assign(url('impact', broker)));

function memberDetails(name, {members, topics}) {
  const hasMasterAndSlave = members.length > 1 && members.some(member => member.id === 0);
  const readOnly = topics.length > 0 && !members[0].writable;
  const reason = groupReason(members[0]);
  return [
    legend(members),
    table(t`Brokers`, members, member => member.id, [
      [t`Broker`, roleAndId],
      [t`Release`, member => member.release ?? t`unknown`],
      [t`Timeout`, member => duration(member.timeoutMs), 'n'],
      [t`Data version`, member => `${member.dataVersion.counter}`, 'n'],
      [t`Changed at`, member => time(member.dataVersion.timestamp)],
      [t`HA address`, member => member.haAddr ?? t`none`],
      [t`Zone`, member => member.zone ?? t`none`],
    ]),
    reason
      ? h.p(t`Clients cannot send to this group: ${reason}.`)
      : readOnly && h.p(groupBadge(members[0]), t` Clients cannot send to this group.`),
    h.p(
      {class: 'toggle'},
      impactButton(t`Impact of losing the group`, name),
      hasMasterAndSlave && impactButton(t`Impact of losing the master`, `${name}/0`),
    ),
  ];
}

const topicList = (page, {items, total}) => [
  h.h2(withSize(t`Topics`, total)),
  page.withPager(
    nameList(
      items.map(item => item.topic),
      topicLink,
    ),
    total,
  ),
  total > 0 && h.p(h.a({href: url('topics', {broker: page.names[0]})}, t`Search topics`)),
];

const eventSection = (name, events) =>
  h.section(
    h.h2(t`Recent events`),
    eventTable(folded(events.toReversed())),
    h.a({href: url('events', {broker: name})}, t`All events`),
  );

const notRegistered = () => h.p(badge('warn', t`Not registered`), t` No broker of this group is registered.`);

/** A broker group: its problems, members, topics and events. */
export function broker(page) {
  const [name = ''] = page.names;
  const encoded = encodeURIComponent(name);
  const sources = {
    group: () => `brokers/${encoded}?limit=1`,
    topics: () => `topics?${page.listQuery({broker: name})}`,
    // The list of all problems has only the first findings of each check.
    own: {path: () => (problems()?.some(isAboutGroups) ? `problems?broker=${encoded}` : null), optional: true},
  };
  const {drawError} = page;
  page.drawError = error =>
    error.code === 'broker_not_found' ? [visibleName(name), notRegistered()] : drawError(error);
  page.drawProblems = () => null;
  page.show(sources, ({group, topics, own}) => {
    const isRegistered = group.members.length > 0;
    page.drawProblems = () => own && groupByCheck(own).filter(isAboutGroups).map(problemCard);
    return [
      visibleName(name),
      isRegistered ? h.p(t`Broker group in cluster `, nameText(group.cluster)) : notRegistered(),
      h.ul(
        {class: 'detailed'},
        group.members.map(member => heartbeat(member, true)),
      ),
      isRegistered && memberDetails(name, group),
      h.div({class: 'split'}, h.section(isRegistered && topicList(page, topics)), eventSection(name, group.events)),
    ];
  });
}
