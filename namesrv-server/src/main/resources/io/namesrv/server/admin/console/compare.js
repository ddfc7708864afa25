import {h, number, count, duration, badge, table} from './dom.js';
import {t} from './language.js';
import {stream, connection} from './api.js';

/** Differences between this name server and its peers. */
export function compare(page) {
  const {status} = connection;
  if (!status) return stream.addEventListener('status', () => compare(page), {once: true});
  if (!status.comparePeers) {
    return page.render(t`No name servers to compare`, h('p', null,
      t`Name servers do not share data, so their routes can differ. To check them continuously, list the others in the setting ${h('code', null, 'comparePeers')}. `,
      t`To check them once, run `, h('code', null, 'mqnamesrv compare HOST:9876 OTHER:9876')));
  }
  const load = page.watch(() => 'compare', response => page.render(
    response.equal ? t`No differences` : count(response.differences.length + response.differencesOmitted, 'difference'),
    h('p', {class: 'muted'}, t`Compared ${duration(response.ageMs)} ago: ${count(response.topics, 'topic')} in ${duration(response.tookMs)}`),
    table(t`Name servers`, [t`Name server`, t`Status`, [t`Clusters`, 'n'], [t`Brokers`, 'n'], [t`Topics`, 'n'], [t`Median, ms`, 'n'], [t`Slowest, ms`, 'n']],
      response.servers.map(server => ({key: server.server, cells: [h('code', null, server.server),
        server.answers ? badge('ok', t`OK`) : badge('error', server.failure ?? t`no response`),
        number(server.clusters), number(server.brokers), server.topics === null ? '' : number(server.topics), server.medianMs ?? '', server.slowestMs ?? '']}))),
    response.differences.length > 0 && h('h2', null, t`Differences`),
    h('ul', {class: 'differences'}, response.differences.map(({kind, what, text}) => h('li', {'data-key': `${kind} ${what}`}, text))),
    response.differencesOmitted > 0 && h('p', null, t`and ${number(response.differencesOmitted)} more`)));
  page.every(10, load);
}
