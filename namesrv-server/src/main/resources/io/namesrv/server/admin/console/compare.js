import {connection, stream} from './api.js';
import {andMore, badge, count, duration, h, hint, number, okBadge, table} from './dom.js';
import {t} from './language.js';

const serverTable = servers =>
  table(t`Name servers`, servers, server => server.server, [
    [t`Name server`, server => h.code(server.server)],
    [t`Status`, server => (server.answers ? okBadge(true) : badge('error', server.failure ?? t`no response`))],
    [t`Clusters`, server => number(server.clusters), 'n'],
    [t`Brokers`, server => number(server.brokers), 'n'],
    [t`Topics`, server => server.topics !== null && number(server.topics), 'n'],
    [t`Median, ms`, server => server.medianMs, 'n'],
    [t`Slowest, ms`, server => server.slowestMs, 'n'],
  ]);

const difference = ({kind, what, text}) => h.li({'data-key': `${kind} ${what}`}, text);

/** Differences between this name server and its peers. */
export function compare(page) {
  const {status} = connection;
  if (!status) return stream.addEventListener('status', () => compare(page), {once: true});
  if (!status.comparePeers) {
    return page.render(
      t`No name servers to compare`,
      h.p(
        t`Name servers do not share data, so their routes can differ. `,
        t`To check them continuously, list the others in the setting ${h.code('comparePeers')}. `,
        t`To check them once, run `,
        h.code('mqnamesrv compare HOST:9876 OTHER:9876'),
      ),
    );
  }
  const draw = ({equal, differences, differencesOmitted, ageMs, tookMs, topics, servers}) =>
    page.render(
      equal ? t`No differences` : count(differences.length + differencesOmitted, 'difference'),
      hint(t`Compared ${duration(ageMs)} ago: ${count(topics, 'topic')} in ${duration(tookMs)}`),
      serverTable(servers),
      differences.length > 0 && h.h2(t`Differences`),
      h.ul({class: 'differences'}, differences.map(difference)),
      andMore(differencesOmitted),
    );
  const load = page.watch(() => 'compare', draw);
  page.every(10, load);
}
