import {badge, button, duration, h, nameText, table, time, topicLink, url, withSize} from './dom.js';
import {eventTable, folded} from './events.js';
import {groupBadge, heartbeat, legend, roleAndId, setBrokers, updateBars} from './heartbeat.js';
import {t} from './language.js';

import {groupByCheck, pageOf, problemCard, problems} from './problems.js';

const TOPICS_MAX = 200;

const impactButton = (text, broker) => button(text, () => location.assign(url('impact', broker)));

function memberDetails(name, {members, topics}) {
  const hasMasterAndSlave = members.length > 1 && members.some(member => member.id === 0);
  const readOnly = topics.length > 0 && !members[0].writable;
  return [
    legend(),
    table(t`Brokers`, members, member => member.id, [
      [t`Broker`, roleAndId],
      [t`Release`, member => member.release ?? t`unknown`],
      [t`Timeout`, member => duration(member.timeoutMs), 'n'],
      [t`Data version`, member => `${member.dataVersion.counter}`, 'n'],
      [t`Changed at`, member => time(member.dataVersion.timestamp)],
      [t`HA address`, member => member.haAddr ?? t`none`],
      [t`Zone`, member => member.zone ?? t`none`],
    ]),
    readOnly && h.p(groupBadge(members[0]), t` Clients cannot send to this group.`),
    h.p(
      {class: 'toggle'},
      impactButton(t`Impact of losing the group`, name),
      hasMasterAndSlave && impactButton(t`Impact of losing the master`, `${name}/0`),
    ),
  ];
}

function topicList(name, {members, topics}) {
  const items = topics.map(topic => h.li({'data-key': `topic ${topic}`}, topicLink(topic)));
  return [
    h.h2(withSize(t`Topics`, members[0].topics)),
    h.ul({class: 'names'}, items),
    topics.length > 0 && h.p(h.a({href: `${url('topics')}?broker=${encodeURIComponent(name)}`}, t`Search topics`)),
  ];
}

const isAboutBrokers = check => pageOf(check) === 'brokers';

/** A broker group: its problems, members, topics and events. */
export function broker(page) {
  const [name = ''] = page.names;
  let group = null;
  let ownProblems = [];
  page.drawProblems = () => ownProblems.filter(isAboutBrokers).map(problemCard);
  const draw = () => {
    if (!group) return;
    const bars = group.members.map(member => heartbeat(member, true));
    const events = h.section(h.h2(t`Recent events`), eventTable(folded([...group.events].reverse())));
    page.render(
      name,
      group.cluster === null
        ? h.p(badge('warn', t`Lost`), t` No broker of this group is registered.`)
        : h.p(t`Broker group in cluster `, nameText(group.cluster)),
      h.ul({class: 'detailed'}, bars),
      bars.length > 0 && memberDetails(name, group),
      h.div({class: 'split'}, h.section(bars.length > 0 && topicList(name, group)), events),
    );
  };
  const path = () => `brokers/${encodeURIComponent(name)}?limit=${TOPICS_MAX}`;
  const update = response => {
    group = response;
    setBrokers(group.members);
    draw();
  };
  const load = page.watch(path, update, event => event.broker === name);
  page.every(5, load); // the state of the group can change without an event
  // The list of all problems has only the first findings of each check.
  const loadProblems = async () => {
    const query = `problems?broker=${encodeURIComponent(name)}`;
    ownProblems = problems()?.some(isAboutBrokers) ? await page.get(query).then(groupByCheck, () => []) : [];
    draw();
  };
  page.on('problems', loadProblems);
  loadProblems();
  page.on('status', () => updateBars() && draw());
}
