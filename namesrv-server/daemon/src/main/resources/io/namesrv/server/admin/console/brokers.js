import {getAll} from './api.js';
import {badge, brokerLink, compareNames, copyable, h, nameText, number, table, time} from './dom.js';
import {allBrokers, groupBadge, isAffected, isDrained, lastSeen, roleName, setBrokers} from './heartbeat.js';
import {detail, t} from './language.js';

const PAGE_SIZE = 25;

/** The options of the filter by state, with their conditions. */
const STATES = {
  __proto__: null,
  '': [t`All`, () => true],
  alive: [t`Alive`, ({tone}) => tone === 'ok'],
  affected: [t`Affected by an outage`, isAffected],
  lost: [t`Lost`, ({removal}) => removal],
  drained: [t`Drained`, isDrained],
  provisional: [t`Provisional`, ({state}) => state === 'PROVISIONAL'],
};

const stateCell = ({tone, text, removal}) => [badge(tone, text), removal && [' ', h.small(detail(removal.text))]];

const removedTime = removal => time(removal.lastSeen ?? removal.at);

const brokerTable = brokers =>
  table(t`Brokers`, brokers, broker => broker.key, [
    [t`Broker`, broker => [brokerLink(broker.name), `/${broker.id}`, broker.role && t` (${roleName(broker)})`]],
    [t`Cluster`, broker => [nameText(broker.cluster), broker.zone && [' ', h.small(broker.zone)]], 'whole-name'],
    [t`Address`, broker => copyable(broker.addr, t`address`)],
    [t`Release`, broker => broker.release],
    [t`State`, stateCell],
    [t`Group`, broker => groupBadge(broker) || t`In service`],
    [t`Last seen`, broker => (broker.removal ? removedTime(broker.removal) : t`${lastSeen(broker)} ago`), 'n'],
    [t`Topics`, broker => !broker.removal && number(broker.topics), 'n'],
    [t`Clients can send`, broker => (broker.id === 0 && broker.writable ? t`yes` : t`no`)],
  ]);

/** A Chinese input method types full-width punctuation. */
const searchable = text => text.normalize('NFKC').trim().toLowerCase();

/** Returns the brokers that match the filters of the page, those with an outage first. */
function matching(page, brokers) {
  const query = searchable(page.param('q'));
  const hasText = ({name, id, cluster, zone, addr}) =>
    [`${name}/${id}`, cluster, zone ?? '', addr].some(text => searchable(text).includes(query));
  const [, hasState] = STATES[page.param('state')] ?? STATES[''];
  return brokers
    .filter(broker => ['', broker.cluster].includes(page.param('cluster')) && hasState(broker) && hasText(broker))
    .sort((a, b) => isAffected(b) - isAffected(a) || compareNames(a.name, b.name) || a.id - b.id);
}

function filters(page, brokers) {
  const names = ['', page.param('cluster'), ...brokers.map(({cluster}) => cluster)].sort(compareNames);
  const clusters = Object.fromEntries(names.map(name => [name, name || t`All`]));
  const states = Object.fromEntries(Object.entries(STATES).map(([value, [text]]) => [value, text]));
  return page.filters(page.select(t`Cluster`, 'cluster', clusters), page.select(t`State`, 'state', states));
}

/** All registered brokers, and those that left in the last 24 hours. */
export function brokers(page) {
  let response = null;
  const draw = () => {
    if (!response) return;
    const all = allBrokers(response);
    const selected = matching(page, all);
    // The list can shrink while its last page is open.
    const wanted = Number(page.param('from'));
    const from = selected.length > PAGE_SIZE && selected[wanted] ? wanted : 0;
    page.render(
      t`Brokers`,
      filters(page, all),
      selected.length > 0
        ? brokerTable(selected.slice(from, from + PAGE_SIZE))
        : h.p(all.length > 0 ? t`No matching brokers.` : t`No brokers registered.`),
      page.pager(from, PAGE_SIZE, selected.length),
    );
  };
  const update = result => {
    response = result;
    setBrokers(result.items);
    draw();
  };
  const load = page.watch(
    () => 'brokers?limit=1000',
    update,
    event => event.kind.startsWith('broker_'),
    () => null,
    getAll,
  );
  page.onQueryChange(draw);
  page.every(5, load); // the state of a group can change without an event
}
