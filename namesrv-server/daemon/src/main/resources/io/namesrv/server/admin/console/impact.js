import {andMore, badge, brokerLink, duration, h, list, number, topicLink, withSize} from './dom.js';
import {t} from './language.js';

const LOSSES = {
  unwritable: t`Topics without a writable queue`,
  unreadable: t`Topics without a readable queue`,
  slaveOnly: t`Topics only on slaves, which can reject reads`,
  reduced: t`Topics that lose more than half of their queues`,
  orderConfs: t`Order configurations that name a stopped broker`,
  masterless: t`Groups without a master`,
  slaveless: t`Groups without a slave, where synchronous sends fail`,
  minority: t`Groups without a majority, where DLedger stops`,
};

const GROUP_LOSSES = ['masterless', 'slaveless', 'minority'];

function lossSection(heading, {total, items}, link) {
  const names = items.map(name => h.li(link(name)));
  return total > 0 && [h.h2(withSize(heading, total)), h.ul({class: 'names'}, names), andMore(total - items.length)];
}

function zoneSection({zone, unwritable}) {
  return lossSection(t`Topics without a writable queue for producers in zone mode in ${zone}`, unwritable, topicLink);
}

function verdictBadge({loss, zoneMode}) {
  if (loss) return badge('error', t`Clients would be affected.`);
  if (zoneMode.length > 0) return badge('warn', t`Clients in zone mode would be affected.`);
  return badge('ok', t`Every topic would stay available.`);
}

function verdict(result) {
  const stopped = duration(result.noticeMs.stopped);
  const failed = number(result.noticeMs.failed / 1000);
  return h.p(verdictBadge(result), t` Clients notice a stop within ${stopped}, a failed machine within ${failed} s.`);
}

/** What clients lose if the brokers in the address stop. */
export function impact(page) {
  const path = () => `impact?${new URLSearchParams(page.names.map(name => ['broker', name]))}`;
  const draw = result => {
    const link = field => (GROUP_LOSSES.includes(field) ? brokerLink : topicLink);
    const section = field => lossSection(LOSSES[field], result[field], link(field));
    const sections = [...Object.keys(LOSSES).map(section), ...result.zoneMode.map(zoneSection)];
    page.render(t`Without ${list(result.brokers).join('')}`, verdict(result), sections);
  };
  page.watch(path, draw, () => true);
}
