import {h, number, time, duration, badge, button, table, topicLink, url} from './dom.js';
import {t} from './language.js';
import {updateBars, setBrokers, heartbeat, legend} from './heartbeat.js';
import {eventTable, folded} from './events.js';

const TOPICS_MAX = 200;

const impactButton = (text, broker) => button(text, () => location.hash = url('impact', broker));

/** A broker group: its members, topics and events. */
export function broker(page) {
  const [name = ''] = page.names;
  let group = null;
  const draw = () => {
    if (!group) return;
    const {members, topics} = group;
    page.render(name,
      group.cluster === null ? h('p', null, badge('error', t`Offline`), t` No broker of this group is registered.`)
        : h('p', null, t`Broker group in cluster `, h('span', {class: 'name'}, group.cluster)),
      h('ul', {class: 'detailed'}, members.map(member => heartbeat(member, true))),
      members.length > 0 && legend(),
      members.length > 0 && table(t`Brokers`, [t`Broker`, [t`Timeout`, 'n'], [t`Config version`, 'n'], t`Changed at`, t`HA address`, t`Zone`],
        members.map(member => ({key: `${member.id}`, cells: [
          `${member.id} ${member.role}`, duration(member.timeoutMs), `${member.dataVersion.counter}`,
          time(member.dataVersion.timestamp), member.haAddr ?? t`none`, member.zone ?? t`none`]}))),
      topics.length > 0 && !members[0].writable && h('p', null, badge('warn', t`Read-only`), t` Clients cannot send to this group.`),
      members.length > 0 && h('p', {class: 'toggle'}, impactButton(t`Impact of losing the group`, name),
        members.length > 1 && members.some(member => member.id === 0) && impactButton(t`Impact of losing the master`, `${name}/0`)),
      h('div', {class: 'split'},
        h('section', null, members.length > 0 && [h('h2', null, t`Topics`, ' ', h('small', null, number(topics.length))),
          h('ul', {class: 'names'}, topics.slice(0, TOPICS_MAX).map(topic => h('li', {'data-key': `topic ${topic}`}, topicLink(topic)))),
          topics.length > 0 && h('p', null, h('a', {href: `${url('topics')}?broker=${encodeURIComponent(name)}`}, t`Search topics`))]),
        h('section', null, h('h2', null, t`Recent events`),
          eventTable(folded([...group.events].reverse())))));
  };
  page.watch(() => `brokers/${encodeURIComponent(name)}`, response => {
    group = response;
    setBrokers(group.members);
    draw();
  }, event => event.broker === name);
  page.on('status', () => updateBars() && draw());
}
