import {get, getAll} from './api.js';
import {
  badge,
  brokerLink,
  bytes,
  cellsOf,
  clientLink,
  code,
  duration,
  firstNames,
  groupBy,
  h,
  hint,
  number,
  release,
  table,
} from './dom.js';
import {t} from './language.js';
import {otherClients, searchSource} from './search.js';

const KINDS = {'': t`All`, broker: t`Broker`, client: t`Client`, admin: t`Admin tool`, unknown: t`Unknown`};
const SORTS = {
  '': t`Connected first`,
  '-pendingBytes': t`Most unsent data`,
  '-idleMs': t`Longest idle`,
  '-requests': t`Most requests`,
};
const SIGNATURE_FAULTS = {
  no_permission: t`lacks a permission`,
  wrong_signature: t`wrong signature`,
  unknown_account: t`unknown account`,
};
/** The number of groups that the server returns. */
const GROUPS_MAX = 50;
const IDLE_MILLIS = 120_000;

const typeOf = ({kind, nameServer}) => (nameServer ? t`Name server` : KINDS[kind]);

const groupKey = group => `${typeOf(group)} ${group.language} ${group.version}`;

const groupTable = groups =>
  table(t`By type, language and version`, groups, groupKey, [
    [t`Type`, typeOf],
    [t`Language`, group => group.language ?? t`unknown`],
    [t`Version`, group => release(group.version)],
    [t`Connections`, group => number(group.count), 'n'],
  ]);

/** Shows name/id with a link to the broker group. */
function memberLink(member) {
  const slash = member.lastIndexOf('/');
  return [brokerLink(member.slice(0, slash)), member.slice(slash)];
}

const account = client => [
  client.denied && [badge('error', t`Denied`), ' '],
  client.account && [code(client.account), ' '],
  client.signature === 'unsigned' && t`unsigned`,
  client.signature === 'unverified' && badge('muted', t`not verified`),
  client.signature in SIGNATURE_FAULTS && badge('warn', SIGNATURE_FAULTS[client.signature]),
];

const details = client => [
  client.pendingBytes > 0 && [badge('warn', t`slow, ${bytes(client.pendingBytes)} unsent`), ' '],
  client.idleMs > IDLE_MILLIS && [badge('muted', t`idle`), ' '],
  client.tls && 'TLS ',
  client.certificate && [code(client.certificate), ' '],
  firstNames(client.brokers, memberLink),
];

/** The server records no queries of brokers and name servers. */
const address = ({remote, kind, nameServer}) => (kind === 'broker' || nameServer ? code(remote) : clientLink(remote));

const COLUMNS = [
  [t`Address`, address],
  [t`Type`, typeOf],
  [t`Version`, client => [client.language, ' ', release(client.version)]],
  [t`Account`, account],
  [t`Requests`, client => number(client.requests), 'n'],
  [t`Idle`, client => duration(client.idleMs), 'n'],
  [t`Received`, client => bytes(client.bytesIn), 'n'],
  [t`Sent`, client => bytes(client.bytesOut), 'n'],
  [t`Details`, details],
];

const clientTable = clients => table(t`Connections`, clients, client => client.id, COLUMNS);

/** Returns the groups of some connections, as the server counts them for all. */
const groupsOf = clients =>
  groupBy(clients, groupKey)
    .map(([, members]) => ({...members[0], count: members.length}))
    .sort((a, b) => b.count - a.count);

export function connections(page) {
  // The server searches for addresses and versions. Any other input can be a translated text, which only this page knows.
  const filtersHere = () => /[^\d.:\s]/.test(page.param('q'));
  const path = () =>
    `clients?${filtersHere() ? new URLSearchParams(page.params('kind', 'sort')) : page.listQuery(page.params('q', 'kind', 'sort'))}`;
  const read = (requested, signal) => (filtersHere() ? getAll : get)(requested, signal);
  page.show({list: {path, read}, matches: searchSource(page)}, ({list, matches}) => {
    const found = filtersHere() && page.matching(list.items, cellsOf(COLUMNS));
    const total = found ? found.length : list.total;
    const groups = found ? groupsOf(found) : list.groups;
    return [
      t`Clients`,
      page.filters(page.select(t`Type`, 'kind', KINDS), page.select(t`Sort by`, 'sort', SORTS)),
      groups.length > 0 && groupTable(groups),
      !found && groups.length === GROUPS_MAX && hint(t`Only the ${GROUPS_MAX} largest groups are shown.`),
      h.h2(t`All connections `, h.small(number(total))),
      total === 0 && h.p(t`No matching connections.`),
      found ? total > 0 && page.paged(found, clientTable) : page.withPager(total > 0 && clientTable(list.items), total),
      otherClients(page, matches),
    ];
  });
}
