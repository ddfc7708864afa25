import {h, number, duration, badge, topicLink, brokerLink} from './dom.js';

const LOSSES = {
  unwritable: 'Topics without a writable queue',
  unreadable: 'Topics without a readable queue',
  reduced: 'Topics that lose more than half of their queues',
  orderConfs: 'Order configurations that name a stopped broker',
  masterless: 'Groups without a master',
};

const section = (heading, {total, items}, link) => total > 0 && [
  h('h2', null, `${heading} `, h('small', null, number(total))),
  h('ul', {class: 'names'}, items.map(name => h('li', null, link(name)))),
  total > items.length && h('p', null, `and ${number(total - items.length)} more`)];

/** What clients lose if the brokers in the address stop. */
export function impact(page) {
  const query = new URLSearchParams(page.names.map(name => ['broker', name]));
  page.watch(() => `impact?${query}`, result => page.render(`Without ${result.brokers.join(', ')}`,
    h('p', null, result.loss ? badge('error', 'Clients would be affected.') : badge('ok', 'Every topic would stay available.'),
      ` Clients notice a stop within ${duration(result.noticeMs.stopped)}, a failed machine within ${number(result.noticeMs.failed / 1000)} s.`),
    Object.entries(LOSSES).map(([field, heading]) => section(heading, result[field], field === 'masterless' ? brokerLink : topicLink))), () => true);
}
