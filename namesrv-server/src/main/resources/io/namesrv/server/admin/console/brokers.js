import {h, number, time, badge, table, copyable, brokerLink} from './dom.js';
import {t} from './language.js';
import {setBrokers, state} from './heartbeat.js';

/** All registered brokers, and those that left in the last 24 hours. */
export function brokers(page) {
  let response = null;
  const draw = () => response && page.render(t`Brokers`, page.filters(),
    response.total === 0 && h('p', null, page.param('q') ? t`No matching brokers.` : t`No brokers registered.`),
    response.total > 0 && table(t`Brokers`, [t`Broker`, t`Cluster`, t`Address`, t`State`, [t`Last seen`, 'n'], [t`Topics`, 'n'], t`Clients can send`],
      response.items.map(broker => {
        const [alive, age] = state(broker);
        return {key: `${broker.cluster} ${broker.name} ${broker.id}`, cells: [[brokerLink(broker.name), `/${broker.id} ${broker.role}`],
          h('span', {class: 'name'}, broker.cluster), copyable(broker.addr, t`address`), alive, t`${age} ago`, number(broker.topics), broker.id === 0 && broker.writable ? t`yes` : t`no`]};
      })),
    response.next && h('p', {class: 'muted'}, t`Showing the first ${number(response.items.length)} of ${number(response.total)}.`),
    response.gone.length > 0 && [h('h2', null, t`Offline brokers`), table(t`Offline brokers`, [t`Broker`, t`Cluster`, t`Address`, t`Since`, t`Reason`],
      response.gone.map(event => ({key: `${event.seq}`, cells: [[brokerLink(event.broker), `/${event.id}`],
        h('span', {class: 'name'}, event.cluster), h('code', null, event.addr), time(event.at), badge('muted', event.text)]})))]);
  const load = page.watch(() => 'brokers?' + new URLSearchParams({limit: 1000, ...page.params('q')}), result => {
    response = result;
    setBrokers(result.items);
    draw();
  }, event => event.kind.startsWith('broker_'));
  page.onQueryChange(load);
  page.every(5, draw);
}
