// Draws which clients query a topic, and which name servers this knowledge comes from.

import {
  andMore,
  badge,
  code,
  duration,
  h,
  hint,
  list,
  number,
  release,
  table,
  time,
  topicLink,
  unbroken,
  withSize,
} from './dom.js';
import {detail, t} from './language.js';

const coveredServer = ({address, covered, since, reason}) =>
  h.li(
    {class: 'muted'},
    covered ? t`${code(address)} is covered since ${time(since)}` : t`${code(address)} is not covered`,
    reason && [t`: `, unbroken(detail(reason))],
  );

const coverage = ({complete, servers}, consequence) => [
  !complete && h.p(badge('warn', t`Incomplete`), ' ', consequence),
  h.ul(servers.map(coveredServer)),
  servers.length === 1 && hint(t`To include the clients of other name servers, set comparePeers.`),
];

const clientTable = clients =>
  table(t`Clients`, clients, client => `${client.server} ${client.address}`, [
    [t`Address`, client => code(client.address)],
    [t`Language`, client => client.language],
    [t`Version`, client => release(client.version)],
    [t`Last query`, client => time(client.lastQuery)],
    [t`Name server`, client => code(client.server)],
  ]);

/** Draws the clients of a topic, or the error of the request for them. */
export function topicClients(response) {
  if (response instanceof Error) return [h.h2(t`Clients`), h.p(t`The clients could not be loaded.`)];
  const {items, total, oneOff} = response;
  return [
    h.h2(withSize(t`Clients`, total)),
    total > 0 ? clientTable(items) : h.p(t`No client queries this topic.`),
    andMore(total - items.length),
    oneOff > 0 && hint(t`Short connections, such as those of mqadmin, are not listed: ${number(oneOff)}`),
    coverage(response, t`The topic may have more clients.`),
  ];
}

/** Returns the period for which all covered servers have records. */
function period({servers}) {
  const starts = servers.filter(({covered}) => covered).map(({since}) => Date.parse(since));
  return duration(Math.max(0, Date.now() - Math.max(...starts)));
}

/** Explains a list of unused topics. */
export const unusedBasis = response =>
  h.div(
    {class: 'basis'},
    h.p(t`No client has queried these topics in the last ${period(response)}.`),
    coverage(response, t`Listed topics may be in use.`),
    response.oneOffTopics.length > 0 &&
      hint(
        t`Not listed, because mqadmin or a short job has queried them: `,
        list(response.oneOffTopics.map(topicLink)),
      ),
  );
