import {connection, get, stream} from './api.js';
import {andMore, badge, code, count, duration, h, hint, number, okBadge, table, unbroken} from './dom.js';
import {detail, t} from './language.js';

/** A server differs if it lacks an entry. If all servers have the entry, it differs unless most servers have its value. */
function differs(server, {said}) {
  if (!(server in said)) return false;
  const values = Object.values(said);
  if (values.includes('missing')) return said[server] === 'missing';
  const agreeing = values.filter(value => value === said[server]).length;
  return agreeing === 1 || agreeing * 2 <= values.length;
}

function serverState({server, answers, failure, brokers}, differences) {
  if (!answers) return badge('warn', failure ? detail(failure) : t`No response`);
  if (brokers === 0) return badge('warn', t`No brokers`);
  return differences.some(difference => differs(server, difference)) ? badge('warn', t`Differs`) : okBadge(true);
}

const millis = value => value?.toFixed(1);

/** Replaces the address at which this server has queried itself by its configured name. */
function withOwnName(text, servers, known) {
  const {address} = known.items.find(server => server.self);
  return text.replace(/[\w.:[\]-]+:\d+/g, found => (found === servers[0].server ? address : found));
}

const serverTable = (servers, differences, named) =>
  table(t`Name servers`, servers, server => server.server, [
    [t`Name server`, server => code(named(server.server))],
    [t`Status`, server => serverState(server, differences)],
    [t`Clusters`, server => server.answers && number(server.clusters), 'n'],
    [t`Brokers`, server => server.answers && number(server.brokers), 'n'],
    [t`Topics`, server => server.topics !== null && number(server.topics), 'n'],
    [t`Median, ms`, server => millis(server.medianMs), 'n'],
    [t`Slowest, ms`, server => millis(server.slowestMs), 'n'],
  ]);

const difference = ({kind, what, text}, named) => h.li({'data-key': `${kind} ${what}`}, unbroken(detail(named(text))));

/** Differences between this name server and its peers. */
export function compare(page) {
  const {status} = connection;
  if (!status) return stream.addEventListener('status', () => compare(page), {once: true});
  if (!status.comparePeers) {
    return page.render(
      t`No name servers to compare`,
      h.p(
        t`Name servers do not share data, so their routes can differ. `,
        t`To check them continuously, list all servers in the setting ${h.code('comparePeers')}. `,
        t`To check them once, run `,
        h.code('mqnamesrv compare HOST:9876 OTHER:9876'),
      ),
    );
  }
  const draw = ([comparison, interval, known]) => {
    const schedule = t`The servers are compared every ${duration(interval.value * 1000)} (${h.code(interval.key)}).`;
    if (!comparison) return page.render(t`Not compared yet`, h.p(schedule));
    const {equal, differences, differencesOmitted, ageMs, tookMs, topics, servers} = comparison;
    const named = text => withOwnName(text, servers, known);
    const items = differences.map(each => difference(each, named));
    page.render(
      equal ? t`No differences` : count(differences.length + differencesOmitted, 'difference'),
      hint(t`Compared ${duration(ageMs)} ago: ${count(topics, 'topic')} in ${duration(tookMs)}. `, schedule),
      serverTable(servers, differences, named),
      differences.length > 0 && h.h2(t`Differences`),
      h.ul({class: 'differences'}, items),
      andMore(differencesOmitted),
    );
  };
  const read = (path, signal) =>
    Promise.all([
      get(path, signal).catch(e => (e.code === 'not_yet' ? null : Promise.reject(e))),
      get('config/comparePeersIntervalSeconds', signal),
      get('servers', signal),
    ]);
  const load = page.watch(
    () => 'compare',
    draw,
    () => false,
    () => null,
    read,
  );
  page.every(10, load);
}
