import {brokerDataHint, brokerLink, button, h, number, table, time, toggle, toggleButton, topicLink} from './dom.js';
import {t} from './language.js';

import {unusedBasis} from './usage.js';

const KINDS = {normal: t`Normal`, retry: t`Retry`, dlq: t`Dead letter`, system: t`System`};
const PAGE_SIZE = 100;
const PERMISSIONS = {RW: t`read/write`, R: t`read`, W: t`write`, '': t`none`};

function topicTable(page, topics, sort) {
  const sortButton = (field, text) => {
    const sorted = sort.replace('-', '') === field;
    const onclick = () => page.setQuery({sort: sort === field ? `-${field}` : field, from: ''});
    return button([text, sorted && (sort.startsWith('-') ? ' ↓' : ' ↑')], onclick, {class: sorted && 'sorted'});
  };
  return table(t`Topics`, topics, item => item.topic, [
    [sortButton('topic', t`Topic`), item => topicLink(item.topic)],
    [sortButton('brokers', t`Brokers`), item => number(item.brokers), 'n'],
    [t`Write queues`, item => number(item.writeQueues), 'n'],
    [t`Read queues`, item => number(item.readQueues), 'n'],
    [t`Permission`, item => PERMISSIONS[item.perm]],
    [
      sortButton('changedAt', t`Queues changed at`),
      item => (item.changedAt ? time(item.changedAt) : t`before startup`),
    ],
  ]);
}

export function topics(page) {
  const kind = () => page.param('kind') || 'normal';
  const from = () => Number(page.param('from')) || 0;
  const sort = () => page.param('sort') || 'topic';
  const filters = ({kinds, total}) => {
    const unused = page.param('unused') === 'true';
    const options = Object.entries(KINDS).map(([name, text]) => [
      name,
      text,
      unused && name !== 'normal' ? null : (kinds?.[name] ?? total),
    ]);
    const broker = page.param('broker');

    const allBrokers = button(t`All brokers`, () => page.setQuery({broker: ''}));
    return page.filters(
      toggle(kind(), options, name => page.setQuery({kind: name, from: '', unused: ''})),
      toggleButton(t`Only unused`, unused, () => page.setQuery({unused: !unused, kind: '', from: ''})),
      broker && h.span(t`Broker`, ' ', brokerLink(broker), ' ', allBrokers),
    );
  };

  const draw = response =>
    page.render(
      t`Topics`,
      filters(response),
      response.servers && unusedBasis(response),
      response.total === 0 && h.p(page.param('q') || response.servers ? t`No matching topics.` : t`No topics.`),
      response.total > 0 && topicTable(page, response.items, sort()),
      page.pager(from(), PAGE_SIZE, response.total),
      brokerDataHint(),
    );
  const query = () => ({
    limit: PAGE_SIZE,
    kind: kind(),
    cursor: from(),
    sort: sort(),
    ...page.params('q', 'broker', 'unused'),
  });
  const path = () => `topics?${new URLSearchParams(query())}`;
  page.onQueryChange(page.watch(path, draw, event => /^(topic|broker)_/.test(event.kind)));
}
