import {namesrvAddr} from './api.js';
import {
  badge,
  brokerDataHint,
  brokerLink,
  copyable,
  h,
  list,
  number,
  okBadge,
  phrase,
  shellQuoted,
  table,
  time,
  toggleButton,
  topicLink,
  unbroken,
} from './dom.js';
import {detail, t} from './language.js';

import {card, commandBlock, severityBadge} from './problems.js';

import {topicClients} from './usage.js';

const permission = perm => [perm & 4 && t`read`, perm & 2 && t`write`].filter(Boolean).join('/') || t`none`;

const address = ([id, text]) =>
  h.div({class: 'address'}, h.span({class: 'nowrap'}, t`ID ${id}`), copyable(text, t`address of id ${id}`));

const queuePermission = ({perm, declaredPerm}) => [
  permission(perm),
  (declaredPerm ?? perm) !== perm && [' ', badge('warn', t`broker setting: ${permission(declaredPerm)}`)],
];

function queueTable(route) {
  const brokers = new Map(route.brokers.map(broker => [broker.name, broker]));
  return table(t`Queues`, route.queues, queue => queue.broker, [
    [t`Broker`, queue => brokerLink(queue.broker)],
    [t`Cluster`, queue => brokers.get(queue.broker)?.cluster],
    [t`Write queues`, queue => number(queue.write), 'n'],
    [t`Read queues`, queue => number(queue.read), 'n'],
    [t`Permission`, queuePermission, 'wrap'],
    [t`Addresses`, queue => Object.entries(brokers.get(queue.broker)?.addrs ?? {}).map(address)],
  ]);
}

/** Says whether clients can use the topic, and otherwise why not and how to repair it. */
function verdictCard(name, {ok, severity, sentences, similar, commands}) {
  const [first, ...others] = sentences.map(sentence =>
    phrase(sentence, text => similar.includes(text) && topicLink(text)),
  );
  return card(
    severity,
    'verdict',
    h.div(
      h.p({class: 'verdict'}, severity ? severityBadge(severity) : okBadge(ok), ' ', first),
      others.map(sentence => h.p(sentence)),
      similar.length > 1 && h.p(t`Similar topics: `, list(similar.map(topicLink))),
      commandBlock(commands, name),
    ),
  );
}

function routeDetails(name, route) {
  if (!route) return h.p(h.a({href: `#/topics?q=${encodeURIComponent(name)}`}, t`Search topics`));
  const changed = route.changedAt ? [t`changed `, time(route.changedAt)] : t`unchanged since startup`;
  return [
    h.p(t`Route version ${route.version}, `, changed),
    queueTable(route),
    route.orderConf && h.p(t`Order configuration: `, h.code(route.orderConf)),
  ];
}

const stepItem = ({ok, broker, text}) =>
  h.li(okBadge(ok), ' ', broker !== null && [brokerLink(broker), t`: `], unbroken(detail(text)));

/** Failed steps come first, because a topic on many brokers has hundreds of steps. */
function clientResponse({code, bytes, remark, steps, body}) {
  const result = code === 0 ? badge('ok', t`Code 0, ${number(bytes)} bytes`) : badge('error', t`Code ${code}`);
  const sorted = steps.filter(({step}) => step !== 'answer').sort((a, b) => a.ok - b.ok);
  return h.section(
    h.h2(t`Client response`),
    h.p(result, ' ', remark),
    h.ol({class: 'steps'}, sorted.map(stepItem)),
    body && h.details(h.summary(t`Response body`), h.pre({tabindex: 0}, body)),
  );
}

/** Selects an address view by its name, or by the address of a client. */
function viewSelector(page, views, selected) {
  if (views.length <= 1) return null;
  const text = view => (view === 'none' ? t`Registered addresses` : view);
  const viewButton = view => toggleButton(text(view), view === selected, () => page.setQuery({view, client: ''}));
  const onchange = event => page.setQuery({view: '', client: event.target.value});
  return h.form(
    {class: 'filters', onsubmit: event => event.preventDefault()},
    h.span({class: 'toggle', role: 'group', 'aria-label': t`Address view`}, views.map(viewButton)),
    h.label(t`Client address `, h.input({name: 'client', value: page.param('client'), onchange})),
  );
}

/** The verdict on a topic, its route and clients, and how the server builds the route. */
export function topic(page) {
  const [name = ''] = page.names;
  const path = () => `explain?route&body&${new URLSearchParams({topic: name, ...page.params('view', 'client')})}`;
  let views = ['none'];
  let explanation = null;
  let clients = null;
  const draw = () => {
    if (!explanation) return;
    // mqadmin cannot read the escapes in which the page shows invisible characters.
    const command =
      !/\p{C}/u.test(name) && copyable(`mqadmin topicRoute -n ${namesrvAddr()} -t ${shellQuoted(name)}`, t`command`);
    const route = h.section(
      routeDetails(name, explanation.route),
      command,
      clients && topicClients(clients),
      brokerDataHint(),
    );
    const selector = viewSelector(page, views, explanation.view);
    page.render(
      name,
      verdictCard(name, explanation.verdict),
      selector,
      h.div({class: 'split'}, route, clientResponse(explanation)),
    );
  };
  const update = response => {
    explanation = response;
    ({views} = response);
    draw();
  };
  // The clients are loaded separately, because the server waits for its peers.
  const loadClients = async () => {
    clients = await page.get(`topics/${encodeURIComponent(name)}/clients`).catch(e => e);
    draw();
  };
  const isRelevant = event => event.topic === name || /^(broker|perm|kv|config|views)_/.test(event.kind);
  const load = page.watch(path, update, isRelevant, () => {
    explanation = null; // keeps the error on the page
    return viewSelector(page, views);
  });
  page.onQueryChange(load);
  page.every(5, load);
  page.every(10, loadClients);
  loadClients();
}
