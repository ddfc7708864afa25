import {h, number, bytes, duration, badge, table, brokerLink} from './dom.js';
import {t} from './language.js';

const KINDS = {'': t`All`, broker: t`Broker`, client: t`Client`, admin: t`Admin tool`, unknown: t`Unknown`};
const SORTS = {'': t`Connected first`, '-pendingBytes': t`Most unsent data`, '-idleMs': t`Longest idle`, '-requests': t`Most requests`};
const IDLE_MILLIS = 120_000;

export function connections(page) {
  const load = page.watch(() => 'clients?' + new URLSearchParams({limit: 200, ...page.params('q', 'kind', 'sort')}),
    response => page.render(t`Connections`,
      page.filters(page.select(t`Type`, 'kind', KINDS), page.select(t`Sort by`, 'sort', SORTS)),
      response.groups?.length > 0 && table(t`By type, language and version`, [t`Type`, t`Language`, t`Version`, [t`Connections`, 'n']],
        response.groups.map(group => ({key: `${group.kind} ${group.language} ${group.version}`, cells: [KINDS[group.kind], group.language ?? t`unknown`, group.version ?? '', number(group.count)]}))),
      h('h2', null, t`All connections `, h('small', null, number(response.total))),
      response.total > 0 && table(t`Connections`, [t`Address`, t`Type`, t`Version`, [t`Requests`, 'n'], [t`Idle`, 'n'], [t`Received`, 'n'], [t`Sent`, 'n'], t`Details`],
        response.items.map(client => ({key: `${client.id}`, cells: [h('code', null, client.remote), KINDS[client.kind],
          [client.language, ' ', client.version], number(client.requests), duration(client.idleMs), bytes(client.bytesIn), bytes(client.bytesOut),
          [client.pendingBytes > 0 && [badge('warn', t`slow, ${bytes(client.pendingBytes)} unsent`), ' '], client.idleMs > IDLE_MILLIS && [badge('muted', t`idle`), ' '],
            client.tls && 'TLS ', client.brokers.slice(0, 5).map(broker => [brokerLink(broker.slice(0, broker.lastIndexOf('/'))), broker.slice(broker.lastIndexOf('/')), ' '])]]}))),
      response.next && h('p', {class: 'muted'}, t`Showing the first ${number(response.items.length)}.`)));
  page.onQueryChange(load);
  page.every(5, load);
}
