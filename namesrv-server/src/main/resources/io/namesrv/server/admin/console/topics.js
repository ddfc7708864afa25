import {h, number, time, table, button, toggle, topicLink, brokerLink, brokerDataHint} from './dom.js';
import {t} from './language.js';

const KINDS = {normal: t`Normal`, retry: t`Retry`, dlq: t`Dead letter`, system: t`System`};
const PAGE_SIZE = 100;
const PERMISSIONS = {RW: t`read/write`, R: t`read`, W: t`write`, '': t`none`};

export function topics(page) {
  const kind = () => page.param('kind') || 'normal';
  const from = () => Number(page.param('from')) || 0;
  const sort = () => page.param('sort') || 'topic';
  const sortButton = (field, text) => {
    const sorted = sort().replace('-', '') === field;
    return button([text, sorted && (sort().startsWith('-') ? ' ↓' : ' ↑')],
      () => page.setQuery({sort: sort() === field ? `-${field}` : field, from: ''}), {class: sorted && 'sorted'});
  };
  const load = page.watch(() => 'topics?' + new URLSearchParams({
    limit: PAGE_SIZE, kind: kind(), cursor: from(), sort: sort(), ...page.params('q', 'broker'),
  }), response => page.render(t`Topics`,
    page.filters(
      toggle(kind(), Object.entries(KINDS).map(([name, text]) => [name, text, response.kinds?.[name] ?? response.total]), name => page.setQuery({kind: name, from: ''})),
      page.param('broker') && h('span', null, t`Broker`, ' ', brokerLink(page.param('broker')), ' ', button(t`All brokers`, () => page.setQuery({broker: ''})))),
    response.total === 0 && h('p', null, page.param('q') ? t`No matching topics.` : t`No topics.`),
    response.total > 0 && table(t`Topics`, [sortButton('topic', t`Topic`), [sortButton('brokers', t`Brokers`), 'n'], [t`Write queues`, 'n'], [t`Read queues`, 'n'], t`Permission`, sortButton('changedAt', t`Changed at`)],
      response.items.map(item => ({key: item.topic, cells: [topicLink(item.topic), number(item.brokers), number(item.writeQueues), number(item.readQueues),
        PERMISSIONS[item.perm], item.changedAt ? time(item.changedAt) : t`before startup`]}))),
    response.total > PAGE_SIZE && h('p', {class: 'pages'},
      button(t`Previous`, () => page.setQuery({from: Math.max(0, from() - PAGE_SIZE) || ''}), {disabled: from() === 0}),
      t` ${number(from() + 1)} to ${number(Math.min(response.total, from() + PAGE_SIZE))} of ${number(response.total)} `,
      button(t`Next`, () => page.setQuery({from: response.next}), {disabled: response.next === null})),
    brokerDataHint()),
  event => event.kind.startsWith('topic_') || event.kind.startsWith('broker_'));
  page.onQueryChange(load);
}
