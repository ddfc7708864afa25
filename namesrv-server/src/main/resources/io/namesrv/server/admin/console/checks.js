import {h, number, count, time, badge, table, copyable} from './dom.js';
import {t} from './language.js';

const TITLES = {
  topic_on_one_broker: t`Topics on only one broker group`,
  broker_without_topics: t`Groups that lack topics`,
  uneven_queues: t`Uneven numbers of queues`,
  order_conf_broken: t`Broken order configurations`,
  group_without_master: t`Groups without a master`,
  write_perm_withheld: t`Groups that stay drained`,
  peer_brokers_differ: t`Brokers that differ between name servers`,
  peer_settings_differ: t`Settings that differ between name servers`,
  certificate_expiring: t`Expiring certificates`,
  limit_nearly_reached: t`Nearly reached limits`,
};

const title = name => [TITLES[name], ' ', h('code', {class: 'muted'}, name)];

const result = ({total, skipped}) => total ? badge('warn', count(total, 'finding'))
  : skipped ? [badge('muted', t`Skipped`), ` (${skipped})`] : badge('ok', t`OK`);

const finding = ({object, cause, affected, commands}) => h('li', {class: 'finding', 'data-key': object},
  h('b', {class: 'name'}, object), `: ${cause}`,
  affected.length > 0 && h('p', {class: 'muted'}, t`Affected: ${affected.join(', ')}`),
  commands.length > 0 && h('pre', null, copyable(commands.join('\n'), t`commands for ${object}`)));

function headline(report) {
  if (report.total) return count(report.total, 'finding');
  const skipped = report.checks.filter(check => check.skipped).length;
  return skipped ? t`No findings, ${count(skipped, 'check')} skipped` : t`No findings`;
}

/** The standing checks, with their findings and the commands that fix them. */
export function checks(page) {
  const load = page.watch(() => 'checks', report => page.render(headline(report),
    table(t`Checks`, [t`Check`, t`Result`, [t`Silenced`, 'n']],
      report.checks.map(check => ({key: check.name, cells: [title(check.name), result(check), check.silenced > 0 && number(check.silenced)]}))),
    h('p', {class: 'muted'}, t`Checked at ${time(report.at)}. To accept a finding, add it to the setting checksSilenced.`),
    report.checks.filter(check => check.total).map(({name, advice, total, findings}) => h('section', {'data-key': name},
      h('h2', null, title(name)), h('p', null, advice), h('ul', null, findings.map(finding)),
      total > findings.length && h('p', null, t`and ${number(total - findings.length)} more`)))));
  page.every(5, load);
}
