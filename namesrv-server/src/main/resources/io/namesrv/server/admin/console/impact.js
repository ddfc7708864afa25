import {h, number, duration, badge, topicLink, brokerLink} from './dom.js';
import {t} from './language.js';

const LOSSES = {
  unwritable: t`Topics without a writable queue`,
  unreadable: t`Topics without a readable queue`,
  reduced: t`Topics that lose more than half of their queues`,
  orderConfs: t`Order configurations that name a stopped broker`,
  masterless: t`Groups without a master`,
};

const section = (heading, {total, items}, link) => total > 0 && [
  h('h2', null, `${heading} `, h('small', null, number(total))),
  h('ul', {class: 'names'}, items.map(name => h('li', null, link(name)))),
  total > items.length && h('p', null, t`and ${number(total - items.length)} more`)];

/** What clients lose if the brokers in the address stop. */
export function impact(page) {
  const query = new URLSearchParams(page.names.map(name => ['broker', name]));
  page.watch(() => `impact?${query}`, result => page.render(t`Without ${result.brokers.join(', ')}`,
    h('p', null, result.loss ? badge('error', t`Clients would be affected.`) : badge('ok', t`Every topic would stay available.`),
      t` Clients notice a stop within ${duration(result.noticeMs.stopped)}, a failed machine within ${number(result.noticeMs.failed / 1000)} s.`),
    Object.entries(LOSSES).map(([field, heading]) => section(heading, result[field], field === 'masterless' ? brokerLink : topicLink))), () => true);
}
