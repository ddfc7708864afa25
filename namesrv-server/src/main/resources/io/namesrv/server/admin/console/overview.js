import {h, render, number, count, duration, time, badge, stats, brokerLink, brokerDataHint, url} from './dom.js';
import {t} from './language.js';
import {updateBars, setBrokers, heartbeat, legend, rank} from './heartbeat.js';
import {eventTable, latest} from './events.js';
import {connection} from './api.js';

/** The upper limit of the server's latency histogram. */
const LATENCY_MAX_MILLIS = 2500;

/** With fewer requests per second, p99 is only the time of the slowest request. */
const P99_RATE_MIN = 2;

/** A line with the requests per second of the last five minutes. */
function sparkline({requests}) {
  const peak = Math.max(1, ...requests);
  const points = requests.map((value, i) => `${120 - (requests.length - 1 - i) * 2},${(23 - value / peak * 21).toFixed(1)}`);
  return h('svg', {class: 'spark', viewBox: '0 0 120 24', role: 'img', 'aria-label': t`Peak in the last 5 minutes: ${number(peak)}`},
    h('polyline', {points: points.join(' ')}));
}

function summary(status, brokers, lost) {
  const alive = brokers.filter(broker => rank([broker]) === 3).length, {p50, p99} = status.latencyMs;
  return stats([
    [t`Brokers alive`, h('b', null, number(alive)), t` of ${number(brokers.length + lost.length)}`],
    [t`Topics`, h('b', null, number(status.topics))],
    [t`Connections`, h('b', null, number(status.connections))],
    [t`Requests per second`, h('b', null, number(status.rates.requests['10s'])), sparkline(status.history)],
    [t`Response time, last minute`, p99 === null ? t`no requests` : [t`median ${h('b', null, number(p50))} ms`,
      status.rates.requests['60s'] > P99_RATE_MIN && (p99 >= LATENCY_MAX_MILLIS ? t`, 99% over ${number(p99)} ms` : t`, 99% within ${number(p99)} ms`)]],
    [t`Uptime`, h('b', null, duration(status.uptimeMs))],
    [t`Version`, status.version],
  ]);
}

/** Returns the heading: problems first. */
function headline(status, brokers, groups, lost) {
  if (status.phase === 'loading') return t`Loading saved routes`;
  const late = brokers.filter(broker => rank([broker]) < 2);
  const problem = rank(late) === 0 ? t`overdue` : t`late`;
  const masterless = groups.filter(({members}) => !hasMaster(members));
  const problems = [
    masterless.length === 1 ? t`${masterless[0].name} has no master` : masterless.length && t`${count(masterless.length, 'group')} have no master`,
    late.length === 1 ? t`${late[0].name} is ${problem}` : late.length && t`${number(late.length)} of ${count(brokers.length, 'broker')} are ${problem}`,
    lost.length === 1 ? t`${lost[0].broker} is offline` : lost.length && t`${count(lost.length, 'broker')} are offline`,
  ].filter(Boolean);
  if (problems.length) return problems.join(', ');
  if (!brokers.length) return t`No brokers registered`;
  if (rank(brokers) < 3) return t`Waiting for brokers to register again`;
  return brokers.length > 1 ? t`All ${number(brokers.length)} brokers are alive` : t`${brokers[0].name} is alive`;
}

/** Returns the broker groups, sorted by severity. */
function groupsOf(brokers) {
  const groups = new Map();
  for (const broker of brokers) {
    const key = JSON.stringify([broker.cluster, broker.name]);
    if (!groups.has(key)) groups.set(key, {key, cluster: broker.cluster, name: broker.name, members: []});
    groups.get(key).members.push(broker);
  }
  const ranks = new Map([...groups.values()].map(group => [group, hasMaster(group.members) ? rank(group.members) : 0]));
  return [...ranks.keys()].sort((a, b) => ranks.get(a) - ranks.get(b));
}

