import {badge, brokerLink, bytes, code, duration, h, hint, number, release, table} from './dom.js';
import {t} from './language.js';

const KINDS = {
  '': t`All`,
  broker: t`Broker`,
  client: t`Client`,
  admin: t`Admin tool`,

  unknown: t`Unknown`,
};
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
const IDLE_MILLIS = 120_000;

const typeOf = ({kind, nameServer}) => (nameServer ? t`Name server` : KINDS[kind]);

const groupTable = groups =>
  table(t`By type, language and version`, groups, group => `${typeOf(group)} ${group.language} ${group.version}`, [
    [t`Type`, typeOf],
    [t`Language`, group => group.language ?? t`unknown`],
    [t`Version`, group => release(group.version)],
    [t`Connections`, group => number(group.count), 'n'],
  ]);

/** Shows name/id with a link to the broker group. */
function memberLink(member) {
  const slash = member.lastIndexOf('/');
  return [brokerLink(member.slice(0, slash)), member.slice(slash), ' '];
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
  client.brokers.slice(0, 5).map(memberLink),
];

const clientTable = clients =>
  table(t`Connections`, clients, client => client.id, [
    [t`Address`, client => code(client.remote)],
    [t`Type`, typeOf],
    [t`Version`, client => [client.language, ' ', release(client.version)]],
    [t`Account`, account],
    [t`Requests`, client => number(client.requests), 'n'],
    [t`Idle`, client => duration(client.idleMs), 'n'],
    [t`Received`, client => bytes(client.bytesIn), 'n'],
    [t`Sent`, client => bytes(client.bytesOut), 'n'],
    [t`Details`, details],
  ]);

export function connections(page) {
  const path = () => `clients?${new URLSearchParams({limit: 200, ...page.params('q', 'kind', 'sort')})}`;
  const draw = ({groups, items, total, next}) =>
    page.render(
      t`Clients`,
      page.filters(page.select(t`Type`, 'kind', KINDS), page.select(t`Sort by`, 'sort', SORTS)),
      groups?.length > 0 && groupTable(groups),
      h.h2(t`All connections `, h.small(number(total))),
      total > 0 && clientTable(items),
      next && hint(t`Showing the first ${number(items.length)}.`),
    );
  const load = page.watch(path, draw);
  page.onQueryChange(load);
  page.every(5, load);
}
