import {h, number, time, badge, button, table, copyable, brokerLink, brokerDataHint} from './dom.js';
import {t} from './language.js';
import {connection} from './api.js';

const permission = perm => [perm & 4 && t`read`, perm & 2 && t`write`].filter(Boolean).join('/') || t`none`;

const shellQuoted = text => /^[\w.%-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

function queueTable(topic) {
  const brokers = new Map(topic.brokers.map(broker => [broker.name, broker]));
  return table(t`Queues`, [t`Broker`, t`Cluster`, [t`Write queues`, 'n'], [t`Read queues`, 'n'], [t`Permission`, 'wrap'], t`Addresses`],
    topic.queues.map(queue => ({key: queue.broker, cells: [
      brokerLink(queue.broker), brokers.get(queue.broker)?.cluster ?? '', number(queue.write), number(queue.read),
      [permission(queue.perm), (queue.declaredPerm ?? queue.perm) !== queue.perm && [' ', badge('warn', t`broker setting: ${permission(queue.declaredPerm)}`)]],
      Object.entries(brokers.get(queue.broker)?.addrs ?? {}).map(([id, address]) => h('div', {class: 'address'}, `${id} `, copyable(address, t`address of id ${id}`))),
    ]})));
}

/** Failed steps come first, because a topic on many brokers has hundreds of steps. */
const clientResponse = explanation => [
  h('h2', null, t`Client response`),
  h('p', null, explanation.code === 0 ? badge('ok', t`Code 0, ${number(explanation.bytes)} bytes`) : badge('error', t`Code ${explanation.code}`), ' ', explanation.remark),
  h('ol', {class: 'steps'}, explanation.steps.filter(({step}) => step !== 'answer').sort((a, b) => a.ok - b.ok).map(step => h('li', null,
    badge(step.ok ? 'ok' : 'error', step.ok ? t`OK` : t`Failed`), ' ', step.broker !== null && [brokerLink(step.broker), ': '], step.text))),
  explanation.body && h('details', null, h('summary', null, t`Response body`), h('pre', {tabindex: 0}, explanation.body)),
];

/** Selects an address view by its name, or by the address of a client. */
const viewSelector = (page, {view, views}) => views.length > 1 && h('form', {class: 'filters', onsubmit: event => event.preventDefault()},
  h('span', {class: 'toggle', role: 'group', 'aria-label': t`Address view`}, views.map(name =>
    button(name === 'none' ? t`Registered addresses` : name, () => page.setQuery({view: name, client: ''}), {'aria-pressed': String(name === view)}))),
  h('label', null, t`Client address `, h('input', {name: 'client', value: page.param('client'),
    onchange: event => page.setQuery({view: '', client: event.target.value})})));

/** The route of a topic, and how the server builds it for clients. */
export function topic(page) {
  const [name = ''] = page.names;
  const path = () => `explain?route&body&${new URLSearchParams({topic: name, ...page.params('view', 'client')})}`;
  let choices = {views: ['none']};
  const load = page.watch(path, ({route, ...explanation}) => page.render(name, viewSelector(page, choices = explanation), h('div', {class: 'split'},
    h('section', null,
      route ? [h('p', null, t`Route version ${route.version}, `, route.changedAt ? [t`changed `, time(route.changedAt)] : t`unchanged since startup`), queueTable(route)]
        : h('p', null, t`Clients get no route for this topic. `, h('a', {href: `#/topics?q=${encodeURIComponent(name)}`}, t`Find similar topics`)),
      route?.orderConf && h('p', null, t`Order configuration: `, h('code', null, route.orderConf)),
      copyable(`sh mqadmin topicRoute -n ${location.hostname}:${connection.status?.port ?? 9876} -t ${shellQuoted(name)}`, t`command`),
      brokerDataHint()),
    h('section', null, clientResponse(explanation)))),
  event => event.topic === name || /^(broker|perm|kv|config|views)_/.test(event.kind),
  () => viewSelector(page, {views: choices.views}));
  page.onQueryChange(load);
}