/** Larger clusters show healthy groups in a compact form, so that hundreds fit on a wall screen. */
const FULL_SIZE_MAX = 12;

const hasMaster = members => members.some(member => member.id === 0);
const isReadOnly = ([first]) => first.topics > 0 && !first.writable;

const groupCard = ({key, name, members}, compact) => h('article', {'data-key': key, class: compact ? 'group compact' : 'group'},
  h('h3', null, brokerLink(name), !compact && [' ',
    !hasMaster(members) && badge('warn', t`no master`), ' ',
    isReadOnly(members) && badge('muted', t`read-only`)]),
  h('ul', null, members.map(member => heartbeat(member))));

function clusterSection(name, groups) {
  const brokers = groups.reduce((sum, group) => sum + group.members.length, 0);
  const healthy = groups.length > FULL_SIZE_MAX ? groups.filter(({members}) => rank(members) === 3 && hasMaster(members) && !isReadOnly(members)) : [];
  return h('section', {'data-key': `cluster ${name}`, class: 'cluster'},
    h('h2', null, h('span', {class: 'name'}, name), ' ', h('small', null, `${count(groups.length, 'group')}, ${count(brokers, 'broker')}`)),
    h('div', {class: 'groups'}, groups.filter(group => !healthy.includes(group)).map(group => groupCard(group))),
    healthy.length > 0 && [h('p', null, badge('ok', t`${count(healthy.length, 'group')} alive`)),
      h('div', {class: 'groups many'}, healthy.map(group => groupCard(group, true)))]);
}

/** The maximum number of offline brokers on the overview. */
const OFFLINE_MAX = 20;

const isUnregistered = event => event.kind === 'broker_unregistered';

const offlineSection = events => events.length > 0 && h('section', {class: 'gone', 'data-key': 'gone'},
  h('h2', null, t`Offline brokers`),
  h('ul', null, events.slice(0, OFFLINE_MAX).map(event => h('li', {'data-key': event.seq}, isUnregistered(event) ? badge('muted', t`Unregistered`) : badge('error', t`Lost`), ' ',
    brokerLink(event.broker), `/${event.id} `, time(event.at), ' ', !isUnregistered(event) && event.text))),
  events.length > OFFLINE_MAX && h('a', {href: url('brokers')}, t`All ${number(events.length)} offline brokers`));

const firstSteps = () => h('p', {'data-key': 'first'}, t`To register a broker, set its ${h('code', null, 'namesrvAddr')} to this server: `,
  h('code', null, `sh mqbroker -n ${location.hostname}:${connection.status?.port ?? 9876}`));

export function overview(page) {
  let brokers = null, offline = [], lost = [];
  const draw = () => {
    const {status} = connection;
    if (!brokers || !status) return;
    const groups = groupsOf(brokers), clusters = new Map();
    groups.forEach(group => clusters.set(group.cluster, [...clusters.get(group.cluster) ?? [], group]));
    page.render(headline(status, brokers, groups, lost),
      h('div', {id: 'summary'}, summary(status, brokers, lost)),
      h('div', {class: 'columns'},
        h('div', null,
          !groups.length && !offline.length && firstSteps(),
          offlineSection(offline),
          groups.length > 0 && legend(),
          [...clusters].map(([name, members]) => clusterSection(name, members)),
          groups.length > 0 && brokerDataHint()),
        h('section', null, h('h2', null, t`Recent events`),
          eventTable(latest(10)),
          h('a', {href: url('events')}, t`All events`))));
  };
  page.watch(() => 'brokers?limit=1000', response => {
    brokers = response.items;
    offline = response.gone ?? [];
    lost = offline.filter(event => !isUnregistered(event));
    setBrokers(brokers);
    draw();
  }, event => /^(broker_|perm_|daemon_|snapshot_loaded|topic_)/.test(event.kind));
  page.on('status', status => {
    const element = document.querySelector('#summary');
    if (!element || updateBars()) draw();
    else render(element, summary(status, brokers, lost));
  });
}
